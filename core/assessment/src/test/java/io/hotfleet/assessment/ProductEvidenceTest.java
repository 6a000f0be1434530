package io.hotfleet.assessment;

import static io.hotfleet.assessment.Results.NOVEMBER;
import static io.hotfleet.assessment.Results.RULES;
import static io.hotfleet.assessment.Results.check;
import static io.hotfleet.assessment.Results.compliance;
import static io.hotfleet.assessment.Results.csv;
import static io.hotfleet.assessment.Results.verdicts;
import static io.hotfleet.inventory.Sources.aCase;
import static io.hotfleet.inventory.Sources.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.inventory.Source;
import io.hotfleet.report.check.CheckReport.MachineLine;
import io.hotfleet.report.check.ComplianceReport.State;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// No verdict rests on a guessed product.
class ProductEvidenceTest {

    @Test
    void captionShowsAzureEdition() {
        assertThat(verdicts(Instant.parse("2026-08-20T00:00:00Z"), aCase("os-azure-edition.csv")))
                .containsExactly("AZ-APP22 server-2022-azure-edition UNKNOWN");
        assertThat(verdicts(
                        NOVEMBER,
                        csv(
                                "CSName,Caption,Version",
                                "a1,Microsoft Windows Server 2022 Standard,10.0.20348",
                                "a2,Microsoft Windows Server 2022 Datacenter ...,10.0.20348",
                                "a3,,10.0.20348",
                                "a4,,10.0.19045")))
                .containsExactly("a1 server-2022 BLOCKED", "a2 server-2022 UNKNOWN", "a3 server-2022 UNKNOWN");
    }

    @Test
    void noChangeIsPrescribedBeforeTheProductIsKnown() {
        List<MachineLine> machines = check(NOVEMBER, aCase("rvtools.xlsx")).machines();
        assertThat(machines)
                .filteredOn(one -> one.remedies().stream().anyMatch(remedy -> !remedy.startsWith("FIND_OUT")))
                .map(MachineLine::name)
                .containsExactly("ORD-APP11", "ORD-DC19");
        assertThat(machines)
                .filteredOn(one -> one.product().equals("unknown"))
                .map(MachineLine::name)
                .containsExactly("ORD-SQL22", "ORD-FS22", "ORD-OLD08");
        Source table = csv("name,firmware,vbs", "a1,bios,", "a2,uefi-secure-boot,off");
        assertThat(verdicts(NOVEMBER, table)).containsExactly("a1 unknown UNKNOWN", "a2 unknown BLOCKED");
        assertThat(check(NOVEMBER, table).machines())
                .flatMap(MachineLine::remedies)
                .containsOnly("FIND_OUT_EDITION");
    }

    @Test
    void fleetFilesDefaultHoldsUnlessAnotherSystemIsNamed() {
        assertThat(verdicts(
                        NOVEMBER,
                        text("f.yaml", "servers: [a1, a2, a3]"),
                        csv("name,os", "a1,", "a2,Microsoft Windows Server 2022 (64-bit)", "a3,Appliance")))
                .containsExactly("a1 server-2025 UNKNOWN", "a2 unknown UNKNOWN", "a3 unknown UNKNOWN");
    }

    @Test
    void updateOfOneProductShowsTheProduct() {
        assertThat(compliance(NOVEMBER, aCase("hotfix-mixed.csv")))
                .containsExactly("ORD-ERP22 SUFFICES", "ORD-WEB03 SUFFICES");
        assertThat(check(
                                NOVEMBER,
                                csv(
                                        "name,kb,build",
                                        "a1,KB5132043,",
                                        "a2,,26100.9911",
                                        "a3,KB5066835,",
                                        "a4,,26100.6899"))
                        .machines())
                .map(MachineLine::product)
                .containsExactly("windows-11-24h2", "windows-11-24h2", "unknown", "unknown");
    }

    @Test
    void defendersPlatformShowsTheProduct() {
        assertThat(check(NOVEMBER, aCase("defender.csv")).machines())
                .map(one -> one.product() + " " + one.build())
                .containsExactly(
                        "windows-server-2025 26100.33822",
                        "windows-11-24h2 26100.9911",
                        "windows-server-2019 17763.9487");
        assertThat(verdicts(
                        NOVEMBER,
                        csv(
                                "Gerätename;Betriebssystemplattform;Betriebssystemversion;Betriebssystembuild",
                                "n1;Windows11;25H2;26200",
                                "n2;Windows10WVD;25H2;26200",
                                "n3;iOS;18.1;")))
                .containsExactly("n1 11-24h2 UNKNOWN", "n2 11-24h2 UNKNOWN");
    }

