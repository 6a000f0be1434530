package io.hotfleet.stack.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.process.PortPlan;
import io.hotfleet.stack.process.ProcessMark;
import io.hotfleet.stack.process.ServiceJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A supervisor in a new home folder, with stand-ins for the services as in [SupervisorTest].
@Tag("service")
class QuickStartTest {
    private Home home;

    @BeforeEach
    void packageServices(@TempDir Path parent) throws IOException {
        home = new Home(parent.resolve("home"), parent.resolve("checkout")).prepare();
        FakeService.packageInto(home.checkout());
    }

    @AfterEach
    void stop() {
        SupervisorClient.find(home).ifPresent(SupervisorClient::stop);
        OrphanReaper.reap(home);
    }

    @Test
    void onlyTheFirstSmallScenariosRunWithTheQuickCompiler() {
        try (StackLease scenario = take(Purpose.SMALL_SCENARIO)) {
            scenario.pin();
            assertThat(quick(scenario.status())).containsExactly(Service.PATCH, Service.SIMULATOR);

            ProcessMark.of(scenario.status().member(Service.SIMULATOR).pid())
                    .orElseThrow()
                    .kill();
            scenario.died().join();
        }

        StackLease second = take(Purpose.SMALL_SCENARIO);
        StackStatus afterCrash = second.status();
        assertThat(quick(afterCrash)).containsExactly(Service.PATCH);
        assertThat(afterCrash.quickStart()).isTrue();

        CompletableFuture<String> waits = new CompletableFuture<>();
        try (StackLease up = StackLease.take(home, PortPlan.anyFree(), Purpose.SERVICES, waits::complete)) {
            assertThat(waits.join()).contains("when the running scenario has ended");
            assertThat(pids(second.status())).isEqualTo(pids(afterCrash));

            second.close();
            StackStatus restarted = up.awaitReady().status();

            assertThat(quick(restarted)).isEmpty();
            assertThat(restarted.quickStart()).isFalse();
            assertThat(restarted.url(Service.PATCH)).isEqualTo(afterCrash.url(Service.PATCH));
            assertThat(pids(restarted))
                    .as("only patch-service was restarted")
                    .filteredOn(pid -> !pids(afterCrash).contains(pid))
                    .containsExactly(restarted.member(Service.PATCH).pid());
            assertThat(up.died()).isNotDone();
        }
        assertThat(new QuickStart(home).isActive())
                .as("the next start, when the home folder may have live fleets")
                .isFalse();
    }

    @Test
    void aFirstStartForOtherWorkIsNeverQuick() {
        try (StackLease work = take(Purpose.SERVICES);
                StackLease scenario = take(Purpose.SMALL_SCENARIO)) {
            assertThat(quick(work.status())).isEmpty();
            assertThat(scenario.status().quickStart()).isFalse();
        }
    }

    @Test
    void aHomeFolderWithSettingsHasNoQuickStart() throws IOException {
        assertThat(new QuickStart(home).isActive()).isTrue();

        Files.writeString(home.settings(), "hotfleet.history.keep=400d");

        assertThat(new QuickStart(home).isActive()).isFalse();
    }

    private StackLease take(Purpose purpose) {
        return StackLease.take(home, PortPlan.anyFree(), purpose, _ -> {}).awaitReady();
    }

    private static List<Long> pids(StackStatus status) {
        return status.members().stream().map(StackStatus.Member::pid).toList();
    }

    /// licensing-service always has the option.
    private static List<Service> quick(StackStatus status) {
        return Stream.of(Service.PATCH, Service.SIMULATOR)
                .filter(service -> ProcessHandle.of(status.member(service).pid())
                        .flatMap(process -> process.info().commandLine())
                        .orElseThrow()
                        .contains(ServiceJvm.QUICK_COMPILER))
                .toList();
    }
}
