package io.hotfleet.planner.progress;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.decision.UnitDecider;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.OtherLedger;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.restart.RestartFence;
import io.hotfleet.planner.restart.RestartRules;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.ring.Clearance;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.rollout.Incident;
import io.hotfleet.planner.rollout.RingState;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.selection.LiveSelector;
import io.hotfleet.planner.selection.OtherRules;
import io.hotfleet.planner.selection.Selection;
import io.hotfleet.planner.state.LiveView;
import io.hotfleet.planner.state.StateReader;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Decision;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reads the units of a live fleet and judges them as the planner would, at one minute.
@NullMarked
public record UnitReader(LiveView in, RolloutGates gates) {

    /// Everything that is stored about one unit.
    ///
    /// @param held what the leader last found in its way
    /// @param incidents by machine, of this unit and others
    public record Facts(
            UnitSnapshot snapshot,
            @Nullable Obstacle held,
            Restraints restraints,
            Map<Integer, List<Incident>> incidents) {

        /// Whether it only waits for the work of a related machine.
        boolean awaitsTurn() {
            return held != null && held.code() == WaitCode.RELATED_MACHINE;
        }
    }

    /// In the order of the numbers; those that belong to no unit are skipped.
    public List<Facts> read(IntStream numbers) {
        int[] units = numbers.filter(in.topology()::hasUnit).toArray();
        if (units.length == 0) {
            return List.of();
        }
        int[] sorted = units.clone();
        Arrays.sort(sorted);
        List<Integer> keys = new ArrayList<>(units.length);
        for (int unit : sorted) {
            if (keys.isEmpty() || keys.getLast() != unit) {
                sorted[keys.size()] = unit;
                keys.add(unit);
            }
        }
        StateReader.RestraintReader holds = in.state().restraints();
        Supplier<Map<Integer, Obstacle>> askedHeld = holds.held(keys);
        Supplier<Restraints> askedRestraints = holds.restraints(keys);
        Supplier<Map<Integer, List<Incident>>> askedIncidents =
                in.state().incidents(in.topology().machinesOf(keys));
        List<UnitSnapshot> snapshots = in.state().load(Arrays.copyOf(sorted, keys.size()));
        Map<Integer, Obstacle> held = askedHeld.get();
        Restraints restraints = askedRestraints.get();
        Map<Integer, List<Incident>> incidents = askedIncidents.get();
        List<Facts> facts = new ArrayList<>(units.length);
        for (int number : units) {
            UnitSnapshot unit = snapshots.get(
                    facts.size() < keys.size() && sorted[facts.size()] == number
                            ? facts.size()
                            : Arrays.binarySearch(sorted, 0, keys.size(), number));
            facts.add(new Facts(unit, held.isEmpty() ? null : held.get(number), restraints, incidents));
        }
        return facts;
    }

    /// Reads the whole fleet, a part at a time.
    public void forEach(Consumer<Facts> visitor) {
        int last = in.topology().lastUnit();
        for (int from = 1; from <= last; from += WorkingSet.UNITS_MAX) {
            read(IntStream.rangeClosed(from, Math.min(last, from + WorkingSet.UNITS_MAX - 1)))
                    .forEach(visitor);
        }
    }

    UnitProgress progress(int unit, Rollout rollout) {
        return progress(IntStream.of(unit), rollout).getFirst();
    }

    public List<UnitProgress> progress(IntStream units, Rollout rollout) {
        Offer offer = rollout.offer(plan()).orElse(null);
        return read(units).stream()
                .map(unit -> new UnitProgress(this, unit, rollout, offer))
                .toList();
    }

    /// Whether every machine of the rollout's open rings that counts as up has a current heartbeat. That is not so
    /// after patch-service was unavailable, nor before the leader has noticed a silence.
    public boolean hasSeenAll(Rollout rollout) {
        if (in.live().heartbeatSeconds() == null) {
            return true;
        }
        List<Integer> machines = in.topology()
                .units()
                .filter(unit -> unit.ring() < rollout.rings().open())
                .flatMap(unit -> unit.members().stream())
                .filter(member -> member.product().equals(rollout.key().product()))
                .map(Member::number)
                .toList();
        Set<Integer> silent =
                new HashSet<>(in.state().liveness().silent(machines, in.real()).get());
        in.state().liveness().neverSeen(List.copyOf(silent)).get().forEach(silent::remove);
        return in.load(silent.stream().map(in.topology()::unitNumberOf).toList()).values().stream()
                .flatMap(unit -> unit.nodes().stream())
                .noneMatch(node -> node.online() && silent.contains(node.machine()));
    }

    /// An other update that only waits for the next restart is not part of any rollout yet.
    public boolean mayCountOthers(Node node) {
        List<OtherLedger.Entry> missing = node.marks().others().missing();
        for (int i = 0; i < missing.size(); i++) {
            if (missing.get(i).hasFailed() || hasOwnCommands()) {
                return true;
            }
        }
        return false;
    }

    boolean hasOwnCommands() {
        return in.policy().otherUpdates() == Policy.OtherUpdates.INSTALL
                && in.policy().installsOtherUpdates();
    }

    /// Whether a trait is the KB of an update, and not a role.
    public boolean isUpdate(Rollout rollout, String trait) {
        return plan().row(rollout.key().product(), trait) != null;
    }