    @Test
    void disabledHotpatchingBlocksAndAnImageShowsTheProduct() {
        assertThat(verdicts(NOVEMBER, aCase("hotpatch-status.csv")))
                .containsExactly("ORD-APP30 unknown UNKNOWN", "ORD-APP31 unknown BLOCKED");
        assertThat(check(NOVEMBER, aCase("hotpatch-status.csv")).warnings())
                .noneMatch(line -> line.contains("hotPatchTable"));
        assertThat(verdicts(
                        NOVEMBER,
                        csv(
                                "name,imageSku,enableHotpatching",
                                "v1,2022-datacenter-azure-edition-core,false",
                                "v2,2025-datacenter-azure-edition,true",
                                "v3,2019-Datacenter,",
                                "v4,22_04-lts,",
                                "v5,win11-24h2-ent,")))
                .containsExactly(
                        "v1 server-2022-azure-edition BLOCKED",
                        "v2 server-2025 UNKNOWN",
                        "v3 server-2019 BLOCKED",
                        "v4 unknown UNKNOWN",
                        "v5 11-24h2 UNKNOWN");
    }

    @Test
    void coarseOrOutdatedLabelDoesNotOverrideBetterEvidence() {
        assertThat(verdicts(
                        NOVEMBER,
                        text("f.yaml", "servers: [{name: a1, product: windows-server-2022-azure-edition}]"),
                        csv("name,ProductName,build", "a1,WindowsServer2022,20348", "n1,Windows 10 Enterprise,26200")))
                .containsExactly("a1 server-2022-azure-edition UNKNOWN", "n1 11-24h2 UNKNOWN");
    }

    static LongStream seeds() {
        return LongStream.range(0, 40);
    }

    @Tag("seeds")
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void removingWhatShowsTheProductNeverGivesAFirmerVerdict(long seed) {
        Random random = new Random(seed);
        List<String> systems = List.of(
                "Windows Server 2025,standard,26100.33730,KB5131077",
                "Windows Server 2025,datacenter-azure-edition,26100.33822,KB5131080",
                "Windows Server 2025,datacenter,26100.6899,KB5066835",
                "Windows Server 2022,standard,20348.5870,KB5131090",
                "Windows Server 2022,datacenter-azure-edition,20348.5761,KB5126655",
                "Windows 11,enterprise,26100.9911,KB5132043",
                "Windows 11,pro,26100.9711,KB5127648",
                "Windows 11,pro,26200.9911,KB5132043");
        List<String> settings = List.of(
                "on-premises azure",
                "uefi-secure-boot bios",
                "running off",
                "on off",
                "connected none",
                "active none",
                "enabled disabled",
                "true false",
                "windows-update wsus",
                "allow off",
                "x64 x64");
        StringBuilder table = new StringBuilder(
                "name,os,edition,build,kb,platform,firmware,vbs,hotPatchTable,arc,subscription,licence,optIn,"
                        + "updateSource,policy,architecture");
        String[] system = systems.get((int) (seed % systems.size())).split(",", -1);
        String others = settings.stream()
                .map(pair -> pair.split(" ", -1)[random.nextInt(8) == 0 ? 1 : 0])
                .collect(Collectors.joining(","));
        for (int removed = 0; removed < 1 << system.length; removed++) {
            table.append("\nm").append(removed);
            for (int field = 0; field < system.length; field++) {
                table.append(',').append((removed >> field & 1) == 0 ? system[field] : "");
            }
            table.append(',').append(others);
        }

        List<MachineLine> machines = check(NOVEMBER, csv(table.toString())).machines();
        var states = RULES.compliance(List.of(csv(table.toString())), false, NOVEMBER)
                .machines();

        for (int less = 0; less < 1 << system.length; less++) {
            for (int field = 0; field < system.length; field++) {
                int more = less & ~(1 << field);
                assertThat(machines.get(less).status())
                        .as("m%d and m%d of %s", less, more, table)
                        .isIn("UNKNOWN", machines.get(more).status());
                assertThat(states.get(less).state())
                        .as("m%d and m%d of %s", less, more, table)
                        .isIn(State.UNKNOWN, states.get(more).state());
            }
        }
        assertThat(machines.getLast().remedies()).containsExactly("FIND_OUT_EDITION");
    }
}
