package io.hotfleet.planner.ring;

import io.hotfleet.domain.Kb;
import io.hotfleet.domain.message.ExposureText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What a rollout's machines beyond the pilots wait for, apart from their rings. It depends on other rollouts, so each
/// round derives it, and stores it for the slots and plans in between.
///
/// A *trait* is a role, or the KB that a machine gets. Each trait needs a pilot of its own.
///
/// @param pilotRing the last ring with pilots; -1 if there is none
/// @param soaked by trait, when the first machine that has soaked the update installed it
/// @param awaited the traits whose machines wait
/// @param ahead the numbers of the machines that go before their rings: stand-ins, and those that may need a fix
/// @param dismissed the stand-ins that have dropped out and returned to their rings. None is appointed again, because
///     its trouble may show only while it goes ahead
/// @param review the next minute in which time alone changes it; or NEVER
/// @param unproven whether it has finished although a suspicion awaits a decision, or through skips while it was
///     suspected or before it had passed the pilots
/// @param heldTrials by role, the machine that later rings have passed although nobody had tried that role
/// @param triedRoles the roles that no longer wait for such a machine, with the installation that has soaked instead.
///     They stay tried if that other machine loses the update or is retired
/// @param shortSoak null unless machines wait for the default pilots
/// @param keepsOneRing whether the rollout began before its fleet had the default rings, so that nobody waits for
///     pilots
/// @param harmed by number, the machines whose harm keeps the update from their partners
@NullMarked
public record Clearance(
        int pilotRing,
        Map<String, Long> soaked,
        Map<String, Awaited> awaited,
        Set<Integer> ahead,
        Set<Integer> dismissed,
        @Nullable Suspicion suspicion,
        long review,
        @Nullable RingWait ringWait,
        boolean unproven,
        Map<String, HeldTrial> heldTrials,
        Map<String, Long> triedRoles,
        @Nullable ShortSoak shortSoak,
        boolean keepsOneRing,
        Map<Integer, HarmedMachine> harmed) {
    public static final Clearance NONE = new Clearance(
            -1,
            Map.of(),
            Map.of(),
            Set.of(),
            Set.of(),
            null,
            Minutes.NEVER,
            null,
            false,
            Map.of(),
            Map.of(),
            null,
            false,
            Map.of());

    /// The names are stored.
    public enum Awaited {
        PILOT,
        STAND_IN,
        /// No pilot can install the update, and no machine can stand in.
        REPAIR
    }

    /// Unexplained evidence against an earlier update, or against the same month's update of another product.
    ///
    /// @param ids what an operator dismisses by resuming the rollout
    /// @param affectedFrom a machine with a release from this minute on already has the fault, and is not held
    public record Suspicion(Message why, Set<String> ids, long affectedFrom) {
        /// The id of the rollout that the evidence is against.
        public String source() {
            return why.arguments().getFirst().toString();
        }

        /// Whether only a resume can end it.
        public boolean needsDecision() {
            return why.is(RolloutReason.SUSPECTED_UNTIL_RESUMED);
        }
    }

    /// A ring that waits for an earlier ring of another product.
    ///
    /// @param all whether all its machines wait, and not only the assigned ones
    public record RingWait(int ring, boolean all, Message why) {
        /// The id of the other product's rollout.
        public String rollout() {
            return why.arguments().getLast().toString();
        }
    }

    public record HeldTrial(int ring, String machine) {}

    /// Null unless one of the machine's roles waits for a machine of an earlier ring that was on hold.
    public @Nullable Obstacle untriedRole(int ring, Member member) {
        for (String role : new TreeSet<>(heldTrials.keySet())) {
            HeldTrial trial = Objects.requireNonNull(heldTrials.get(role));
            if (trial.ring < ring && member.roles().contains(role) && !ahead.contains(member.number())) {
                return new Obstacle(
                        WaitCode.PILOT_AWAITED, ExposureText.HELD_TRIAL_AWAITED.of(member.name(), trial.machine, role));
            }
        }
        return null;
    }

    public boolean holdsNothing() {
        return heldTrials.isEmpty() && suspicion == null && awaited.isEmpty() && ringWait == null;
    }

    /// Null unless the machine waits for another product.
    public @Nullable Obstacle otherProduct(int ring, Member member, boolean assigned) {
        return ringWait != null
                        && ringWait.ring == ring
                        && (assigned || ringWait.all)
                        && !ahead.contains(member.number())
                ? new Obstacle(WaitCode.ORDER, ringWait.why)
                : null;
    }

    public Clearance withoutSuspicion() {
        return with(null, harmed);
    }

    public Clearance withHarmed(Map<Integer, HarmedMachine> now) {
        return with(suspicion, now);
    }

    private Clearance with(@Nullable Suspicion nowSuspicion, Map<Integer, HarmedMachine> nowHarmed) {
        return new Clearance(
                pilotRing,
                soaked,
                awaited,
                ahead,
                dismissed,
                nowSuspicion,
                review,
                ringWait,
                unproven,
                heldTrials,
                triedRoles,
                shortSoak,
                keepsOneRing,
                nowHarmed);
    }

    /// Whether the suspicion keeps the update from the machine.
    ///
    /// @param has when its installed release appeared
    public boolean suspects(int ring, Member member, long has) {
        return suspicion != null
                && ring > pilotRing
                && has < suspicion.affectedFrom
                && !(ahead.contains(member.number()) && suspicion.affectedFrom < Minutes.NEVER);
    }

    /// Null if the machine may install this update.
    ///
    /// @param has when its installed release appeared
    /// @param requested whether an operator wants it now, which overrides the pilots, but not evidence
    public @Nullable Obstacle obstacle(int ring, Member member, String kb, long has, boolean requested) {
        if (ring <= pilotRing || (suspicion == null && awaited.isEmpty())) {
            return null;
        }
        boolean early = ahead.contains(member.number());
        if (suspicion != null && suspects(ring, member, has)) {
            return new Obstacle(WaitCode.SUSPECTED_UPDATE, suspicion.why);
        }
        return Stream.concat(member.roles().stream().sorted(), Stream.of(kb))
                .filter(trait -> !requested
                        && (early
                                ? !trait.equals(kb) && awaited.get(trait) == Awaited.PILOT
                                : awaited.containsKey(trait)))
                .findFirst()
                .map(trait -> awaiting(member.name(), trait))
                .orElse(null);
    }

    /// The traits that are awaited in another way, or have been tried in only one of the two.
    public Set<String> traitsThatDiffer(Clearance other) {
        Set<String> traits = new HashSet<>(awaited.keySet());
        traits.addAll(other.awaited.keySet());
        traits.removeIf(
                trait -> awaited.get(trait) == other.awaited.get(trait) && isTried(trait) == other.isTried(trait));
        return traits;
    }

    private boolean isTried(String trait) {
        return shortSoak != null && shortSoak.tried().contains(trait);
    }

    /// Whether machines follow the default pilots at the same times, if at all.
    public boolean hasSameFit(Clearance other) {
        if (shortSoak == null || other.shortSoak == null) {
            return shortSoak == null && other.shortSoak == null;
        }
        return shortSoak.month().equals(other.shortSoak.month()) && shortSoak.digest() == other.shortSoak.digest();
    }

    /// Whether each pilot that the machine waits for has had the update for the shortest soak.
    boolean hasBrieflyTried(Member member, String kb) {
        return shortSoak != null
                && Stream.concat(member.roles().stream(), Stream.of(kb))
                        .filter(awaited::containsKey)
                        .allMatch(shortSoak.tried()::contains);
    }

    /// Whether the missing pilot is that of an update, and not of a role. The later rings then wait for it too, so
    /// nothing is gained by passing the machine.
    public static boolean lacksPilotOfUpdate(Obstacle obstacle) {
        return traitWithoutPilot(obstacle.message()).filter(Kb::isValid).isPresent();
    }

    /// The role or update whose pilot is missing; empty if the reason is another.
    public static Optional<String> traitWithoutPilot(Message reason) {
        return reason.is(RolloutReason.PILOT_MISSING)
                ? Optional.of(reason.arguments().getLast().toString())
                : Optional.empty();
    }

    /// @param name of the machine or ring that waits
    public Obstacle awaiting(String name, String trait) {
        return awaited.get(trait) == Awaited.REPAIR
                ? new Obstacle(WaitCode.PILOT_MISSING, RolloutReason.PILOT_MISSING.of(name, trait))
                : new Obstacle(WaitCode.PILOT_AWAITED, RolloutReason.PILOT_AWAITED.of(name, trait));
    }
}
