package io.hotfleet.planner.progress;

import io.hotfleet.domain.fleet.Exposure;
import io.hotfleet.domain.fleet.Exposure.ExposureCause;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.ServerStatus.StatusCause;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StatusText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.Needs;
import io.hotfleet.planner.decision.UnitDecider;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.restart.RestartRules;
import io.hotfleet.planner.ring.Clearance;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.rollout.Waiting;
import io.hotfleet.planner.selection.UpdateSelector;
import io.hotfleet.planner.selection.WithoutRings;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Decision;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Follows a server's [Exposure] back to the first cause that needs a person.
///
/// An exposure names what the server waits for next, which is often only another ring or machine. This looks behind
/// that: at the decisions that its rollout awaits, at what would hold the server once its ring opened, and at the
/// servers that have to go before it. It changes nothing, and no rule of the engine reads it.
@NullMarked
final class FirstCauses {
    /// Of the holds, and of the units under one hold or before one machine in an order. What lies beyond is found only
    /// when it holds the rollout.
    private static final int LOOKED_AT_MAX = 50;

    private final UnitReader reader;
    private final Exposures exposures;
    private final List<Rollout> all;
    private final Map<String, Optional<FirstCause>> suspected = new HashMap<>();
    private final Map<String, Rollout> rollouts = new HashMap<>();
    private final UpdateSelector withOpenRings;
    private final AwaitedPilots pilots;
    private final Map<List<Integer>, Optional<FirstCause>> behindFirsts = new HashMap<>();
    private final Map<String, List<ClosedRing>> closedRings = new HashMap<>();

    /// A ring that cannot complete, so that the later ones do not open.
    private record ClosedRing(int ring, FirstCause cause) {}

    FirstCauses(UnitReader reader, Exposures exposures, List<Rollout> all) {
        this.reader = reader;
        this.exposures = exposures;
        this.all = all;
        this.withOpenRings = WithoutRings.selector(reader.in().selector(reader.gates()), false);
        this.pilots = new AwaitedPilots(reader, all, (unit, pilot) -> exposures
                .find(unit, pilot)
                .flatMap(exposure -> of(unit, pilot, exposure)));
        all.forEach(rollout -> rollouts.put(id(rollout), rollout));
    }

    /// Empty if the server gets the update without anybody's help. Its own hold comes before a decision that would not
    /// end its wait.
    Optional<FirstCause> of(UnitReader.Facts unit, Member member, Exposure exposure) {
        Message reason = exposure.reason().words();
        return switch (ExposureCause.valueOf(exposure.cause())) {
            case UNDONE -> hold(unit, member).or(() -> afterUndo(unit, member, exposure));
            case HOTPATCH_MISSING, BLOCKED ->
                hold(unit, member).or(() -> FirstCause.decision(reason, exposure.rollout()));
            case UNKNOWN, HOTPATCH_UNCONFIRMED, NOT_RECORDED -> FirstCause.of(StatusCause.MISSING_FACTS, reason);
            case NOT_IMPORTED, LEFT_OUT -> FirstCause.of(StatusCause.LATER_UPDATE, reason);
            case FAILED, NOT_READY -> FirstCause.of(StatusCause.NOT_READY, reason);
            case ON_HOLD -> hold(unit, member).or(() -> FirstCause.of(StatusCause.HOLD, reason));
            case HALTED -> ofRollout(unit, member, exposure).or(() -> FirstCause.decision(reason, exposure.rollout()));
            case FROZEN -> ofRollout(unit, member, exposure).or(() -> FirstCause.of(StatusCause.FREEZE, reason));
            case APPROVAL, OTHER_MACHINES, SCHEDULED -> ofRollout(unit, member, exposure);
        };
    }

    /// The undo was a decision to wait, although the cumulative update can still be chosen.
    private Optional<FirstCause> afterUndo(UnitReader.Facts unit, Member member, Exposure exposure) {
        String undone = Objects.requireNonNull(exposure.rollout());
        return CumulativeOffer.to(reader, unit.snapshot().node(member.number()), member)
                .map(offer -> StatusText.AWAITS_CHOICE_AFTER_UNDO.of(offer.kb(), undone))
                .map(reason -> new FirstCause(StatusCause.LATER_UPDATE, reason, undone))
                .or(() -> FirstCause.of(StatusCause.LATER_UPDATE, StatusText.AWAITS_UPDATE_AFTER_UNDO.of(undone)));
    }

