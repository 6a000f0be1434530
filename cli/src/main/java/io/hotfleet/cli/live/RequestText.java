package io.hotfleet.cli.live;

import io.hotfleet.api.RequestView;
import io.hotfleet.planner.machine.RequestStep;
import io.hotfleet.planner.rollout.MachineRequest.RequestState;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Requests to act now, as text.
final class RequestText {
    static final String CUMULATIVE = " Machines that cannot hotpatch still get their cumulative update.";

    private RequestText() {}

    static void print(RequestView request, String fleet) {
        Terminal.field("Request", request.id());
        Terminal.field("Action", action(request));
        Terminal.field("By", Terminal.explained(Terminal.text(request.by()), request.reason()));
        Terminal.field("Expires", request.open() > 0 ? Terminal.time(request.expires()) : "");
        Terminal.field("Cancelled by", request.cancelledBy());
        Terminal.line("");
        machines(request);
        if (request.open() > 0) {
            Terminal.line("");
            Terminal.line(
                    request.cancelledBy() != null
                            ? "Commands that have been started may still finish."
                            : "Follow it with 'hotfleet request show %s %s --wait', or end it with 'request cancel'."
                                    .formatted(fleet, request.id()));
        }
    }

    static void machines(RequestView request) {
        Table table = new Table("MACHINE", "RING", "STEPS", "STATE", "WHY");
        for (RequestView.RequestedMachine one : request.machines()) {
            table.add(
                    one.machine(),
                    one.ringLabel(),
                    one.steps().stream().map(RequestText::step).collect(Collectors.joining(", then ")),
                    one.in(RequestState.WAITING) && one.code() == null ? "ready" : Terminal.word(one.state()),
                    Terminal.message(one.why()));
        }
        table.compact().print("None of these machines has the update.");
        for (RequestView.RequestedMachine one : request.machines()) {
            printAffected("These guests go down with %s: %s", one.machine(), one.guests());
            printAffected("These servers are interrupted when %s restarts: %s", one.machine(), one.interrupted());
        }
        if (request.restartedAgain() != null && !request.restartedAgain().isEmpty()) {
            Terminal.line("A request that is still running has already restarted these, and they would restart again: "
                    + String.join(", ", request.restartedAgain()));
        }
        if (request.others() > 0) {
            Terminal.line("");
            Terminal.line("The undo also restarts %s later, in the maintenance window: %s%s"
                    .formatted(
                            count(request.others(), "machine"),
                            String.join(", ", request.otherNames()),
                            request.others() > request.otherNames().size() ? ", ..." : ""));
        }
    }

    private static void printAffected(String sentence, String machine, @Nullable List<String> affected) {
        if (affected != null && !affected.isEmpty()) {
            Terminal.line(sentence.formatted(machine, String.join(", ", affected)));
        }
    }

    static String consequence(RequestView preview, String fleet) {
        String now = preview.open() == 0
                ? "There is nothing to do now."
                : "This acts on %s of fleet %s now, with %s, regardless of maintenance windows%s. What has not begun by %s is dropped."
                        .formatted(
                                count(preview.open(), "machine"),
                                fleet,
                                count(preview.restarts(), "restart"),
                                preview.passFreeze() ? " and freezes" : "",
                                Terminal.time(preview.expires()));
        return preview.rollout() == null
                ? now
                : now
                        + " Rollout %s is undone for the whole fleet: its update is blocked, and %s will restart later."
                                .formatted(preview.rollout(), count(preview.others(), "other machine"));
    }

    static String action(RequestView request) {
        return Terminal.word(request.action())
                + (request.rollout() == null ? " " : " " + request.rollout() + " on ")
                + String.join(", ", request.targets());
    }

    /// The counts, and the first reason to wait.
    static String progress(RequestView request) {
        return Terminal.explained(
                request.states().entrySet().stream()
                        .map(state -> state.getValue() + " " + Terminal.word(state.getKey()))
                        .collect(Collectors.joining(", ")),
                request.machines().stream()
                        .map(RequestView.RequestedMachine::why)
                        .filter(Objects::nonNull)
                        .map(Terminal::message)
                        .findFirst()
                        .orElse(null));
    }

    static int exitCode(RequestView request) {
        return request.machines().stream()
                        .allMatch(one -> one.in(
                                RequestState.WAITING, RequestState.RUNNING, RequestState.DONE, RequestState.UP_TO_DATE))
                ? 0
                : 3;
    }

    private static String step(RequestStep step) {
        return switch (step.action()) {
            case FIX -> "restart";
            case RECONNECT -> "run the reconnect script";
            case UNINSTALL -> "remove " + step.kb() + " and restart";
            case INSTALL -> "install " + step.kb() + (step.restart() ? " and restart" : " (no restart)");
        };
    }

    private static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
