package io.hotfleet.system.windows;

import static io.hotfleet.system.windows.WindowsFleet.BASELINE;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.OwnStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The manual's recipe for a load balancer, with its own scripts and configuration, real agents and a real HAProxy.
@EnabledIf(value = "installed", disabledReason = "needs Debian's haproxy")
@ExtendWith(AgentStack.class)
@BesideSharedStack
class LoadBalancerTest {
    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @RegisterExtension
    final WindowsFleet fleet = new WindowsFleet(SHELL);

    @TempDir
    Path folder;

    @AutoClose
    private BalancedFarm farm;

    private record Member(Server server, WebBackend backend) {
        String name() {
            return backend.name();
        }
    }

    static boolean installed() {
        return Files.exists(BalancedFarm.HAPROXY);
    }

    @ParameterizedTest(name = "{0} dead")
    @ValueSource(ints = {0, 1})
    void sixServersArePatchedTwoAtATimeAndNoRequestFails(int dead) throws IOException {
        List<Member> living = enterFarm(6, dead, 2);
        List<Member> waiting = new ArrayList<>(living);
        Queue<Member> restarting = new ArrayDeque<>();

        // A server comes back only when all free places are taken, and every other agent has had the chance to go too.
        while (!waiting.isEmpty() || !restarting.isEmpty()) {
            int expected = Math.min(2 - dead, waiting.size() + restarting.size());
            OwnStack.await(() -> waiting.stream().filter(this::hasCommand).count() + restarting.size() >= expected);
            for (Member member : List.copyOf(waiting)) {
                if (runUntilShutdown(member)) {
                    waiting.remove(member);
                    restarting.add(member);
                }
            }
            assertThat(farm.failures()).isEmpty();
            assertThat(restarting).hasSize(expected);
            boot(restarting.remove());
        }

        assertThat(farm.failures()).isEmpty();
        assertThat(Collections.min(farm.poolSizes()))
                .as("%s", farm.stateChanges())
                .isEqualTo(4);
        assertThat(farm.serving()).isEqualTo(living.size());
        assertThat(fleet.slots()).isEmpty();
        for (Member member : living) {
            assertThat(member.server().calls()).isEqualTo("install restart");
            assertThat(fleet.standing(member.name())).isEqualTo(List.of(BASELINE, 1, 0));
        }
    }

    @Test
    void aServerWhoseApplicationIsBrokenStaysOutAndKeepsItsPlaceUntilItIsRepaired() throws IOException {
        List<Member> pair = enterFarm(2, 0, 1);
        OwnStack.await(() -> pair.stream().anyMatch(this::hasCommand));
        Member first = pair.stream().filter(this::hasCommand).findFirst().orElseThrow();
        assertThat(runUntilShutdown(first)).isTrue();

        first.backend().setBroken(true);
        boot(first);

        assertThat(first.backend().probeFile()).doesNotExist();
        assertThat(fleet.slots()).containsExactly(first.name());
        assertThat(pair).filteredOn(this::hasCommand).containsExactly(first);
        OwnStack.await(() -> fleet.patch("GET", "/problems", null).toString().contains("stays out of the pool"));

        first.backend().setBroken(false);
        first.server().pass(Duration.ofMinutes(11));
        first.server().run().succeeded();

        assertThat(farm.poolSizes()).containsExactly(2, 1, 2);
        assertThat(fleet.slots()).isEmpty();
        assertThat(farm.failures()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        KB5052105 | Invoke-FakeRun                                       | INSTALLED | []
        KB5050009 | $Fake.service.refuses = 'DOWNLOAD'; Invoke-FakeRun   | DEFERRED  | []
        KB5050009 | $Fake.service.refuses = 'APPLY'; Invoke-FakeRun      | DEFERRED  | [web-1 DOWN, web-1 UP]
        KB5050009 | $Fake.offers.KB5050009 = 'fails'; Invoke-FakeRun 1 3 | FAILED    | [web-1 DOWN, web-1 UP]""")
    void workWithoutARestartEndsWithTheServerInThePool(String kb, String steps, String outcome, String changes)
            throws IOException {
        WebBackend backend = startFarm(2, 0).getFirst();

        String reported = Server.create(SHELL, folder.resolve("windows"), "web-1")
                .inModule("""
                . $FakeFolder/FakeService.ps1
                function Sync-Status { }
                function Watch-Machine { }
                if ('%1$s' -eq 'KB5050009') { Set-FakeVersion 2025 }
                Initialize-FakeAgent INSTALL %1$s
                Set-FakeOption @{ PreScript = Get-Content -Raw '%2$s'; PostScript = Get-Content -Raw '%3$s'; ScriptsForHotpatches = $true }
                %4$s; $Fake.service.outcome; $Fake.service.condition""".formatted(kb, farm.preScript(backend), farm.postScript(backend), steps));

        assertThat(reported).startsWith(outcome).doesNotContain("POST_SCRIPT");
        assertThat(farm.stateChanges()).hasToString(changes);
        assertThat(farm.failures()).isEmpty();
    }

    /// Returns all backends. The dead ones come first, so that they would be the first to get their turn.
    private List<WebBackend> startFarm(int size, int dead) throws IOException {
        List<WebBackend> backends = new ArrayList<>();
        for (String name : names(size)) {
            backends.add(new WebBackend(name, folder.resolve(name)));
        }
        for (WebBackend backend : backends.subList(dead, size)) {
            backend.start();
        }
        farm = new BalancedFarm(folder, backends);
        farm.startRequests(size - dead);
        return backends;
    }

    /// Returns the living members. The agents of the others never report.
    private List<Member> enterFarm(int size, int dead, int maxUnavailable) throws IOException {
        List<WebBackend> backends = startFarm(size, dead);
        // By default, one server would go first and soak.
        fleet.enterServersFor(
                BASELINE,
                "{\"rings\": [{\"name\": \"all\", \"sharePercent\": 100}], \"clusterSoakMinutes\": 0}",
                names(size).toArray(String[]::new));
        fleet.patch("PUT", "/groups", """
                [{"group": "shop", "machines": ["%s"], "maxUnavailable": %d}]""".formatted(String.join("\", \"", names(size)), maxUnavailable));
        List<Member> living = new ArrayList<>();
        for (WebBackend backend : backends.subList(dead, size)) {
            Server server = fleet.server(backend.name());
            server.change(windows -> windows.withObjectProperty("nodes").removeAll());
            server.install("-PreScript '%s' -PostScript '%s'"
                            .formatted(farm.preScript(backend), farm.postScript(backend)))
                    .succeeded();
            living.add(new Member(server, backend));
        }
        fleet.patch("POST", "/resume", "{}");
        return living;
    }

    private static List<String> names(int size) {
        return IntStream.rangeClosed(1, size)
                .mapToObj(number -> "web-" + number)
                .toList();
    }

    private boolean hasCommand(Member member) {
        return !fleet.patch("GET", "/changes?machine=" + member.name(), null)
                .path("items")
                .isEmpty();
    }

    /// Runs the agent once, and returns whether it has shut Windows down.
    private static boolean runUntilShutdown(Member member) throws IOException {
        member.server().run().succeeded();
        boolean restarts = member.server().calls().endsWith("restart");
        if (restarts) {
            member.backend().stop();
        }
        return restarts;
    }

    private static void boot(Member member) throws IOException {
        member.server().boot();
        member.backend().start();
        member.server().run().succeeded();
    }
}