    /// Of several holds, the one that lasts longest.
    private Optional<FirstCause> hold(UnitReader.Facts unit, Member member) {
        return unit
                .restraints()
                .holdsOn(unit.snapshot().unit(), member, reader.in().policy())
                .stream()
                .max(Comparator.comparing(hold -> Objects.requireNonNullElse(hold.until(), Instant.MAX)))
                .filter(hold -> !hold.hold().equals(FleetHold.RESTORE))
                .flatMap(hold -> FirstCause.of(StatusCause.HOLD, awaiting(hold)));
    }

    /// A hold's name may be generated, so its reason says more.
    private Message awaiting(FleetHold hold) {
        if (hold.until() == null) {
            return StatusText.AWAITS_HOLD.of(hold.why());
        }
        return StatusText.AWAITS_HOLD_UNTIL.of(hold.why(), Minutes.instant(Minutes.of(hold.until())));
    }

    private Optional<FirstCause> ofRollout(UnitReader.Facts unit, Member member, Exposure exposure) {
        Rollout rollout = rollouts.get(exposure.rollout());
        if (rollout == null) {
            return hold(unit, member).or(() -> pause(unit));
        }
        UnitProgress progress = new UnitProgress(
                reader, unit, rollout, rollout.offer(reader.plan()).orElse(null));
        return interruption(rollout)
                .or(() -> pause(unit))
                .or(() -> isSuspected(progress, member) ? suspicion(rollout) : Optional.empty())
                .or(() -> approval(progress))
                .or(() -> holdOnAffected(progress, member))
                .or(() -> ownObstacle(progress))
                .or(() -> earlierRings(progress, member))
                .or(() -> otherProduct(progress))
                .or(() -> pilots.of(progress, member))
                .or(() -> order(member));
    }

    private static Optional<FirstCause> pause(UnitReader.Facts unit) {
        return unit.restraints().holdCode() == WaitCode.FLEET_PAUSED
                ? FirstCause.decision(StatusText.AWAITS_FLEET_RESUME.of(), null)
                : Optional.empty();
    }

    private Optional<FirstCause> interruption(Rollout rollout) {
        if (rollout.state() instanceof RolloutState.Paused) {
            return FirstCause.decision(StatusText.AWAITS_RESUME.of(id(rollout)), id(rollout));
        }
        boolean isHeldForHarm = rollout.gate(reader.in().policy()).harm() != null
                && !rollout.state().undoes();
        return isHeldForHarm || rollout.state() instanceof RolloutState.Stopped
                ? FirstCause.decision(StatusText.AWAITS_DECISION.of(id(rollout)), id(rollout))
                : Optional.empty();
    }

    private boolean isSuspected(UnitProgress unit, Member member) {
        Offer.Dated has = reader.plan()
                .row(
                        member.product(),
                        unit.facts().snapshot().node(member.number()).kb());
        return unit.rollout().clearance().suspects(ring(unit), member, has == null ? 0 : has.appears());
    }

    private Optional<FirstCause> suspicion(Rollout rollout) {
        return Optional.ofNullable(rollout.clearance().suspicion())
                .flatMap(found -> suspected.computeIfAbsent(id(rollout), unused -> suspicion(rollout, found.source())));
    }

    /// While the month's update that did the harm is still stopped, the decision on that one comes first.
    private Optional<FirstCause> suspicion(Rollout rollout, String source) {
        Suspicions now = new Suspicions(reader.in(), all);
        if (now.against(rollout).isEmpty()) {
            // Another product has been resumed, and the next round releases this one.
            return Optional.empty();
        }
        if (!now.awaitedTrials(rollout).isEmpty()) {
            return FirstCause.of(StatusCause.OTHER_SERVER, StatusText.AWAITS_TRIALS.of(source));
        }
        return Optional.ofNullable(rollouts.get(source))
                .filter(harmful -> !harmful.state().ended()
                        && harmful.key().month().equals(rollout.key().month()))
                .flatMap(this::interruption)
                .or(() -> FirstCause.decision(StatusText.AWAITS_RESUME_DESPITE.of(id(rollout), source), id(rollout)));
    }

    private Optional<FirstCause> approval(UnitProgress unit) {
        String id = id(unit.rollout());
        return Optional.ofNullable(unit.offer())
                .flatMap(offer -> unit.facts()
                        .restraints()
                        .missingApproval(offer, reader.in().policy()))
                .flatMap(unused -> FirstCause.decision(StatusText.AWAITS_APPROVAL.of(id), id));
    }

