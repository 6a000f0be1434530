package io.hotfleet.planner.machine;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.track.Track;
import io.hotfleet.planner.policy.FleetPlan;
import org.jspecify.annotations.Nullable;

/// What is known of one machine from its reports.
///
/// @param seq its last report's number; 0 before the first
/// @param kb last installed release; null where none is known
/// @param failure the last install, where it failed and was not made good; null else
/// @param uninstalls as its agent stated with its last report
public record Node(
        int machine,
        int seq,
        String kb,
        Track track,
        boolean online,
        Fix fix,
        Failure failure,
        int restarts,
        int hotpatches,
        long downSeconds,
        Memory memory,
        Uninstalls uninstalls,
        Marks marks) {
    /// Whether it is to restart once for its fixes.
    public enum Fix {
        NONE,
        PENDING,
        DONE
    }

    /// @param update the KB that could not be installed; null for a fix, and for the removal of the installed update
    /// @param retryAt first minute of the next attempt
    public record Failure(Command.Action action, @Nullable String update, int times, long retryAt) {
        public static final int ATTEMPTS_MAX = 4;
        private static final int MINUTES_BETWEEN = 1_440;

        public static Failure again(Failure before, Command.Action action, String kb, long at) {
            int times = before != null && before.is(action, kb) ? before.times + 1 : 1;
            return new Failure(action, action == Command.Action.INSTALL ? kb : null, times, at + MINUTES_BETWEEN);
        }

        /// An update that is not installed again, because somebody has removed it.
        public static Failure givenUp(String kb, long at) {
            return new Failure(Command.Action.INSTALL, kb, ATTEMPTS_MAX, at);
        }

        /// Whether a command with this action and KB would repeat what has failed.
        public boolean is(Command.Action tried, String kb) {
            return action == tried && (update == null || update.equals(kb));
        }

        public boolean exhausted() {
            return times >= ATTEMPTS_MAX;
        }
    }

    /// What its last report said about its memory.
    public record Memory(String vbs, int hooks, int patchKib, int retainedKib) {
        public static final Memory UNKNOWN = new Memory(null, 0, 0, 0);

        public static Memory ofVbs(@Nullable String vbs) {
            return new Memory(vbs, 0, 0, 0);
        }

        public boolean deniesVbs() {
            return "off".equals(vbs) || "configured".equals(vbs);
        }

        /// Whether the update is a hotpatch, of which it is unknown whether it works without VBS.
        public boolean doubts(Catalogue catalogue, String product, String kb) {
            return deniesVbs()
                    && kb != null
                    && catalogue
                            .find(product, kb)
                            .filter(Release::patchesInMemory)
                            .isPresent();
        }

        /// The update that protects a machine which has installed this one; null if that is unknown. Whoever counts or
        /// lists protected machines asks this.
        public @Nullable String inEffect(Catalogue catalogue, String product, @Nullable String kb) {
            return doubts(catalogue, product, kb) ? null : kb;
        }
    }

    public static Node fresh(int machine, String kb, Track track) {
        return new Node(
                machine, 0, kb, track, true, Fix.NONE, null, 0, 0, 0, Memory.UNKNOWN, Uninstalls.NOTHING, Marks.NONE);
    }

    /// See [Memory#doubts].
    public boolean doubtsHotpatch(FleetPlan plan, String product) {
        return memory.doubts(plan.catalogue(), product, kb);
    }

    /// The newest update whose fixes it certainly has: of a doubtful hotpatch, only the baseline. Null if unknown.
    public @Nullable String certainUpdate(FleetPlan plan, String product) {
        if (!doubtsHotpatch(plan, product)) {
            return kb;
        }
        Release baseline = plan.baselineUnder(product, kb);
        return baseline == null ? null : baseline.kb();
    }

    /// Whether it gets no further attempt to install an update.
    public boolean hasGivenUp(String update) {
        return hasGivenUp(Command.Action.INSTALL) && failure.is(Command.Action.INSTALL, update);
    }

    public boolean hasGivenUp(Command.Action action) {
        return failure != null && failure.action() == action && failure.exhausted();
    }

    /// Whether it has an update again that an undo has removed from it.
    public boolean hasUndoneUpdateAgain() {
        return marks.has(Mark.Kind.UNINSTALLED, kb);
    }

    /// Whether Windows runs, but without the machine's Cluster service.
    public boolean isOutsideCluster() {
        return marks.has(Mark.Kind.OUTSIDE_CLUSTER);
    }

    public boolean isPaused() {
        return marks.has(Mark.Kind.PAUSED);
    }

    public boolean canUninstall() {
        return uninstalls != Uninstalls.NOTHING;
    }

    /// See [Command#isNeeded].
    public boolean needs(Command open) {
        return open.isNeeded(kb, fix, marks);
    }

    public Node withOnline(boolean now) {
        return now == online ? this : changed(kb, track, now, fix, failure, marks);
    }

    public Node with(Marks now) {
        return now == marks ? this : changed(kb, track, online, fix, failure, now);
    }

    public Node withFix(Fix now) {
        return changed(kb, track, online, now, failure, marks);
    }

    public Node failed(Failure now) {
        return changed(kb, track, online, fix, now, marks);
    }

    /// Windows cannot remove its update, so there is no further attempt.
    public Node unableToRemove(String reason, long at) {
        return failed(new Failure(Command.Action.UNINSTALL, null, Failure.ATTEMPTS_MAX, at))
                .with(marks.with(new Mark.NotRemovable(reason, at)));
    }

    public Node installed(String nowKb, Track nowTrack) {
        return changed(nowKb, nowTrack, online, fix, null, marks);
    }

    public Node withAgent(Uninstalls stated) {
        return stated == uninstalls ? this : reported(seq, restarts, hotpatches, downSeconds, memory, stated);
    }

    public Node withSeq(int now, Memory told) {
        return reported(now, restarts, hotpatches, downSeconds, told, uninstalls);
    }

    public Node withInstall(boolean restart, boolean hotpatch, long seconds) {
        // its column ends there, after 68 years
        long down = Math.min(downSeconds + seconds, Integer.MAX_VALUE);
        return reported(seq, restarts + (restart ? 1 : 0), hotpatches + (hotpatch ? 1 : 0), down, memory, uninstalls);
    }

    private Node changed(String kb, Track track, boolean up, Fix fix, Failure failed, Marks now) {
        return new Node(
                machine, seq, kb, track, up, fix, failed, restarts, hotpatches, downSeconds, memory, uninstalls, now);
    }

    private Node reported(int seq, int restarts, int hotpatches, long down, Memory memory, Uninstalls uninstalls) {
        return new Node(
                machine, seq, kb, track, online, fix, failure, restarts, hotpatches, down, memory, uninstalls, marks);
    }
}
