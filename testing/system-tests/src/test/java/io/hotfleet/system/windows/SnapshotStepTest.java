package io.hotfleet.system.windows;

import static io.hotfleet.system.windows.WindowsFleet.BASELINE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.OwnStack;
import io.hotfleet.system.stack.SharedStack;
import io.hotfleet.system.windows.VCenter.Snapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// The step runner and its snapshot handler, with real agents, the real services and the simulator of vCenter. Each
/// installation must have exactly one snapshot from before it, and none may remain.
@EnabledIfEnvironmentVariable(named = VCenter.PROGRAM, matches = ".+")
@ExtendWith(AgentStack.class)
@BesideSharedStack
@Order(SharedStack.SPOILS_ITS_STACK)
class SnapshotStepTest {
    private static final String JANUARY = "/rollouts/2025-01-windows-server-2025";
    private static final String WEB = "web-1";
    private static final int KEEP_MINUTES = 10;

    /// The method of a call to vCenter, or the last part of a path of Hotfleet.
    private static final Pattern REQUEST_NAME = Pattern.compile("Body><(\\w+)|/(fetch|answers)[ ?]");

    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @RegisterExtension
    static final PowerShell RUNNER = PowerShell.unshared();

    @RegisterExtension
    static final AfterAllCallback DISCARD = AgentStack::discard;

    @RegisterExtension
    final WindowsFleet fleet = new WindowsFleet(SHELL);

    @TempDir
    Path folder;

    @AutoClose
    private VCenter vCenter;

    @AutoClose
    private Relay vCenterNetwork;

    private String token;

    @Test
    void eachServerButTheDomainControllerHasASnapshotForAsLongAsThePolicySays() throws IOException {
        List<Server> servers = enter(WEB, "web-2", "dc-1");
        vCenter.takeSnapshot(WEB, "golden", "An administrator's");
        for (String name : List.of(WEB, "web-2", "dc-1")) {
            awaitOffer(name, 1);
        }
        servers.getFirst().run().succeeded();
        assertThat(servers.getFirst().calls()).as("before its step").isEmpty();

        assertThat(runUntilIdle().succeeded().lines())
                .hasSize(3)
                .anyMatch(line ->
                        line.matches(".* dc-1 before \\S+ done: Skipped, because dc-1 is a domain controller."));
        assertThat(vCenter.snapshots()).map(Snapshot::vm).containsExactlyInAnyOrder(WEB, WEB, "web-2");
        Instant beforeTheWork = fleetTime();
        for (Server server : servers) {
            install(server);
        }

        awaitCleanUp(WEB, "web-2", "dc-1");
        assertThat(Instant.parse(steps(WEB).at("/0/afterwardsDue").asText()))
                .isAfterOrEqualTo(beforeTheWork.plus(Duration.ofMinutes(KEEP_MINUTES - 1)));
        assertThat(vCenter.snapshots()).map(Snapshot::name).containsExactly("golden");
        assertThat(steps(WEB).findValuesAsText("note"))
                .map(note -> note.replaceAll("hotfleet-\\S+", "NAME"))
                .containsExactly("Snapshot NAME of the VM web-1.", "Deleted the snapshot NAME of the VM web-1.");
    }

    @Test
    void theRunnerIsKilledAfterEachOfItsRequests() throws IOException {
        Server server = enter(WEB).getFirst();
        awaitOffer(WEB, 1);

        assertThat(killAfterEachRequest()).contains("fetch", "Login", "CreateSnapshot_Task", "Logout", "answers");
        assertOnlySnapshot(1);
        install(server);
        awaitDue(WEB);

        assertThat(killAfterEachRequest()).contains("fetch", "Login", "RemoveSnapshot_Task", "Logout", "answers");
        assertThat(vCenter.snapshots()).isEmpty();
        assertDoneAndUndoneOnce();
    }

    /// One runner lives through it all. The service is killed while it awaits each answer, and once it has stored each.
    @Test
    void patchServiceIsKilledAtEachMoment() throws Exception {
        Server server = enter(WEB).getFirst();
        Queue<String> moments = new ConcurrentLinkedQueue<>(
                List.of("CreateSnapshot_Task", "answers", "RemoveSnapshot_Task", "answers"));
        afterEachRequest(name -> {
            boolean kills = name.equals(moments.peek()) && moments.remove(name);
            if (kills) {
                fleet.killPatchService();
            }
            return kills && !name.endsWith("_Task");
        });
        FutureTask<PowerShell.Result> runner = new FutureTask<>(() -> run("-PollSeconds 1"));
        Thread.startVirtualThread(runner);
        try {
            awaitAcknowledged("before");
            assertOnlySnapshot(1);
            install(server);
            awaitAcknowledged("afterwards");
        } finally {
            RUNNER.kill();
        }

        assertThat(runner.get().error()).isEqualTo(PowerShell.KILLED);
        assertThat(moments).isEmpty();
        assertThat(vCenter.snapshots()).isEmpty();
        assertDoneAndUndoneOnce();
    }