    /// The hold on a guest or an interrupted server that keeps the machine from restarting.
    private Optional<FirstCause> holdOnAffected(UnitProgress unit, Member member) {
        if (reader.holdsOnAffected(unit.facts(), member).findAny().isEmpty() || !unit.needsRestart(member)) {
            return Optional.empty();
        }
        Topology topology = reader.in().topology();
        return topology.dependencies().affectedBy(member.number()).stream()
                .filter(other -> !unit.facts()
                        .restraints()
                        .holdsOn(
                                topology.unit(other.unit()),
                                topology.machine(other.machine()),
                                reader.in().policy())
                        .isEmpty())
                .limit(LOOKED_AT_MAX)
                .flatMap(other -> holdWhileRunning(other).stream())
                .findFirst();
    }

    private Optional<FirstCause> holdWhileRunning(Place other) {
        UnitReader.Facts unit = reader.read(IntStream.of(other.unit())).getFirst();
        Member member = unit.snapshot().unit().member(other.machine());
        return hold(unit, member)
                .filter(unused -> unit.snapshot().node(other.machine()).online())
                .map(cause -> cause.ofAffected(member.name()));
    }

    /// A unit whose ring is closed has no obstacle yet, so it is decided as if the ring were open.
    private Optional<FirstCause> ownObstacle(UnitProgress unit) {
        UnitSnapshot snapshot = unit.facts().snapshot();
        Optional<Obstacle> held = unit.isRestartingInTime() ? Optional.empty() : unit.held();
        if (held.isEmpty()
                && snapshot.state().open() == null
                && new UnitDecider(withOpenRings, unit.facts().restraints()).decide(snapshot, reader.minute())
                        instanceof Decision.Hold hold) {
            held = Optional.of(new Obstacle(hold.code(), hold.message()));
        }
        return held.flatMap(found -> lasting(found.code(), found.message(), StatusCause.NOT_READY));
    }

    /// A node that has never reported blocks the restarts of its peers. The engine finds that only once their ring is
    /// open and no other node has work.
    Optional<FirstCause> unseenPeer(UnitReader.Facts unit, Member member, Set<Integer> neverSeen) {
        if (unit.snapshot().unit().members().stream().map(Member::number).noneMatch(neverSeen::contains)) {
            return Optional.empty();
        }
        RestartRules rules = RestartRules.alone(reader.plan().definition(), unit.restraints(), neverSeen);
        return new UnitDecider(withOpenRings, rules)
                .refusalOfRestart(unit.snapshot(), member, reader.minute())
                .filter(refusal -> refusal.code() == WaitCode.NEVER_SEEN)
                .flatMap(refusal -> FirstCause.of(StatusCause.NOT_READY, refusal.message()));
    }

    /// Empty for a wait that the rollout itself ends.
    ///
    /// @param trouble the cause if a machine is out of order
    private static Optional<FirstCause> lasting(WaitCode code, Message reason, StatusCause trouble) {
        if (code == WaitCode.FLEET_PAUSED) {
            // The pause itself has been looked at, so this is left over until the next round.
            return Optional.empty();
        }
        if (code == WaitCode.HOLD) {
            return FirstCause.of(StatusCause.HOLD, reason);
        }
        if (code == WaitCode.ORDER_FAILED || code == WaitCode.PILOT_MISSING) {
            return FirstCause.of(StatusCause.OTHER_SERVER, reason);
        }
        // As an obstacle, a result is overdue, or an agent only reports.
        if (code.isOwnTrouble() || code == WaitCode.NODE_REPORT) {
            return FirstCause.of(trouble, reason);
        }
        boolean needsPerson = code.has(WaitCode.Trait.DELIBERATE) && code != WaitCode.RETRY;
        boolean isOtherRollout =
                code == WaitCode.ROLLOUT_HALTED || code == WaitCode.ROLLOUT_HELD || code == WaitCode.OTHER_ROLLOUT;
        return needsPerson || isOtherRollout || code == WaitCode.HOTPATCH_MISSING
                ? FirstCause.decision(reason, null)
                : Optional.empty();
    }

    private Optional<FirstCause> earlierRings(UnitProgress unit, Member member) {
        Rollout rollout = unit.rollout();
        Offer offer = unit.offer();
        if (offer == null
                || reader.gates().opens(offer, ring(unit), member) < Minutes.NEVER
                || reader.gates().isOpenToHotpatch(offer, ring(unit), member)) {
            return Optional.empty();
        }
        return closedRings.computeIfAbsent(id(rollout), unused -> closedByHolds(unit)).stream()
                .filter(closed -> closed.ring() < ring(unit))
                .map(ClosedRing::cause)
                .findFirst()
                .or(() -> standstill(rollout));
    }

