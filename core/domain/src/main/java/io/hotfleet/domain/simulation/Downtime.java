package io.hotfleet.domain.simulation;

import org.jspecify.annotations.NullMarked;

/// A time in which a node did not run. One that is interrupted ends where the next begins.
///
/// @param toSeconds [#LASTING] while the node is down
@NullMarked
public record Downtime(long fromSeconds, long toSeconds, Reason reason) {

    public static final long LASTING = Long.MAX_VALUE;

    public boolean covers(long seconds) {
        return fromSeconds <= seconds && seconds < toSeconds;
    }

    public enum Reason {
        /// The installation or removal of an update.
        UPDATE,
        /// A restart that a command, a person or an event requested.
        REQUESTED,
        STOP_ERROR,
        POWER_LOSS,
        /// It failed, and stayed off.
        OFFLINE,
        /// It was shut down, and stayed off.
        SHUTDOWN,
        /// A faulty update keeps Windows from starting.
        BOOT_LOOP,
        /// Windows runs, but a faulty update has stopped its service, and so taken a node out of its cluster.
        CLUSTER_SERVICE;

        /// Whether the node could hand over its roles and its vote.
        public boolean isOrderly() {
            return this == UPDATE || this == REQUESTED || this == SHUTDOWN;
        }

        public boolean isRestart() {
            return this != OFFLINE && this != SHUTDOWN && this != CLUSTER_SERVICE;
        }
    }
}
