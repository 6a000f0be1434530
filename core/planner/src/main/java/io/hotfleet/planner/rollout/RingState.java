package io.hotfleet.planner.rollout;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.ring.FixScope;
import io.hotfleet.planner.ring.PassedRing;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// How far a rollout has moved through its rings.
///
/// A ring is complete when each of its machines has the update, has failed, is not offered it, or was accepted or
/// skipped by an operator. Its soak begins then.
/// When the soak is over, the machines of all open rings are checked, and only then does the next ring open.
///
/// @param opened the minute in which each open ring opened
/// @param soakFrom the minute in which the last open ring was complete; NEVER while it is not
/// @param batches how many batches of the last open ring are open
/// @param batchSoakFrom the minute in which those were complete; NEVER while they are not, or if none follows
/// @param passed the earlier rings that were left before their end, under `whenLate: continue`
/// @param expedites null unless the rollout is expedited, for all machines or for some
@NullMarked
public record RingState(
        List<Integer> opened,
        long soakFrom,
        int batches,
        long batchSoakFrom,
        HotpatchBatches hotpatches,
        List<PassedRing> passed,
        @Nullable Expedite expedites) {

    /// The same as `batches` and `batchSoakFrom` for hotpatches that have hours of their own. They do not wait for
    /// the restarts of earlier batches.
    public record HotpatchBatches(int open, long soakFrom) {
        static final HotpatchBatches FIRST = new HotpatchBatches(1, Minutes.NEVER);
    }

    private RingState(List<Integer> opened, long soakFrom) {
        this(opened, soakFrom, 1, Minutes.NEVER, HotpatchBatches.FIRST, List.of(), null);
    }

    public static RingState first(long appeared) {
        return new RingState(List.of((int) appeared), Minutes.NEVER);
    }

    /// From the columns of a rollout.
    public static RingState stored(Integer[] opened, @Nullable Integer soakFrom) {
        return new RingState(List.of(opened), soakFrom == null ? Minutes.NEVER : soakFrom);
    }

    /// Null unless it is expedited for all machines.
    public @Nullable Expedite expedite() {
        return expedites == null ? null : expedites.ofAllMachines();
    }

    /// The state whose batches are those of the hotpatches.
    public RingState ofHotpatches() {
        return hotpatches.open < batches
                ? withBatches(batches, Minutes.NEVER)
                : withBatches(hotpatches.open, hotpatches.soakFrom);
    }

    public RingState withHotpatchBatches(int open, long completeSince) {
        return new RingState(
                opened, soakFrom, batches, batchSoakFrom, new HotpatchBatches(open, completeSince), passed, expedites);
    }

    /// How many rings are open.
    public int open() {
        return opened.size();
    }

    /// NEVER unless the last open ring soaks, or has soaked, for a further one.
    public long soakEnds(Policy policy) {
        return soakEnds(policy, expedite());
    }

    private long soakEnds(Policy policy, @Nullable Expedite hurry) {
        return soakFrom == Minutes.NEVER || open() >= policy.rings().size()
                ? Minutes.NEVER
                : soakFrom + Expedite.shortened(policy.rings().get(open() - 1).soak(), hurry);
    }

    /// The same as if the rollout were not expedited. Weak evidence holds it until then, but does not stop it.
    public long fullSoakEnds(Policy policy) {
        return soakEnds(policy, null);
    }

    /// Rings that have opened without waiting for the spared restarts close again when those may begin.
    public RingState with(@Nullable Expedite now) {
        int spared = Expedite.firstSparedRing(expedites);
        if (spared < opened.size() && spared != Expedite.firstSparedRing(now)) {
            return new RingState(opened, soakFrom)
                    .withPassed(passed)
                    .backTo(spared)
                    .with(now);
        }
        return new RingState(opened, soakFrom, batches, batchSoakFrom, hotpatches, passed, now);
    }

    /// NEVER unless the open batches soak, or have soaked, for a further one.
    public long batchSoakEnds(Policy policy) {
        return batchSoakFrom == Minutes.NEVER || open() > policy.rings().size()
                ? Minutes.NEVER
                : batchSoakFrom
                        + Expedite.shortened(
                                Objects.requireNonNullElse(
                                        policy.rings().get(open() - 1).batchSoakMinutes(), 0),
                                expedite());
    }

    /// The first end of a ring's or a batch's soak after a minute; or NEVER.
    public long nextSoakEnd(Policy policy, long minute) {
        long next = Minutes.NEVER;
        long scoped = expedites == null
                ? Minutes.NEVER
                : expedites.scopes().mapToLong(FixScope::review).min().orElse(Minutes.NEVER);
        for (long end : new long[] {
            soakEnds(policy),
            fullSoakEnds(policy),
            batchSoakEnds(policy),
            ofHotpatches().batchSoakEnds(policy),
            scoped
        }) {
            next = end > minute ? Math.min(next, end) : next;
        }
        for (RingState earlier : ofPassed()) {
            next = Math.min(next, earlier.nextSoakEnd(policy, minute));
        }
        return next;
    }

    public boolean isOpen(int ring, int batch) {
        for (PassedRing late : passed) {
            if (late.ring() == ring) {
                return batch < late.batches();
            }
        }
        return ring < open() - 1 || (ring == open() - 1 && batch < batches);
    }

    public RingState withBatches(int open, long completeSince) {
        return new RingState(opened, soakFrom, open, completeSince, hotpatches, passed, expedites);
    }

    /// Begins or cancels the soak as the counts demand. If machines join a ring that had none to try the update on, the
    /// rings after it close again. So do those after a test ring that [#lacksTest].
    public RingState following(RolloutProgress progress, Policy policy, long minute) {
        int last = 0;
        RolloutProgress.Ring ring = progress.ring(last);
        while (last < open() - 1
                && (ring.done() + ring.failed() > 0 || ring.pending() <= 0)
                && !lacksTest(progress, last, policy)) {
            ring = progress.ring(++last);
        }
        long from;
        if (ring.awaitsMachines()
                || lacksTest(progress, last, policy)
                || progress.rings().isEmpty()
                || progress.rings().getLast().ring() <= last) {
            from = Minutes.NEVER;
        } else if (soakFrom != Minutes.NEVER) {
            from = soakFrom;
        } else {
            from = ring.machines() == 0 ? opened.get(last) : minute;
        }

        return last == open() - 1
                ? new RingState(opened, from, batches, batchSoakFrom, hotpatches, passed, expedites)
                : inFirstBatch(opened.subList(0, last + 1), from);
    }

    /// No machine stands in for a test ring, so one of its own has to soak the update, unless an earlier ring has.
    /// A later pilot ring that has a product's first machines gets a stand-in instead.
    public static boolean lacksTest(RolloutProgress progress, int ring, Policy policy) {
        return policy.isTestRing(ring)
                && progress.ring(ring).lacksTrial()
                && progress.first(ring).done() == 0
                && !(ring > 0
                        && policy.isPilotRing(ring)
                        && progress.first(ring).machines() == 0);
    }

    /// Rings are known by their positions. If the policy has lost some since the last count, as many close, or a ring
    /// would open only because it has moved up.
    public RingState afterRemovals(RolloutProgress counted, Policy policy) {
        int before = counted.rings().isEmpty() ? 0 : counted.rings().getLast().ring() + 1;
        int removed = before - policy.rings().size();
        return removed <= 0 || open() >= before
                ? this
                : inFirstBatch(opened.subList(0, Math.max(1, open() - removed)), Minutes.NEVER);
    }

    /// Returns to the first batch of a ring, if that is open.
    public RingState backTo(int ring) {
        return ring < opened.size() ? inFirstBatch(opened.subList(0, ring + 1), Minutes.NEVER) : this;
    }

    public RingState opening(long minute) {
        return inFirstBatch(
                Stream.concat(opened.stream(), Stream.of((int) minute)).toList(), Minutes.NEVER);
    }

    /// Opens the next ring, but not the remaining batches of this one.
    public RingState passing(long minute) {
        return opening(minute).withPassed(this);
    }

    /// For each of the [#passed] rings, the state as if it were the last open one.
    public List<RingState> ofPassed() {
        return passed.stream()
                .map(ring -> new RingState(
                        opened.subList(0, ring.ring() + 1),
                        Minutes.NEVER,
                        ring.batches(),
                        ring.batchSoakFrom(),
                        new HotpatchBatches(ring.hotpatchBatches(), ring.hotpatchSoakFrom()),
                        List.of(),
                        expedites))
                .toList();
    }

    /// Takes over the batches of one of the states [#ofPassed].
    public RingState withPassed(RingState earlier) {
        PassedRing now = new PassedRing(
                earlier.open() - 1,
                earlier.batches,
                earlier.batchSoakFrom,
                earlier.hotpatches.open,
                earlier.hotpatches.soakFrom);
        return withPassed(Stream.concat(passed.stream().filter(ring -> ring.ring() != now.ring()), Stream.of(now))
                .sorted(Comparator.comparingInt(PassedRing::ring))
                .toList());
    }

    public RingState withPassed(List<PassedRing> rings) {
        return new RingState(opened, soakFrom, batches, batchSoakFrom, hotpatches, rings, expedites);
    }

    private RingState inFirstBatch(List<Integer> rings, long completeSince) {
        return new RingState(List.copyOf(rings), completeSince)
                .with(expedites)
                .withPassed(passed.stream()
                        .filter(ring -> ring.ring() < rings.size() - 1)
                        .toList());
    }
}
