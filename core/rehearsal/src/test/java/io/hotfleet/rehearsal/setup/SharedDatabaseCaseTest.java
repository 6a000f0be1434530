package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.application.Applications;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Sources;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The case v01: a made-up list of 400 servers, in which ten applications of two waves share one database.
class SharedDatabaseCaseTest {
    private static final Fleet FLEET = Sources.cases("v01-servers.csv", "v01-fleet.yaml");
    private static final Instant NOVEMBERS_RELEASE = Instant.parse("2026-11-10T18:00:00Z");

    @Test
    void everyDependencyIsReadAcrossTheWaves() {
        Applications applications = Applications.of(FLEET.policy().allApplications());

        assertThat(applications.machines())
                .filteredOn(machine -> !applications.needsOf(machine).isEmpty())
                .hasSize(146);
        assertThat(applications.machines())
                .filteredOn(machine -> applications.needsOf(machine).contains("SQLSHARED01"))
                .hasSize(10)
                .contains("BIAPP01", "CRMAPP01");
        assertThat(FLEET.conflicts()).noneMatch(line -> line.contains("Depends on") || line.contains("need of"));
    }

    @Test
    void everyServerKeepsItsMonthAndTheDatabaseItsNight() {
        UpdatePlan plan = Setups.plan(FLEET, YearMonth.of(2026, 10));
        List<UpdatePlan.Entry> updates = plan.timed().stream()
                .filter(entry -> entry.action() == UpdatePlan.Action.INSTALL)
                .toList();

        assertThat(updates)
                .filteredOn(entry -> entry.end().isBefore(NOVEMBERS_RELEASE))
                .map(UpdatePlan.Entry::name)
                .doesNotHaveDuplicates()
                .hasSize(396);
        assertThat(plan.machines())
                .as("the four Exchange servers wait for the fix of a known issue, with or without needs")
                .filteredOn(entry -> entry.start() == null)
                .allMatch(entry -> entry.reason().contains("known issue"))
                .map(UpdatePlan.Entry::name)
                .containsExactly("EXCH01", "EXCH02", "EXCH03", "EXCH04");
        assertThat(updates)
                .filteredOn(entry -> entry.name().equals("SQLSHARED01") && entry.restart())
                .map(UpdatePlan.Entry::night)
                .containsExactly(LocalDate.of(2026, 10, 24));
    }
}
