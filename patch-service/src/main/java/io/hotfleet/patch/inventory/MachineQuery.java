package io.hotfleet.patch.inventory;

import io.hotfleet.api.AgentCounts;
import io.hotfleet.api.MachineRow;
import io.hotfleet.api.MachineSecurity;
import io.hotfleet.domain.Names;
import io.hotfleet.domain.eligibility.Gate;
import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.domain.eligibility.Status;
import io.hotfleet.domain.fleet.Protection;
import io.hotfleet.domain.fleet.ServerState;
import io.hotfleet.report.check.ComplianceReport;
import io.hotfleet.rest.Parameters;
import io.hotfleet.windows.MachineRole;
import jakarta.ws.rs.QueryParam;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.jspecify.annotations.Nullable;

/// The filters and the order of a machine list. Texts are compared without regard to case.
final class MachineQuery {

    private static final String UNKNOWN = "unknown";

    /// A cursor also contains a name, and has at most 511 characters.
    private static final int KEY_CHARACTERS_MAX = 255;

    @QueryParam("search")
    @Parameter(
            description =
                    "Part of the name of the machine or of its cluster, a pattern for either such as web*, or the name of its host")
    @Nullable
    String search;

    @QueryParam("status")
    @Nullable
    Status status;

    @QueryParam("gate")
    @Parameter(description = "A gate that does not pass")
    @Nullable
    Gate gate;

    @QueryParam("remedy")
    @Nullable
    Remedy remedy;

    @QueryParam("track")
    @Schema(enumeration = {"on", "off", UNKNOWN, "none"})
    @Nullable
    String track;

    @QueryParam("kb")
    @Parameter(description = "The installed update, or `unknown`")
    @Nullable
    String kb;

    @QueryParam("compliance")
    ComplianceReport.@Nullable State compliance;

    @QueryParam("contact")
    MachineRow.@Nullable Contact contact;

    @QueryParam("failed")
    @Parameter(description = "Whether the latest installation failed")
    @Schema(enumeration = {"true", "false"})
    @Nullable
    String failed;

    @QueryParam("product")
    @Nullable
    String product;

    @QueryParam("cluster")
    @Nullable
    String cluster;

    @QueryParam("role")
    @Nullable
    String role;

    @QueryParam("application")
    @Nullable
    String application;

    @QueryParam("sort")
    @Nullable
    MachineColumn sort;

    @QueryParam("order")
    @Nullable
    SortOrder order;

    @QueryParam("unhealthy")
    @Parameter(description = "Whether it is unhealthy in a recent rollout, and no operator has accepted that")
    @Schema(enumeration = {"true", "false"})
    @Nullable
    String unhealthy;

    @QueryParam("ring")
    @Nullable
    String ring;

    @QueryParam("baselineDue")
    @Parameter(description = "Whether it is BLOCKED only by a baseline that it is going to get")
    @Schema(enumeration = {"true", "false"})
    @Nullable
    String baselineDue;

    @QueryParam("agent")
    @Parameter(description = "Its agent's version, or `unknown`, `none`, `report-only` or `self-test-failed`")
    @Nullable
    String agent;

    @QueryParam("security")
    @Parameter(description = "Whether it has the security updates of all products")
    MachineSecurity.@Nullable SecurityState security;

    @QueryParam("missing")
    @Parameter(description = "The KB of a missing security update other than the month's Windows update")
    @Nullable
    String missing;

    @QueryParam("restartPending")
    @Schema(enumeration = {"true", "false"})
    @Nullable
    String restartPending;

    @QueryParam("protection")
    @Nullable
    Protection protection;

    @QueryParam("overdue")
    @Schema(enumeration = {"true", "false"})
    @Nullable
    String overdue;

    @QueryParam("lacks")
    @Parameter(
            description =
                    "Any KB or CVE: the machines that lack its fixes, or may lack them. An unknown one is refused with 404")
    @Nullable
    String lacks;

    @QueryParam("state")
    @Parameter(description = "The state in `standing`")
    @Nullable
    ServerState state;

