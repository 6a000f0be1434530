package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.PolicySetting;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The two windows beside a machine's own. It is Wednesday noon, and the own one is on Saturday.
class ExtraWindowsTest extends FleetStory {
    private static final String EVENINGS = "'hotpatchSchedule': 'mon-fri 18:00-23:00'";
    private static final String NAMED_PILOT = """
            'rings': [{'name': 'pilot', 'sharePercent': 0, 'machines': ['named-*'], 'perRole': 2},
                      {'name': 'broad', 'sharePercent': 100}],
            'extraWindows': {'pilot': 'thursday 19:00-23:00 Europe/Berlin'}""";

    ExtraWindowsTest() {
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
    }

    @Test
    void onlyHotpatchesUseTheirWindow() {
        create(EVENINGS);
        cluster("c", 3);
        notEligible("c-1");
        settle(Duration.ofMinutes(359));
        assertThat(open()).isEmpty();

        settle(Duration.ofMinutes(1));
        assertThat(slot("c-2", "cau")).isEqualTo("WINDOW");
        assertThat(slot("c-2", "agent")).isEqualTo("GRANTED");
        fleet.releaseSlot(number("c-2"));
        assertThat(work()).containsExactly("c-2 " + HOTPATCH, "c-3 " + HOTPATCH);
        assertThat(status(FEBRUARY)).isEqualTo("RUNNING WINDOW");
    }

    @Test
    void aHotpatchThatWasNotFetchedEndsWithItsWindow() {
        create(EVENINGS);
        servers("s", 1);
        settle(Duration.ofMinutes(629));
        assertThat(open()).hasSize(1);

        settle(Duration.ofMinutes(31));
        assertThat(open()).isEmpty();
        settle(Duration.ofHours(19));
        assertThat(open()).containsExactly("s-1 " + HOTPATCH);
    }

    @Test
    void aFreezeClosesTheWindowForHotpatchesUntilItsNextEvening() {
        create();
        LocalDate today = LocalDate.parse("2025-02-12");
        fleet.setPolicy(policy(EVENINGS)
                .with(PolicySetting.FREEZES, List.of(new Freeze("audit", today, today.plusDays(1), null, null))));
        servers("s", 1);
        settle(Duration.ofHours(7));
        assertThat(open()).isEmpty();

        settle(Duration.ofHours(47));
        assertThat(open()).containsExactly("s-1 " + HOTPATCH);
    }

    @Test
    void aMachineWithoutAWindowIsNotBoundToEitherOne() {
        window = null;
        create(EVENINGS, NAMED_PILOT);
        servers("named", 1);
        settle();

        assertThat(open()).containsExactly("named-1 " + HOTPATCH);
    }

    @Test
    void onlyTheMachinesThatTheRingNamesRestartInItsExtraWindow() {
        inJanuary();
        create(NAMED_PILOT);
        servers("named", 1);
        servers("s", 4);
        settle(Duration.ofMinutes(30 * 60 - 1));
        assertThat(ring(0)).hasSize(2);
        assertThat(open()).isEmpty();

        settle(Duration.ofMinutes(1));
        assertThat(work()).containsExactly("named-1 " + BASELINE + " restart");
    }

    @Test
    void windowsThatJoinIntoOneWithoutAnEndAreAlwaysOpen() {
        window = MaintenanceWindow.parse("daily 00:00-13:00 UTC");
        create("'hotpatchSchedule': 'daily 12:00-01:00'");
        settle(Duration.ofHours(3));
        servers("s", 1);
        settle();

        assertThat(work()).containsExactly("s-1 " + HOTPATCH);
    }

    @Test
    void aRestartCostsLaterBatchesNoHotpatchEveningButRestartsKeepTheirBatches() {
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
        create(
                "'hotpatchSchedule': 'mon-fri 18:00-23:00 UTC'",
                "'rings': [{'name': 'broad', 'sharePercent': 100, 'batchPercent': 25, 'batchSoakMinutes': 30}]");
        servers("s", 4);
        List<String> byBatch = names("s", 4).stream()
                .sorted(Comparator.comparingInt(name -> fleet.model().topology().batchOf(number(name))))
                .toList();
        notEligible(byBatch.get(0));
        notEligible(byBatch.get(2));

        workWithout(Duration.ofHours(11), _ -> {});

        assertThat(byBatch).map(name -> node(name).kb()).containsExactly(BASELINE, HOTPATCH, BASELINE, HOTPATCH);
        settle(Duration.ofHours(71));
        assertThat(work()).containsExactly(byBatch.getFirst() + " " + CUMULATIVE + " restart");
    }

    @Test
    void aMissedBaselineCostsTheNextBatchNoHotpatchEvening() {
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
        create(
                "'hotpatchSchedule': 'mon-fri 18:00-23:00 UTC'",
                "'rings': [{'name': 'broad', 'sharePercent': 100, 'batchPercent': 50, 'batchSoakMinutes': 30}]");
        installed = OLD;
        servers("behind", 1);
        installed = BASELINE;
        window = MaintenanceWindow.parse("sunday 22:00 6 UTC");
        servers("s", 1);

        workWithout(Duration.ofHours(11), _ -> {});

        assertThat(fleet.model().topology().batchOf(number("s-1"))).isOne();
        assertThat(List.of(node("behind-1").kb(), node("s-1").kb())).containsExactly(OLD, HOTPATCH);
    }
}
