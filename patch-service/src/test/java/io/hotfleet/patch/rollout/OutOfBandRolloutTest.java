package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.patch.testing.Api;
import io.hotfleet.postgres.Database;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// An out-of-band hotpatch appears nine days after February's Patch Tuesday.
@QuarkusTest
class OutOfBandRolloutTest extends OwnCatalogueTest {
    private static final String KB = "KB9000210";
    private static final String FIX = FEBRUARY + "-" + KB;
    private static final Duration UNTIL_FIX = Duration.ofDays(9);
    private static final List<String> ALL = List.of("a", "b", "c", "d");
    private static final String RINGS = "'rings': [{'sharePercent': 25, 'soakMinutes': 60}, {'sharePercent': 100}]";

    @Inject
    Database database;

    @BeforeEach
    void importReleases() {
        releases.january().february().outOfBandHotpatch("2025-02-20", KB);
    }

    @Test
    void anAbortedMonthDoesNotWithholdTheFixWhichHasItsOwnRings() {
        start("'policy': {%s}".formatted(RINGS));
        fleet.commands().forEach(fleet::done);
        fleet.steer(FEBRUARY, "abort");

        settle(UNTIL_FIX);
        assertThat(fleet.open()).singleElement().asString().endsWith(KB);
        assertThat(fleet.rollout(FIX).get("kb").asText()).isEqualTo(KB);
        fleet.commands().forEach(fleet::done);
        settle(MINUTES);
        assertThat(status(FIX)).isEqualTo("RUNNING SOAK");
        settle(Duration.ofHours(1));
        fleet.commands().forEach(fleet::done);
        settle(MINUTES);

        assertThat(fleet.machines().findValuesAsText("kb")).containsOnly(KB);
        assertThat(fleet.rollouts().findValuesAsText("state")).containsExactly("ABORTED", "FINISHED");
    }

    @Test
    void itCanBePausedAndAbortedAfterItsMonthHasFinished() {
        upToDate("");
        settle(UNTIL_FIX);
        fleet.steer(FIX, "pause");
        settle(Duration.ZERO);
        assertThat(fleet.open()).isEmpty();
        fleet.steer(FIX, "resume");
        settle(Duration.ZERO);
        assertThat(fleet.open()).hasSize(4);

        fleet.steer(FIX, "abort");
        settle(Duration.ZERO);

        assertThat(fleet.open()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("FINISHED");
    }

    @Test
    void itNeedsItsOwnApproval() {
        upToDate("'policy': {'approvalRequired': true}");
        approve(FEBRUARY);
        settle(UNTIL_FIX);
        assertThat(status(FIX)).isEqualTo("HELD APPROVAL");

        approve(FIX);
        settle(Duration.ZERO);

        assertThat(fleet.open()).hasSize(4);
    }

    @Test
    void itsFailuresStopItAlone() {
        upToDate("'policy': {'failureGate': {'number': 0}}");
        settle(UNTIL_FIX);

        fleet.failed(fleet.commands().getFirst());
        settle(MINUTES);

        assertThat(fleet.rollouts().findValuesAsText("state")).containsExactly("FINISHED", "STOPPED");
        assertThat(fleet.open()).isEmpty();
    }

    @Test
    void itCountsOnlyTheMachinesThatCanTakeIt() {
        upToDate("");
        fleet.entitled(List.of("a"), "2025-02-12T00:00:00Z", "2030-01-01T00:00:00Z", NOT_ELIGIBLE);
        settle(UNTIL_FIX);

        fleet.commands().forEach(fleet::done);
        settle(MINUTES);

        assertThat(status(FIX)).isEqualTo("FINISHED");
        assertThat(fleet.rollout(FIX).get("machines").asInt()).isEqualTo(3);
    }

    @Test
    void anotherInstallerGetsASlotForTheFixOfAnAbortedMonth() {
        start("'policy': {'installer': 'external'}");
        fleet.steer(FEBRUARY, "abort");
        assertThat(fleet.slot("a").status()).isEqualTo(409);

        settle(UNTIL_FIX);

        fleet.slot("a").ok();
    }

    @Test
    void aReleaseThatAnEarlierVersionAbortedWithItsMonthStaysAborted() {
        start("");
        clock.move(UNTIL_FIX);
        fleet.steer(FEBRUARY, "abort");
        database.inTransaction(sql -> sql.rows(
                "update rollout set opened = null where fleet = (select fleet from fleet where id = $1)", fleet.id()));

        settle(Duration.ZERO);

        assertThat(status(FIX)).isEqualTo("ABORTED");
        assertThat(fleet.open()).isEmpty();
    }

    private void start(String fields) {
        inFebruary(fields).machines(null, ALL).entitled(ALL);
        settle(Duration.ZERO);
    }

    private void upToDate(String fields) {
        inFebruary(fields)
                .having(ImportedReleases.PRODUCT, "KB9000201")
                .machines(null, ALL)
                .entitled(ALL);
        settle(Duration.ZERO);
    }

    private void approve(String rollout) {
        Api.put(fleet.path("/approvals/" + rollout), Map.of("reference", "CHG1"))
                .ok();
    }
}