    @Test
    void aPauseDeletesTheSnapshotOfAnUpdateThatHasNotBegunAndOfOneThatHasEnded() throws IOException {
        Server server = enter(WEB, "web-2").getFirst();
        awaitOffer(WEB, 1);
        awaitOffer("web-2", 1);
        runUntilIdle().succeeded();
        install(server);
        fleet.awaitCommand("web-2");

        fleet.patch("POST", JANUARY + "/pause", null);
        awaitCleanUp(WEB, "web-2");
        assertThat(vCenter.snapshots()).isEmpty();

        fleet.patch("POST", JANUARY + "/resume", null);
        awaitOffer("web-2", 2);
        assertThat(fleet.commands("web-2")).as("before its second snapshot").isEmpty();
        runUntilIdle().succeeded();
        fleet.awaitCommand("web-2");
        assertThat(vCenter.snapshots()).map(one -> one.vm() + " " + one.id()).containsExactly("web-2 2");
    }

    @Test
    void theSnapshotOfARunnerThatDiedUnansweredIsDeletedAfterAPause() throws IOException {
        Server server = enter(WEB).getFirst();
        awaitOffer(WEB, 1);
        afterEachRequest(name -> name.equals("CreateSnapshot_Task") && killRunner());
        assertThat(runUntilIdle().error()).as("%s", steps(WEB)).isEqualTo(PowerShell.KILLED);
        afterEachRequest(_ -> false);
        assertThat(vCenter.snapshots()).hasSize(1);

        fleet.patch("POST", JANUARY + "/pause", null);
        awaitDue(WEB);
        awaitCleanUp(WEB);

        assertThat(vCenter.snapshots()).isEmpty();
        server.run().succeeded();
        assertThat(server.calls()).isEmpty();
    }

    @Test
    void theRunnerEndsIfItsTokenIsForAnotherStep() throws IOException {
        enter(WEB);
        token = tokenFor("backup");

        assertThat(run("").error()).contains("returned HTTP 403").doesNotContain(token);
    }

    /// Windows reports each ID in the opposite byte order to vCenter. The fleet's clock runs a minute in a second, so
    /// the step may take long.
    private List<Server> enter(String... names) throws IOException {
        vCenter = new VCenter("-task-ms", "1500");
        vCenterNetwork = new Relay(vCenter.url());
        fleet.enterServersFor(BASELINE, """
                {"rings": [{"name": "all", "sharePercent": 100, "soakMinutes": 0}],
                 "steps": [{"name": "snapshot", "takesMinutes": 240, "keepMinutes": %d}]}""".formatted(KEEP_MINUTES), names);
        token = tokenFor("snapshot");
        List<Server> servers = new ArrayList<>();
        for (String name : names) {
            String serial = "8899-%012d".formatted(servers.size());
            vCenter.addRunning(name, "42112233-4455-6677-" + serial);
            Server server = fleet.server(name);
            server.given("$Fake.nodes = @{}; $Fake.biosGuid = '33221142-5544-7766-%s'; $Fake.domainRole = %d"
                    .formatted(serial, name.startsWith("dc") ? 5 : 3));
            server.given("$Fake.serverFeatures = @('Web-Server')");
            server.install("").succeeded();
            servers.add(server);
        }
        // The hardware IDs reach patch-service before the entitlements. The inventory shows the roles even earlier.
        OwnStack.await(() -> fleet.patch("GET", "/entitlements/renewal", null)
                        .path("missing")
                        .asInt(-1)
                == 0);
        fleet.patch("POST", "/resume", "{}");
        return servers;
    }

    private String tokenFor(String step) {
        return AgentStack.CLI
                .run("token", "--role=step", "--step=" + step, "--fleet=" + fleet.name())
                .out()
                .strip();
    }

    private PowerShell.Result runUntilIdle() throws IOException {
        return run("-UntilIdle -PollSeconds 60");
    }

