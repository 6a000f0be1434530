package io.hotfleet.assessment.compliance;

import io.hotfleet.assessment.installed.ServicingWarnings;
import io.hotfleet.assessment.installed.UncertainReleases;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.diagnostic.DiagnosticGroups;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Installed.Update;
import io.hotfleet.domain.message.CheckText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.LeftOut;
import io.hotfleet.inventory.Machine;
import io.hotfleet.report.check.ComplianceReport;
import io.hotfleet.report.check.ComplianceReport.Line;
import io.hotfleet.report.check.ComplianceReport.Needed;
import io.hotfleet.report.check.ComplianceReport.State;
import io.hotfleet.report.check.ComplianceReport.Suffices;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Determines for each machine of a fleet whether it has the security updates of the latest month.
@NullMarked
public final class Compliance {
    private Compliance() {}

    /// What the machines of one product are compared with.
    private record Standard(Optional<Sufficient> sufficient, List<Release> releases) {}

    /// @param remarks the unlisted updates that did not affect the result; an unknown result names them itself
    private record Judged(MachineCompliance result, List<Diagnostic> remarks) {
        static Judged of(Facts facts, Standard standard, LocalDate day, Catalogue catalogue) {
            MachineCompliance known = MachineCompliance.of(facts, standard.sufficient(), standard.releases(), day);
            List<Update> unlisted = known.unlisted(facts, catalogue);
            MachineCompliance result = known.explained(facts, standard.sufficient(), catalogue)
                    .despite(unlisted, standard.sufficient(), facts, catalogue)
                    .withBacklog(unlisted, standard.sufficient(), standard.releases());
            boolean byBuild = result.build() != null && result.build().contains(".");
            String evidence = byBuild ? result.build() : result.kb();
            if (result.state() == State.UNKNOWN || evidence == null) {
                return new Judged(result, List.of());
            }
            Stream<Diagnostic> ignored = unlisted.stream()
                    .map(update -> Diagnostic.of(
                            DiagnosticCode.KB_NOT_IN_CATALOGUE_IGNORED, facts.product(), update.kb(), evidence));
            List<Release> installed = standard.releases().stream()
                    .filter(row -> row.kb().equals(result.kb())
                            || (byBuild && result.build().endsWith("." + row.revision())))
                    .toList();
            List<Release> deciding = result.state() == State.SUFFICES && !installed.isEmpty()
                    ? installed
                    : standard.sufficient().map(Sufficient::regular).orElse(List.of());
            return new Judged(
                    result,
                    Stream.concat(ignored, UncertainReleases.among(deciding.stream()))
                            .toList());
        }

        /// The result that holds for every product that the machine may run.
        static Judged ofAll(List<Judged> candidates) {
            MachineCompliance first = candidates.getFirst().result();
            return candidates.stream().allMatch(one -> one.result().state() == first.state())
                    ? candidates.getFirst()
                    : new Judged(
                            new MachineCompliance(
                                    State.UNKNOWN, first.kb(), first.build(), CheckText.DEPENDS_ON_PRODUCT.of()),
                            List.of());
        }
    }

    public static ComplianceReport report(Fleet fleet, Instant at, Catalogue catalogue) {
        return report(fleet, at, catalogue, machine -> null);
    }

    /// @param ringOf by a machine's position in the fleet
    public static ComplianceReport report(
            Fleet fleet, Instant at, Catalogue catalogue, IntFunction<@Nullable String> ringOf) {
        LocalDate day = LocalDate.ofInstant(at, ZoneOffset.UTC);
        Map<String, Standard> standards = new HashMap<>();
        Map<Facts, Judged> byFacts = new HashMap<>();
        Map<Message, String> english = new HashMap<>();
        DiagnosticGroups remarks = new DiagnosticGroups();
        List<Line> lines = new ArrayList<>(fleet.machines().size());
        Function<String, Standard> standard = product -> new Standard(
                Sufficient.of(product, at, catalogue),
                Sufficient.dated(product, catalogue).toList());
        Set<String> products = new HashSet<>();
        Map<String, String> patchGroups = fleet.patchGroups();
        for (Machine machine : fleet.machines()) {
            String product = machine.facts().shownProduct();
            products.add(product);
            Judged judged = byFacts.computeIfAbsent(
                    machine.facts(),
                    facts -> Judged.ofAll(facts.alternatives().stream()
                            .map(one ->
                                    Judged.of(one, standards.computeIfAbsent(one.product(), standard), day, catalogue))
                            .toList()));
            judged.remarks().forEach(remark -> remarks.add(remark, machine.name()));
            MachineCompliance found = judged.result();
            lines.add(new Line(
                    machine.name(),
                    machine.cluster(),
                    product,
                    found.kb(),
                    found.build(),
                    found.state(),
                    found.why() == null ? null : english.computeIfAbsent(found.why(), Message::toString),
                    ringOf.apply(lines.size()),
                    patchGroups.get(machine.name()),
                    found.why(),
                    null));
        }
        for (LeftOut one : fleet.leftOut()) {
            lines.add(new Line(
                    one.machine(), null, null, null, null, State.UNKNOWN, one.why(), null, null, null, one.cause()));
        }
        Map<String, Needed> needed = new TreeMap<>();
        if (!products.contains(Facts.UNKNOWN)) {
            standards.keySet().retainAll(products);
        }
        standards.forEach((product, its) -> its.sufficient().ifPresent(one -> needed.put(product, shown(one))));
        Fleet noted = ServicingWarnings.noted(fleet.with(fleet.machines(), remarks.toList()), at);
        return new ComplianceReport(
                fleet.name(),
                at.toString(),
                needed,
                noted.conflicts(),
                noted.diagnostics(),
                fleet.inputs(),
                fleet.inputMessages(),
                lines);
    }

    private static Needed shown(Sufficient one) {
        return new Needed(
                one.month().toString(),
                one.overtaken(),
                one.hotpatch().map(Compliance::shown).orElse(null),
                one.cumulative().map(Compliance::shown).orElse(null));
    }

    private static Suffices shown(Release release) {
        String build = release.build() == null || release.revision() == null
                ? null
                : release.build() + "." + release.revision();
        return new Suffices(release.kb(), build);
    }
}
