package io.hotfleet.planner.cluster;

import io.hotfleet.domain.time.Minutes;
import org.jspecify.annotations.NullMarked;

/// A machine or a witness is unavailable from a minute (inclusive) to another (exclusive).
///
/// @param name of the machine, or of the witness's cluster; empty where a cluster's own log needs none
/// @param to [Minutes#NEVER] while the outage lasts
@NullMarked
public record Outage(Part part, String name, Kind kind, long from, long to) {
    /// What is unavailable. A witness can fail for three reasons, each of which ends on its own. The names are stored.
    public enum Part {
        MACHINE,
        WITNESS,
        WITNESS_HOST,
        WITNESS_CLUSTER
    }

    /// The names are stored.
    public enum Kind {
        /// A restart or a shutdown whose end is stated with it, whoever ordered it.
        ORDERLY,
        /// Any other outage whose end is stated with it.
        FAILURE,
        /// The machine reported that it leaves in order. This and the next three last until a return.
        SHUTDOWN,
        /// The machine or witness was reported as down.
        OFFLINE,
        /// The machine fell silent while it had a command to restart.
        SILENT_RESTART,
        /// The machine fell silent, which is noticed some minutes after it went down.
        SILENCE,
        /// The node runs without its Cluster service. Only its own report ends that, and no return does.
        OUTSIDE_CLUSTER,
        /// No outage, and without a duration. It ends one that is reported later.
        RETURN;

        public boolean isOrderly() {
            return this == ORDERLY || this == SHUTDOWN || this == SILENT_RESTART;
        }

        boolean isSilence() {
            return this == SILENCE || this == SILENT_RESTART;
        }
    }

    public static Outage ofMachine(String machine, long from, long to, boolean orderly) {
        return new Outage(Part.MACHINE, machine, orderly ? Kind.ORDERLY : Kind.FAILURE, from, to);
    }

    public static Outage ofWitness(String cluster, long from, long to) {
        return new Outage(Part.WITNESS, cluster, Kind.FAILURE, from, to);
    }

    public boolean covers(long minute) {
        return from <= minute && minute < to;
    }

    boolean lasts() {
        return to == Minutes.NEVER;
    }

    /// Whether a return in this minute is the end, even if a later return has been taken for it.
    boolean isEndedByReturnAt(long minute) {
        return covers(minute)
                && kind != Kind.OUTSIDE_CLUSTER
                && (lasts() || (kind != Kind.ORDERLY && kind != Kind.FAILURE));
    }

    boolean concerns(Part otherPart, String otherName) {
        return part == otherPart && name.equals(otherName);
    }

    boolean keepsOutside(String node) {
        return kind == Kind.OUTSIDE_CLUSTER && lasts() && name.equals(node);
    }

    Outage during(long start, long end) {
        return new Outage(part, name, kind, start, end);
    }
}
