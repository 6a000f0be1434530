package io.hotfleet.planner.rollout;

import io.hotfleet.domain.fleet.FailureGate;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.RolloutReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// How far a rollout is.
///
/// @param rings those that have machines, in order
/// @param suspects the KBs with which machines are failing or unhealthy
public record RolloutProgress(List<Ring> rings, List<String> suspects) {
    public static final RolloutProgress NONE = new RolloutProgress(List.of(), List.of());

    private static final int AUTO_FAILURES = 3;
    private static final int AUTO_FAILURES_PERCENT = 10;
    private static final int FIGURES_A_RING = 7;
    private static final int HEALTH_FIGURES_A_RING = 20;

    /// Counts of one ring, or one unit's share of them.
    ///
    /// @param done machines that have the release, or a newer one
    /// @param failed machines whose last attempt failed, `givenUp` those of them that get no further one
    /// @param openUnits units with a machine that is neither done nor given up, `heldUnits` those that must wait
    /// @param notOffered machines from which the policy or their update source withholds the month
    /// @param unhealthy machines that installed it and are down, restarted without a command, or rolled it back
    /// @param rolledBack those of `unhealthy` that rolled it back; they are among `givenUp`, too
    /// @param repaired machines that are done after a failed attempt
    /// @param remaining machines that still have the hotpatch of a rollout that is undone; 0 in other states
    /// @param removed machines from which that hotpatch was removed, by whomever; 0 in other states
    /// @param accepted those of `unhealthy` that an operator has accepted. Each of the others is counted once, by
    ///     its strongest evidence: in `removals`, in `stopErrors`, or for weak evidence in `suspected`
    /// @param excused machines that lack the update, but for which the ring does not wait
    /// @param skipped machines from which an operator keeps the update
    /// @param superseded machines whose update source offers only a later release
    /// @param tolerated those of `failed` that an operator has accepted, or that count as a stop error instead
    /// @param chronic those of the others that also failed an update which their role installed healthily
    /// @param absent those of `excused` that have missed a window for reasons of their own
    /// @param decisive the stop errors and removals for which the automatic gate stops the rollout
    /// @param malfunctions those of `suspected` that report lasting or repeated harm
    /// @param holding the machines whose malfunction holds the rollout
    /// @param onHold pending machines that a hold delays, and without which later rings may open
    public record Ring(
            int ring,
            int machines,
            int done,
            int failed,
            int givenUp,
            int openUnits,
            int heldUnits,
            int notOffered,
            int unhealthy,
            int rolledBack,
            int repaired,
            int remaining,
            int removed,
            int accepted,
            int stopErrors,
            int suspected,
            int excused,
            int skipped,
            int superseded,
            int removals,
            int tolerated,
            int chronic,
            int absent,
            int decisive,
            int malfunctions,
            int holding,
            int onHold) {

        public static Ring empty(int ring) {
            return new Ring(ring, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
        }

        /// @param sign 1 to add, -1 to subtract
        public Ring plus(Ring other, int sign) {
            return new Ring(
                    ring,
                    machines + sign * other.machines,
                    done + sign * other.done,
                    failed + sign * other.failed,
                    givenUp + sign * other.givenUp,
                    openUnits + sign * other.openUnits,
                    heldUnits + sign * other.heldUnits,
                    notOffered + sign * other.notOffered,
                    unhealthy + sign * other.unhealthy,
                    rolledBack + sign * other.rolledBack,
                    repaired + sign * other.repaired,
                    remaining + sign * other.remaining,
                    removed + sign * other.removed,
                    accepted + sign * other.accepted,
                    stopErrors + sign * other.stopErrors,
                    suspected + sign * other.suspected,
                    excused + sign * other.excused,
                    skipped + sign * other.skipped,
                    superseded + sign * other.superseded,
                    removals + sign * other.removals,
                    tolerated + sign * other.tolerated,
                    chronic + sign * other.chronic,
                    absent + sign * other.absent,
                    decisive + sign * other.decisive,
                    malfunctions + sign * other.malfunctions,
                    holding + sign * other.holding,
                    onHold + sign * other.onHold);
        }

        /// Machines that keep the ring from being complete.
        public int pending() {
            return machines - done - failed - notOffered - excused - skipped - superseded;
        }

        /// Whether its soak has to wait. Machines on hold are passed only if another one has the update.
        public boolean awaitsMachines() {
            return pending() > (done > 0 ? onHold : 0);
        }

        /// The machines with more than weak evidence.
        public int harmed() {
            return stopErrors + removals + malfunctions;
        }

        /// Accepted failures raise the limit.
        public int failuresMax(FailureGate gate, int[] accepted) {
            return gate.bears(machines) + among(accepted);
        }

        /// Its own of the failures that were accepted.
        public int among(int[] accepted) {
            return Math.max(tolerated, ring < accepted.length ? accepted[ring] : 0);
        }

        int countingFailures(int[] accepted) {
            return Math.max(0, failed - among(accepted) - chronic - rolledBack);
        }

        /// Whether at least three machines have failed, and they are half of those that tried.
        public boolean mostlyFails(int[] accepted) {
            int counting = countingFailures(accepted);
            return counting >= AUTO_FAILURES && counting * 2 >= done + failed;
        }

        /// Whether machines were due to try the update, none has it, and no operator has accepted that.
        public boolean lacksTrial() {
            return done == 0 && absent + failed - tolerated > 0;
        }

        /// The same ring, with all of its stop errors and removals as decisive, and its malfunctions as holding.
        public Ring beyondThreshold() {
            return plus(
                    new Ring(
                            ring,
                            0,
                            0,
                            0,
                            0,
                            0,
                            0,
                            0,
                            0,
                            0,
                            0,
                            0,
                            0,
                            0,
                            0,
                            0,
                            0,
                            0,
                            0,
                            0,
                            0,
                            0,
                            0,
                            stopErrors + removals - decisive,
                            0,
                            Math.max(0, malfunctions - holding),
                            0),
                    1);
        }
    }

    /// Back from [#figures] and [#health].
    ///
    /// @param health null where it was not stored
    public static RolloutProgress of(Integer[] figures, Integer[] health) {
        int count = figures.length / FIGURES_A_RING;
        // Earlier versions stored fewer health figures.
        int stored = health == null || count == 0 ? 0 : health.length / count;
        List<Ring> rings = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            List<Integer> f = List.of(figures).subList(i * FIGURES_A_RING, (i + 1) * FIGURES_A_RING);
            int[] h = new int[HEALTH_FIGURES_A_RING];
            for (int k = 0; k < Math.min(stored, h.length); k++) {
                h[k] = health[i * stored + k];
            }
            rings.add(new Ring(
                    f.get(0), f.get(1), f.get(2), f.get(3), f.get(4), f.get(5), f.get(6), h[0], h[1], h[2], h[3], h[4],
                    h[5], h[6], h[7], h[8], h[9], h[10], h[11], h[12], h[13], h[14], h[15], h[16], h[17], h[18],
                    h[19]));
        }
        return new RolloutProgress(rings, List.of());
    }

