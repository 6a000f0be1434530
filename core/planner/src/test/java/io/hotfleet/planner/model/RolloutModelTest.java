package io.hotfleet.planner.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the rollout engine in memory against seeded histories of everything that operators, machines and the vendor
/// can do ([Event]). The [Oracle] checks safety after every round and every slot request, and [Recovery] checks
/// progress at the end.
///
/// A failure prints a shortened history. `-Dseed=17` runs one seed, `-Dseeds=50` the first 50, CI runs 1,000, and
/// `-Dhotfleet.all-seeds` runs 100,000. A seed's history changes with every new kind of event, so each fault that it
/// finds gets a directed test.
@Tag("seeds")
class RolloutModelTest {
    private static final int SEEDS = Boolean.getBoolean("thorough") ? 1_000 : 30;

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS) // 100,000 histories take longer than the default allows
    void noHistoryBreaksARule() {
        Optional<History> failing = seeds().parallel()
                .mapToObj(History::of)
                .filter(history -> history.run(MemoryFleetUnderTest::new).failure() != null)
                .findFirst();

        if (failing.isPresent()) {
            History shortest = failing.get().shortened(MemoryFleetUnderTest::new);
            throw shortest.error(shortest.run(MemoryFleetUnderTest::new));
        }
    }

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void noMonthOfAVirtualEstateBreaksARule() {
        seeds().parallel().forEach(seed -> new HostHistory(seed).trace(MemoryFleetUnderTest::new));
    }

    @Test
    void aClusterOfHostsGoesOnWithAnotherNodeWhenANestedHostBeginsItsRestart() {
        assertThat(new HostHistory(16352).trace(MemoryFleetUnderTest::new))
                .contains("1104 nested-1 installs", "1104 node-2 installs");
    }

    @ParameterizedTest
    @CsvSource({"24398, 1184", "51720, 1180"})
    void aHostIsNotHeldForAGuestThatHasLeftItAndIsAwayWithItsNewHost(long seed, int minute) {
        assertThat(new HostHistory(seed).trace(MemoryFleetUnderTest::new)).contains(minute + " sql-1 moves to hv-3");
    }

    @Test
    void aHostWaitsForAGuestThatBeginsAnOldCommand() {
        assertThat(new HostHistory(86224).trace(MemoryFleetUnderTest::new))
                .containsSubsequence("1204 sql-1 is up", "1204 sql-1 installs")
                .doesNotContain("1212 hv-2 restarts");
    }

    @Test
    void aHostIsHeldForAControllerThatHasMovedToItAndFailedThere() {
        assertThat(new HostHistory(94050).trace(MemoryFleetUnderTest::new))
                .containsSubsequence("1356 dc-1 moves to hv-2", "1372 dc-1 fails")
                .doesNotContain("1376 hv-2 restarts");
    }

    @Test
    void aReportedControllerWaitsForTheHeldOneThatWouldHaveTriedTheUpdate() {
        assertThat(History.of(21991).run(MemoryFleetUnderTest::new).failure()).isNull();
    }

    @Test
    void aResumeExcusesATesterThatWaitsForANodeOutsideItsCluster() {
        assertThat(History.of(28129).run(MemoryFleetUnderTest::new).failure()).isNull();
    }

    @Test
    void aHarmedNodeThatKeepsDeferringDoesNotHideTheSuspicionThatHoldsItsPeers() {
        assertThat(History.of(22611).run(MemoryFleetUnderTest::new).failure()).isNull();
    }

    @Test
    void anAbsentPilotThatBecomesTheOnlyTesterClosesTheLaterRings() {
        assertThat(History.of(29854).run(MemoryFleetUnderTest::new).failure()).isNull();
    }

    @Test
    void theDeferralOfACancelledRestartDoesNotMakeAPilotAbsent() {
        assertThat(History.of(32225).run(MemoryFleetUnderTest::new).failure()).isNull();
    }

    @Test
    void aCheckThatFailsThroughoutAnOutageOfTheServiceHoldsTheRollout() {
        assertThat(History.of(34904).run(MemoryFleetUnderTest::new).failure()).isNull();
    }

    @Test
    void aStandInWaitsForTheSoakOfTheTestRing() {
        assertThat(History.of(36552).run(MemoryFleetUnderTest::new).failure()).isNull();
    }

    @Test
    void aChosenCumulativeUpdatePassesAHoldThatLetsRingsContinue() {
        assertThat(History.of(37005).run(MemoryFleetUnderTest::new).failure()).isNull();
    }

    @Test
    void aCommandThatHasFailedJustifiesNoSlot() {
        assertThat(History.of(37183).run(MemoryFleetUnderTest::new).failure()).isNull();
    }

    @Test
    void aResumeExcusesATesterThatIsShownAsWaitingForItsClaimedCluster() {
        assertThat(History.of(43690).run(MemoryFleetUnderTest::new).failure()).isNull();
    }

    @Test
    void aSupersededStandInStaysOneWhileItsPeerWaitsForIt() {
        assertThat(History.of(47804).run(MemoryFleetUnderTest::new).failure()).isNull();
    }

    @Test
    void noPilotReplacesARetiredOneThatDidNotBoot() {
        assertThat(History.of(49130).run(MemoryFleetUnderTest::new).failure()).isNull();
    }

    @Test
    void aPilotThatIgnoredItsCommandUnderAnEarlierPolicyGetsAStandIn() {
        assertThat(History.of(56809).run(MemoryFleetUnderTest::new).failure()).isNull();
    }

    @Test
    void aHarmedMachineGoesAheadOfAHold() {
        assertThat(History.of(63263).run(MemoryFleetUnderTest::new).failure()).isNull();
    }

    @Test
    void harmThatIsLearnedLateHoldsTheMonthsOtherProduct() {
        assertThat(History.of(64428).run(MemoryFleetUnderTest::new).failure()).isNull();
    }

    @Test
    void aHarmedMachineOfALaterRingNeedsNoOptionToPassAHold() {
        assertThat(History.of(71103).run(MemoryFleetUnderTest::new).failure()).isNull();
    }

    @Test
    void anExpeditedRestartLeavesOutOtherUpdatesThatCouldRunIntoAFreeze() {
        assertThat(History.of(70286).run(MemoryFleetUnderTest::new).failure()).isNull();
    }

    @Test
    void aRolloutThatADismissedFindingHasStoppedDelaysNoOtherProduct() {
        assertThat(History.of(77016).run(MemoryFleetUnderTest::new).failure()).isNull();
    }

    @Test
    void aCheckThatPassesAfterAnUndoReleasesTheCumulativeUpdate() {
        assertThat(History.of(75293).run(MemoryFleetUnderTest::new).failure()).isNull();
    }

    @Test
    void lossesOfTheClusterServiceWithTwoUpdatesAreNoRepetition() {
        assertThat(History.of(92858).run(MemoryFleetUnderTest::new).failure()).isNull();
    }

    @Test
    void theCumulativeUpdateOfAnExpiredRequestIsWithdrawn() {
        assertThat(History.of(91273).run(MemoryFleetUnderTest::new).failure()).isNull();
        assertThat(History.of(96741).run(MemoryFleetUnderTest::new).failure()).isNull();
    }

    @Test
    void anOtherUpdateThatIsReportedAfterARestoreIsNotInstalledAgain() {
        assertThat(History.of(98641).run(MemoryFleetUnderTest::new).failure()).isNull();
    }

    @Test
    void claimantsThatUseTwoNamesOfOneClusterNeedEachOther() {
        assertThat(History.of(10958).run(MemoryFleetUnderTest::new).failure()).isNull();
    }

    @Test
    void aSeedRepeatsItsHistory() {
        assertThat(History.of(1).trace(MemoryFleetUnderTest::new))
                .anyMatch(line -> line.contains("command for"))
                .isEqualTo(History.of(1).trace(MemoryFleetUnderTest::new));
    }

    private static LongStream seeds() {
        Long one = Long.getLong("seed");
        return one != null
                ? LongStream.of(one)
                : LongStream.range(
                        0, Boolean.getBoolean("hotfleet.all-seeds") ? 100_000 : Integer.getInteger("seeds", SEEDS));
    }
}
