package io.hotfleet.patch.rollout;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.agent.LiveUnits;
import io.hotfleet.patch.fleet.FleetRow;
import io.hotfleet.patch.fleet.Heartbeats;
import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.patch.fleet.LiveFleet;
import io.hotfleet.patch.planner.store.HoldTables;
import io.hotfleet.patch.planner.store.Incidents;
import io.hotfleet.patch.planner.store.StateTables;
import io.hotfleet.planner.Command;
import io.hotfleet.planner.Decision;
import io.hotfleet.planner.LiveSelector;
import io.hotfleet.planner.Member;
import io.hotfleet.planner.Node;
import io.hotfleet.planner.Obstacle;
import io.hotfleet.planner.RestartFence;
import io.hotfleet.planner.Restraints;
import io.hotfleet.planner.RolloutGates;
import io.hotfleet.planner.Selection;
import io.hotfleet.planner.Unit;
import io.hotfleet.planner.UnitPlanner;
import io.hotfleet.planner.UnitSnapshot;
import io.hotfleet.planner.UpdateSelector;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.postgres.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reads the units of a live fleet and judges them as the planner would, at one minute.
@NullMarked
record UnitReader(
        Transaction transaction, FleetRow fleet, KnownFleet known, LiveFleet live, RolloutGates gates, long minute) {

    /// Everything that is stored about one unit.
    ///
    /// @param held what the leader last found in its way
    /// @param incidents by machine, of this unit and others
    record Facts(
            UnitSnapshot snapshot,
            @Nullable Obstacle held,
            Restraints restraints,
            Map<Integer, List<Incidents.Incident>> incidents) {}

    /// In the order of the numbers; those that belong to no unit are skipped.
    List<Facts> read(IntStream numbers) {
        List<Unit> units = numbers.mapToObj(known.topology()::unit)
                .filter(Objects::nonNull)
                .toList();
        if (units.isEmpty()) {
            return List.of();
        }
        List<Integer> keys = units.stream().map(Unit::number).toList();
        HoldTables holds = new HoldTables(transaction, fleet.number());
        Supplier<Map<Integer, Obstacle>> askedHeld = holds.held(keys);
        Supplier<Restraints> askedRestraints = holds.restraints(keys);
        Supplier<Map<Integer, List<Incidents.Incident>>> askedIncidents =
                new Incidents(transaction, fleet.number()).of(machines(units.stream()));
        Map<Integer, UnitSnapshot> snapshots = LiveUnits.read(transaction, fleet.number(), known, units);
        Map<Integer, Obstacle> held = askedHeld.get();
        Restraints restraints = askedRestraints.get();
        Map<Integer, List<Incidents.Incident>> incidents = askedIncidents.get();
        return keys.stream()
                .map(unit ->
                        new Facts(Objects.requireNonNull(snapshots.get(unit)), held.get(unit), restraints, incidents))
                .toList();
    }

    UnitProgress progress(int unit, Rollout rollout) {
        return new UnitProgress(
                this,
                read(IntStream.of(unit)).getFirst(),
                rollout,
                rollout.offer(plan()).orElse(null));
    }

    /// Whether every machine of the rollout's open rings that counts as up has a current heartbeat. That is not so
    /// after patch-service was unavailable, nor before the leader has noticed a silence.
    boolean hasSeenAll(Rollout rollout, Instant real) {
        if (live.heartbeatSeconds() == null) {
            return true;
        }
        Integer[] machines = known.topology()
                .units()
                .filter(unit -> unit.ring() < rollout.rings().open())
                .flatMap(unit -> unit.members().stream())
                .filter(member -> member.product().equals(rollout.key().product()))
                .map(Member::number)
                .toArray(Integer[]::new);
        StateTables tables = new StateTables(transaction, fleet.number());
        List<Integer> silent =
                Heartbeats.silent(transaction, live, machines, real).get();
        return silent.isEmpty()
                || tables.byMachine(tables.nodes(silent)).values().stream().noneMatch(Node::online);
    }

    FleetPlan plan() {
        return known.plan();
    }

    Optional<Selection> towards(Offer offer, Node node, Member member) {
        return new LiveSelector(selector()).towards(offer, node, member, minute, gates);
    }

    Decision decide(Facts unit) {
        return new UnitPlanner(selector()).under(unit.restraints()).decide(unit.snapshot(), minute);
    }

    long deadline(Command command) {
        return LiveUnits.deadline(live, known, command);
    }

    /// The minute in which an obstacle ends by itself; NEVER if it does not.
    long ends(Facts facts, Obstacle obstacle) {
        Unit unit = facts.snapshot().unit();
        return switch (obstacle.code()) {
            case HOLD ->
                facts.restraints().holds().stream()
                        .filter(hold -> hold.covers(unit, plan().definition().policy()))
                        .mapToLong(hold -> hold.until() == null
                                ? Minutes.NEVER
                                : live.clock().minute(hold.until()))
                        .max()
                        .orElse(Minutes.NEVER);
            case WITHDRAWN_COMMAND ->
                live.heartbeatSeconds() == null
                        ? Minutes.NEVER
                        : facts.restraints().fences(unit).stream()
                                .mapToLong(RestartFence::until)
                                .max()
                                .orElse(Minutes.NEVER);
            case DEFERRED -> facts.snapshot().state().due();
            default -> Minutes.NEVER;
        };
    }

    private UpdateSelector selector() {
        return new UpdateSelector(plan(), known.entitlements(), gates);
    }

    private static Integer[] machines(Stream<Unit> units) {
        return units.flatMap(unit -> unit.members().stream())
                .map(Member::number)
                .toArray(Integer[]::new);
    }
}
