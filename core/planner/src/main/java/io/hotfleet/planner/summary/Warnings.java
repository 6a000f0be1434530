package io.hotfleet.planner.summary;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.catalog.KnownIssue;
import io.hotfleet.domain.catalog.RegularOffer;
import io.hotfleet.domain.catalog.Release.Kind;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer.Dated;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.planner.ring.LostReleases;
import io.hotfleet.planner.summary.FleetSummary.Cluster;
import io.hotfleet.planner.summary.FleetSummary.Warning;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;

/// What a reader has to know before he believes the figures.
final class Warnings {

    private final FleetPlan plan;
    private final Topology topology;
    private final List<Warning> all = new ArrayList<>();

    private Warnings(FleetPlan plan, Topology topology) {
        this.plan = plan;
        this.topology = topology;
    }

    static List<Warning> of(FleetPlan plan, Topology topology, List<Cluster> clusters, int unknownKbs) {
        Warnings warnings = new Warnings(plan, topology);
        // Each strategy of a rehearsal has its own pilots, and would print its own layout.
        if (plan.definition().strategy() == Strategy.HOTPATCH) {
            LostReleases.of(topology, plan.definition())
                    .ifPresent(lost -> warnings.add(lost.from(plan.start()).diagnostic(topology)));
            if (!plan.definition().live()) {
                LostReleases.toFreezes(
                                topology,
                                plan.definition(),
                                plan.definition().from(),
                                plan.definition().to())
                        .forEach(warnings::add);
            }
        }
        topology.products().forEach(warnings::months);
        if (unknownKbs > 0) {
            warnings.add(Diagnostic.of(DiagnosticCode.UNKNOWN_KB, unknownKbs));
        }
        plan.catalogue().knownIssues().forEach(warnings::issue);
        topology.products().forEach(warnings::outOfReach);
        warnings.windows();
        clusters.forEach(warnings::overruns);
        return warnings.all;
    }

    private void months(String product) {
        boolean hotpatches = plan.definition().strategy().hotpatches()
                && plan.catalogue().releases(product).stream().anyMatch(r -> r.kind() == Kind.HOTPATCH);
        for (YearMonth month : plan.months()) {
            RegularOffer offer = plan.catalogue().regular(product, month);
            if (offer.isEmpty()) {
                add(Diagnostic.of(DiagnosticCode.NO_DATA, product, month));
            } else if (offer.baseline() == null && offer.hotpatch() == null && hotpatches) {
                add(Diagnostic.of(DiagnosticCode.NO_HOTPATCH, product, month));
            } else if (offer.baseline() == null && offer.cumulative() == null) {
                add(Diagnostic.of(DiagnosticCode.NO_CUMULATIVE, product, month));
            }
        }
    }

    private void issue(KnownIssue issue) {
        boolean offered = plan.catalogue()
                .find(issue.product(), issue.kb())
                .filter(release -> plan.definition().covers(release.month()))
                .isPresent();
        if (!offered) {
            return;
        }
        List<String> names = topology.machinesLike(
                        member -> member.product().equals(issue.product()) && issue.concerns(member.roles()))
                .map(Member::name)
                .sorted()
                .toList();
        if (!names.isEmpty()) {
            DiagnosticCode code = plan.definition().policy().withholds(issue)
                    ? DiagnosticCode.KNOWN_ISSUE_HELD
                    : DiagnosticCode.KNOWN_ISSUE;
            add(
                    DiagnosticCode.KNOWN_ISSUE,
                    Diagnostic.of(code, issue.sentence(plan.catalogue())).about(names));
        }
    }

    /// Releases that the policy offers, and machines that do not find them where they look for updates.
    private void outOfReach(String product) {
        plan.offers(product).stream()
                .flatMap(offer -> offer.rows().stream())
                .map(Dated::release)
                .filter(release -> release.channels() != null)
                .forEach(release -> {
                    List<String> names = topology.machinesLike(
                                    member -> member.product().equals(product) && !release.isFoundBy(member.source()))
                            .map(Member::name)
                            .sorted()
                            .toList();
                    if (!names.isEmpty()) {
                        add(Diagnostic.of(
                                        DiagnosticCode.OUT_OF_REACH,
                                        release.kb(),
                                        release.onlyFrom().orElseThrow())
                                .about(names));
                    }
                });
    }

    private void windows() {
        List<String> names = topology.units()
                .filter(this::neverFits)
                .flatMap(unit -> unit.members().stream())
                .map(Member::name)
                .sorted()
                .toList();
        if (!names.isEmpty()) {
            add(Diagnostic.of(DiagnosticCode.WINDOW_TOO_SHORT).about(names));
        }
    }

    private boolean neverFits(Unit unit) {
        Assumptions assumed = plan.definition().assumptions();
        int roles = unit.members().size() == 1
                ? 0
                : unit.members().stream().mapToInt(Member::clusteredRoles).max().orElse(0);
        long stepMinutes = unit.members().stream()
                .mapToInt(member -> plan.definition().policy().stepMinutesFor(member.roles()))
                .max()
                .orElse(0);
        return unit.window() != null
                && 60 * stepMinutes + assumed.longestSeconds(assumed.cumulativeInstall(), true, roles)
                        > unit.window().seconds();
    }

    private void overruns(Cluster cluster) {
        if (cluster.windowOverruns() > 0) {
            add(Diagnostic.of(DiagnosticCode.WINDOW_OVERRUN, cluster.name(), cluster.windowOverruns()));
        }
    }

    private void add(Diagnostic diagnostic) {
        add(diagnostic.code(), diagnostic);
    }

    private void add(DiagnosticCode code, Diagnostic diagnostic) {
        all.add(new Warning(code.name(), diagnostic.message(), plan.definition().live() ? null : diagnostic));
    }
}
