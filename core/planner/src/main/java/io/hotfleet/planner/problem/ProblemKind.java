package io.hotfleet.planner.problem;

import io.hotfleet.domain.message.ClaimText;
import io.hotfleet.domain.message.EmergencyText;
import io.hotfleet.domain.message.ExposureText;
import io.hotfleet.domain.message.HostText;
import io.hotfleet.domain.message.InterruptionText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.MessageCode;
import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.domain.message.StepText;
import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The most urgent comes first: harm, then exposure, then decisions that are awaited, and then advice about the set-up.
/// The names are stored, and are part of the API and the metrics.
@NullMarked
public enum ProblemKind {
    DISK_LOW(ProblemText.TITLE_DISK_LOW, "failure"),
    SERVICE_DOWN(ProblemText.TITLE_SERVICE_DOWN, "failure"),
    NOT_SCHEDULED(ProblemText.TITLE_NOT_SCHEDULED, "failure"),
    STOPPED(ProblemText.TITLE_STOPPED, "hold"),
    STOP_ERROR(ProblemText.TITLE_STOP_ERROR, "failure"),
    NOT_BACK(ProblemText.TITLE_NOT_BACK, "not-back"),
    NOT_RECONNECTED(InterruptionText.TITLE_NOT_RECONNECTED, "failure"),
    MALFUNCTION(ExposureText.TITLE_MALFUNCTION, "failure"),
    OUTSIDE_CLUSTER(ClaimText.TITLE_OUTSIDE_CLUSTER, "failure"),
    ROLE_OFFLINE(ProblemText.TITLE_ROLE_OFFLINE, "failure"),
    POST_SCRIPT(ProblemText.TITLE_POST_SCRIPT, "failure"),
    DRAINED(ProblemText.TITLE_DRAINED, "failure"),
    FINDING(ProblemText.TITLE_FINDING, "finding"),
    REMOVAL(ProblemText.TITLE_REMOVAL, "failure"),
    SUSPECTED(ProblemText.TITLE_SUSPECTED, "failure"),
    FAILED(ProblemText.TITLE_FAILED, "failure"),
    AGENT_STUCK(ProblemText.TITLE_AGENT_STUCK, "failure"),
    SILENT(ProblemText.TITLE_SILENT, "not-back"),
    DEADLINE_PASSED(ProblemText.TITLE_DEADLINE_PASSED, "deadline"),
    EXPLOITED(EmergencyText.TITLE_EXPLOITED, "deadline"),
    HOTPATCH_UNCONFIRMED(ClaimText.TITLE_HOTPATCH_UNCONFIRMED, "failure"),
    CERTIFICATE(ProblemText.TITLE_CERTIFICATE, "failure"),
    RESTORED(ProblemText.TITLE_RESTORED, "hold"),
    HELD(ProblemText.TITLE_HELD, "hold"),
    HOTPATCH_UNDONE(ExposureText.TITLE_HOTPATCH_UNDONE, "hold"),
    STALLED(ProblemText.TITLE_STALLED, "hold"),
    PAUSED(ProblemText.TITLE_PAUSED, "hold"),
    DEADLINE_NEAR(ProblemText.TITLE_DEADLINE_NEAR, "deadline"),
    APPROVAL(ProblemText.TITLE_APPROVAL, "approval"),
    QUESTION(ProblemText.TITLE_QUESTION, "hold"),
    KNOWN_ISSUE(ProblemText.TITLE_KNOWN_ISSUE, "hold"),
    HOST_HELD(HostText.TITLE_HOST_HELD, "hold"),
    GUEST_OVERDUE(HostText.TITLE_GUEST_OVERDUE, "hold"),
    OUT_OF_SUPPORT(ProblemText.TITLE_OUT_OF_SUPPORT, "hold"),
    SUPPORT_UNKNOWN(ProblemText.TITLE_SUPPORT_UNKNOWN, "hold"),
    CLUSTER_CLAIMED(ClaimText.TITLE_CLUSTER_CLAIMED, "hold"),
    PRODUCT_CLAIMED(ClaimText.TITLE_PRODUCT_CLAIMED, "hold"),
    MONTH_MISSING(ProblemText.TITLE_MONTH_MISSING, "hold"),
    UNKNOWN_RELEASE(ProblemText.TITLE_UNKNOWN_RELEASE, "hold"),
    STEP_FAILED(StepText.TITLE_STEP_FAILED, "failure"),
    STEP_OVERDUE(StepText.TITLE_STEP_OVERDUE, "failure"),
    DEFERRED(ProblemText.TITLE_DEFERRED, "failure"),
    BLOCKED(ProblemText.TITLE_BLOCKED, "hold"),
    WINDOW_MISSED(ProblemText.TITLE_WINDOW_MISSED, "failure"),
    BEHIND(ProblemText.TITLE_BEHIND, "hold"),
    OTHER_INSTALLER(ProblemText.TITLE_OTHER_INSTALLER, "failure"),
    NOT_READY(ProblemText.TITLE_NOT_READY, "failure"),
    CLONE(ProblemText.TITLE_CLONE, "failure"),
    UNATTENDED(ProblemText.TITLE_UNATTENDED, "summary"),
    SELF_TEST(ProblemText.TITLE_SELF_TEST, "failure"),
    NO_AGENT(ProblemText.TITLE_NO_AGENT, "not-back"),
    REPORT_ONLY(ProblemText.TITLE_REPORT_ONLY, "hold"),
    POLICY(ProblemText.TITLE_POLICY, "hold"),
    UPGRADED(ProblemText.TITLE_UPGRADED, "hold"),
    BACKUP_FAILED(ProblemText.TITLE_BACKUP_FAILED, "failure"),
    IMPORT_FAILED(ProblemText.TITLE_IMPORT_FAILED, "failure"),
    SETTINGS_REJECTED(ProblemText.TITLE_SETTINGS_REJECTED, "failure"),
    LIST_STALE(ProblemText.TITLE_LIST_STALE, "failure"),
    TARGET_FAILING(ProblemText.TITLE_TARGET_FAILING, "failure");

