package io.hotfleet.patch.agent;

import io.hotfleet.domain.Kb;
import io.hotfleet.domain.message.WindowsError;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node.Memory;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.OtherResult;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.ReportMeaning.ReportCode;
import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.rest.Faults;
import io.hotfleet.rest.ProblemException;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// One report as a machine sends it; absent numbers are 0. Its constraints are told to callers, and checked by hand: so
/// many come that looking them up would take longer than the rest.
///
/// @param command null where it answers none
/// @param state a workflow state, of PROGRESS; why not, of FAILED and DEFERRED; null else
record ReportBody(
        @NotNull @Size(min = 1, max = ReportBody.TEXT_CHARACTERS_MAX)
        String machine,

        @Schema(required = true) @Min(1) int seq,

        @Schema(
                description = "When the reported event ended. Required in a rehearsal step. In a live fleet, a"
                        + " missing or future time is replaced by the time of receipt.")
        Instant at,

        @Min(1) Long command,
        @Size(max = ReportBody.TEXT_CHARACTERS_MAX) String kb,
        @NotNull Outcome outcome,

        @Schema(
                description =
                        "The workflow state for PROGRESS, or the reason for FAILED and DEFERRED. A PROGRESS report"
                                + " that starts with `health check failed: ` extends the machine's slot to four hours from now. After a"
                                + " DEFERRED report that starts with `not offered by the update source`, the command is repeated hourly.")
        @Size(max = ReportBody.TEXT_CHARACTERS_MAX)
        String state,

        @Min(0) @Max(ReportBody.SECONDS_MAX) int drainSeconds,
        @Min(0) @Max(ReportBody.SECONDS_MAX) int installSeconds,
        @Min(0) @Max(ReportBody.SECONDS_MAX) int downSeconds,
        @Size(max = ReportBody.TEXT_CHARACTERS_MAX) String vbs,
        @Min(0) @Max(ReportBody.MEMORY_MAX) int hooks,
        @Min(0) @Max(ReportBody.MEMORY_MAX) int patchKiB,
        @Min(0) @Max(ReportBody.MEMORY_MAX) int retainedKiB,

        @Schema(
                description =
                        "Why the machine went down, in a RESTARTED report without a command, an OFFLINE report or one with the code WAS_DOWN. The default is UNKNOWN.")
        RestartCause cause,

        @Schema(
                description = "In a DEFERRED report for an update that is not offered: the KBs of the Windows updates"
                        + " that a complete search offered instead.")
        @Size(max = ReportBody.OFFERED_MAX)
        List<String> offered,

        @Schema(
                description =
                        "The results for the command's `others`. After a success, an omitted one counts as FAILED.")
        @Size(max = Command.OTHERS_MAX)
        List<OtherResult> others,

        @Schema(description = "What `state` means. With a code, the text is not interpreted.")
        ReportCode code,

        @Schema(
                description = "The machine's build, with the codes PRESENT, PRESENT_AND_FIXED and UNINSTALLED.",
                pattern = "^" + ReportMeaning.BUILD_SYNTAX + "$")
        String build,

        @Schema(
                description = "The error code of Windows, for FAILED and DEFERRED.",
                pattern = "^" + WindowsError.SYNTAX + "$")
        String errorCode,

        @Schema(description = "For an installation without a command: the program that Windows' update history names.")
        @Size(max = ReportBody.TEXT_CHARACTERS_MAX)
        String installer) {
    static final int OFFERED_MAX = 20;
    private static final int REPORTS_MAX = 1_000;
    static final int TEXT_CHARACTERS_MAX = 255;
    /// Ten years: on the fastest clock that a fleet may have, five real minutes.
    static final int SECONDS_MAX = 315_576_000;
    /// In KiB, 64 GiB: more than a kernel has.
    static final int MEMORY_MAX = 67_108_864;

    /// Refuses a batch of which any report is wrong by itself.
    ///
    /// @param live whether the reports may omit their time
    static void check(List<ReportBody> bodies, String pointer, boolean live) {
        if (bodies.size() > REPORTS_MAX) {
            throw ProblemException.tooMany(REPORTS_MAX);
        }
        Faults faults = new Faults();
        for (int i = 0; i < bodies.size(); i++) {
            if (bodies.get(i) == null) {
                faults.add(pointer + "/" + i, "must be an object");
            } else {
                bodies.get(i).check(faults.under(pointer + "/" + i), live);
            }
        }
        faults.throwIfAny();
    }

    void check(Faults faults, boolean live) {
        need(faults, machine != null, "/machine", "is required");
        if (seq <= 0) {
            faults.add("/seq", "must be 1 or greater, but is %d".formatted(seq));
        }
        need(faults, live || at != null, "/at", "must be a time such as 2025-01-14T18:00:00Z");
        need(faults, command == null || command > 0, "/command", "must be 1 or greater");
        need(
                faults,
                outcome != null,
                "/outcome",
                "must be one of INSTALLED, RESTARTED, FAILED, OFFLINE, ONLINE, PROGRESS, DEFERRED, RECONNECTED, NOT_RECONNECTED");
        need(
                faults,
                outcome != Outcome.DEFERRED || command != null,
                "/command",
                "is required when the outcome is DEFERRED");
        need(
                faults,
                outcome == null || !outcome.answersReconnect() || command != null,
                "/command",
                "is required for the result of a RECONNECT command");
        need(
                faults,
                command == null || outcome != Outcome.ONLINE && outcome != Outcome.OFFLINE,
                "/command",
                "must be omitted when the outcome is ONLINE or OFFLINE");
        need(
                faults,
                offered == null
                        || (offered.size() <= OFFERED_MAX
                                && offered.stream().allMatch(one -> one != null && one.matches(Kb.SYNTAX))),
                "/offered",
                "must list at most " + OFFERED_MAX + " KBs, such as KB5131077");
        if (others != null) {
            checkOthers(faults);
        }
        need(
                faults,
                build == null || build.matches(ReportMeaning.BUILD_SYNTAX),
                "/build",
                "must be a build such as 26100.1742");
        errorCode(faults, "/errorCode", errorCode);
        text(faults, "/machine", machine);
        text(faults, "/kb", kb);
        text(faults, "/state", state);
        text(faults, "/vbs", vbs);
        text(faults, "/installer", installer);
        upTo(faults, "/drainSeconds", drainSeconds, SECONDS_MAX);
        upTo(faults, "/installSeconds", installSeconds, SECONDS_MAX);
        upTo(faults, "/downSeconds", downSeconds, SECONDS_MAX);
        upTo(faults, "/hooks", hooks, MEMORY_MAX);
        upTo(faults, "/patchKiB", patchKiB, MEMORY_MAX);
        upTo(faults, "/retainedKiB", retainedKiB, MEMORY_MAX);
    }

    private void checkOthers(Faults faults) {
        need(
                faults,
                others.size() <= Command.OTHERS_MAX,
                "/others",
                "must list at most " + Command.OTHERS_MAX + " results");
        for (int i = 0; i < Math.min(others.size(), Command.OTHERS_MAX); i++) {
            OtherResult one = others.get(i);
            need(
                    faults,
                    one != null && one.outcome() != null && one.kb() != null && Kb.isValid(one.kb()),
                    "/others/" + i,
                    "must have a kb such as KB5066131, and an outcome");
            text(faults, "/others/" + i + "/state", one == null ? null : one.state());
            errorCode(faults, "/others/" + i + "/errorCode", one == null ? null : one.errorCode());
        }
    }

    private static void errorCode(Faults faults, String pointer, String code) {
        need(faults, code == null || code.matches(WindowsError.SYNTAX), pointer, "must be a code such as 0x80070070");
    }

    private static void text(Faults faults, String pointer, String text) {
        if (text != null && (text.length() > TEXT_CHARACTERS_MAX || hasControl(text))) {
            faults.add(
                    pointer,
                    "must have at most %d characters and no control characters".formatted(TEXT_CHARACTERS_MAX));
        }
    }

    private static boolean hasControl(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isISOControl(text.charAt(i))) {
                return true;
            }
        }
        return false;
    }

    private static void upTo(Faults faults, String pointer, int value, int valueMax) {
        if (value < 0 || value > valueMax) {
            faults.add(pointer, "must be between 0 and %,d, but is %d".formatted(valueMax, value));
        }
    }

    /// A live node's clock may be wrong: what it tells of has ended when it is received.
    NodeReport resolved(Member member, Instant receipt) {
        return new NodeReport(
                member.number(),
                seq,
                Minutes.notBefore(at == null || at.isAfter(receipt) ? receipt : at),
                command == null ? 0 : command,
                kb,
                outcome,
                WindowsError.withCode(state, errorCode, TEXT_CHARACTERS_MAX),
                drainSeconds,
                installSeconds,
                downSeconds,
                vbs == null ? null : new Memory(vbs, hooks, patchKiB, retainedKiB),
                cause,
                offered,
                others == null ? List.of() : others,
                meaning());
    }

    private ReportMeaning meaning() {
        ReportMeaning read = code == null ? ReportMeaning.ofText(state) : new ReportMeaning(code, null);
        return new ReportMeaning(read.code(), build == null ? read.build() : build, installer);
    }

    private static void need(Faults faults, boolean fulfilled, String pointer, String detail) {
        if (!fulfilled) {
            faults.add(pointer, detail);
        }
    }
}
