package io.hotfleet.patch.inventory;

import io.hotfleet.api.AgentCounts;
import io.hotfleet.api.FleetOverview;
import io.hotfleet.api.MachineRow;
import io.hotfleet.api.OfferedUpdate;
import io.hotfleet.domain.NaturalOrder;
import io.hotfleet.domain.eligibility.Finding;
import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.domain.eligibility.Status;
import io.hotfleet.report.check.ComplianceReport;
import io.hotfleet.rest.FleetId;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Adds machines up to a [FleetOverview].
final class OverviewCounter {

    /// By status, track, compliance and contact, whose values are all of different types.
    private final Map<Object, Long> counts = new HashMap<>();

    private final Map<Installed, Long> installed = new HashMap<>();
    private final Map<Remedy, FleetOverview.RemedyCount> remedies = new EnumMap<>(Remedy.class);
    private final Map<String, Long> agents = new HashMap<>();
    private final SecurityCounter security = new SecurityCounter();
    private long machines;
    private long failed;
    private long unhealthy;
    private long baselineDue;

    private record Installed(String product, @Nullable String kb) {}

    static FleetOverview count(FleetId fleet, MachineReader reader, boolean importsScheduled) {
        OverviewCounter counter = new OverviewCounter();
        reader.forEach(counter::add);
        return counter.result(fleet, reader, importsScheduled);
    }

    private void add(MachineRow row, List<Finding> gates, List<OfferedUpdate> missing) {
        security.add(row.security(), missing);
        machines++;
        baselineDue += row.baselineDue() ? 1 : 0;
        AgentCounts.traits(row).forEach(trait -> agents.merge(trait, 1L, Long::sum));
        unhealthy += row.unhealthy() ? 1 : 0;
        failed += row.failedKb() == null ? 0 : 1;
        for (Object value : List.of(
                Status.valueOf(row.status()),
                row.track(),
                ComplianceReport.State.valueOf(row.compliance()),
                MachineRow.Contact.valueOf(row.contact()))) {
            counts.merge(value, 1L, Long::sum);
        }
        installed.merge(new Installed(row.product(), row.kb()), 1L, Long::sum);
        // One remedy may open several gates of a machine.
        Map<Remedy, Finding> needed = new EnumMap<>(Remedy.class);
        gates.forEach(gate -> needed.putIfAbsent(gate.remedy(), gate));
        needed.keySet().removeIf(remedy -> !row.needs(remedy));
        needed.forEach((remedy, gate) -> remedies.merge(
                remedy,
                new FleetOverview.RemedyCount(remedy.name(), gate.restart(), 1, gate.command(), gate.steps()),
                OverviewCounter::sum));
    }

    private static FleetOverview.RemedyCount sum(FleetOverview.RemedyCount one, FleetOverview.RemedyCount other) {
        boolean same = one.steps().equals(other.steps());
        return new FleetOverview.RemedyCount(
                one.remedy(),
                one.restart() || other.restart(),
                one.machines() + other.machines(),
                same ? one.command() : null,
                same ? one.steps() : List.of());
    }

    private FleetOverview result(FleetId fleet, MachineReader reader, boolean importsScheduled) {
        return new FleetOverview(
                fleet.value(),
                reader.at(),
                reader.factsState().name(),
                machines,
                new FleetOverview.StatusCounts(of(Status.ELIGIBLE), of(Status.BLOCKED), of(Status.UNKNOWN)),
                new FleetOverview.TrackCounts(of("on"), of("off"), of("unknown"), of("none")),
                new FleetOverview.ComplianceCounts(
                        of(ComplianceReport.State.SUFFICES),
                        of(ComplianceReport.State.MISSING),
                        of(ComplianceReport.State.UNKNOWN)),
                new FleetOverview.ContactCounts(
                        of(MachineRow.Contact.ONLINE), of(MachineRow.Contact.OFFLINE), of(MachineRow.Contact.NEVER)),
                failed,
                installed.entrySet().stream()
                        .map(entry -> new FleetOverview.InstalledCount(
                                entry.getKey().product(), entry.getKey().kb(), entry.getValue()))
                        .sorted(Comparator.comparing(FleetOverview.InstalledCount::product)
                                .thenComparing(count -> Objects.toString(count.kb(), ""), NaturalOrder::compare))
                        .toList(),
                remedies.values().stream()
                        .sorted(Comparator.comparingLong(FleetOverview.RemedyCount::machines)
                                .reversed())
                        .toList(),
                unhealthy,
                reader.unknownOffers(),
                baselineDue,
                AgentCounts.of(agents),
                reader.failingMessageTargets(),
                security.result(),
                importsScheduled,
                reader.anyPatched());
    }

    private long of(Object value) {
        return counts.getOrDefault(value, 0L);
    }
}
