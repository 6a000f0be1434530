package io.hotfleet.patch.webhook.message;

import io.hotfleet.planner.rollout.Rollout;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// One thing that people should know about a fleet; a paragraph of a message.
///
/// @param id tells it from others of its kind and rollout, and stays the same while it lasts
/// @param items the line for each machine that it concerns, by a key that stays the same
record Topic(
        Kind kind,
        Rollout.@Nullable Key rollout,
        String id,
        Function<Words, List<String>> sentences,
        Map<String, Function<Words, String>> items) {

    /// The most urgent comes first. The names are stored.
    enum Kind {
        DISK_LOW("failure"),
        UNDOING("hold"),
        STOPPED("hold"),
        STOP_ERROR("failure"),
        NOT_BACK("not-back"),
        FINDING("finding"),
        REMOVAL("failure"),
        SUSPECTED("failure"),
        FAILED("failure"),
        HELD("hold"),
        /// Held for a reason that also occurs in every ordinary restart of a cluster.
        STALLED("hold"),
        PAUSED("hold"),
        APPROVAL("approval"),
        OVERDUE("deadline"),
        DEADLINE_PASSED("deadline"),
        LATE("deadline"),
        DEADLINE_NEAR("deadline"),
        EXPEDITED("restarts"),
        TARGET_FAILING("failure"),
        UNDONE("end"),
        ABORTED("end"),
        FINISHED_WITH_PROBLEMS("end"),
        FINISHED("end"),
        RESTARTS_UNKNOWN("restarts"),
        RESTARTS("restarts");

        final String event;

        Kind(String event) {
            this.event = event;
        }

        /// How long it has to last before it is reported.
        Duration patience() {
            return this == STALLED || this == TARGET_FAILING || this == DEADLINE_NEAR || this == RESTARTS_UNKNOWN
                    ? Duration.ofMinutes(30)
                    : Duration.ZERO;
        }

        /// Whether it comes and goes by itself, so that its return within a day is no news.
        boolean recurs() {
            return this == STALLED
                    || this == RESTARTS
                    || this == DISK_LOW
                    || event.equals("deadline")
                    || this == RESTARTS_UNKNOWN;
        }
    }

    /// Harm after the end is a topic of its own, and does not make the end news again.
    String key() {
        return "%s/%s/%s"
                .formatted(
                        kind == Kind.FINISHED_WITH_PROBLEMS ? Kind.FINISHED : kind,
                        rollout == null ? "" : rollout.id(),
                        id);
    }

    /// What can be new about it: each machine, or else the topic itself.
    Set<String> parts() {
        return items.isEmpty() ? Set.of("") : items.keySet();
    }

    /// The console's page, below the fleet's.
    String page() {
        String own = rollout == null ? "" : "/rollouts/" + rollout.id();
        return switch (kind) {
            case FINDING -> own + "/health";
            case FAILED -> "/machines?failed=true";
            case NOT_BACK -> "/machines?contact=OFFLINE";
            case TARGET_FAILING -> "/messages";
            case RESTARTS, RESTARTS_UNKNOWN, OVERDUE, LATE -> "/plan";
            default -> own;
        };
    }
}
