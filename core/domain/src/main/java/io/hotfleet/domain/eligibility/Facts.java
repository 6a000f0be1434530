package io.hotfleet.domain.eligibility;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonValue;
import io.hotfleet.domain.Product;
import io.hotfleet.windows.WindowsBuild;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What is known of one machine. A fact that is not held is unknown, never a passing default.
///
/// Immutable, and cheap as the key of a map: a fleet of a million machines has a few dozen different instances. The
/// accessors that are named after a fact return null if it is unknown; a new fact does not need one.
public final class Facts {
    public static final String UNKNOWN = "unknown";

    /// See [#kb].
    public static final String UNKNOWN_KB = UNKNOWN;

    /// The [#candidates] of a server that the user keeps although only "2016 or later" is known of it.
    public static final List<String> GUESSED_SERVER = List.of(
            Product.SERVER_2016.id(), Product.SERVER_2019.id(), Product.SERVER_2022.id(), Product.SERVER_2025.id());

    @JsonIgnore
    private final String[] byOrdinal;

    @JsonIgnore
    private final Installed installed;

    @JsonIgnore
    private final String undecided;

    @JsonIgnore
    private final List<String> candidates;

    @JsonIgnore
    private final int hash;

    public Facts(Map<Fact, String> values) {
        this(changed(new String[Fact.ALL.size()], values), null, null, List.of());
    }

    private Facts(String[] byOrdinal, Installed installed, String undecided, List<String> candidates) {
        this.candidates = candidates;
        this.byOrdinal = byOrdinal;
        this.installed = installed;
        this.undecided = undecided;
        this.hash = 31 * Arrays.hashCode(byOrdinal) + Objects.hash(installed, undecided, candidates);
    }

    /// A Windows Server 2025 outside Azure that passes every gate.
    public static Facts passing() {
        Map<Fact, String> values = new EnumMap<>(Fact.class);
        Fact.WRITTEN.forEach(fact -> values.put(fact, fact.passing()));
        return new Facts(values);
    }

    /// Reads what [#json] wrote, without validating it. Keys that a later version added are ignored.
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static Facts fromJson(Map<String, Object> json) {
        Map<Fact, String> values = valuesOf(json);
        return new Facts(values).withKb(values.get(Fact.KB));
    }

    /// The values that a JSON object names, including those that it gives as `unknown`.
    public static Map<Fact, String> valuesOf(Map<String, ?> json) {
        Map<Fact, String> values = new EnumMap<>(Fact.class);
        json.forEach((name, value) -> {
            Fact fact = Fact.named(name);
            if (fact != null && value != null) {
                values.put(fact, Fact.fromJson(value));
            }
        });
        return values;
    }

    private static String[] changed(String[] values, Map<Fact, String> changes) {
        changes.forEach((fact, value) -> values[fact.ordinal()] = UNKNOWN.equals(value) ? null : value);
        return values;
    }

    /// The facts that are known.
    public Map<Fact, String> values() {
        Map<Fact, String> known = held();
        known.values().removeIf(UNKNOWN::equals);
        return Collections.unmodifiableMap(known);
    }

    private Map<Fact, String> held() {
        Map<Fact, String> held = new EnumMap<>(Fact.class);
        for (Fact fact : Fact.ALL) {
            if (byOrdinal[fact.ordinal()] != null) {
                held.put(fact, byOrdinal[fact.ordinal()]);
            }
        }
        return held;
    }

    public String value(Fact fact) {
        return Objects.requireNonNullElse(byOrdinal[fact.ordinal()], UNKNOWN);
    }

    /// Null if it is unknown.
    public Boolean extendedSecurityUpdates() {
        return is(Fact.EXTENDED_SECURITY_UPDATES, UNKNOWN) ? null : is(Fact.EXTENDED_SECURITY_UPDATES, "true");
    }

    public boolean is(Fact fact, String value) {
        return value(fact).equals(value);
    }

    public boolean isUnknown(Fact fact) {
        return is(fact, UNKNOWN);
    }

    /// Null where the fact is unknown.
    public String orNull(Fact fact) {
        return isUnknown(fact) ? null : value(fact);
    }

    /// Whether a server is said to have a client's edition, or the other way round: one of the two is wrong.
    public boolean editionContradictsProduct() {
        return !isUnknown(Fact.EDITION) && Fact.CLIENT_EDITIONS.contains(edition()) != Product.WINDOWS_11.is(product());
    }

    public String product() {
        return orNull(Fact.PRODUCT);
    }

    /// The products that the machine may run if the files do not settle which; otherwise empty. [#product] is then only
    /// the first of them, for simulations and stored fleets, which need one.
    public List<String> candidates() {
        return candidates;
    }

    public boolean isProductOpen() {
        return !candidates.isEmpty();
    }

    /// Whether the product is open, and the user has accepted no guess either. A real fleet refuses such a machine.
    public boolean lacksProduct() {
        return isProductOpen() && !candidates.equals(GUESSED_SERVER);
    }

    public Facts withCandidates(List<String> products) {
        Facts open = new Facts(byOrdinal, installed, undecided, products);
        return products.equals(GUESSED_SERVER) ? open.with(Fact.PRODUCT_GUESSED, "true") : open;
    }

    /// Whether the product is still the guess for "2016 or later", which another product or a measured build ends.
    /// Unlike the candidates, this is known to the services too.
    public boolean isProductGuessed() {
        return is(Fact.PRODUCT_GUESSED, "true") && is(Fact.PRODUCT, GUESSED_SERVER.getFirst()) && build() == null;
    }

