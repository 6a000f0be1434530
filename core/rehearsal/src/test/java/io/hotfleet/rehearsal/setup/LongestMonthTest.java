package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.vendor.VendorFiles;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The set-up fits its policy to the longest work in each month of 2027. The plans here are of October 2026, which had
/// a baseline and an update of .NET. Its Patch Tuesday was the 13th.
@Tag("thorough")
class LongestMonthTest {
    private static final YearMonth OCTOBER = YearMonth.of(2026, 10);
    private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");
    private static final String HEAD = """
            OS,Name,Patch group,Window,Cluster,Wait for,Host
            Win2019,lab,Test,Wed 18:00-22:00,,,
            """;
    private static final String NIGHT = "Sat 21:00-03:00";

    @Test
    void batchesLeaveAClusterItsNightInAMonthWithDotNet() {
        String table = HEAD + rows("db#,Live," + NIGHT + ",dbs,,", 4) + rows("app#,Live," + NIGHT + ",,,", 9);

        assertThat(nights(table).values()).containsOnly(14, 17);
        assertThat(notes(table)).anyMatch(note -> note.contains("no server misses its first window"));
        assertThat(notes(table)).noneMatch(note -> note.contains("Batches"));
    }

    @Test
    void batchesThatFitAreNamed() {
        assertThat(notes(HEAD + rows("app#,Live," + NIGHT + ",,,", 12)))
                .contains(
                        "Batches were added, so that a bad update reaches fewer servers: 2 in the ring Live, 1 hour apart");
    }

    @Test
    void onlyTheRingWhoseOrderNeedsTheNightLosesItsBatches() {
        String table = HEAD
                + rows("early#,Round 1,Fri 21:00-03:00,,,", 12)
                + chain("Round 2," + NIGHT, 5)
                + rows("app#,Round 2," + NIGHT + ",,,", 5);

        assertThat(fleet(table).policy().rings()).map(Policy.Ring::batchPercent).containsExactly(null, 50.0, null);
        assertThat(nights(table).values()).containsOnly(14, 16, 17);
    }

    @Test
    void noBatchWaitsForTheMonthlyWindowOfOtherServers() {
        String table = HEAD + rows("app#,Live,Sun 20:00-06:00,,,", 14) + rows("hv#,Hosts,3rd Sun 08:00-16:00,,,", 2);
        Fleet fleet = fleet(table);

        for (int month = 1; month <= 12; month++) {
            YearMonth planned = YearMonth.of(2027, month);
            assertThat(Setups.plan(fleet, planned).timed())
                    .filteredOn(entry -> entry.name().startsWith("app"))
                    .hasSize(14)
                    .allMatch(entry ->
                            entry.night().equals(PatchTuesday.of(planned).plusDays(5)));
        }
    }

    @Test
    void ringsMergeIfTheLateServersOfOneWouldDelayTheNext() {
        String table = HEAD + chain("Round 1," + NIGHT, 7) + rows("app#,Round 2,Sun 21:00-03:00,,,", 3);
        Policy policy = fleet(table).policy();

        assertThat(policy.rings()).map(Policy.Ring::name).containsExactly("Test", "Round-1+Round-2");
        assertThat(nights(table)).containsAllEntriesOf(Map.of("lab", 14, "erp1", 17, "app1", 18, "erp7", 24));
        assertThat(propose(table).groups())
                .map(SetupProposal.PatchGroup::name)
                .containsExactly("Test", "Round-1", "Round-2");
    }

    @Test
    void ringsOfTheUserStayAndTheirCostIsNamed() {
        String table = HEAD + chain("A," + NIGHT, 7) + rows("app#,B,Sun 21:00-03:00,,,", 2);
        GroupOrder own = new GroupOrder(List.of("Test", "A", "B"), true);
        SetupProposal proposal = Setups.accepting(
                new FleetSetup("f", ZONE.getId(), List.of(), own, null, null, false, null, null, ServiceAnswers.NONE),
                Setups.source("servers.csv", table));

        assertThat(Setups.fleet(proposal, table).policy().rings()).hasSize(3);
        assertThat(proposal.notes()).anyMatch(note -> note.toString().endsWith("that you chose: app1, app2"));
        assertThat(proposal.notes()).anyMatch(note -> note.is(SetupText.OWN_RINGS_DELAY));
    }

    @Test
    void noMergeGivesAServerTheWindowOfAnotherGroup() {
        String table = HEAD
                + chain("A," + NIGHT, 7)
                + rows("app#,B,Sun 21:00-03:00,,,", 2)
                + "Win2019,blank-a,A,,,,\nWin2019,blank-b,B,,,,\n";

        Map<String, Integer> nights = nights(table);

        assertThat(nights.get("blank-a")).isEqualTo(17);
        assertThat(nights.get("blank-b")).isEqualTo(nights.get("app1"));
    }