    /// For this long, the import of a release that has just appeared is probably under way.
    public static final long IMPORT_MINUTES = 12 * 60;

    @SuppressWarnings("ImmutableEnumChecker") // Message codes are enums.
    private final MessageCode title;

    private final String event;

    ProblemKind(MessageCode title, String event) {
        this.title = title;
        this.event = event;
    }

    /// For merging the lists of several fleets. A kind of a later version comes first.
    public static int rank(String name) {
        return Stream.of(values()).map(ProblemKind::name).toList().indexOf(name);
    }

    public Message title(int machines) {
        return title.of(machines);
    }

    /// The event that a message target chooses to get it.
    public String event() {
        return event;
    }

    public boolean isUrgent() {
        return compareTo(HELD) < 0;
    }

    /// How long it has to last before it is announced.
    Duration patience() {
        return switch (this) {
            case BLOCKED, TARGET_FAILING, DEADLINE_NEAR, LIST_STALE -> Duration.ofMinutes(30);
            // A renewal may be half written, and a typo is usually corrected at once.
            case CERTIFICATE, SETTINGS_REJECTED -> Duration.ofMinutes(10);
            // The import is retried every 15 minutes.
            case IMPORT_FAILED -> Duration.ofHours(1);
            // An apply writes the two services one after the other.
            case HOST_HELD, CLUSTER_CLAIMED, PRODUCT_CLAIMED -> Duration.ofMinutes(10);
            // A node reports this after each start, until its Cluster service runs.
            case OUTSIDE_CLUSTER -> Duration.ofMinutes(5);
            // A role may still be starting.
            case ROLE_OFFLINE -> Duration.ofMinutes(10);
            // The agent repeats a failed check after an hour.
            case NOT_READY -> Duration.ofMinutes(90);
            // The import, or the installation of the agents, is probably under way.
            case MONTH_MISSING, NO_AGENT -> Duration.ofMinutes(IMPORT_MINUTES);
            default -> Duration.ZERO;
        };
    }

    /// Whether it comes and goes by itself, so that its return within a day is no news.
    boolean recurs() {
        return switch (this) {
            case STEP_FAILED,
                    STALLED,
                    DISK_LOW,
                    BLOCKED,
                    SILENT,
                    DEFERRED,
                    DEADLINE_NEAR,
                    DEADLINE_PASSED,
                    AGENT_STUCK,
                    NOT_READY -> true;
            default -> false;
        };
    }

    /// The longest time between two mentions.
    Duration reminder() {
        return switch (this) {
            case DISK_LOW, STOPPED, RESTORED, NOT_BACK, ROLE_OFFLINE, DRAINED, MONTH_MISSING -> Duration.ofDays(1);
            case SERVICE_DOWN, NOT_SCHEDULED, CERTIFICATE, BACKUP_FAILED, POST_SCRIPT -> Duration.ofDays(1);
            default -> Duration.ofDays(7);
        };
    }
}
