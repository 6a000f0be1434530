package io.hotfleet.patch.fleet;

import io.hotfleet.domain.time.FleetClock;
import io.hotfleet.patch.fleet.HeartbeatResource.Beat;
import io.hotfleet.patch.fleet.LiveFleetResource.ClockView;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Problem.Fault;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/// Notes heartbeats and paces clocks.
@ApplicationScoped
class LiveFleetService {

    private final LiveFleets fleets;
    private final Clock clock;
    private final MachineNames names;
    private final HeartbeatWriter writer;

    /// The numbers of the fleets that need no [#listen].
    private final Set<Integer> listening = ConcurrentHashMap.newKeySet();

    LiveFleetService(LiveFleets fleets, Clock clock, MachineNames names, HeartbeatWriter writer) {

        this.fleets = fleets;
        this.clock = clock;
        this.names = names;
        this.writer = writer;
    }

    /// Notes signs of life if that needs no database, and returns whether it did.
    boolean heardAtOnce(FleetId id, List<String> all, List<Beat> beats) {
        writer.requireRoom();
        Optional<List<NamedMachine>> known = names.remembered(id, all)
                .filter(machines -> listening.contains(machines.getFirst().fleet()));
        known.ifPresent(machines -> {
            long now = clock.millis();
            for (int i = 0; i < beats.size(); i++) {
                note(machines.get(i), beats.get(i), now);
            }
        });
        return known.isPresent();
    }

    /// Asks the database. A machine that is not there keeps no others from being heard.
    int heard(FleetId id, List<String> all, List<Beat> beats) {
        long now = clock.millis();
        Map<String, NamedMachine> known = new HashMap<>();
        names.read(id, all).forEach(machine -> known.put(machine.name(), machine));
        beats.stream()
                .filter(beat -> known.containsKey(beat.machine()))
                .forEach(beat -> note(known.get(beat.machine()), beat, now));
        known.values().stream().findAny().ifPresent(machine -> listen(id, machine.fleet()));
        List<Fault> unknown = IntStream.range(0, all.size())
                .filter(i -> !known.containsKey(all.get(i)))
                .mapToObj(i -> UnknownMachine.fault("/%d/machine".formatted(i), all.get(i)))
                .toList();
        if (!unknown.isEmpty()) {
            throw new UnknownMachine(unknown);
        }
        return all.size();
    }

    /// A real fleet without heartbeats gets them once any machine sends one.
    private void listen(FleetId id, int fleet) {
        if (!listening.contains(fleet)
                && fleets.read(id, in -> lacksHeartbeats(in.plan().definition()))) {
            // Otherwise the leader could find the sender silent.
            writer.write();
            fleets.change(id, in -> {
                in.members().define(in.plan().definition().withHeartbeats());
                return id;
            });
        }
        listening.add(fleet);
    }

    private static boolean lacksHeartbeats(FleetDefinition fleet) {
        return fleet.hasRealMachines() && fleet.heartbeatSeconds() == null;
    }

    private void note(NamedMachine machine, Beat beat, long now) {
        writer.seen(machine.fleet(), machine.number(), now, beat.seq() == null ? Heartbeats.NO_SEQ : beat.seq());
    }

    ClockView clock(FleetId id) {
        return fleets.read(id, in -> view(in.live().clock(), in.real()));
    }

    ClockView pace(FleetId id, double factor) {
        if (!FleetClock.bears(factor)) {
            throw ProblemException.invalid(
                    "/factor", "%s is not between 0 and %,d".formatted(factor, (long) FleetClock.FACTOR_MAX));
        }
        return fleets.change(id, in -> {
            if (StepTables.end(in).isPresent()) {
                throw new ProblemException(
                        ProblemType.FLEET_DIFFERS,
                        "Fleet '%s' is a scenario. Its time moves in steps, and has no speed.".formatted(id));
            }
            FleetClock paced = in.live().clock().paced(in.real(), factor);
            LiveFleetTables.pace(in.sql(), in.fleet(), paced);
            // The time that a machine has for its command depends on the speed.
            in.context().state().restraints().wakeAll(in.minute());
            return view(paced, in.real());
        });
    }

    private static ClockView view(FleetClock clock, Instant now) {
        return new ClockView(clock.at(now), clock.factor());
    }
}