    /// The facts as they would be for each candidate, or just these if the product is settled.
    public List<Facts> alternatives() {
        return isProductOpen()
                ? candidates.stream()
                        .map(one -> with(Map.of(Fact.PRODUCT, one, Fact.PRODUCT_GUESSED, UNKNOWN))
                                .withCandidates(List.of()))
                        .toList()
                : List.of(this);
    }

    /// The product as reports name it. Windows Server 2022 is named even if its edition is unknown.
    public String shownProduct() {
        return !isProductOpen() || Product.SERVER_2022.is(product()) ? product() : UNKNOWN;
    }

    public String edition() {
        return orNull(Fact.EDITION);
    }

    public String platform() {
        return orNull(Fact.PLATFORM);
    }

    public String osBuild() {
        return orNull(Fact.OS_BUILD);
    }

    public String installOption() {
        return orNull(Fact.INSTALL_OPTION);
    }

    public String image() {
        return orNull(Fact.IMAGE);
    }

    public String firmware() {
        return orNull(Fact.FIRMWARE);
    }

    public String vbs() {
        return orNull(Fact.VBS);
    }

    public String hotPatchTable() {
        return orNull(Fact.HOT_PATCH_TABLE);
    }

    public String arc() {
        return orNull(Fact.ARC);
    }

    public String licence() {
        return orNull(Fact.LICENCE);
    }

    public Boolean optIn() {
        return isUnknown(Fact.OPT_IN) ? null : Boolean.valueOf(value(Fact.OPT_IN));
    }

    public String patchMode() {
        return orNull(Fact.PATCH_MODE);
    }

    public String extension() {
        return orNull(Fact.EXTENSION);
    }

    public String updateSource() {
        return orNull(Fact.UPDATE_SOURCE);
    }

    public String policy() {
        return orNull(Fact.POLICY);
    }

    public String chpe() {
        return orNull(Fact.CHPE);
    }

    public Integer cores() {
        return isUnknown(Fact.CORES) ? null : Integer.valueOf(value(Fact.CORES));
    }

    /// The installed release. [#UNKNOWN_KB] if the measurements leave it open; null if a fleet file omits it, which
    /// means the newest release before the period.
    public String kb() {
        return byOrdinal[Fact.KB.ordinal()];
    }

    /// Empty if the roles are unknown.
    public List<String> roles() {
        return isUnknown(Fact.ROLES) ? List.of() : words(value(Fact.ROLES));
    }

    public @Nullable String domain() {
        return orNull(Fact.DOMAIN);
    }

    public String architecture() {
        return orNull(Fact.ARCHITECTURE);
    }

    /// As measured, such as `26100.6899`, or `26100` if no source has the revision.
    public String build() {
        return orNull(Fact.BUILD);
    }

    /// The measured updates, until the catalogue has identified the KB; null if none were measured.
    public Installed installed() {
        return installed;
    }

    /// The build of a machine whose KB the catalogue could not identify, which may still show that it is older than a
    /// baseline; otherwise null.
    public String undecided() {
        return undecided;
    }

    /// The same facts, but for those that the changes name.
    public Facts with(Map<Fact, String> changes) {
        return new Facts(changed(byOrdinal.clone(), changes), installed, undecided, candidates);
    }

    public Facts with(Fact fact, String value) {
        return with(Collections.singletonMap(fact, value));
    }

    /// Unlike [#with], keeps the difference between an unknown KB and an omitted one: see [#kb].
    public Facts withKb(@Nullable String kb) {
        String[] values = byOrdinal.clone();
        values[Fact.KB.ordinal()] = kb;
        return new Facts(values, installed, undecided, candidates);
    }

    public Facts withInstalled(Installed measured) {
        return new Facts(byOrdinal, measured, undecided, candidates);
    }

    /// The same with the KB that the measured updates and build stand for.
    ///
    /// @param itsBuild the build of that KB, such as `26100.6899`, which decides `osBuild` if that is unknown. For
    ///     an unknown KB, the measured build if nothing contradicts it; otherwise null
    public Facts recognised(String decidingKb, @Nullable String itsBuild) {
        String[] values = byOrdinal.clone();
        values[Fact.KB.ordinal()] = decidingKb;
        if (osBuild() == null && itsBuild != null) {
            values[Fact.OS_BUILD.ordinal()] = WindowsBuild.state(product(), itsBuild, architecture());
        }
        return new Facts(values, null, UNKNOWN_KB.equals(decidingKb) ? itsBuild : null, candidates);
    }

    /// What has to change to get from these facts to the others.
    public Map<Fact, String> changesTo(Facts others) {
        Map<Fact, String> changes = new EnumMap<>(Fact.class);
        for (Fact fact : Fact.ALL) {
            if (!value(fact).equals(others.value(fact))) {
                changes.put(fact, others.value(fact));
            }
        }
        return changes;
    }

    /// As in bodies: in the order of [Fact], unknown ones left out.
    @JsonValue
    public Map<String, Object> json() {
        return json(held());
    }

    public static Map<String, Object> json(Map<Fact, String> values) {
        Map<String, Object> json = new LinkedHashMap<>();
        values.forEach((fact, value) -> json.put(fact.json(), fact.toJson(value)));
        return json;
    }

    static List<String> words(String joined) {
        return joined.isEmpty() ? List.of() : List.of(joined.split(","));
    }

    @Override
    public boolean equals(Object other) {
        return this == other
                || other instanceof Facts facts
                        && hash == facts.hash
                        && Arrays.equals(byOrdinal, facts.byOrdinal)
                        && Objects.equals(installed, facts.installed)
                        && Objects.equals(undecided, facts.undecided)
                        && candidates.equals(facts.candidates);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        return json() + (installed == null ? "" : " " + installed) + (undecided == null ? "" : " " + undecided);
    }
}
