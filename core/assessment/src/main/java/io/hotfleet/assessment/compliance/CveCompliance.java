package io.hotfleet.assessment.compliance;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.CveCoverage;
import io.hotfleet.domain.catalog.ExploitedCve;
import io.hotfleet.domain.catalog.FixedCves;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.SharedHistory;
import io.hotfleet.domain.catalog.Vulnerabilities;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Installed.Update;
import io.hotfleet.domain.message.CheckText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.report.check.ComplianceReport;
import io.hotfleet.report.check.CveReport;
import io.hotfleet.report.check.CveReport.Line;
import io.hotfleet.report.check.CveReport.State;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Determines for each machine whether it has the fix of one CVE. [MachineCompliance] weighs KBs against builds, with
/// the fixing releases in place of the newest month.
@NullMarked
public final class CveCompliance {
    private final String cve;
    private final Instant at;
    private final Catalogue catalogue;
    private final List<FixedCves> listed;
    private final UnlistedFixes unlisted;
    private final Map<Facts, Line> judged = new HashMap<>();
    private final Set<String> products = new TreeSet<>();
    private final List<Line> lines = new ArrayList<>();

    /// @throws InvalidInput if it is no CVE, or no imported update lists it
    public CveCompliance(String id, Instant at, Catalogue catalogue) {
        this.cve = id.strip().toUpperCase(Locale.ROOT);
        this.at = at;
        this.unlisted = new UnlistedFixes(catalogue);
        this.listed = catalogue.vulnerabilities().fixesOf(cve);
        this.catalogue = catalogue.overlaid(
                listed.stream().flatMap(fix -> unlisted.asRelease(fix).stream()).toList());
        if (!Vulnerabilities.CVE.matcher(cve).matches()) {
            throw new InvalidInput("", "'%s' is not a CVE such as CVE-2025-59287".formatted(id));
        }
        if (listed.isEmpty()) {
            throw new InvalidInput(
                    "",
                    "no imported update of Windows or .NET Framework lists " + cve
                            + ". 'hotfleet import --online' fetches the last two months; for an older CVE, import MSRC's document of its month (docs/deadlines.md)");
        }
    }

    public CveReport of(Fleet fleet) {
        fleet.machines().forEach(machine -> lines.add(line(machine.name(), machine.facts())));
        fleet.leftOut()
                .forEach(one -> lines.add(new Line(
                        one.machine(), null, null, null, State.UNKNOWN, null, null, Message.english(one.why()))));
        return report(fleet.name(), fleet.conflicts(), fleet.diagnostics());
    }

    /// Only the reported KB counts, as in [LiveCompliance].
    ///
    /// @param offered the other security updates that the machine's source still offers it
    /// @param dotNet the newest update of .NET that it is known to have
    public void addLive(
            String name, String product, @Nullable String kb, List<String> offered, @Nullable String dotNet) {
        lines.add(ofLive(name, product, kb, offered, dotNet));
    }

    /// The line that [#addLive] would add.
    public Line ofLive(
            String name, String product, @Nullable String kb, List<String> offered, @Nullable String dotNet) {
        Line line = line(
                name,
                new Facts(Map.of(Fact.PRODUCT, product)).withKb(Objects.requireNonNullElse(kb, Facts.UNKNOWN_KB)));
        CveCoverage coverage = new CveCoverage(catalogue, product);
        List<String> fixes = kbs(product);
        // A CVE can need both the Windows update and another one.
        if (offered.stream()
                .anyMatch(one -> !one.equals(dotNet) && !Collections.disjoint(coverage.aliases(one), fixes))) {
            line = new Line(name, product, line.kb(), line.build(), State.MISSING, null, null, null);
        } else if (dotNet != null
                && fixes.stream().allMatch(fix -> catalogue.find(product, fix).isEmpty())) {
            String fixedBy = fixes.stream()
                    .filter(fix -> coverage.containsOther(dotNet, fix))
                    .findFirst()
                    .orElse(null);
            if (fixedBy != null) {
                line = new Line(name, product, line.kb(), line.build(), State.FIXED, fixedBy, null, null);
            }
        }
        return line;
    }

