package io.hotfleet.cli.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.api.RequestView;
import io.hotfleet.cli.connection.JsonApi;
import io.hotfleet.cli.connection.Responses;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.rollout.MachineRequest;
import io.hotfleet.planner.rollout.MachineRequest.Scope;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.terminal.Messages;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of the commands that act now, and their common course: preview, confirm, submit and wait.
final class RequestOptions {
    static final String EXIT_CODES =
            "%nExit code 3 means that a machine was withheld its update, or that its request failed, expired, or was cancelled or replaced.";
    private static final Duration POLL = Duration.ofSeconds(2);

    @Option(names = "--dry-run", description = "only show what would happen")
    private boolean dryRun;

    @Option(
            names = "--expires",
            paramLabel = "DURATION",
            description = "drop what has not begun after this, from 1m to 7d (default: 4h)")
    private @Nullable String expires;

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "a name for the request; a retry with the same name changes nothing (default: random)")
    private @Nullable String id;

    @Option(names = "--wait", description = "wait until the request has ended")
    private boolean wait;

    @Option(
            names = "--pass-freeze",
            description = "also begin during a freeze, which stays in force for everything else")
    private boolean passFreeze;

    /// The value of a parameter; null without the option.
    @Nullable
    Boolean passFreeze() {
        return passFreeze ? true : null;
    }

    /// Keeps empty names, so that an unset variable in a script is an error.
    static List<String> targets(List<String> typed) {
        return typed.stream()
                .flatMap(names -> Stream.of(names.split(",", -1)))
                .map(String::strip)
                .toList();
    }

    boolean isDryRun() {
        return dryRun;
    }

    /// Fails as a request for these machines would, but changes nothing.
    void check(FleetApi fleet, List<String> targets) {
        checkId();
        fleet.get(previewPath(new Scope(RequestAction.RESTART, targets, null)));
    }

    private void checkId() {
        if (id != null && !id.matches(MachineRequest.ID_SYNTAX)) {
            throw Failure.badInput(
                    "--id needs 1 to 80 letters, digits, dots, hyphens or underscores, and begins with a letter or digit");
        }
    }

    boolean needsRequest() {
        return wait || expires != null || id != null;
    }

    /// Returns the exit code.
    int run(LiveCommand command, FleetApi fleet, Scope scope, @Nullable String reason, boolean yes) {
        checkId();
        JsonNode received = fleet.get(previewPath(scope));
        RequestView preview = Responses.read(received, RequestView.class);
        if (dryRun || (preview.open() == 0 && id == null && scope.rollout() == null)) {
            command.print(received, () -> {
                RequestText.machines(preview);
                Terminal.line(RequestText.consequence(preview, fleet.name()));
            });
            return RequestText.exitCode(preview);
        }
        if (!yes && !command.json) {
            RequestText.machines(preview);
        }
        Terminal.confirm(yes, RequestText.consequence(preview, fleet.name()));
        ObjectNode body = LiveCommand.object()
                .put("action", scope.action().name())
                .put("rollout", scope.rollout())
                .put("expiresInMinutes", minutes())
                .put("reason", reason)
                .put("fingerprint", yes ? null : preview.fingerprint());
        if (passFreeze) {
            body.put("passFreeze", true);
        }
        scope.targets().forEach(body.putArray("targets")::add);
        String name = id == null ? UUID.randomUUID().toString().substring(24) : id;
        if (id == null) {
            // Before the call, whose response may be lost.
            Messages.print("sending request %s; to retry it safely, add --id %1$s".formatted(name));
        }
        return show(command, fleet, fleet.patch().put(fleet.path("/requests/" + name), body), wait);
    }

    static int show(LiveCommand command, FleetApi fleet, JsonNode first, boolean wait) {
        JsonNode received = first;
        RequestView request = Responses.read(received, RequestView.class);
        String shown = "";
        while (wait && request.open() > 0) {
            String progress = RequestText.progress(request);
            if (!progress.equals(shown)) {
                Messages.print(Terminal.safe(progress));
            }
            shown = progress;
            LockSupport.parkNanos(POLL.toNanos());
            received = fleet.get("/requests/" + request.id());
            request = Responses.read(received, RequestView.class);
        }
        RequestView last = request;
        command.print(received, () -> RequestText.print(last, fleet.name()));
        return RequestText.exitCode(last);
    }

    private String previewPath(Scope scope) {
        String path = JsonApi.with(
                "/request-preview?action=" + scope.action() + "&expiresInMinutes=" + minutes(),
                "rollout",
                scope.rollout());
        for (String target : scope.targets()) {
            if (target.isBlank()) {
                throw Failure.badInput("the name of a machine is empty");
            }
            path = JsonApi.with(path, "targets", target);
        }
        return JsonApi.with(path, "passFreeze", passFreeze());
    }

    private long minutes() {
        return expires == null
                ? MachineRequest.MINUTES_DEFAULT
                : TimeArgument.span(expires)
                        .map(Duration::toMinutes)
                        .filter(minutes -> minutes >= 1 && minutes <= MachineRequest.MINUTES_MAX)
                        .orElseThrow(() -> Failure.badInput(
                                "--expires '%s' is not a duration from 1m to 7d, such as 30m".formatted(expires)));
    }
}
