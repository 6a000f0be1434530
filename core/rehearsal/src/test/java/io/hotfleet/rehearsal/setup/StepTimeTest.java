package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.vendor.VendorFiles;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The defaults count the time of steps, so that none of them costs a server its month.
class StepTimeTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 30, 60, 90})
    void omittedSoaksShrinkToLeaveRoomForTheSteps(int takes) {
        Fleet fleet = Setups.read("""
                zone: Europe/Berlin
                defaults: {product: windows-server-2025, kb: up-to-date, window: "third saturday 18:00-06:00"}
                policy: {steps: [{name: snapshot, takes: %dm}]}
                servers: ["web-[1-6]"]
                clusters: [{name: db, nodes: 4, witness: cloud}]
                """.formatted(takes));

        assertThat(updatedIn(10, fleet)).hasSize(10);
    }

    @ParameterizedTest
    @CsvSource({"1, 10", "60, 10", "120, 10", "180, 10", "1, 11", "180, 11"})
    void aServerDoesNotGiveItsWindowToTheStepsOfOneThatItNeeds(int takes, int month) {
        Fleet fleet = Setups.read("""
                zone: Europe/Berlin
                defaults: {product: windows-server-2025, kb: up-to-date}
                servers:
                  - {name: db, product: windows-server-2019, roles: [sql], window: "third saturday 20:00-08:00"}
                  - {name: app, needs: [db], window: "third saturday 20:00-23:30"}
                policy:
                  rings: [{name: all, share: 100%%}]
                  steps: [{name: backup, roles: [sql], takes: %dm}]
                """.formatted(takes));

        assertThat(updatedIn(month, fleet)).containsExactlyInAnyOrder("db", "app");
    }

    @Test
    void similarNamesAreNotPreselectedIfTheirStepsLeaveNoTimeForTurns() {
        assertThat(proposals(1)).contains("similar names").doesNotContain("costs a server its window");
        assertThat(proposals(120)).contains("costs a server its window");
    }

    private static String proposals(int takes) {
        String table = "Name,OS,Window\nweb1,Win2025,Sat 20:00-01:00\nweb2,Win2025,Sat 20:00-01:00\n";
        String file = "zone: Europe/Berlin\npolicy: {steps: [{name: snapshot, takes: %dm}]}".formatted(takes);
        return FleetReader.read(
                        List.of(Setups.source("servers.csv", table), Setups.source("fleet.yaml", file)),
                        true,
                        VendorFiles.shipped().images())
                .provenance()
                .proposedGroups()
                .getFirst()
                .words()
                .toString();
    }

    private static Stream<String> updatedIn(int month, Fleet fleet) {
        Instant nextRelease = PatchTuesday.releaseInstant(PatchTuesday.of(YearMonth.of(2026, month + 1)));
        return Setups.plan(fleet, YearMonth.of(2026, month)).timed().stream()
                .filter(entry -> entry.start().isBefore(nextRelease))
                .map(UpdatePlan.Entry::name);
    }
}