    enum MachineColumn {
        NAME,
        STATUS,
        CLUSTER,
        PRODUCT,
        EDITION,
        BUILD,
        VBS,
        CORES,
        TRACK,
        KB,
        COMPLIANCE,
        LAST_SEEN,
        SECURITY
    }

    enum SortOrder {
        ASCENDING,
        DESCENDING
    }

    Predicate<MachineRow> filter() {
        Parameters.oneOf("track", track, List.of("on", "off", UNKNOWN, "none"));
        Parameters.oneOf("overdue", overdue, List.of("true", "false"));
        Parameters.oneOf("failed", failed, List.of("true", "false"));
        Parameters.oneOf("unhealthy", unhealthy, List.of("true", "false"));
        Parameters.oneOf("baselineDue", baselineDue, List.of("true", "false"));
        Parameters.oneOf("restartPending", restartPending, List.of("true", "false"));
        if (agent != null && !agent.matches("[0-9].*")) {
            Parameters.oneOf(
                    "agent",
                    agent,
                    List.of(
                            AgentCounts.UNKNOWN,
                            AgentCounts.NONE,
                            AgentCounts.REPORT_ONLY,
                            AgentCounts.SELF_TEST_FAILED));
        }
        String wantedRole = role == null ? null : MachineRole.named(role);
        return row -> is(status, row.status())
                && is(compliance, row.compliance())
                && is(security, row.security().state())
                && (missing == null || row.security().missing().stream().anyMatch(missing::equalsIgnoreCase))
                && is(restartPending, String.valueOf(row.security().restartPending()))
                && is(contact, row.contact())
                && is(protection, row.protection())
                && is(overdue, String.valueOf(row.overdue()))
                && is(baselineDue, String.valueOf(row.baselineDue()))
                && (agent == null || AgentCounts.traits(row).contains(agent))
                && is(unhealthy, String.valueOf(row.unhealthy()))
                && is(failed, String.valueOf(row.failedKb() != null))
                && (gate == null || row.gates().stream().anyMatch(closed -> is(gate, closed.gate())))
                && (remedy == null || row.needs(remedy))
                && (wantedRole == null
                        || MachineRole.isAmong(
                                wantedRole,
                                row.roles().stream().map(MachineRole::named).toList()))
                && is(track, row.track())
                && is(kb, Objects.requireNonNullElse(row.kb(), UNKNOWN))
                && is(product, row.product())
                && is(cluster, row.cluster())
                && (application == null || Names.same(application, row.application()))
                && (ring == null || Names.same(ring, row.ring()));
    }

    boolean descending() {
        return order == SortOrder.DESCENDING;
    }

    /// What a machine is sorted by before its name; unknown values are lowest.
    String key(MachineRow row) {
        Object value =
                switch (Objects.requireNonNullElse(sort, MachineColumn.NAME)) {
                    case NAME -> null;
                    case STATUS -> row.status();
                    case CLUSTER -> row.cluster();
                    case PRODUCT -> row.product();
                    case EDITION -> row.edition();
                    case BUILD -> row.build();
                    case VBS -> row.vbs();
                    case CORES -> row.cores();
                    case TRACK -> row.track();
                    case KB -> row.kb() == null ? null : printable(row.kb());
                    case COMPLIANCE -> row.compliance();
                    case SECURITY -> row.security().state();
                    case LAST_SEEN ->
                        row.lastSeen() == null ? null : row.lastSeen().toEpochMilli();
                };
        String key = Objects.toString(value, "");
        return key.substring(0, Math.min(key.length(), KEY_CHARACTERS_MAX));
    }

    /// A machine may report any text as its KB, but a cursor has no control characters.
    private static String printable(String text) {
        return text.chars().anyMatch(Character::isISOControl) ? text.replaceAll("\\p{Cc}", " ") : text;
    }

    private static boolean is(@Nullable Enum<?> wanted, String value) {
        return wanted == null || wanted.name().equals(value);
    }

    private static boolean is(@Nullable String wanted, @Nullable String value) {
        return wanted == null || wanted.equalsIgnoreCase(value);
    }
}
