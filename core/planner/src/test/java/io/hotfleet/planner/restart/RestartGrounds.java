package io.hotfleet.planner.restart;

import io.hotfleet.planner.cluster.Absence;
import io.hotfleet.planner.cluster.Dependencies.Link;
import io.hotfleet.planner.cluster.RestartException;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitSource;
import io.hotfleet.planner.wait.Obstacle;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// What the answer of the restart check for one machine rests on. It shows which rules a test has exercised, and is no
/// oracle: it uses the engine's own table.
public final class RestartGrounds {
    private final RestartRules rules;
    private final UnitSnapshot unit;
    private final Member member;
    private final long minute;
    private final Set<Absence> uncovered = EnumSet.noneOf(Absence.class);
    private final Set<RestartException> needed = EnumSet.noneOf(RestartException.class);

    public RestartGrounds(LiveContext in, int machine) {
        List<Integer> numbers = in.topology().units().map(Unit::number).toList();
        Map<Integer, UnitSnapshot> units = in.load(numbers);
        List<Integer> silent = in.state()
                .liveness()
                .silent(in.topology().machinesOf(numbers), in.real())
                .get();
        rules = new RestartRules(
                in.plan().definition(),
                in.state().restraints().restraints(numbers).get(),
                new RelatedMachines(in.topology().dependencies(), units::get),
                Set.copyOf(silent),
                Set.copyOf(in.state().liveness().neverSeen(silent).get()),
                in.patience().grace());
        unit = units.get(in.topology().unitNumberOf(machine));
        member = in.topology().machine(machine);
        minute = in.minute();
        affected().forEach(this::examine);
    }

    public Optional<Obstacle> refusal() {
        return Optional.ofNullable(rules.refusal(unit, member, minute));
    }

    /// The exceptions without which the restart would be refused, or else the one absence for which it is refused.
    public Set<Enum<?>> decidingRules() {
        if (refusal().isEmpty()) {
            return Set.copyOf(needed);
        }
        return uncovered.size() == 1 ? Set.copyOf(uncovered) : Set.of();
    }

    private List<Affected> affected() {
        List<Affected> all = new ArrayList<>(Affected.guests(rules.related(), member));
        all.add(Affected.cluster(unit.unit(), member));
        all.add(Affected.related(rules.related(), unit.unit(), member));
        all.addAll(Affected.limitedGroups(rules.related(), unit.unit(), member));
        return all;
    }

    private void examine(Affected affected) {
        // A group with room for one more absence needs no exception.
        if (affected.limited() != null && affected.limited().spare() > 1) {
            return;
        }
        UnitSource units = rules.related().units();
        for (Link link : affected.partners()) {
            Partner partner = new Partner(rules, units::unit, member.number(), affected, link, minute);
            for (Availability.Fact fact : rules.availability().of(units.unit(link.unit()), link.machine(), minute)) {
                List<RestartException> covering = Stream.of(RestartException.values())
                        .filter(exception -> exception.applies(fact.absence(), link.relation(), partner))
                        .toList();
                if (covering.isEmpty()) {
                    uncovered.add(fact.absence());
                } else if (covering.size() == 1) {
                    needed.addAll(covering);
                }
            }
        }
    }
}
