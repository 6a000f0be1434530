package io.hotfleet.stack.supervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.access.KeyFile;
import io.hotfleet.stack.access.StackKey;
import io.hotfleet.stack.process.Activity;
import io.hotfleet.stack.process.PortPlan;
import io.hotfleet.stack.process.ProcessMark;
import io.hotfleet.stack.process.ProgressWait;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// A supervisor in a process of its own with a real PostgreSQL; stand-ins for the services are real processes, too.
///
/// Starting a stack takes most of the time. The tests that leave it healthy therefore run first and share one.
@Tag("service")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SupervisorTest {
    private static final int ON_THE_SHARED_STACK = 1;

    @TempDir
    private static Path parent;

    private static Home home;

    @BeforeAll
    static void packageServices() throws IOException {
        home = new Home(parent.resolve("home"), parent.resolve("checkout"));
        FakeService.packageInto(home.checkout());
    }

    private final List<StackLease> taken = new ArrayList<>();

    @BeforeEach
    void shareTheStackOrBeginWithoutOne(TestInfo test) {
        if (test.getTestMethod().orElseThrow().isAnnotationPresent(Order.class)) {
            try (StackLease lease = take()) {
                lease.pin();
            }
        } else {
            stop();
        }
    }

    @AfterEach
    void closeLeases() {
        taken.forEach(StackLease::close);
    }

    @AfterAll
    static void stop() {
        SupervisorClient.find(home).ifPresent(SupervisorClient::stop);
        OrphanReaper.reap(home);
    }

    @Test
    void theStackIsSharedAndEndsWithItsLastLease() {
        StackLease first = take();
        StackLease second = take();
        StackStatus status = second.status();
        List<ProcessMark> members = members(status);

        first.close();
        boolean heldByTheSecond = members.stream().allMatch(ProcessMark::alive);
        second.close();

        assertThat(status.leases()).isEqualTo(2);
        assertThat(status.healthy()).isTrue();
        assertThat(heldByTheSecond).isTrue();
        assertNothingRuns(members);
    }

    @Test
    void theFirstStartAfterARestoreReplacesTheSigningKey() throws IOException {
        StackKey key = new StackKey(home.prepare());
        key.prepare();
        String restored = key.read().get(KeyFile.SIGNING);
        Files.writeString(home.folder().resolve("restore-id"), "january");

        take();

        assertThat(key.read().get(KeyFile.SIGNING)).isNotEqualTo(restored);
    }

    @Test
    void aStartDeletesTheUploadsThatAKilledServiceHasLeft() throws IOException {
        Path left = Files.createDirectories(home.prepare().uploads()).resolve("upload");
        Files.writeString(left, "Server,Owner");

        take();

        assertThat(left).doesNotExist();
    }

    @Test
    @Order(ON_THE_SHARED_STACK)
    void theConsoleRunsOnceSomebodyWantsToLook() {
        StackStatus forACommand = take().status();

        StackStatus lookedAt = take(true).status();

        assertThat(forACommand.members()).noneMatch(member -> member.name().equals("console"));
        assertThat(lookedAt.member(Service.CONSOLE).state()).isEqualTo("ready");
    }

    /// As when `up --url` follows `systemctl start` at once.
    @Test
    void leaseTakenDuringAnotherStartWaitsForItsOwnSettings() throws Exception {
        CompletableFuture<String> starting = new CompletableFuture<>();
        taken.add(StackLease.take(home.prepare(), PortPlan.anyFree(), starting::complete));
        starting.join();
        Files.writeString(home.settings(), "hotfleet.history.keep=400d");

        take(true);

        assertThat(home.log("patch-service")).content().contains("400d");
    }

    @Test
    @Order(ON_THE_SHARED_STACK + 1)
    void invalidSettingsAreRejectedBeforeAnythingStops() throws Exception {
        List<ProcessMark> members = members(take(true).status());
        Files.writeString(home.settings(), "hotfleet.history.keep=invalid");

        StackStatus status = take(true).status();
        Files.delete(home.settings());

        assertThat(status.rejectedSettings()).contains("check hotfleet.history.keep:");
        assertThat(take(true).status().problems()).isEmpty();
        assertThat(members).allMatch(ProcessMark::alive);
    }

    @Test
    void aPinnedStackStaysUntilItIsStopped() {
        List<ProcessMark> members;
        try (StackLease lease = take()) {
            lease.pin();
            members = members(lease.status());
        }
        SupervisorClient supervisor = SupervisorClient.find(home).orElseThrow();
        boolean stays = supervisor.status().orElseThrow().stays();

        supervisor.stop();

        assertThat(stays).isTrue();
        assertNothingRuns(members);
    }

    /// A command that is killed does not release its lease: its connection breaks.
    @Test
    @Order(ON_THE_SHARED_STACK)
    void aLeaseWhoseConnectionBreaksHasEnded() throws Exception {
        SupervisorClient supervisor = SupervisorClient.find(home).orElseThrow();
        InputStream killed = supervisor.lease(Purpose.SERVICES).orElseThrow();

        killed.close();

        await("the lease to end", () -> supervisor.status().orElseThrow().leases() == 0);
    }

    /// On a stack that is not pinned, since a pinned one restarts its members by itself.
    @Test
    void eachMemberThatDiesIsToldOfAndStartedAgainByTheNextLease() throws Exception {

        for (String member : List.of("licensing-service", "patch-service", "node-simulator", "postgresql")) {
            StackLease lease = take();
            StackStatus.Member before = member(lease, member);

            ProcessMark.of(before.pid()).orElseThrow().kill();
            String told = lease.died().get();
            String state = member(lease, member).state();
            StackLease next = take();

            assertThat(told)
                    .startsWith(member + " (process " + before.pid() + ") was terminated by signal 9")
                    .endsWith(before.log());
            assertThat(state).isEqualTo("ended");
            assertThat(next.status().healthy()).isTrue();
            assertThat(member(next, member).pid()).isNotEqualTo(before.pid());
            assertThat(member(next, member).address()).isEqualTo(before.address());
        }
    }

    @Test
    void aServiceThatCannotStartIsSaidToWithItsReasonAndNothingStays() throws Exception {
        FakeService.fails(Service.PATCH, home.checkout(), true);
        try (StackLease lease = StackLease.take(home.prepare(), PortPlan.anyFree(), _ -> {})) {
            assertThatThrownBy(lease::awaitReady)
                    .isInstanceOf(Failure.class)
                    .hasMessageContaining("patch-service")
                    .hasMessageContaining("exited with code 3")
                    .hasMessageContaining("told to fail");
        } finally {
            FakeService.fails(Service.PATCH, home.checkout(), false);
        }

        assertNothingRuns(List.of());
    }

    @Test
    void aSupervisorThatIsKilledTakesItsMembersAlong() throws Exception {
        StackLease lease = take();
        List<ProcessMark> members = members(lease.status());

        supervisor(lease).kill();

        assertThat(lease.died().get()).isIn("the stack was stopped", "the stack's supervisor has exited");
        await("the watchdog to end the members", () -> members.stream().noneMatch(ProcessMark::alive));
    }

    @Test
    void whatAlsoTheWatchdogDoesNotOutliveIsEndedByTheNext() throws Exception {
        StackLease lease = take();
        List<ProcessMark> orphans = members(lease.status());

        ProcessMark supervisor = supervisor(lease);
        ProcessHandle watchdog = ProcessHandle.of(supervisor.pid())
                .orElseThrow()
                .children()
                .filter(child -> orphans.stream().noneMatch(member -> member.pid() == child.pid()))
                .findFirst()
                .orElseThrow();
        watchdog.destroyForcibly();
        watchdog.onExit().get();
        supervisor.kill();
        await("the supervisor to end", () -> !supervisor.alive());
        boolean orphaned = orphans.stream().allMatch(ProcessMark::alive);
        StackLease next = take();

        assertThat(orphaned).isTrue();
        assertThat(orphans).noneMatch(ProcessMark::alive);
        assertThat(next.status().healthy()).isTrue();
    }

    @Test
    @Order(ON_THE_SHARED_STACK)
    void aServiceThatIsLentMakesRoomAtItsPortAndComesBack() throws Exception {
        StackLease lease = take();
        StackStatus.Member before = member(lease, "patch-service");
        ProcessMark former = ProcessMark.of(before.pid()).orElseThrow();

        Loan loan = lease.lend(Service.PATCH);
        String told = lease.died().get();
        boolean ended = !former.alive();
        StackLease other = take();
        String stateForOthers = member(other, "patch-service").state();
        loan.close();
        await("the service to be back", () -> lease.status().healthy());

        assertThat(told).isEqualTo("patch-service was stopped so that it can run in development mode");
        assertThat(ended).isTrue();
        assertThat(stateForOthers).isEqualTo("not ready");
        assertThat(before.address()).endsWith(":" + loan.settings().get("QUARKUS_HTTP_PORT"));
        assertThat(loan.settings()).containsEntry("HOTFLEET_DB_NAME", "patch").containsKey("HOTFLEET_DB_PASSWORD");
        assertThat(member(lease, "patch-service").address()).isEqualTo(before.address());
    }

    @Test
    @Order(ON_THE_SHARED_STACK)
    void orphansOfALivingSupervisorAreNone() {
        StackLease lease = take();

        assertThat(OrphanReaper.reap(home)).isFalse();
        assertThat(lease.status().healthy()).isTrue();
    }

    @Test
    @Order(ON_THE_SHARED_STACK)
    void nobodyIsAnsweredWithoutTheSecret() throws Exception {
        int port = SupervisorState.read(home).orElseThrow().port();
        HttpRequest stop = HttpRequest.newBuilder(URI.create("http://127.0.0.1:%d/stop".formatted(port)))
                .header("Authorization", "Bearer guess")
                .build();

        try (HttpClient http = HttpClient.newHttpClient()) {
            assertThat(http.send(stop, BodyHandlers.discarding()).statusCode()).isEqualTo(401);
        }
        assertThat(SupervisorClient.find(home)).isPresent();
    }

    private StackLease take() {
        return take(false);
    }

    private StackLease take(boolean console) {
        taken.add(StackLease.take(
                home.prepare(), PortPlan.anyFree(), console ? Purpose.CONSOLE : Purpose.SERVICES, _ -> {}));
        return taken.getLast().awaitReady();
    }

    private static StackStatus.Member member(StackLease lease, String name) {
        return lease.status().members().stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static List<ProcessMark> members(StackStatus status) {
        return status.members().stream()
                .map(member -> ProcessMark.of(member.pid()).orElseThrow())
                .toList();
    }

    private static ProcessMark supervisor(StackLease lease) {
        return ProcessMark.of(lease.status().supervisorPid()).orElseThrow();
    }

    private static void assertNothingRuns(List<ProcessMark> members) {
        assertThat(members).noneMatch(ProcessMark::alive);
        assertThat(SupervisorClient.find(home)).isEmpty();
        assertThat(home.records()).isEmptyDirectory();
        assertThat(Files.exists(home.state())).isFalse();
    }

    private static void await(String what, ProgressWait.Condition condition) {
        new ProgressWait(what, Activity.UNSEEN).until(condition);
    }
}
