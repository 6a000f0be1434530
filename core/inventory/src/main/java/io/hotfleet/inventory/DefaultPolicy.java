package io.hotfleet.inventory;

import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What holds for clients that are in no quality update policy, in a tenant that has changed nothing: until 12 May 2026
/// they take no hotpatches, from then on they do.
public final class DefaultPolicy {
    /// The value of `policy` that files may have, and that must be resolved before the gates are decided.
    public static final String DEFAULT = "default";

    private static final Instant ALLOWS_SINCE = Instant.parse("2026-05-12T00:00:00Z");

    private DefaultPolicy() {}

    /// The fleet as it is at a moment.
    public static Fleet at(Fleet fleet, Instant at) {
        if (fleet.machines().stream().noneMatch(DefaultPolicy::isDefault)) {
            return fleet;
        }
        Map<Facts, Facts> settled = new HashMap<>();
        List<Machine> machines = fleet.machines().stream()
                .map(machine -> isDefault(machine)
                        ? machine.with(
                                settled.computeIfAbsent(machine.facts(), facts -> facts.with(Fact.POLICY, value(at))))
                        : machine)
                .toList();
        return fleet.with(machines, List.of());
    }

    /// The fleet as it is at the start of a period, and the change as an event where it falls into the period.
    public static Fleet during(Fleet fleet, Instant start, Instant end) {
        Map<String, Boolean> byDefault = new HashMap<>();
        fleet.machines().stream()
                .filter(DefaultPolicy::isDefault)
                .forEach(machine -> byDefault.put(machine.name(), true));
        List<MachineEvent> events = new ArrayList<>();
        for (MachineEvent event : fleet.events()) {
            events.add(event instanceof MachineEvent.Change change ? settled(change) : event);
        }
        fleet.events().stream()
                .filter(MachineEvent.Change.class::isInstance)
                .map(MachineEvent.Change.class::cast)
                .filter(change -> change.at().isBefore(ALLOWS_SINCE))
                .filter(change -> change.facts().values().containsKey(Fact.POLICY))
                .sorted(Comparator.comparing(MachineEvent.Change::at))
                .forEach(change -> byDefault.put(change.machine(), isDefault(change)));
        if (start.isBefore(ALLOWS_SINCE) && ALLOWS_SINCE.isBefore(end)) {
            fleet.machines().stream()
                    .map(Machine::name)
                    .filter(name -> byDefault.getOrDefault(name, false))
                    .forEach(name -> events.add(new MachineEvent.Change(ALLOWS_SINCE, name, policy(ALLOWS_SINCE))));
        }
        return at(fleet.with(events), start);
    }

    private static MachineEvent settled(MachineEvent.Change change) {
        return isDefault(change)
                ? new MachineEvent.Change(
                        change.at(), change.machine(), change.facts().and(policy(change.at())))
                : change;
    }

    private static boolean isDefault(Machine machine) {
        return DEFAULT.equals(machine.facts().policy());
    }

    private static boolean isDefault(MachineEvent.Change change) {
        return DEFAULT.equals(change.facts().values().get(Fact.POLICY));
    }

    private static FactChanges policy(Instant at) {
        return new FactChanges(Map.of(Fact.POLICY, value(at)));
    }

    private static String value(Instant at) {
        return at.isBefore(ALLOWS_SINCE) ? "off" : "allow";
    }
}