    private PowerShell.Result run(String options) throws IOException {
        return RUNNER.run(folder, """
                $vCenter = @{ Server = '%s'; Credential = %s }
                & '%s/steps/Invoke-HotfleetStep.ps1' -Url %s -Fleet %s -Step snapshot -Handler '%s' -Arguments $vCenter `
                    -Token (ConvertTo-SecureString '%s' -AsPlainText) %s
                """.formatted(
                        vCenterNetwork.url(),
                        VCenter.credential(VCenter.PASSWORD),
                        PowerShell.AGENT,
                        fleet.network().url(),
                        fleet.name(),
                        VCenter.HANDLER,
                        token,
                        options));
    }

    /// Kills each runner after the first request that no earlier one has reached, until one has nothing left to do. The
    /// runner has no state of its own, so only its requests make a difference. Returns the last request of each.
    private List<String> killAfterEachRequest() throws IOException {
        List<String> lastRequests = new ArrayList<>();
        Set<String> seen = ConcurrentHashMap.newKeySet();
        PowerShell.Result result;
        do {
            List<String> requests = new ArrayList<>();
            afterEachRequest(name -> {
                requests.add(name);
                // Further repeats only poll a task.
                long repeats = requests.stream().filter(name::equals).count();
                boolean isNew = seen.add(name + Math.min(repeats, 4));
                return isNew && lastRequests.add(name) && killRunner();
            });
            result = runUntilIdle();
        } while (result.error().equals(PowerShell.KILLED));
        afterEachRequest(_ -> false);
        result.succeeded();
        return lastRequests;
    }

    private static boolean killRunner() {
        RUNNER.kill();
        return true;
    }

    /// @param losesAnswer gets the name of each request of the runner, once Hotfleet or vCenter has handled it
    private void afterEachRequest(Predicate<String> losesAnswer) {
        Predicate<String> byName = request -> {
            Matcher name = REQUEST_NAME.matcher(request);
            return name.find() && losesAnswer.test(name.group(name.group(1) == null ? 2 : 1));
        };
        fleet.network().loseAnswersIf(byName);
        vCenterNetwork.loseAnswersIf(byName);
    }

    /// The service dies with the first answer that reaches it, so the second is the runner's retry.
    private void awaitAcknowledged(String phase) {
        String answer = "\"phase\":\"%s\"".formatted(phase);
        OwnStack.await(() -> !fleet.network().requests(answer).isEmpty());
        OwnStack.await(() -> fleet.network().requests(answer).size() > 1);
        fleet.awaitPatchService();
    }

    private void install(Server server) throws IOException {
        String name = server.windows().path("name").asText();
        // After an outage of patch-service, a machine gets its command once it has been seen again.
        do {
            server.run().succeeded();
        } while (server.calls().isEmpty());
        server.boot();
        server.run().succeeded();
        assertThat(server.calls()).isEqualTo("install restart");
        assertThat(fleet.standing(name)).isEqualTo(List.of(BASELINE, 1, 0));
    }

    private void assertDoneAndUndoneOnce() {
        JsonNode steps = steps(WEB);
        assertThat(steps.findValuesAsText("result")).as("%s", steps).containsExactly("done", "done");
    }

    /// @param id how many snapshots the machine has ever had
    private void assertOnlySnapshot(int id) {
        String name = "hotfleet-" + steps(WEB).at("/0/id").asText();
        assertThat(vCenter.snapshots()).containsExactly(new Snapshot(WEB, id, name, false, false));
    }

    private void awaitOffer(String machine, int number) {
        OwnStack.await(() -> steps(machine).size() == number);
    }

    private void awaitDue(String machine) {
        OwnStack.await(() -> {
            JsonNode due = steps(machine).at("/0/afterwardsDue");
            return due.isTextual() && !Instant.parse(due.asText()).isAfter(fleetTime());
        });
    }

    private void awaitCleanUp(String... machines) throws IOException {
        for (String machine : machines) {
            awaitDue(machine);
        }
        runUntilIdle().succeeded();
        for (String machine : machines) {
            assertThat(steps(machine).at("/0/afterwards/result").asText()).isEqualTo("done");
        }
    }

    private JsonNode steps(String machine) {
        return fleet.patch("GET", "/machines/" + machine + "/steps", null).path("items");
    }

    private Instant fleetTime() {
        return Instant.parse(fleet.patch("GET", "/clock", null).path("at").asText());
    }
}
