package io.hotfleet.patch.fleet.declaration;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.apply.ApplyText;
import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.domain.apply.Review;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.FleetProblem.Text;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.registry.AppliedValues;
import io.hotfleet.planner.registry.ClusterEdit;
import io.hotfleet.planner.registry.MachineRemoval;
import io.hotfleet.planner.registry.RecordedMove;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.topology.WitnessSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
/// The one rule for what files omit, and the edits that stay.

class OmissionsAndEditsTest {

    private static final String FILE = """
            zone: UTC
            defaults: {product: windows-server-2025}
            clusters: [{name: sql, nodes: 2, window: sunday 01:00 4h, witness: disk, storageSpacesDirect: true}]
            servers:
              - {name: web-1, window: saturday 22:00 6h, roles: [erp], runsOn: esx-1, migrates: false, ring: test}
              - {name: [web-2, fs-1], window: saturday 22:00 6h}
            neverTogether: [{name: web, machines: [web-1, web-2, fs-1], minAvailable: 2}]
            policy:
              rings: [{name: test, machines: [fs-1]}, {name: prod, share: 100%}]
              deadline: 14d
              slotsMax: 5
              approvalRequired: true
              freezes: [{name: year-end, from: 2026-12-20, to: 2027-01-06}]
            """;

    private static final String SET_UP = """
            zone: UTC
            tables: {columns: ["ring=Wave", "runsOn=Host"], leaveOut: [auto]}
            policy:
              rings:
                - {name: Pilot, window: wed 20:00-23:00}
                - {name: Wave 1, share: 100%, window: sat 22:00-04:00}
                - {name: Wave 2, window: sun 01:00-05:00}
            """;

    /// In the manner of the cases w01 to w04.
    private static final String JANUARY = """
            name,product,Wave,window,Host
            tst,Win2025,Pilot,wed 20:00-23:00,esx-3
            web01,Win2025,Wave 1,sat 22:00-04:00,esx-1
            web02,Win2025,Wave 1,sat 22:00-04:00,esx-1
            bi,Win2025,Wave 2,sun 01:00-05:00,esx-2
            erp,Win2025,Wave 2,sun 01:00-05:00,esx-2
            crm,Win2025,Wave 2,sun 01:00-05:00,esx-2
            """;

    private final FilesInMemory live = new FilesInMemory();