    public RolloutProgress suspecting(List<String> kbs) {
        return new RolloutProgress(rings, kbs);
    }

    public Integer[] figures() {
        return rings.stream()
                .flatMap(r -> Stream.of(r.ring, r.machines, r.done, r.failed, r.givenUp, r.openUnits, r.heldUnits))
                .toArray(Integer[]::new);
    }

    public Integer[] health() {
        return rings.stream()
                .flatMap(r -> Stream.of(
                        r.notOffered,
                        r.unhealthy,
                        r.rolledBack,
                        r.repaired,
                        r.remaining,
                        r.removed,
                        r.accepted,
                        r.stopErrors,
                        r.suspected,
                        r.excused,
                        r.skipped,
                        r.superseded,
                        r.removals,
                        r.tolerated,
                        r.chronic,
                        r.absent,
                        r.decisive,
                        r.malfunctions,
                        r.holding,
                        r.onHold))
                .toArray(Integer[]::new);
    }

    /// All zero for a ring without machines.
    public Ring ring(int number) {
        for (Ring ring : rings) {
            if (ring.ring() == number) {
                return ring;
            }
        }
        return Ring.empty(number);
    }

    public Ring total() {
        return first(Integer.MAX_VALUE);
    }

    /// The sum of so many rings.
    public Ring first(int count) {
        Ring sum = Ring.empty(0);
        for (Ring ring : rings) {
            sum = ring.ring() < count ? sum.plus(ring, 1) : sum;
        }
        return sum;
    }

    /// A unit whose machines are done stays open while they are owed other updates.
    public int outstanding() {
        Ring total = total();
        return Math.max(
                total.openUnits(),
                total.machines() - total.done() - total.givenUp() - total.skipped() - total.superseded());
    }

    /// Null where all machines are done.
    public Message givenUpInWords() {
        Ring total = total();
        List<Message> words = Stream.of(
                        Map.entry(total.givenUp(), RolloutReason.SOME_GIVEN_UP),
                        Map.entry(total.skipped(), RolloutReason.SOME_SKIPPED),
                        Map.entry(total.superseded(), RolloutReason.SOME_SUPERSEDED))
                .filter(part -> part.getKey() > 0)
                .map(part -> part.getValue().of(part.getKey(), total.machines()))
                .toList();
        return words.isEmpty() ? null : Message.joined("; ", words);
    }

    /// Empty while the automatic rule, and every ring's limit, bear the failures; those that were accepted do not
    /// count.
    ///
    /// @param trying how many installations are under way; failures are reported sooner than successes
    /// @param unconfirmed how many failures the automatic rule ignores until their retry
    public Optional<Message> breach(Policy policy, int[] accepted, int trying, int unconfirmed) {
        FailureGate limit = policy.failureLimit().orElse(null);
        int failed = -unconfirmed;
        int tried = trying;
        for (Ring ring : rings) {
            if (limit != null && ring.failed() > 0 && ring.failed() > ring.failuresMax(limit, accepted)) {
                return Optional.of(RolloutReason.FAILURE_LIMIT.of(
                        policy.ringName(ring.ring()),
                        ring.failed(),
                        ring.machines(),
                        ring.failuresMax(limit, accepted)));
            }
            failed += ring.countingFailures(accepted);
            tried += ring.done + ring.failed;
        }
        return failed >= AUTO_FAILURES && failed * 100 >= tried * AUTO_FAILURES_PERCENT
                ? Optional.of(RolloutReason.FAILURES_AUTO.of(failed, tried))
                : Optional.empty();
    }

    /// The failures of each ring.
    public int[] failures() {
        int last = rings.stream().mapToInt(Ring::ring).max().orElse(-1);
        int[] failures = new int[last + 1];
        rings.forEach(ring -> failures[ring.ring()] = ring.failed());
        return failures;
    }
}