    /// How long a pilot of the rollout soaks, in minutes.
    public int pilotSoak(Rollout rollout) {
        int ring = in.policy().lastPilotRing();
        return ring < 0
                ? 0
                : Expedite.shortened(
                        in.policy().rings().get(ring).soak(), rollout.rings().expedite());
    }

    /// The end of a pilot's soak that begins in this minute. If stated rings omit it, it ends in time for the later
    /// rings. The default rings keep it, because there each machine decides by its own window.
    public long pilotSoakEnds(Rollout rollout, long begins) {
        long ends = begins + pilotSoak(rollout);
        return in.policy().omitsPilotSoak() && !in.policy().hasDefaultRings()
                ? rollout.offer(plan())
                        .map(offer -> Math.min(ends, gates.lastChances().ofPilotSoak(offer, begins)))
                        .orElse(ends)
                : ends;
    }

    /// Why the machine is offered nothing in this month.
    Message whyWithheld(Facts unit, Member member) {
        return in.selector(gates())
                .whySkipped(unit.snapshot().node(member.number()), member, minute())
                .orElseGet(WaitText.THIS_MONTH_WITHHELD::of);
    }

    /// When the soak of the rollout's last open ring ends; NEVER unless that ring is complete.
    public long ringSoakEnds(Rollout rollout) {
        RingState rings = rollout.rings();
        Policy policy = in.policy();
        long ends = rings.soakEnds(policy);
        if (ends == Minutes.NEVER || rings.open() - 1 != policy.lastPilotRing() || !policy.omitsPilotSoak()) {
            return ends;
        }
        boolean hasPilots = IntStream.range(0, rings.open()).anyMatch(ring -> in.topology().products().stream()
                .anyMatch(product -> in.topology().units(product, ring) > 0));
        return hasPilots ? pilotSoakEnds(rollout, rings.soakFrom()) : rings.soakFrom();
    }

    public OtherRules others() {
        return new OtherRules(plan(), gates);
    }

    public FleetPlan plan() {
        return in.plan();
    }

    public Optional<Selection> towards(Offer offer, Node node, Member member) {
        return new LiveSelector(in.selector(gates)).towards(offer, node, member, minute(), gates);
    }

    /// Whether the machine has a step towards the offer that is neither blocked nor aborted.
    public boolean canInstall(Offer offer, Node node, Member member) {
        return towards(offer, node, member)
                .map(step -> step.update().kb())
                .filter(kb -> !plan().blocks().has(kb) && !gates.isAborted(gates.part(offer, kb)))
                .isPresent();
    }

    boolean isFor(Offer cumulative, Node node, Member member) {
        return new LiveSelector(in.selector(gates)).isFor(cumulative, node, member, minute(), gates);
    }

    Decision decide(Facts unit) {
        return new UnitDecider(in.selector(gates), unit.restraints()).decide(unit.snapshot(), minute());
    }

    public long deadline(Command command) {
        return in.patience().deadline(command);
    }

    /// The minute in which an obstacle ends by itself; NEVER if it does not.
    long ends(Facts facts, Obstacle obstacle) {
        Unit unit = facts.snapshot().unit();
        return switch (obstacle.code()) {
            case HOLD ->
                Stream.concat(
                                facts.restraints().holds().stream().filter(hold -> hold.covers(unit, in.policy())),
                                unit.members().stream().flatMap(member -> holdsOnAffected(facts, member)))
                        .mapToLong(hold -> hold.until() == null ? Minutes.NEVER : Minutes.of(hold.until()))
                        .max()
                        .orElse(Minutes.NEVER);
            case WITHDRAWN_COMMAND ->
                in.live().heartbeatSeconds() == null
                        ? Minutes.NEVER
                        : facts.restraints().fences(unit).stream()
                                .mapToLong(RestartFence::until)
                                .max()
                                .orElse(Minutes.NEVER);
            case DEFERRED -> facts.snapshot().state().due();
            default -> Minutes.NEVER;
        };
    }

    /// See [io.hotfleet.planner.restart.HostRules#overrunSince]. NEVER for a machine that is no guest.
    public long overrunSince(Facts unit, Member member) {
        if (unit.snapshot().state().open() == null
                || in.topology().dependencies().hosts().hostsOf(member.number()).isEmpty()) {
            return Minutes.NEVER;
        }
        return RestartRules.alone(
                        plan().definition(), unit.restraints(), in.patience().grace())
                .hosts()
                .overrunSince(unit.snapshot(), member.number(), minute());
    }

    /// Those of its guests, and of the servers that it interrupts. It includes the holds of machines that are off.
    Stream<FleetHold> holdsOnAffected(Facts facts, Member host) {
        Topology topology = in.topology();
        return topology.dependencies().affectedBy(host.number()).stream()
                .flatMap(guest -> facts
                        .restraints()
                        .holdsOn(topology.unit(guest.unit()), topology.machine(guest.machine()), in.policy())
                        .stream());
    }

    public long minute() {
        return in.minute();
    }

    /// The update whose pilot the whole product waits for. Meanwhile its batches stay closed, or they would all begin
    /// together.
    public Optional<String> firstSoakAwaited(Rollout rollout) {
        Clearance clearance = rollout.clearance();
        return rollout.rings().open() > clearance.pilotRing() + 1
                        && clearance.soaked().keySet().stream().noneMatch(trait -> isUpdate(rollout, trait))
                ? clearance.awaited().keySet().stream()
                        .filter(trait -> isUpdate(rollout, trait))
                        .sorted()
                        .findFirst()
                : Optional.empty();
    }
}