    public CveReport report(String fleet, List<String> warnings, List<Diagnostic> diagnostics) {
        Optional<ExploitedCve> exploited = catalogue.vulnerabilities().exploited(cve);
        return new CveReport(
                fleet,
                at.toString(),
                cve,
                exploited.map(entry -> entry.dateAdded().toString()).orElse(null),
                exploited.map(ExploitedCve::dueDate).map(LocalDate::toString).orElse(null),
                products.stream()
                        .flatMap(product -> kbs(product).stream()
                                .filter(kb -> !kb.equals(FixedCves.NO_KB))
                                .map(kb -> fix(product, kb)))
                        .toList(),
                warnings,
                diagnostics,
                List.copyOf(lines));
    }

    private CveReport.Fix fix(String product, String kb) {
        return catalogue
                .find(product, kb)
                .map(release -> new CveReport.Fix(
                        product,
                        kb,
                        build(release),
                        unlisted.catalogue()
                                .find(product, kb)
                                .map(Release::releaseDate)
                                .map(LocalDate::toString)
                                .orElse(null),
                        release.patchesInMemory()))
                .orElse(new CveReport.Fix(product, kb, null, null, false));
    }

    private Line line(String name, Facts facts) {
        return judged.computeIfAbsent(facts, this::judgeEachProduct).named(name);
    }

    private Line judgeEachProduct(Facts facts) {
        List<Line> results = facts.alternatives().stream()
                .map(one -> judge(one, facts.shownProduct()))
                .toList();
        Line first = results.getFirst();
        return results.stream().allMatch(one -> one.state() == first.state())
                ? first
                : new Line(
                        "", first.product(), null, null, State.UNKNOWN, null, null, CheckText.DEPENDS_ON_PRODUCT.of());
    }

    private Line judge(Facts facts, String shown) {
        String product = facts.product();
        products.add(product);
        List<String> kbs = kbs(product);
        List<Release> releases = Sufficient.dated(product, catalogue).toList();
        List<Release> fixes =
                releases.stream().filter(release -> kbs.contains(release.kb())).toList();
        MachineCompliance found = compliance(facts, fixes, releases);
        List<Release> installed = installed(facts, found, releases);
        Optional<Release> below = containedInBuild(product, found, releases);
        CveCoverage coverage = new CveCoverage(catalogue, product);
        Optional<String> fixedBy = installedKbs(facts)
                .filter(kbs::contains)
                .findFirst()
                .or(() -> fixes.stream()
                        .filter(fix -> Stream.concat(installed.stream(), below.stream())
                                .anyMatch(own -> coverage.contains(own, fix)))
                        .map(Release::kb)
                        .findFirst())
                .or(() -> kbs.stream()
                        .filter(fix -> installedKbs(facts).anyMatch(own -> coverage.containsOther(own, fix)))
                        .findFirst());
        State state;
        if (kbs.isEmpty()) {
            boolean described = releases.stream().anyMatch(release -> catalogue
                    .vulnerabilities()
                    .listed(product, release.kb())
                    .isPresent());
            state = described ? State.NOT_LISTED_FOR_PRODUCT : State.UNKNOWN;
        } else if (fixes.isEmpty()
                || fixedBy.filter(kb -> catalogue.find(product, kb).isEmpty() && !catalogue.isNeutral(kb))
                        .isPresent()) {
            state = fixedBy.isPresent() ? State.FIXED : State.UNKNOWN;
        } else {
            state = switch (found.state()) {
                case UNKNOWN -> State.UNKNOWN;
                // A patch for one component can have the fix without being the machine's newest update.
                case MISSING -> fixedBy.isPresent() ? State.FIXED : State.MISSING;
                case SUFFICES ->
                    fixedBy.isPresent()
                            ? State.FIXED
                            : installed.isEmpty() ? State.UNKNOWN : State.NOT_LISTED_FOR_UPDATE;
            };
        }
        Optional<Release> newest = installed.stream().reduce((earlier, later) -> later);
        return new Line(
                "",
                shown,
                found.kb() != null ? found.kb() : newest.map(Release::kb).orElse(null),
                found.build() != null
                        ? found.build()
                        : newest.map(CveCompliance::build).orElse(null),
                state,
                state == State.FIXED ? fixedBy.orElseThrow() : null,
                state == State.FIXED
                        ? newest.flatMap(own -> higherBuild(own, fixes)).orElse(null)
                        : null,
                state != State.UNKNOWN ? null : fixes.isEmpty() ? obstacle(product) : found.why());
    }

