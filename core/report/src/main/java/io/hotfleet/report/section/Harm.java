package io.hotfleet.report.section;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.Severity;
import org.jspecify.annotations.NullMarked;

/// What it costs to ignore a warning. The worst comes first.
@NullMarked
enum Harm {
    /// Servers that the files name are missing from the fleet, although nobody chose that.
    LOST,
    /// Patching alone stops a service.
    STOPPED,
    /// Machines do not get a security update, or not in time.
    UNPATCHED,
    /// A protection is missing, so a restart or a bad update can stop a service.
    UNPROTECTED,
    /// The result leaves machines out on purpose, or rests on input that could not be read.
    INCOMPLETE,
    /// A warning without a code, whose harm is unknown.
    UNRATED,
    /// An update reaches machines without a fitting pilot.
    UNTESTED,
    OTHER,
    NOTE;

    /// Whether the first screen shows it, however many warnings there are.
    boolean isAlwaysShown() {
        return compareTo(UNTESTED) <= 0;
    }

    static Harm of(Diagnostic warning) {
        return switch (warning.code()) {
            case FILE_SKIPPED,
                    ROWS_REJECTED,
                    ROW_REPEATED,
                    ROWS_MERGED,
                    PRODUCT_CONTRADICTORY,
                    BUILD_OF_OTHER_PRODUCT,
                    MACHINE_ROW_MISSING,
                    EXPORT_INCOMPLETE,
                    EXPORT_HAS_NEXT_PAGE -> LOST;
            case ONLY_DOMAIN_CONTROLLER, PLAN_HOST_STOPS_SERVICE -> STOPPED;
            case RINGS_LOSE_RELEASES,
                    LATEST_UPDATE_NOT_IMPORTED,
                    WINDOW_TOO_SHORT,
                    FREEZE_SKIPS_RELEASE,
                    PLAN_RING_OVERTAKEN,
                    PLAN_HOST_HELD,
                    PLAN_OMITS_OTHER_UPDATES,
                    PLAN_ELIGIBILITY_UNKNOWN,
                    PLAN_WITNESS_ASSUMED,
                    PLAN_OMITS_CATCH_UP,
                    ROLLOUT_STALLED,
                    DEADLINE_MISSED,
                    DEADLINE_BEFORE_RESTART,
                    WINDOW_OMITS_OTHER_UPDATES,
                    KNOWN_ISSUE_HELD,
                    OUT_OF_REACH,
                    NO_CUMULATIVE,
                    SERVICING_ENDED,
                    SERVER_SERVICING_ENDED,
                    SERVER_OUT_OF_SUPPORT,
                    NODE_STAYS_DOWN,
                    CLUSTER_WITH_ONE_VOTE,
                    STORAGE_POOL_WITHOUT_WITNESS,
                    STATIC_QUORUM_WITHOUT_MARGIN -> UNPATCHED;
            case PLAN_ONE_RING,
                    AZURE_MAY_PATCH,
                    DOMAIN_CONTROLLERS_NOT_GROUPED,
                    GROUP_MEMBERS_EXCLUDED,
                    PLAN_GROUP_AT_ONCE,
                    PLAN_GUESTS_OUTSIDE_WINDOW,
                    PLAN_NOT_RECONNECTED,
                    PLAN_INTERRUPTED_OUTSIDE_WINDOW,
                    SOAK_TOO_SHORT,
                    PLAN_NO_SOAK_FITS,
                    PLAN_CLUSTER_SOAK_SHORTENED,
                    PATTERN_MISSPELT,
                    RING_SPELLING_DIFFERS,
                    PATTERN_UNMATCHED,
                    WINDOW_IN_UTC,
                    WINDOW_UNREAD,
                    WINDOW_COLUMN_UNREAD,
                    CLUSTER_COLUMN_UNREAD,
                    DOMAIN_COLUMN_UNREAD,
                    COLUMN_KEEPS_APART,
                    COLUMN_QUESTION,
                    EXEMPT_MACHINES_UPDATED,
                    COLUMN_NOT_FOLLOWED,
                    HOST_MISSPELT,
                    HOST_CYCLE,
                    NEED_UNKNOWN,
                    NEED_CYCLE,
                    HOST_NODE_UNKNOWN,
                    REMARKS_NOT_FOLLOWED,
                    NODE_NOT_UP,
                    NODE_NOT_UP_WITHOUT_VOTE,
                    NODES_EXCLUDED,
                    CLUSTER_WITHOUT_NODES,
                    CLUSTER_WITH_ONE_NODE,
                    WITNESS_NOT_SPECIFIED,
                    WITNESS_MISSING,
                    WITNESS_OFFLINE,
                    WITNESS_ON_OWN_NODE,
                    WITNESS_HOST_NOT_SPECIFIED,
                    WITNESS_HOST_NOT_MANAGED -> UNPROTECTED;
            case ROWS_LEFT_OUT,
                    PRODUCT_UNSUPPORTED,
                    AZURE_LOCAL_HOST,
                    EXPORT_AT_PAGE_LIMIT,
                    PLAN_EVENTS_IGNORED,
                    SCENARIO_EVENTS_IGNORED,
                    PLAN_INCOMPLETE,
                    PLAN_OMITTED,
                    PLAN_UNAVAILABLE -> INCOMPLETE;
            case ROLE_WITHOUT_PILOT,
                    PLAN_SOAK_SHORTENED,
                    PILOTS_WITHOUT_ROLES,
                    PILOT_PREVENTED_BY_ORDER,
                    PLAN_ROLE_WITHOUT_PILOT,
                    PLAN_UPDATE_WITHOUT_PILOT,
                    PLAN_EXPECTED_UPDATE_WITHOUT_PILOT -> UNTESTED;
            case RELEASE_UNCERTAIN, PLAN_FORECAST -> NOTE;
            default ->
                warning.severity() == Severity.ERROR ? INCOMPLETE : warning.severity() == Severity.INFO ? NOTE : OTHER;
        };
    }
}
