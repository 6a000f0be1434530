package io.hotfleet.domain.eligibility;

import io.hotfleet.domain.Product;
import io.hotfleet.windows.WindowsBuild;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// What is known of a machine: every fact, its spelling, its passing value, and the values it may have.
///
/// This is the one place that defines them: the file readers, the merge, the REST bodies and their OpenAPI schemas
/// all follow this table. All facts but the product may be unknown.
public enum Fact {
    PRODUCT("product", Kind.WORD, Product.SERVER_2025.id(), Product.ids()),
    EDITION(
            "edition",
            Kind.WORD,
            "datacenter",
            List.of(
                    "standard",
                    "datacenter",
                    "datacenter-azure-edition",
                    "essentials",
                    "enterprise",
                    "education",
                    "pro",
                    "business-premium",
                    "home",
                    "enterprise-ltsc",
                    "iot-enterprise-ltsc")),
    PLATFORM("platform", Kind.WORD, "on-premises", List.of("on-premises", "other-cloud", "azure", "azure-local")),
    OS_BUILD(
            "osBuild",
            Kind.WORD,
            WindowsBuild.RELEASED,
            List.of(WindowsBuild.RELEASED, WindowsBuild.PREVIEW, WindowsBuild.TOO_OLD)),
    INSTALL_OPTION("installOption", Kind.WORD, "desktop", List.of("core", "desktop")),
    IMAGE("image", Kind.WORD, "listed", List.of("listed", "other")),
    FIRMWARE("firmware", Kind.WORD, "uefi-secure-boot", List.of("uefi-secure-boot", "uefi", "bios")),
    VBS("vbs", Kind.WORD, "running", List.of("off", "configured", "running")),
    HOT_PATCH_TABLE("hotPatchTable", Kind.WORD, "on", List.of("on", "off")),
    ARC("arc", Kind.WORD, "connected", List.of("connected", "disconnected", "none")),
    SUBSCRIPTION("subscription", Kind.WORD, "active", List.of("active", "none")),
    LICENCE("licence", Kind.WORD, "enabled", List.of("enabled", "disabled")),
    OPT_IN("optIn", Kind.FLAG, "true", List.of("true", "false")),
    PATCH_MODE("patchMode", Kind.WORD, "automatic-by-platform", List.of("automatic-by-platform", "other")),
    EXTENSION("extension", Kind.WORD, "healthy", List.of("healthy", "missing")),
    UPDATE_SOURCE("updateSource", Kind.WORD, "windows-update", List.of("windows-update", "wsus")),
    POLICY("policy", Kind.WORD, "allow", List.of("allow", "off")),
    CHPE("chpe", Kind.WORD, "off", List.of("off", "on")),
    CORES("cores", Kind.COUNT, "16", List.of()),
    KB("kb", Kind.KB, null, List.of()),
    ROLES("roles", Kind.WORDS, "", List.of()),
    ARCHITECTURE("architecture", Kind.WORD, "x64", List.of("x64", "arm64")),
    BUILD("build", Kind.BUILD, null, List.of()),
    /// Whether Software Assurance is attested in Azure, or Windows is pay-as-you-go. No gate reads it: it exempts the
    /// server from Update Manager's charge.
    SOFTWARE_ASSURANCE("softwareAssurance", Kind.FLAG, null, List.of("true", "false")),
    /// Whether the machine was registered with a guess for VMware's "2016 or later". See [Facts#isProductGuessed].
    PRODUCT_GUESSED("productGuessed", Kind.FLAG, null, List.of("true", "false")),
    /// The Active Directory domain, which matters only for a controller. No gate reads it.
    DOMAIN("domain", Kind.NAME, null, List.of()),
    /// Whether a server is licensed for the updates after its end of servicing. No gate reads it.
    EXTENDED_SECURITY_UPDATES("extendedSecurityUpdates", Kind.FLAG, null, List.of("true", "false")),
    /// The installed updates. They are only measured: no fleet file or request body has this key.
    UPDATES("updates", Kind.WORDS, null, List.of());

    /// How a fact is written in JSON.
    public enum Kind {
        WORD,
        FLAG,
        COUNT,
        KB,
        WORDS,
        BUILD,
        /// Spelled like the name of a machine.
        NAME
    }

    public static final int CORES_MAX = 4_096;
    public static final int ROLES_MAX = 50;

    public static final Pattern BUILD_NUMBER = Pattern.compile("[0-9]{5}([.][0-9]{1,5})?");

    public static final List<String> CLIENT_EDITIONS = List.of(
            "enterprise", "education", "pro", "business-premium", "home", "enterprise-ltsc", "iot-enterprise-ltsc");

    /// All facts, without the copy that `values()` makes.
    public static final List<Fact> ALL = List.of(values());

    /// The facts that fleet files and request bodies may contain.
    public static final List<Fact> WRITTEN =
            Arrays.stream(values()).filter(fact -> fact != UPDATES).toList();

    /// The facts that a table's column can be. A column of domains is a `ColumnUse`, because it also forms groups.
    public static final List<Fact> OF_COLUMNS =
            WRITTEN.stream().filter(fact -> fact != DOMAIN).toList();

    private static final Map<String, Fact> BY_NAME =
            WRITTEN.stream().collect(Collectors.toMap(fact -> fact.json, Function.identity()));

    private final String json;
    private final Kind kind;
    private final String passing;
    private final List<String> accepted;

    Fact(String json, Kind kind, String passing, List<String> accepted) {
        this.json = json;
        this.kind = kind;
        this.passing = passing;
        this.accepted = accepted;
    }

    /// Null if no written fact has this name.
    public static Fact named(String json) {
        return BY_NAME.get(json);
    }

    /// The fact's name in bodies and fleet files.
    public String json() {
        return json;
    }

    public Kind kind() {
        return kind;
    }

    /// The value on a Windows Server 2025 outside Azure that passes every gate. A fix sets it, and a fleet file that
    /// omits the fact implies it. Null if no single value passes.
    public String passing() {
        return passing;
    }

    public List<String> accepted() {
        return accepted;
    }

    /// The JSON form of a value: a string, a boolean, a number or a list of strings.
    public Object toJson(String value) {
        if (value.equals(Facts.UNKNOWN)) {
            return value;
        }
        return switch (kind) {
            case WORD, KB, BUILD, NAME -> value;
            case FLAG -> Boolean.valueOf(value);
            case COUNT -> Integer.valueOf(value);
            case WORDS -> Facts.words(value);
        };
    }

    /// The inverse of [#toJson].
    public static String fromJson(Object value) {
        return value instanceof List<?> words
                ? words.stream().map(String::valueOf).collect(Collectors.joining(","))
                : value.toString();
    }
}
