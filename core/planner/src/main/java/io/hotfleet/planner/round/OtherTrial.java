package io.hotfleet.planner.round;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.ring.OtherGate.Closed;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What the machines of one product have shown about one other update, and who may therefore get it next.
///
/// - Until a healthy machine has it, machines that are no pilots try it one at a time. Harm to one of them, or
///   three failures, end that until an operator has accepted them.
/// - A command of its own also waits until the earlier rings and batches, or the first machine, have soaked with the
///   update. Their month may have done that long before the update was offered.
@NullMarked
final class OtherTrial {

    private static final int FAILURES_MAX = 3;
    private static final int FIRST_SOAK_MINUTES_MIN = 60;
    private static final Comparator<Share> IN_TIME = (one, other) ->
            one.minute == other.minute ? one.machine.compareTo(other.machine) : Long.compare(one.minute, other.minute);

    private final String kb;
    private final Policy policy;
    private final int lastPilotRing;
    private final String product;
    private final Map<Kind, NavigableMap<Share, Counted>> shares = new EnumMap<>(Kind.class);
    private Summary summary = new Summary(Minutes.NEVER, null, List.of(), Stage.NONE, Stage.NONE.ring, Map.of());

    enum Kind {
        OWED,
        /// Owed by a machine that is held for a reason of its own. It delays later rings, but no batch.
        STUCK,
        TRYING,
        FAILED,
        HARMED,
        HEALTHY
    }

    record Stage(int ring, int batch) implements Comparable<Stage> {

        static final Stage NONE = new Stage(Integer.MAX_VALUE, 0);

        @Override
        public int compareTo(Stage other) {
            return ring == other.ring ? Integer.compare(batch, other.batch) : Integer.compare(ring, other.ring);
        }
    }

    /// One machine's part. Most have no names, so that equal ones are counted together.
    ///
    /// @param minute of a HEALTHY installation, or the deadline of a machine that is TRYING
    /// @param rollout where an operator can accept a failure or harm
    record Share(Kind kind, Stage stage, long minute, String machine, String rollout) implements Comparable<Share> {
        @Override
        public int compareTo(Share other) {
            int order = stage.compareTo(other.stage);
            order = order == 0 ? Long.compare(minute, other.minute) : order;
            order = order == 0 ? machine.compareTo(other.machine) : order;
            return order == 0 ? rollout.compareTo(other.rollout) : order;
        }
    }

    /// A share of this trial. All machines with an equal share refer to one instance.
    final class Counted {
        final OtherTrial trial = OtherTrial.this;
        final Share share;
        private int machines;

        private Counted(Share share) {
            this.share = share;
        }

        boolean isOf(Member member, String update) {
            return kb.equals(update) && product.equals(member.product());
        }

        void remove() {
            if (--machines == 0) {
                shares(share.kind).remove(share);
            }
        }
    }

    /// All that decisions depend on. It changes only a few times, and each change wakes units.
    ///
    /// @param proven when the first healthy machine installed it; 0 if that is a pilot, and NEVER if there is none
    /// @param trying the last two, because one may be the machine that asks, whose command was just withdrawn
    /// @param owed the first stage with a machine that is OWED the update
    /// @param owedRing the first ring with one that is OWED it or STUCK
    /// @param completed the last installation of each stage before `owed`
    private record Summary(
            long proven,
            @Nullable Share trouble,
            List<Share> trying,
            Stage owed,
            int owedRing,
            Map<Stage, Long> completed) {}

    /// @param lastPilotRing -1 if the fleet has no pilots
    OtherTrial(String product, String kb, Policy policy, int lastPilotRing) {
        this.product = product;
        this.kb = kb;
        this.policy = policy;
        this.lastPilotRing = lastPilotRing;
    }

    Counted add(Share share) {
        Counted counted = shares(share.kind).computeIfAbsent(share, Counted::new);
        counted.machines++;
        return counted;
    }

    boolean isProven() {
        return summary.proven < Minutes.NEVER;
    }

