package io.hotfleet.planner.progress;

import io.hotfleet.domain.fleet.ServerStatus.StatusCause;
import io.hotfleet.domain.message.StatusText;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.ring.Clearance;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Follows a wait for pilots to the decision that those pilots await, such as that on a hotpatch which the catalogue
/// lacks, or on an update that has harmed them. A pilot with any other trouble gets a stand-in, or holds its rollout.
@NullMarked
final class AwaitedPilots {
    /// Of the pilots for one trait.
    private static final int LOOKED_AT_MAX = 50;

    private final UnitReader reader;
    private final List<Rollout> all;
    private final BiFunction<UnitReader.Facts, Member, Optional<FirstCause>> causeOfPilot;
    private final Map<List<String>, Optional<FirstCause>> byRolloutAndTrait = new HashMap<>();

    AwaitedPilots(
            UnitReader reader,
            List<Rollout> all,
            BiFunction<UnitReader.Facts, Member, Optional<FirstCause>> causeOfPilot) {
        this.reader = reader;
        this.all = all;
        this.causeOfPilot = causeOfPilot;
    }

    /// Empty if the machine awaits no pilot, or its pilots are on their way.
    Optional<FirstCause> of(UnitProgress unit, Member member) {
        Rollout rollout = unit.rollout();
        Clearance clearance = rollout.clearance();
        Offer offer = unit.offer();
        if (offer == null
                || clearance.awaited().isEmpty()
                || unit.facts().snapshot().unit().ring() <= clearance.pilotRing()) {
            return Optional.empty();
        }
        Stream<String> update = reader.towards(offer, unit.facts().snapshot().node(member.number()), member).stream()
                .map(step -> step.update().kb());
        for (String trait :
                Stream.concat(member.roles().stream().sorted(), update).toList()) {
            if (clearance.awaited().get(trait) == Clearance.Awaited.PILOT) {
                List<String> key = List.of(rollout.key().id().value(), trait);
                // The empty entry ends a cycle through an order.
                if (byRolloutAndTrait.putIfAbsent(key, Optional.empty()) == null) {
                    byRolloutAndTrait.put(key, ofTrait(rollout, trait));
                }
                Optional<FirstCause> found = byRolloutAndTrait.getOrDefault(key, Optional.empty());
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    /// One pilot is enough for a role or for a product's own update. A product without pilots waits for every other.
    private Optional<FirstCause> ofTrait(Rollout rollout, String trait) {
        int pilotRing = rollout.clearance().pilotRing();
        if (!reader.isUpdate(rollout, trait)) {
            return ofAll(pilots(pilotRing, pilot -> pilot.roles().contains(trait)));
        }
        Map<String, List<Member>> byProduct = new TreeMap<>();
        pilots(pilotRing, pilot -> true).forEach(pilot -> byProduct
                .computeIfAbsent(pilot.product(), absent -> new ArrayList<>())
                .add(pilot));
        List<Member> own = byProduct.get(rollout.key().product());
        Collection<List<Member>> awaited = own == null ? byProduct.values() : List.of(own);
        return awaited.stream().flatMap(pilots -> ofAll(pilots).stream()).findFirst();
    }

    private List<Member> pilots(int pilotRing, Predicate<Member> wanted) {
        return reader.in()
                .topology()
                .units()
                .filter(unit -> unit.ring() <= pilotRing)
                .flatMap(unit -> unit.members().stream())
                .filter(wanted)
                .toList();
    }

    /// Empty unless each of them awaits a decision. If one has stayed down after an update, any trouble of the others
    /// counts.
    private Optional<FirstCause> ofAll(List<Member> pilots) {
        List<Member> lookedAt = pilots.subList(0, Math.min(pilots.size(), LOOKED_AT_MAX));
        Optional<FirstCause> harm =
                lookedAt.stream().flatMap(pilot -> harm(pilot).stream()).findFirst();
        Optional<FirstCause> first = harm;
        for (Member pilot : lookedAt) {
            Optional<FirstCause> cause = harm(pilot).or(() -> causeOfPilot
                    .apply(unitOf(pilot), pilot)
                    .filter(found -> harm.isPresent() || found.kind() == StatusCause.DECISION));
            if (cause.isEmpty()) {
                return Optional.empty();
            }
            first = first.or(() -> cause.map(found -> found.ofPilot(pilot.name())));
        }
        return first;
    }

    /// The decision on a rollout that is held for its health, if this pilot of its product is down.
    private Optional<FirstCause> harm(Member pilot) {
        return all.stream()
                .filter(rollout -> rollout.state() instanceof RolloutState.Held)
                .filter(rollout ->
                        rollout.waiting() != null && rollout.waiting().code() == WaitCode.UNHEALTHY)
                .filter(rollout -> rollout.key().product().equals(pilot.product()))
                .map(rollout -> rollout.key().id().value())
                .findFirst()
                .filter(unused -> !unitOf(pilot).snapshot().node(pilot.number()).online())
                .flatMap(id -> FirstCause.decision(StatusText.AWAITS_DECISION.of(id), id))
                .map(decision -> decision.ofPilot(pilot.name()));
    }

    private UnitReader.Facts unitOf(Member pilot) {
        return reader.read(IntStream.of(reader.in().topology().unitNumberOf(pilot.number())))
                .getFirst();
    }
}