    /// Why a rollout opens no further ring or batch.
    private Optional<FirstCause> standstill(Rollout rollout) {
        Waiting waiting = rollout.waiting();
        if (waiting == null) {
            return Optional.empty();
        }
        if (waiting.code() == WaitCode.SUSPECTED_UPDATE) {
            return suspicion(rollout);
        }
        return rollout.state() instanceof RolloutState.Held
                ? lasting(waiting.code(), waiting.message(), StatusCause.OTHER_SERVER)
                : Optional.empty();
    }

    /// A rollout shows a hold only once all other machines of that ring are done. One that has an end may be over by
    /// that time, so it does not count here.
    private List<ClosedRing> closedByHolds(UnitProgress any) {
        Policy policy = reader.in().policy();
        IntStream held = any.facts().restraints().withoutPause().holds().stream()
                .filter(hold -> hold.until() == null)
                .limit(LOOKED_AT_MAX)
                .flatMap(hold -> unitsUnder(hold).limit(LOOKED_AT_MAX))
                .flatMapToInt(this::withInterrupters)
                .distinct();

        List<ClosedRing> closed = new ArrayList<>();
        for (UnitProgress unit : reader.progress(held, any.rollout())) {
            if (unit.isUnderClosingHold() || policy.isPilotRing(ring(unit))) {
                unit.members().stream()
                        .filter(member -> unit.stage(member) == UnitProgress.Stage.PENDING)
                        .flatMap(member -> hold(unit.facts(), member)
                                .or(() -> holdOnAffected(unit, member))
                                .map(cause -> cause.behind(member.name()))
                                .stream())
                        .forEach(cause -> closed.add(new ClosedRing(ring(unit), cause)));
            }
        }
        closed.sort(Comparator.comparingInt(ClosedRing::ring));
        return closed;
    }

    private IntStream withInterrupters(Unit unit) {
        Needs needs = reader.in().topology().dependencies().needs();
        return IntStream.concat(
                IntStream.of(unit.number()),
                unit.members().stream()
                        .flatMap(member -> needs.interrupters(member.number()).stream())
                        .mapToInt(Place::unit));
    }

    private Stream<Unit> unitsUnder(FleetHold hold) {
        Topology topology = reader.in().topology();
        Stream<Unit> candidates = hold.machine() == null
                ? topology.units()
                : topology.find(hold.machine()).map(member -> topology.unitOf(member.number())).stream();
        return candidates.filter(unit -> hold.covers(unit, reader.in().policy()));
    }

    /// The order of the rings holds across products, so a ring can wait for a rollout that is not its own.
    private Optional<FirstCause> otherProduct(UnitProgress unit) {
        Clearance.RingWait wait = unit.rollout().clearance().ringWait();
        if (wait == null || wait.ring() > ring(unit)) {
            return Optional.empty();
        }
        return Optional.ofNullable(rollouts.get(wait.rollout()))
                .flatMap(other -> interruption(other).or(() -> standstill(other)));
    }

    private Optional<FirstCause> order(Member member) {
        for (List<Integer> firsts : reader.in().topology().dependencies().firsts(member.number())) {
            // The empty entry ends a cycle.
            if (behindFirsts.putIfAbsent(firsts, Optional.empty()) == null) {
                behindFirsts.put(firsts, amongFirsts(firsts));
            }
            Optional<FirstCause> found = behindFirsts.getOrDefault(firsts, Optional.empty());
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /// A machine that goes without the update delays nobody.
    private Optional<FirstCause> amongFirsts(List<Integer> units) {
        for (UnitReader.Facts unit :
                reader.read(units.stream().limit(LOOKED_AT_MAX).mapToInt(Integer::intValue))) {
            for (Member first : unit.snapshot().unit().members()) {
                Optional<FirstCause> found = exposures
                        .find(unit, first)
                        .filter(exposure -> !exposure.is(
                                ExposureCause.UNDONE,
                                ExposureCause.BLOCKED,
                                ExposureCause.LEFT_OUT,
                                ExposureCause.NOT_IMPORTED,
                                ExposureCause.HOTPATCH_UNCONFIRMED))
                        .flatMap(exposure -> of(unit, first, exposure));
                if (found.isPresent()) {
                    return found.map(cause -> cause.behind(first.name()));
                }
            }
        }
        return Optional.empty();
    }

    private static int ring(UnitProgress unit) {
        return unit.facts().snapshot().unit().ring();
    }

    private static String id(Rollout rollout) {
        return rollout.key().id().value();
    }
}