    /// Five nodes need five updates of up to 90 minutes and four soaks of 30. If the first four take their usual hour,
    /// 04:30 is enough.
    @Test
    void theAdvisedWindowHasRoomForSlowUpdates() {
        String table = HEAD + rows("db#,Live," + NIGHT + ",dbs,,", 5);

        assertThat(notes(table))
                .anyMatch(note -> note.contains("in 12 of the next twelve months"))
                .anyMatch(note -> note.matches("Updated on 23 Jan.*16 Jan.*cluster or group take turns.*: db\\d"))
                .anyMatch(
                        note -> note.contains("saturday 21:00-03:00") && note.contains("end 3 hours 30 minutes later"));
        assertThat(notes(table.replace("-03:00", "-04:15"))).anyMatch(note -> note.startsWith("Updated on"));
        assertThat(propose(table).hasLateServers()).isTrue();
        assertThat(propose(table.replace("-03:00", "-04:30")).hasLateServers()).isFalse();
        assertThat(slowNights(table.replace("-03:00", "-04:30"))).contains(24);
        assertThat(slowNights(table.replace("-03:00", "-06:30"))).containsOnly(14, 17);
    }

    @Test
    void aWindowThatLosesReleasesHasOnlyTheRemedyOfThatWarning() {
        String table =
                HEAD + rows("db#,Live,3rd Sat 21:00-03:00,dbs,,", 12) + rows("fs#,Live,Sun 21:00-03:00,fss,,", 5);

        assertThat(propose(table).diagnostics().getFirst().message()).containsPattern("change the window .*saturday");
        assertThat(notes(table))
                .filteredOn(note -> note.startsWith("To make room"))
                .singleElement()
                .asString()
                .contains("sunday 21:00-03:00");
    }

    @Test
    void aHostThatMustWaitForItsGuestIsNamed() {
        String table = HEAD + "Win2019,hv1,Live,Sat 21:00-23:00,,,\nWin2019,vm1,Live,Sat 21:00-23:00,,,hv1\n";

        assertThat(notes(table))
                .anyMatch(note -> note.contains("because a host takes turns"))
                .anyMatch(note -> note.contains("end 1 hour 15 minutes later"));
        assertThat(notes(table.replace("-23:00", "-23:30"))).anyMatch(note -> note.startsWith("Updated on"));
        assertThat(notes(table.replace("-23:00", "-23:45"))).noneMatch(note -> note.startsWith("Updated on"));
    }

    /// The clocks go forward in the night of 27 March 2027, which then has five hours.
    @Test
    void aDelayInOneLaterMonthIsFound() {
        assertThat(notes(HEAD + rows("db#,Live,4th Sat 22:00-04:00,dbs,,", 9)))
                .anyMatch(note -> note.contains("in 1 of the next twelve months"))
                .anyMatch(note -> note.matches("Updated on 24 Apr 2027.* instead of 27 Mar 2027.*"))
                .noneMatch(note -> note.contains("no server misses"));
    }

    @Test
    void theWaitForThePilotsHasItsRemedies() {
        assertThat(notes(HEAD.replace("Wed", "Sat") + "Win2019,app,Live,Sat 10:00-14:00,,,\n"))
                .anyMatch(note -> note.contains("give the ring Test an earlier window") && note.contains("15 Jan"));
        assertThat(notes(HEAD + "Win2019,app,Live,Wed 06:00-10:00,,,\n"))
                .anyMatch(note -> note.contains("too closely for any pilots") && note.endsWith(": app"));
    }

    private static String rows(String row, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(i -> "Win2019," + row.replace("#", Integer.toString(i)) + "\n")
                .collect(Collectors.joining());
    }

    /// Servers of which each waits for the one before.
    private static String chain(String groupAndWindow, int length) {
        return IntStream.rangeClosed(1, length)
                .mapToObj(i -> "Win2019,erp%d,%s,,%s,\n".formatted(i, groupAndWindow, i == 1 ? "" : "erp" + (i - 1)))
                .collect(Collectors.joining());
    }

    private static SetupProposal propose(String table) {
        return Setups.accepting(Setups.in(ZONE.getId()), Setups.source("servers.csv", table));
    }

    private static Fleet fleet(String table) {
        return Setups.fleet(propose(table), table);
    }

    private static List<String> notes(String table) {
        return propose(table).notes().stream()
                .map(note -> note.text(Locale.ENGLISH, ZONE))
                .toList();
    }

    /// The days of October on which windows are used if all work takes half as long again as usual.
    private static List<Integer> slowNights(String table) {
        String file = propose(table).fleetFile()
                + "\nassumptions: {cumulativeInstall: {fixed: 2250s}, restart: {fixed: 12m}}\n";
        Fleet slow = FleetReader.read(
                List.of(Setups.source("servers.csv", table), Setups.source("fleet.yaml", file)),
                true,
                VendorFiles.shipped().images());
        return Setups.plan(slow, OCTOBER).timed().stream()
                .map(entry -> entry.night().getDayOfMonth())
                .toList();
    }

    /// The day of October on which each server's window opens.
    private static Map<String, Integer> nights(String table) {
        return Setups.plan(fleet(table), OCTOBER).timed().stream()
                .collect(Collectors.toMap(Entry::name, entry -> entry.night().getDayOfMonth()));
    }
}
