package io.hotfleet.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A table's window is either read whole or refused. Patch Tuesday is 12 January 2027, and expected times are in UTC.
class WindowColumnsTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Patch week,Patch day,Patch time,Time zone | Week 4,Saturday,22:00-02:00,UTC | 23T22:00 |
            Woche,Wochentag,Beginn,Ende | 3,So,01:00,05:00 | 17T01:00 |
            Week,Maintenance window | Last,Sat 22:00-04:00 | 30T22:00 |
            Week,Maintenance window | every,Sat 22:00-04:00 | 16T22:00 |
            Frequency,Week of month,Day,Start,End | Monthly,2nd & 4th,Sun,01:00,05:00 | 24T01:00 |
            Patch day,Offset,Start,End | Second Tuesday,2,20:00,23:00 | 14T20:00 |
            Patch day,Patch time | Sun,０１：００～０５：００ | 17T01:00 |
            window_start,window_end | 02:30,04:30 | 13T02:30 |
            Window | wed 02:00-05:00; sun 02:00-06:00 | 13T02:00 |
            Wartungsfenster | Mi 02:00-05:00; So 02:00-06:00 | 13T02:00 |
            Maintenance window | 1 AM - 4 AM | 13T01:00 |
            CollectionName,Description,StartTime,Duration,IsGMT | B,Occurs the Fourth Sunday of every 1 months effective 2/4/2024 9:00 PM,2/4/2024 9:00:00 PM,240,True | 24T21:00 |
            Description,Duration,IsEnabled,IsGMT | Occurs every 1 weeks on Friday effective 3/1/2024 10:00 PM,180,True,False | 15T22:00 |
            recurEvery,startDateTime,duration,timeZone | 1Month Second Tuesday Offset3,2025-02-01 21:00,03:30,W. Europe Standard Time | 15T20:00 |
            recurEvery,startDateTime,duration,timeZone | 1Week Sunday,45689.125,02:00,Tokyo Standard Time | 16T18:00 |
            Maintenance window,Time zone | Friday 02:00-04:00,EST | 15T07:00 |
            Maintenance window,Time zone | Friday 06:00-08:00,SGT | 14T22:00 |
            Maintenance window,Time zone | Friday 02:00-04:00,(UTC-08:00) Pacific Time (US & Canada) | 15T10:00 |
            Maintenance window,Zone | Friday 02:00-04:00,America/Los_Angeles | 15T10:00 |
            Maintenance window,Zone | Friday 02:00-04:00,DMZ | 15T02:00 |
            Maintenance window (CET) | Friday 02:00-04:00 | 15T01:00 |
            Day,Start time (Asia/Tokyo),Hours | Friday,12:00,3 | 15T03:00 |
            Maintenance window | Sunday morning 2:00-5:00 a.m. | 17T02:00 |
            Maintenance window | Friday after Microsoft Patch Tuesday 21:00-23:00 | 15T21:00 |
            Patch day,Start time,Maintenance window | Saturday,22:00,4th Sat 22:00-04:00 | 23T22:00 |
            Maintenance window,Backup window,Last patch time | Sat 22:00-04:00,Daily 01:00-03:00,03:00 | 16T22:00 |
            Maintenance window,Cycle | Sat 22:00-04:00,Week 4 | 23T22:00 | windowWeek=Cycle
            Maintenance window,Cycle | Sat 22:00-04:00,Week 4 | 16T22:00 | ignore=Cycle
            Maintenance window,Patch week | Sat 22:00-04:00,B | 16T22:00 | windowWeek=
            Downtime | Sun 01:00-05:00 | 17T01:00 | window=Downtime
            """)
    void isPlannedInTheWholeWindow(String headings, String cells, String start, @Nullable String mapping)
            throws IOException {
        InProcess.Result result = plan(table(headings, cells), mapping);

        assertThat(result.exitCode()).as("%s", result.err()).isZero();
        assertThat(InProcess.json(result.out()).get("machines").findValuesAsText("start"))
                .containsExactly("2027-01-" + start + ":00Z");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Maintenance window,Weeks after Patch Tuesday | Sat 22:00-04:00,2 | Weeks after Patch Tuesday looks like part
            Maintenance window,Notes | Sat 22:00-04:00,only the 3rd Saturday | Notes looks like part
            Maintenance window,Region | Sat 22:00-04:00,America/Denver | Region looks like part
            Maintenance window,Zone | Sat 22:00-04:00,Eastern | Zone looks like part
            day,start_h,end_h | 2,2,5 | Numbers for days are ambiguous
            Downtime | Sun 01:00-05:00 | --column ignore="Downtime"
            window_start,window_end,Group | 02:30,04:30,Prod-Sat | Group looks like part
            StartTime,Duration,Maintenance window name,Patch schedule | 21:00,4,,B | looks like part
            Description,Duration,IsEnabled | Occurs every 1 days effective 3/1/2024 10:00 PM,180,False | IsEnabled looks like part
            Patch day,Start,End | ,02:30,04:30 | Patch day is empty
            Patch week,Patch day,Patch time | ,Saturday,22:00-02:00 | Patch week is empty
            Patch week,Patch day,Patch time | B,Saturday,22:00-02:00 | Patch week "B"
            Patch week,Maintenance window | 3,Sat 22:00-02:00; Sun 01:00-03:00 | Patch week "3"
            Frequency,Maintenance window | Quarterly,Sat 22:00-02:00 | Frequency "Quarterly"
            Patch day,Maintenance window | Sunday,Sat 22:00-04:00 | Patch day "Sunday"
            Duration,Maintenance window | 2,Sat 22:00-04:00 | Duration "2"
            Patch day,Patch time | Sunday,02:00 | has a start, but no end
            Maintenance window | Saturday 10 PM | has a start, but no end
            Patch day,Start time,Duration | Sunday,02:00, | Duration is empty
            Patch day,Start time,Duration | Sunday,02:00,long | Duration "long"
            Patch day,Start time,End time | Sunday,late,04:00 | Start time "late"
            Patch day,Start time,End time | Sunday,02:00,27:00 | End time "27:00"
            Maintenance window (CST) | Friday 02:00-04:00 | a time zone such as
            recurEvery,startDateTime,duration | 2Weeks Sunday,2025-02-01 21:00,03:30 | not supported
            """)
    void isRefusedWithTheColumnAtFault(String headings, String cells, String message) throws IOException {
        String file = table(headings, cells);
        InProcess.Result result = plan(file, null);

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(String.join(" ", result.err())).contains(message);
        assertThat(InProcess.run("check", file).exitCode()).isZero();
    }

    @Test
    void aToolsExportWithAWindowColumnIsRefusedUntilItIsSwitchedOff() throws IOException {
        String file = Files.writeString(folder.resolve("vInfo.csv"), """
                        VM,Powerstate,Template,OS according to the VMware Tools,Patch window
                        srv-1,poweredOn,False,Microsoft Windows Server 2022 (64-bit),Sat 22:00-04:00
                        """).toString();

        assertThat(String.join(" ", plan(file, null).err())).contains("Patch window looks like part");
        assertThat(plan(file, "ignore=Patch window").exitCode()).isZero();
    }

    @Test
    void aPatchGroupThatNamesAWeekIsPartOfAWeeklyWindow() throws IOException {
        String file = table("Patch group,Maintenance window", "Week-4,Sat 22:00-04:00");
        String rings = Files.writeString(folder.resolve("fleet.yaml"), "policy: {rings: [{name: Week-4, share: 100%}]}")
                .toString();
        String[] plan = {
            "plan",
            rings,
            file,
            "--month=2027-01",
            "--json=-",
            "--column=ring=Patch group",
            "--column=windowWeek=Patch group"
        };

        assertThat(String.join(" ", InProcess.run(Arrays.copyOf(plan, 6)).err()))
                .contains("Patch group looks like part");
        assertThat(InProcess.run(plan).out()).contains("2027-01-23T22:00");
    }

    @Test
    void anObjectsWindowPartsAreNotDropped() throws IOException {
        String file = Files.writeString(folder.resolve("servers.json"), """
                [{"Name": "srv-1", "OS": "Windows Server 2022 Standard", "PatchDay": "Sunday", "PatchTime": "01:00-05:00"}]
                """).toString();

        assertThat(plan(file, null).out()).contains("2027-01-17T01:00");
    }

    private String table(String headings, String cells) throws IOException {
        return Files.writeString(
                        folder.resolve("servers.csv"),
                        "Server,OS," + headings + "\nsrv-1,Windows Server 2022 Standard," + cells + "\n")
                .toString();
    }

    private static InProcess.Result plan(String file, @Nullable String mapping) {
        return InProcess.run(Stream.concat(
                        Stream.of("plan", file, "--json=-", "--month=2027-01"),
                        Stream.ofNullable(mapping).map(chosen -> "--column=" + chosen))
                .toArray(String[]::new));
    }
}