    /// The case s17.
    @Test
    void witnessThatTheFileNeverStatedStays() {
        String file = "clusters: [{name: sql, nodes: 2}]\nservers: [fs-1]";
        live.apply(false, file);
        new ClusterEdit(live.fleet)
                .apply(
                        "sql",
                        cluster -> cluster.withWitness("file-share", "fs-1", WitnessSource.STATED, cluster.mode(), 0));

        ApplyResult again = live.apply(true, file);

        assertThat(again.changed()).isFalse();
        assertThat(kept(again)).containsExactly("witness:sql", "witnessHost:sql");
        assertThat(live.fleet.members().roster().clusters.get("sql").witnessHost())
                .isEqualTo("fs-1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ', witness: disk'             | sql witness disk -> unknown
            ', storageSpacesDirect: true' | sql storageSpacesDirect true -> false
            ', window: sunday 01:00 4h'   | sql window sunday 01:00 4 UTC -> null
            ', roles: [erp]'              | web-1 roles erp -> null
            ', migrates: false'           | web-1 migrates false -> null
            ', ring: test'                | web-1 ring test -> null
            ', minAvailable: 2'           | web minAvailable 2 -> 0
            'deadline: 14d'               | deadlineMinutes 20160 -> null
            'slotsMax: 5'                 | slotsMax 5 -> 10000
            """)
    void deletedLineReturnsToItsDefault(String line, String change) {
        live.apply(false, FILE);

        assertThat(written(live.apply(false, FILE.replace(line, "")))).containsExactly(change);
    }

    @Test
    void approvalsOutliveTheirLine() {
        live.apply(false, FILE);

        assertThat(written(live.apply(false, FILE.replace("approvalRequired: true", ""))))
                .isEmpty();
    }

    @Test
    void firstApplyAfterTheUpgradeResetsOnlyThePolicy() {
        live.apply(false, FILE);
        live.applied = new AppliedValues(live.applied.checksums(), Set.of());
        String shorter = FILE.replace(", roles: [erp]", "")
                .replace(", witness: disk", "")
                .replace("deadline: 14d", "");

        ApplyResult first = live.apply(false, shorter);
        assertThat(written(first)).containsExactly("deadlineMinutes 20160 -> null");
        assertThat(kept(first)).containsExactly("roles:web-1", "witness:sql");

        live.overwriteEdits = List.of("roles:web-1");
        assertThat(written(live.apply(false, shorter))).containsExactly("web-1 roles erp -> null");
    }

    @Test
    void valueOfATableIsNeverReset() {
        live.choices = List.of("runsOn=runsOn");
        String file = "servers: [a]";
        String table = "name,product,roles,window,runsOn\na,Win2025,erp,saturday 22:00 6h UTC,esx-1\n";
        live.apply(false, file, table);

        assertThat(written(live.apply(false, file, "name,product,roles,window,runsOn\na,Win2025,,,\n")))
                .isEmpty();
        live.choices = List.of();
        assertThat(written(live.apply(true, file))).isEmpty();
    }

    @Test
    void editStaysWhileTheFileHasItsLastValue() {
        live.apply(false, FILE);
        live.fleet.setPolicy(live.policy().with(PolicySetting.DEADLINE, 1_440).with(PolicySetting.FREEZES, List.of()));

        ApplyResult unchanged = live.apply(false, FILE.replace("slotsMax: 5", "slotsMax: 4"));
        assertThat(written(unchanged)).containsExactly("slotsMax 5 -> 4");
        assertThat(kept(unchanged)).containsExactly("policy:deadline", "policy:freezes/year-end");
        assertThat(risks(unchanged)).isEmpty();

        ApplyResult changed =
                live.apply(false, FILE.replace("slotsMax: 5", "slotsMax: 4").replace("14d", "12h"));
        assertThat(written(changed)).containsExactly("deadlineMinutes 1440 -> 720");
        assertThat(risks(changed)).singleElement().asString().startsWith("Overwrites a change");
    }

    @Test
    void editThatIsKeptAgainstAChangedFileStaysFromThenOn() {
        live.apply(false, FILE);
        live.move("web-2", "test");
        live.fleet.setPolicy(live.policy().with(PolicySetting.DEADLINE, 1_440));
        String changed = FILE.replace("14d", "7d");

        live.keepEdits = List.of("policy:deadline");
        assertThat(written(live.apply(false, changed))).isEmpty();
        live.keepEdits = List.of();
        assertThat(kept(live.apply(false, changed))).containsExactly("policy:deadline", "ring:web-2");

        live.overwriteEdits = List.of("all");
        assertThat(written(live.apply(false, changed)))
                .containsExactly("deadlineMinutes 1440 -> 10080", "web-2 ring test -> null");
    }

    @Test
    void fileThatAdoptsAnEditCanChangeItAgain() {
        live.apply(false, FILE);
        live.fleet.setPolicy(live.policy().with(PolicySetting.DEADLINE, 1_440));
        live.apply(false, FILE.replace("14d", "1d"));

        ApplyResult back = live.apply(false, FILE);

        assertThat(written(back)).containsExactly("deadlineMinutes 1440 -> 20160");
        assertThat(back.review().conflicts()).isEmpty();
    }

    @Test
    void retiredMachineStaysRetiredUntilATableHasOmittedIt() {
        live.apply(false, SET_UP, JANUARY);
        new MachineRemoval(live.fleet).remove("crm");
        live.apply(false, "name,product,Wave\nnew,Win2025,Pilot\n");
        String withNew = JANUARY + "new,Win2025,Pilot,,\n";

        assertThat(kept(live.apply(false, withNew))).containsExactly("machine:crm");
        live.apply(false, withNew.replaceAll("crm.*\n", ""));
        assertThat(written(live.apply(false, withNew))).containsExactly("ADD [crm]");
    }

    @Test
    void windowOfARingThatWasEditedStaysForItsRows() {
        live.apply(false, SET_UP, JANUARY);
        Map<String, String> windows = new HashMap<>(live.policy().allRingWindows());
        windows.put("Wave 2", "sun 03:00-06:00");
        live.fleet.setPolicy(live.policy().with(PolicySetting.RING_WINDOWS, windows));

        ApplyResult again = live.apply(false, JANUARY);

        assertThat(written(again)).isEmpty();
        assertThat(kept(again)).containsExactly("policy:ringWindows/Wave 2");
    }

    @Test
    void laterTableKeepsRecordedMovesAndShowsTheWindowOfTheRing() {
        live.apply(false, SET_UP, JANUARY);
        new RecordedMove(live.fleet).record(List.of("web02"), "esx-2");
        String february = JANUARY.replaceAll("crm.*\n", "")
                .replace("bi,Win2025,Wave 2,sun 01:00-05:00", "bi,Win2025,Wave 2,sun 03:00-06:00");

        ApplyResult result = live.apply(true, february);

        assertThat(kept(result)).containsExactly("runsOn:web02");
        assertThat(written(result)).containsExactly("bi window null -> sunday 03:00 3 UTC", "REMOVE [crm]");
        assertThat(new ApplyText(null).render(result))
                .contains("window sunday 01:00 4h UTC, from its ring -> sunday 03:00 3h UTC");
        assertThat(risks(result)).singleElement().asString().endsWith("get no more updates: crm");
    }

    @Test
    void laterTableNamesTheGroupAndTheHoldThatLoseAServer() {
        holdAMemberOfAGroup();

        ApplyResult result = live.apply(true, JANUARY.replace("web02", "portal"));

        assertThat(result.review().leavingMembers()).containsExactly("web02");
        assertThat(risks(result))
                .anyMatch(risk -> risk.endsWith("The group shop loses web02, and then has web01"))
                .anyMatch(risk -> risk.endsWith("repair no longer holds these machines: web02"));
    }

    @Test
    void renamedServerKeepsItsGroupAndItsHold() {
        holdAMemberOfAGroup();
        live.renamed = List.of("web02=portal");

        ApplyResult result = live.apply(true, JANUARY.replace("web02", "portal"));

        assertThat(result.review().leavingMembers()).isEmpty();
        assertThat(written(result))
                .contains("portal hold null -> repair", "names.web,shop machines web01,web02 -> portal,web01");
        assertThat(risks(result))
                .anyMatch(risk -> risk.endsWith("The group shop loses web02, and then has web01, portal"))
                .noneMatch(risk -> risk.contains("repair"));
        assertThat(live.fleet.holds().all()).extracting(FleetHold::machine).containsExactly("portal");
        assertThat(written(live.apply(true, JANUARY.replace("web02", "portal"))))
                .isEmpty();
    }

    @Test
    void holdThatMovesFromAServerThatStaysIsALoss() {
        holdAMemberOfAGroup();
        live.renamed = List.of("web02=portal");

        assertThat(risks(live.apply(false, JANUARY.replace("web02", "portal"))))
                .anyMatch(risk -> risk.endsWith("repair no longer holds these machines: web02"));
    }

    @Test
    void renamedServerKeepsItsEditsUntilItsRowChanges() {
        live.apply(false, SET_UP, JANUARY);
        new RecordedMove(live.fleet).record(List.of("web02"), "esx-2");
        live.move("web02", "Wave 2");
        live.setWindow("web02", "sunday 03:00 2 UTC");
        live.renamed = List.of("web02=portal");
        String renamed = JANUARY.replace("web02", "portal");

        assertThat(kept(live.apply(true, renamed))).containsExactly("ring:portal", "runsOn:portal", "window:portal");
        live.renamed = List.of();
        assertThat(kept(live.apply(true, renamed))).containsExactly("ring:portal", "runsOn:portal", "window:portal");

        assertThat(written(live.apply(
                        true,
                        renamed.replace(
                                "portal,Win2025,Wave 1,sat 22:00-04:00,esx-1",
                                "portal,Win2025,Wave 1,sat 22:00-04:00,esx-3"))))
                .containsExactly("portal runsOn esx-2 -> esx-3");
    }

    @Test
    void newGroupIsShownWithItsMembers() {
        live.apply(false, FILE);

        ApplyResult result = live.apply(
                false, FILE.replace("neverTogether: [", "neverTogether: [{name: pair, machines: [web-2, fs-1]}, "));

        assertThat(new ApplyText(null).render(result)).contains("+ 1 group (pair): fs-1, web-2");
    }

    private void holdAMemberOfAGroup() {
        live.apply(false, SET_UP, JANUARY);
        live.fleet.register(new MachineGroup("shop", MachineGroup.Kind.GENERAL, List.of("web01", "web02")));
        live.fleet.hold(new FleetHold("repair", null, null, null, "repair", FilesInMemory.NOW, null, "web02"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sun 01:00-05:00 | Pilot, Wave 1, Wave 2, Wave 3 | Wave 2
            fri 20:00-23:00 | Pilot, Wave 3, Wave 1, Wave 2 | Pilot
            """)
    void newPatchGroupGetsAProductionRingInTheOrderOfTheWindows(String window, String rings, String earlier) {
        live.apply(false, SET_UP, JANUARY);
        String table = JANUARY.replace("erp,Win2025,Wave 2,sun 01:00-05:00", "erp,Win2025,Wave 3," + window);

        assertThat(risks(live.apply(false, table)))
                .singleElement()
                .asString()
                .startsWith("Adds the ring Wave 3 after " + earlier)
                .endsWith("erp");
        assertThat(String.join(", ", live.policy().ringNames())).isEqualTo(rings);
        assertThat(live.policy().isPilotRing(live.policy().ringNames().indexOf("Wave 3")))
                .isFalse();
        assertThat(live.policy().allRingWindows()).containsKey("Wave 3");
        assertThat(live.apply(false, table).changed()).isFalse();
    }

    @Test
    void renamingARingLosesNothing() {
        String file = FILE.replace("to: 2027-01-06", "to: 2027-01-06, ring: test");
        live.apply(false, file);

        assertThat(risks(live.apply(false, file.replace("test", "canary")))).isEmpty();
    }

    private static List<String> written(ApplyResult result) {
        return result.changes().stream()
                .filter(change -> change.action().writes())
                .filter(change -> !"tables".equals(change.field()))
                .map(change -> change.field() == null
                        ? change.action() + " " + change.names()
                        : "%s %s %s -> %s"
                                .formatted(String.join(",", change.names()), change.field(), change.from(), change.to())
                                .strip())
                .toList();
    }

    private static List<String> kept(ApplyResult result) {
        return result.review().conflicts().stream()
                .filter(Review.Conflict::kept)
                .map(Review.Conflict::id)
                .toList();
    }

    private static List<String> risks(ApplyResult result) {
        return result.review().risks().stream().map(Text::text).toList();
    }
}
