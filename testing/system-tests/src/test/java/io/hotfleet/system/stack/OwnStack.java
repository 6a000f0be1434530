package io.hotfleet.system.stack;

import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.process.Activity;
import io.hotfleet.stack.process.ProcessMark;
import io.hotfleet.stack.process.ProgressWait;
import io.hotfleet.stack.supervisor.StackStatus;
import io.hotfleet.stack.supervisor.SupervisorClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/// A stack that belongs to one test class alone, to be broken.
public record OwnStack(Cli cli) {

    /// Each poll takes processor time from the services that the test waits for.
    public static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    // far below the minute for which a service repeats its calls
    private static final Duration ANSWER_MAX = Duration.ofSeconds(5);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    public StackStatus status() {
        return supervisor().status().orElseThrow();
    }

    public StackStatus.Member member(String name) {
        return status().members().stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    public void kill(String service) {
        mark(member(service)).kill();
    }

    public List<ProcessMark> members() {
        return status().members().stream().map(OwnStack::mark).toList();
    }

    public List<ProcessMark> membersOnceARehearsalRuns() {
        await(() -> SupervisorClient.find(home()).isPresent());
        // before the rehearsal begins, which may be over before another process has started
        String token = SharedStack.token(cli);
        await(() -> supervisor().status().filter(StackStatus::healthy).isPresent());
        await(() -> !runningRehearsals(token).isEmpty());
        return members();
    }

    /// Starts a long command on the running stack, and waits for its rehearsal. An earlier one may still be running.
    public Cli.Running startAnotherRehearsal() {
        String token = SharedStack.token(cli);
        List<String> earlier = runningRehearsals(token);
        Cli.Running command = startLongCommand();
        await(() -> !earlier.containsAll(runningRehearsals(token)));
        return command;
    }

    /// A command that uses the stack, and starts one if none runs, until the test breaks or ends it. The benchmark is
    /// the
    /// command that rehearses through the services of this machine.
    public Cli.Running startLongCommand() {
        return cli.start("bench", "rehearsal", "--sizes=100k");
    }

    /// A command that needs all three services, and starts those that do not run.
    public Cli.Result runShortCommand() {
        return cli.run("audit", "verify");
    }

    /// What a command wrote to standard error, apart from the progress of a start or a rehearsal.
    public static List<String> messages(Cli.Result result) {
        return result.err().stream()
                .filter(line ->
                        !line.matches("hotfleet: (.* on \\S+ \\([0-9.,]+ s\\)|[0-9]+ %.*|(starting|waiting for) .*)"))
                .toList();
    }

    public String shortFleet() throws IOException {
        return file("one.yaml", "fleet: f\nservers: [{name: a}]\n");
    }

    /// @return the file's path
    public String file(String name, String text) throws IOException {
        Path home = cli.home();
        Path folder = Files.createDirectories(home.resolveSibling(home.getFileName() + " input"));
        return Files.writeString(folder.resolve(name), text).toString();
    }

    public static void await(BooleanSupplier condition) {
        new ProgressWait("what the test needs", Activity.UNSEEN).until(() -> {
            boolean holds = condition.getAsBoolean();
            if (!holds) {
                ProgressWait.pause(POLL_INTERVAL);
            }
            return holds;
        });
    }

    private Home home() {
        return new Home(cli.home(), Cli.ROOT);
    }

    private SupervisorClient supervisor() {
        return SupervisorClient.find(home()).orElseThrow();
    }

    private List<String> runningRehearsals(String token) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(status().url(Service.SIMULATOR) + "/api/v1/rehearsals"))
                .header("Authorization", "Bearer " + token)
                .timeout(ANSWER_MAX)
                .build();
        try {
            return Json.parse(HTTP.send(request, BodyHandlers.ofString()).body())
                    .path("items")
                    .valueStream()
                    .filter(rehearsal -> rehearsal.path("state").asText().equals("RUNNING"))
                    .map(rehearsal -> rehearsal.path("id").asText())
                    .toList();
        } catch (IOException e) {
            return List.of();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static ProcessMark mark(StackStatus.Member member) {
        return ProcessMark.of(member.pid()).orElseThrow();
    }
}
