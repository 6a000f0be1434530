package io.hotfleet.assessment;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.CatalogueAge;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.fleet.ClusteredRole;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Machine;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Warns of updates that nobody installs, and of Azure installing them without a slot.
@NullMarked
public final class InstallerWarnings {
    private InstallerWarnings() {}

    public static List<Diagnostic> of(Fleet fleet, Assessment assessment, Policy policy) {
        List<Diagnostic> warnings = new ArrayList<>();
        if (policy.addsOtherUpdatesToRestarts()) {
            warnings.addAll(shortWindows(fleet, assessment, policy));
        }
        // The bypass flag of a VM's export is what the portal calls Customer Managed Schedules.
        Set<String> scheduled = assessment.diagnostics().stream()
                .filter(diagnostic -> diagnostic.code() == DiagnosticCode.SAFETY_CHECKS_BYPASSED)
                .flatMap(diagnostic -> diagnostic.machines().stream())
                .collect(Collectors.toSet());
        List<String> patched = fleet.machines().stream()
                .filter(machine -> machine.facts().is(Fact.PLATFORM, "azure")
                        && !machine.facts().is(Fact.PATCH_MODE, "other"))
                .map(Machine::name)
                .filter(name -> !scheduled.contains(name))
                .toList();
        if (!patched.isEmpty()) {
            warnings.add(Diagnostic.of(DiagnosticCode.AZURE_MAY_PATCH).about(patched));
        }
        return warnings;
    }

    private static List<Diagnostic> shortWindows(Fleet fleet, Assessment assessment, Policy policy) {
        IntFunction<@Nullable MaintenanceWindow> ringWindow = ringWindows(assessment, policy);
        Map<String, Cluster> clusters =
                fleet.clusters().stream().collect(Collectors.toMap(Cluster::name, cluster -> cluster));
        Assumptions assumed = fleet.assumptions();
        List<String> names = new ArrayList<>();
        long longest = 0;
        for (int i = 0; i < fleet.machines().size(); i++) {
            Machine machine = fleet.machines().get(i);
            Cluster cluster = clusters.get(machine.cluster());
            Window own = cluster == null ? machine.window() : cluster.window();
            MaintenanceWindow window = own == null ? ringWindow.apply(i) : own.resolve();
            long seconds = assumed.longestSeconds(
                            assumed.cumulativeInstall(), true, cluster == null ? 0 : rolesPerNode(cluster))
                    + assumed.furtherInstall().longestSeconds()
                    + 60L * policy.stepMinutesFor(machine.facts().roles());
            if (window != null && seconds > window.seconds()) {
                names.add(machine.name());
                longest = Math.max(longest, seconds);
            }
        }
        return names.isEmpty()
                ? List.of()
                : List.of(Diagnostic.of(DiagnosticCode.WINDOW_OMITS_OTHER_UPDATES, Math.ceilDiv(longest, 60))
                        .about(names));
    }

    /// By a machine's position in the files. Tables alone do not show which of several rings it is in.
    private static IntFunction<@Nullable MaintenanceWindow> ringWindows(Assessment assessment, Policy policy) {
        if (policy.allRingWindows().isEmpty()) {
            return machine -> null;
        }
        Map<String, MaintenanceWindow> byName = new HashMap<>();
        for (int ring = 0; ring < policy.rings().size(); ring++) {
            byName.put(policy.ringName(ring), policy.windowOfRing(ring));
        }
        FleetRings rings = assessment.rings(FleetRings.DEFAULT_SEED);
        return machine -> byName.get(policy.rings().size() == 1 ? policy.ringName(0) : rings.of(machine));
    }

    private static int rolesPerNode(Cluster cluster) {
        return cluster.nodes().size() < 2 || cluster.clusteredRoles() == null
                ? 0
                : Math.ceilDiv(
                        cluster.clusteredRoles().stream()
                                .mapToInt(ClusteredRole::count)
                                .sum(),
                        cluster.nodes().size());
    }

    /// A rollout exists only for what the catalogue has, so nothing else would show that these machines wait.
    public static List<Diagnostic> notImported(Fleet fleet, Catalogue catalogue, Instant at) {
        Map<String, List<String>> names = fleet.machines().stream()
                .collect(Collectors.groupingBy(
                        machine -> machine.facts().shownProduct(),
                        Collectors.mapping(Machine::name, Collectors.toList())));
        return CatalogueAge.lacking(catalogue, names.keySet(), at).stream()
                .map(product -> Diagnostic.of(DiagnosticCode.LATEST_UPDATE_NOT_IMPORTED, product)
                        .about(names.getOrDefault(product, List.of())))
                .toList();
    }
}