    private @Nullable Message obstacle(String product) {
        return kbs(product).stream()
                .flatMap(kb -> unlisted.obstacle(product, kb).stream())
                .findFirst()
                .orElse(null);
    }

    /// The newest release that a sufficient build contains, even if the catalogue lacks that build. One that may be a
    /// hotpatch's proves only its baseline.
    private Optional<Release> containedInBuild(String product, MachineCompliance found, List<Release> releases) {
        return releases.stream()
                .filter(row -> row.revision() != null && row.revision() <= found.revision())
                .filter(row -> !SharedHistory.hasHotpatches(product) || row.kind() == Release.Kind.BASELINE)
                .reduce((earlier, later) -> later)
                .filter(row -> found.state() == ComplianceReport.State.SUFFICES
                        && !row.appears().isAfter(at));
    }

    private MachineCompliance compliance(Facts facts, List<Release> fixes, List<Release> releases) {
        Optional<Sufficient> needed = fixes.stream()
                .findFirst()
                .map(first -> new Sufficient(
                        first.month(),
                        fixes.stream()
                                .sorted(Comparator.comparing(
                                        Release::revision, Comparator.nullsLast(Comparator.naturalOrder())))
                                .toList(),
                        first.month()));
        MachineCompliance known =
                MachineCompliance.of(facts, needed, releases, LocalDate.ofInstant(at, ZoneOffset.UTC));
        return known.despite(known.unlisted(facts, catalogue), needed, facts, catalogue);
    }

    /// In order of appearance. Of several releases with the machine's build, only a listed one or the first is certain.
    private List<Release> installed(Facts facts, MachineCompliance found, List<Release> releases) {
        Set<String> kbs = installedKbs(facts).collect(Collectors.toCollection(HashSet::new));
        releases.stream()
                .filter(release -> found.build() != null && found.build().endsWith("." + release.revision()))
                .findFirst()
                .ifPresent(release -> kbs.add(release.kb()));
        return releases.stream().filter(release -> kbs.contains(release.kb())).toList();
    }

    /// Those that were in effect on the day in question.
    private Stream<String> installedKbs(Facts facts) {
        LocalDate day = LocalDate.ofInstant(at, ZoneOffset.UTC);
        return Stream.concat(
                Stream.ofNullable(facts.kb()),
                Stream.ofNullable(facts.installed())
                        .flatMap(all -> all.updates().stream())
                        .filter(update -> update.dated()
                                && (update.on() == null || !update.on().isAfter(day)))
                        .map(Update::kb));
    }

    private static Optional<String> higherBuild(Release own, List<Release> fixes) {
        return fixes.stream()
                .filter(fix -> own.patchesInMemory() && !fix.patchesInMemory() && fix.revision() != null)
                .filter(fix ->
                        own.revision() == null ? own.month().equals(fix.month()) : own.revision() < fix.revision())
                .findFirst()
                .map(CveCompliance::build);
    }

    private List<String> kbs(String product) {
        String calendar = SharedHistory.calendarOf(product);
        return listed.stream()
                .filter(update -> SharedHistory.calendarOf(update.product()).equals(calendar))
                .map(FixedCves::kb)
                .filter(kb -> SharedHistory.hasHotpatches(product)
                        || catalogue
                                .find(calendar, kb)
                                .filter(Release::patchesInMemory)
                                .isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    private static @Nullable String build(Release release) {
        return release.build() == null || release.revision() == null
                ? null
                : release.build() + "." + release.revision();
    }
}