    /// Applies what has been counted, and returns whether that can change a decision.
    boolean summarize() {
        Stage owed = firstStage(Kind.OWED);
        long proven = Minutes.NEVER;
        Map<Stage, Long> completed = new HashMap<>();
        NavigableMap<Share, Counted> healthy = shares(Kind.HEALTHY);
        // Only the first and the last installation of each stage matter.
        for (Share first = healthy.isEmpty() ? null : healthy.firstKey(); first != null; ) {
            Share last = Objects.requireNonNull(
                    healthy.floorKey(new Share(Kind.HEALTHY, first.stage, Long.MAX_VALUE, "", "")));
            proven = Math.min(proven, first.stage.ring <= lastPilotRing ? 0 : first.minute);
            if (policy.otherUpdates() == Policy.OtherUpdates.INSTALL
                    && last.stage.compareTo(owed) < 0
                    && isFollowed(last.stage)) {
                completed.put(last.stage, last.minute);
            }
            first = healthy.higherKey(last);
        }
        Summary before = summary;
        summary = new Summary(
                proven,
                proven < Minutes.NEVER ? null : trouble(),
                proven < Minutes.NEVER ? List.of() : lastTrying(),
                owed,
                Math.min(owed.ring, firstStage(Kind.STUCK).ring),
                completed);
        return !summary.equals(before);
    }

    private @Nullable Share trouble() {
        Set<Share> harmed = shares(Kind.HARMED).keySet();
        Set<Share> failed = shares(Kind.FAILED).keySet();
        return harmed.isEmpty() && failed.size() < FAILURES_MAX
                ? null
                : Collections.min(harmed.isEmpty() ? failed : harmed, IN_TIME);
    }

    private List<Share> lastTrying() {
        return shares(Kind.TRYING).descendingKeySet().stream().limit(2).toList();
    }

    private Stage firstStage(Kind kind) {
        return shares(kind).isEmpty() ? Stage.NONE : shares(kind).firstKey().stage;
    }

    /// Whether a stage can come after this one.
    private boolean isFollowed(Stage stage) {
        return stage.ring < policy.rings().size() - 1
                || policy.rings().get(stage.ring).batchPercent() != null;
    }

    /// See [io.hotfleet.planner.ring.OtherGate#check].
    @Nullable
    Closed check(
            Stage stage,
            String machine,
            boolean retries,
            boolean skipsRings,
            @Nullable Expedite expedite,
            long minute) {
        Closed earlier = skipsRings ? null : earlierStages(stage, expedite, minute);
        if (earlier != null || stage.ring <= lastPilotRing) {
            return earlier;
        }
        if (isProven()) {
            int soak = Math.max(
                    FIRST_SOAK_MINUTES_MIN,
                    lastPilotRing < 0 ? 0 : policy.rings().get(lastPilotRing).soak());
            long soaked = summary.proven + Expedite.shortened(soak, expedite);
            return skipsRings || soaked <= minute ? null : soaking(soaked);
        }
        Share trouble = summary.trouble;
        if (trouble != null && !(retries && trouble.kind == Kind.FAILED)) {
            return new Closed(
                    new Obstacle(
                            WaitCode.OTHER_UPDATE_FAILED,
                            WaitText.OTHER_UPDATE_FAILED.of(kb, trouble.machine, trouble.rollout)),
                    Minutes.NEVER);
        }
        Share first = summary.trying.stream()
                .filter(share -> !share.machine.equals(machine))
                .findFirst()
                .orElse(null);
        return first == null
                ? null
                : new Closed(
                        new Obstacle(WaitCode.OTHER_UPDATE, WaitText.OTHER_UPDATE_TRIED.of(first.machine, kb)),
                        first.minute > minute ? first.minute : Minutes.NEVER);
    }

    private @Nullable Closed earlierStages(Stage stage, @Nullable Expedite expedite, long minute) {
        if (summary.owedRing < stage.ring || summary.owed.compareTo(stage) < 0) {
            return new Closed(
                    new Obstacle(
                            WaitCode.OTHER_UPDATE,
                            WaitText.OTHER_UPDATE_OWED.of(policy.ringName(summary.owedRing), kb)),
                    Minutes.NEVER);
        }
        long soaked = summary.completed.entrySet().stream()
                .filter(done -> done.getKey().compareTo(stage) < 0)
                .mapToLong(done -> done.getValue() + Expedite.shortened(soak(done.getKey(), stage), expedite))
                .max()
                .orElse(0);
        return soaked <= minute ? null : soaking(soaked);
    }

    private int soak(Stage earlier, Stage later) {
        Policy.Ring ring = policy.rings().get(earlier.ring);
        return earlier.ring < later.ring ? ring.soak() : Objects.requireNonNullElse(ring.batchSoakMinutes(), 0);
    }

    private Closed soaking(long until) {
        return new Closed(
                new Obstacle(WaitCode.OTHER_UPDATE, WaitText.CLUSTER_SOAK_UNTIL.of(kb, Minutes.instant(until))), until);
    }

    private NavigableMap<Share, Counted> shares(Kind kind) {
        return shares.computeIfAbsent(kind, absent -> absent == Kind.TRYING ? new TreeMap<>(IN_TIME) : new TreeMap<>());
    }
}
