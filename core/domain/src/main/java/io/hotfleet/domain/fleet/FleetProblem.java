package io.hotfleet.domain.fleet;

import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ProblemText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// An entry of a live fleet's list of problems, as the API and a plan have it. Times are the fleet's.
///
/// @param kind later versions may add kinds
/// @param id distinguishes it from others of its kind and rollout
/// @param since when it began, or else when Hotfleet first noticed it
/// @param nextWindow the start of the next maintenance window that it would waste
/// @param machines the first of `machineCount`
/// @param remedy `advice`, followed by the command of each action
/// @param incident the rollout whose update has caused it, and with it all problems that name the same one
/// @param suspects the KBs that may have caused it
@NullMarked
public record FleetProblem(
        String kind,
        @Nullable String rollout,
        String id,
        boolean urgent,
        Text title,
        Text cause,
        Text remedy,
        @Nullable Instant since,
        @Nullable Instant nextWindow,
        int machineCount,
        List<Machine> machines,
        @Nullable Text advice,
        @Nullable String incident,
        List<String> suspects,
        List<OfferedAction> actions) {
    /// How many machines a page, a plan or a terminal names.
    public static final int SHOWN_MAX = 5;

    /// The most urgent problem of an incident, with the others.
    public record Entry(FleetProblem problem, List<FleetProblem> related) {}

    /// One entry for each incident, and for each problem without one, in their order.
    public static List<Entry> entries(List<FleetProblem> problems) {
        Map<Object, List<FleetProblem>> groups = problems.stream()
                .collect(Collectors.groupingBy(
                        one -> one.incident == null ? one : one.incident, LinkedHashMap::new, Collectors.toList()));
        return groups.values().stream()
                .map(group -> new Entry(group.getFirst(), group.subList(1, group.size())))
                .toList();
    }

    /// @param text the message in English
    @Schema(name = "FleetProblemText")
    public record Text(String text, Message message) {
        public static Text of(Message message) {
            return new Text(message.toString(), message);
        }

        public Message words() {
            return Message.beside(text, message);
        }
    }

    @Schema(name = "FleetProblemMachine")
    public record Machine(String machine, @Nullable Text detail) {
        public Message words() {
            return detail == null ? Message.verbatim(machine) : CommonText.EXPLAINED.of(machine, detail.words());
        }
    }

    public Message heading() {
        return rollout == null ? title.words() : CommonText.BRACKETED.of(title.words(), rollout);
    }

    /// What a page says beside the buttons. An undo needs no words: it is the advice.
    public @Nullable Message adviceBesideButtons() {
        return actions.stream().anyMatch(OfferedAction::undoes)
                ? null
                : Objects.requireNonNullElse(advice, remedy).words();
    }

    /// The first machines with their details, and the number of the others.
    public Message who() {
        List<Message> shown = new ArrayList<>(
                machines.stream().limit(SHOWN_MAX).map(Machine::words).toList());
        if (machineCount > shown.size()) {
            shown.add(CommonText.AND_MORE.of(machineCount - shown.size()));
        }
        return Message.joined("; ", shown);
    }

    public Message times() {
        return Message.joined(
                " ",
                Stream.concat(
                                Stream.ofNullable(since).map(ProblemText.PROBLEM_SINCE::of),
                                Stream.ofNullable(nextWindow).map(ProblemText.PROBLEM_WINDOW::of))
                        .toList());
    }

    /// The console's page on which to deal with it, below the fleet's.
    public String page() {
        if (rollout != null) {
            return "/rollouts/" + rollout + (kind.equals("FINDING") ? "/health" : "");
        }
        return switch (kind) {
            case "FAILED" -> "/machines?failed=true";
            case "SILENT" -> "/machines?contact=OFFLINE";
            case "NOT_BACK" ->
                machines.stream().anyMatch(one -> one.detail() != null) ? "/slots" : "/machines?contact=OFFLINE";
            case "UNATTENDED" -> "/summary#other-updates";
            case "MONTH_MISSING", "UNKNOWN_RELEASE" -> "/summary";
            case "TARGET_FAILING" -> "/messages";
            case "SELF_TEST" -> "/agents?agent=self-test-failed";
            case "REPORT_ONLY" -> "/agents?agent=report-only";
            case "NO_AGENT" -> "/agents#download";
            case "AGENT_STUCK", "DRAINED", "ROLE_OFFLINE", "POST_SCRIPT", "NOT_READY", "CLONE" ->
                machines.size() == 1 ? "/machines/" + machines.getFirst().machine() : "/agents";
            case "POLICY", "UPGRADED" -> "/plan";
            default ->
                machines.isEmpty()
                        ? ""
                        : machineCount == 1 ? "/machines/" + machines.getFirst().machine() : "/plan";
        };
    }
}
