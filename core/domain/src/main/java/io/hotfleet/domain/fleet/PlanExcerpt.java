package io.hotfleet.domain.fleet;

import io.hotfleet.domain.application.ApplicationOutage;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The part of a plan that concerns some machines. Their times remain those of the whole fleet's plan.
@NullMarked
public final class PlanExcerpt {
    private PlanExcerpt() {}

    /// It keeps the warnings and problems that name one of the machines, or no machine at all.
    public static UpdatePlan of(UpdatePlan plan, Predicate<Entry> selected) {
        List<Entry> entries = plan.machines().stream().filter(selected).toList();
        Set<String> names = entries.stream().map(Entry::name).collect(Collectors.toSet());
        List<Diagnostic> diagnostics = plan.diagnostics().stream()
                .filter(one ->
                        one.machines().isEmpty() || one.machines().stream().anyMatch(names::contains))
                .toList();
        Map<String, String> patchGroups = new HashMap<>(plan.patchGroups());
        patchGroups.keySet().retainAll(names);
        return new UpdatePlan(
                plan.fleet(),
                plan.month(),
                plan.from(),
                plan.until(),
                plan.paused(),
                plan.rings(),
                totals(names.size(), entries),
                entries,
                diagnostics,
                Diagnostic.messages(diagnostics),
                plan.late() == null ? null : late(plan.late(), names),
                plan.problems().stream().filter(one -> mayConcern(one, names)).toList(),
                List.of(),
                patchGroups,
                plan.outages().stream().filter(one -> involves(one, names)).toList());
    }

    private static UpdatePlan.Totals totals(int machines, List<Entry> entries) {
        List<Entry> timed =
                entries.stream().filter(entry -> entry.start() != null).toList();
        return new UpdatePlan.Totals(
                machines,
                timed.size(),
                (int) timed.stream().filter(Entry::restart).count(),
                (int) entries.stream().filter(entry -> entry.held() != null).count());
    }

    private static boolean involves(ApplicationOutage outage, Set<String> names) {
        return Stream.concat(outage.causes().stream(), outage.interrupted().stream())
                .anyMatch(names::contains);
    }

    /// A problem lists only its first machines.
    private static boolean mayConcern(FleetProblem problem, Set<String> names) {
        return problem.machineCount() == 0
                || problem.machineCount() > problem.machines().size()
                || problem.machines().stream().anyMatch(machine -> names.contains(machine.machine()));
    }

    private static List<LateMachines> late(List<LateMachines> all, Set<String> names) {
        return all.stream()
                .map(one -> new LateMachines(
                        one.product(),
                        one.month(),
                        one.kb(),
                        one.due(),
                        one.exploitedCve(),
                        one.cause(),
                        one.reason(),
                        one.message(),
                        one.installed(),
                        one.machines().stream().filter(names::contains).toList()))
                .filter(one -> !one.machines().isEmpty())
                .toList();
    }
}
