package io.hotfleet.assessment;

import static io.hotfleet.assessment.Results.DECEMBER;
import static io.hotfleet.assessment.Results.NOVEMBER;
import static io.hotfleet.assessment.Results.RULES;
import static io.hotfleet.assessment.Results.check;
import static io.hotfleet.assessment.Results.compliance;
import static io.hotfleet.assessment.Results.csv;
import static io.hotfleet.assessment.Results.verdicts;
import static io.hotfleet.inventory.Sources.aCase;
import static io.hotfleet.inventory.Sources.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.Sources;
import io.hotfleet.report.check.CheckReport;
import io.hotfleet.report.check.CheckReport.MachineLine;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The output of common commands and tools is read as it is.
class CommonExportsTest {

    @Test
    void systeminfoShowsUpdatesAndVbs() {
        assertThat(compliance(DECEMBER, aCase("systeminfo.csv")))
                .containsExactly("ORD-APP01 SUFFICES", "ORD-APP02 SUFFICES");
        assertThat(verdicts(DECEMBER, aCase("systeminfo.csv")))
                .containsExactly("ORD-APP01 server-2025 UNKNOWN", "ORD-APP02 server-2025 BLOCKED");
        assertThat(verdicts(DECEMBER, aCase("ORD-APP02.systeminfo.txt")))
                .containsExactly("ORD-APP02 server-2025 BLOCKED");
        assertThat(
                        compliance(
                                NOVEMBER,
                                csv(
                                        "Hostname;Betriebssystemname;Betriebssystemkonfiguration;Hotfix(es)",
                                        "a1;Windows Server 2025;Mitgliedsserver;1 Hotfix(e) installiert.,[01]: KB5126646",
                                        "a2;Windows Server 2025;Mitgliedsserver;2 Hotfix(e) installiert.,[01]: KB5126646,[02]: KB51")))
                .containsExactly("a1 MISSING", "a2 UNKNOWN");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "IBM850", "US-ASCII"})
    void germanSysteminfoOfSeveralMachines(String charset) throws IOException {
        String content = Files.readString(Path.of("../inventory/src/test/resources/cases/german-dcs.txt"));
        Source file = Sources.bytes("all.txt", content.replace("\n", "\r\n").getBytes(Charset.forName(charset)));
        Fleet fleet = RULES.fleet(List.of(file), true);
        assertThat(fleet.machines()).map(one -> one.facts().vbs()).containsExactly("running", "off");
        assertThat(fleet.groups()).flatMap(MachineGroup::machines).containsExactly("ULM-DC1", "ULM-DC2");
        assertThat(compliance(NOVEMBER, file)).containsExactly("ULM-DC1 SUFFICES", "ULM-DC2 SUFFICES");
    }

    @Test
    void listThatIsCutOffCostsOnlyItsFact() {
        assertThat(verdicts(NOVEMBER, aCase("computerinfo.csv"))).containsExactly("LIS-DB01 server-2025 UNKNOWN");
        assertThat(compliance(NOVEMBER, aCase("format-list.txt"))).containsExactly("AZ-1 SUFFICES", "WEB-2 UNKNOWN");
        assertThat(check(NOVEMBER, aCase("format-list.txt")).warnings())
                .anyMatch(line -> line.contains("updates is unknown for WEB-2"));
        assertThatThrownBy(() -> RULES.fleet(List.of(aCase("computerinfo.csv")), true))
                .hasMessageContaining("does not contain the whole list");
    }

    @Test
    void ansibleFactsGiveNameProductEditionAndBuild() {
        assertThat(RULES.fleet(List.of(aCase("ansible-facts.json")), true).machines())
                .map(one -> String.join(
                        " ",
                        one.name(),
                        one.facts().product(),
                        one.facts().edition(),
                        one.facts().build()))
                .containsExactly("ORD-APP95 windows-server-2025 standard 26100");
        assertThat(verdicts(NOVEMBER, aCase("ansible-setup.txt")))
                .containsExactly("NB-1 11-24h2 UNKNOWN", "web-9 unknown UNKNOWN");
        assertThatThrownBy(() -> check(NOVEMBER, text("hosts", "[windows]\nweb-1\n")))
                .hasMessageContaining("ansible all -m setup");
    }

    @Test
    void defendersJsonIsRead() {
        assertThat(verdicts(NOVEMBER, aCase("defender-machines.json"))).containsExactly("app-1 server-2022 UNKNOWN");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            BUILD   | 26100.33730 | {"CurrentBuild": "26100", "UBR": 33730}
            BUILD   | 26100.33730 | HKEY_LOCAL_MACHINE¶    CurrentBuild    REG_SZ    26100¶    UBR    REG_DWORD    0x83c2
            BUILD   | 26100.33730 | {"ComputerName": "a1", "OS": "Windows Server 2025", "Build": 26100, "UBR": 33730}
            BUILD   | 26100.33730 | VirtualizationBasedSecurityStatus : 2¶CurrentBuild : 26100¶UBR : 33730
            OPT_IN  | false       | [{"name": "a1", "osSku": "Windows Server 2025", "hotpatchStatus": "Disabled"}]
            BUILD   | 26100.33730 | CurrentBuild;UBR¶26.100;33.730
            BUILD   | 26100.33730 | name;OSBuild;OsBuildRevision¶a1;26.100;33.730
            VBS     | off         | ~\033[32;1mVirtualizationBasedSecurityStatus : \033[0m0~
            BUILD   | 26100       | OS Name:    Microsoft Windows 11 Pro¶OS Version: 10.0.26100 N/A Build 26100
            EDITION | standard    | Caption=Microsoft Windows Server 2025 Standard¶¶CSName=a1¶¶Version=10.0.26100
            EDITION | pro         | Caption         Version¶Windows 11 Pro  10.0.26200
            EDITION | standard    | Name OS¶---- --¶a1   Windows Server¶     2025 Standard
            EDITION | pro         | {"_meta": {"hostvars": {"a1": {"ansible_distribution": "Windows 11 Pro"}}}}
            VBS     | running     | SecurityServicesRunning : {1, 2}¶PSComputerName          :
            VBS     | configured  | OS Name\tWindows Server 2025¶System Name\ta1¶Virtualization-based security\tEnabled but not running
            ARC     | connected   | Resource Name : a1¶Agent Status : Connected¶Agent Last Heartbeat : 2026-11-29T05:00:17Z
            """)
    void outputOfOtherCommandsIsRead(Fact fact, String value, String output) {
        assertThat(RULES.fleet(List.of(text("a1.systeminfo.txt", output.replace("¶", "\r\n"))), true)
                        .machines())
                .map(one -> one.name() + " " + one.facts().value(fact))
                .containsExactly("a1 " + value);
    }

    @Test
    void scannersFindingsAreNoMachines() {
        assertThat(check(NOVEMBER, aCase("nessus.csv")).machines())
                .map(MachineLine::name)
                .containsExactly("ord-app90.corp.example");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Name,State,ComputerName\nweb,Running,hv-1",
                "Name : web\nState : Running\nGeneration : 2\nComputerName : hv-1",
                "Name,SamAccountName\nweb,web$\nsvc-sql,svc-sql",
                "Name,DistinguishedName,GroupScope\nweb,CN=web,\nAdmins,CN=Admins,Global",
                "Name,PrincipalSource,PSComputerName\nadmin1,Local,web",
                "Status,Name,DisplayName,MachineName\nRunning,W32Time,Time,web",
                "ComputerName,Name,Version\nweb,Git,2.4\nweb,7-Zip,24.1"
            })
    void nameIsTheMachineOnlyInAListOfMachines(String table) {
        assertThat(RULES.fleet(List.of(csv(table)), true).machines())
                .map(Machine::name)
                .containsExactly("web");
    }

    @Test
    void cutNameIsReportedAndIsNoMachine() {
        for (Source file : List.of(
                aCase("hotfix-table.txt"),
                csv("Rechner,VirtualizationBasedSecurityStatus", "ORD-APP85,2", "ORD-SQLPRO…,0"))) {
            CheckReport report = check(NOVEMBER, file);
            assertThat(report.machines()).map(MachineLine::name).containsExactly("ORD-APP85");
            assertThat(report.warnings()).anyMatch(line -> line.contains("\"ORD-SQLPRO"));
        }
    }

    @Test
    void nameOfASubscriptionIsNotItsState() {
        String heading = "NAME,SUBSCRIPTION,RESOURCE GROUP,OPERATING SYSTEM";
        assertThat(List.of("Prod", "none"))
                .map(cell -> RULES.fleet(List.of(csv(heading, "a1," + cell + ",rg,Windows")), true))
                .map(fleet -> fleet.machines().getFirst().facts().value(Fact.SUBSCRIPTION))
                .containsExactly("unknown", "none");
    }

    @Test
    void installedHotpatchSettlesTheBuild() {
        assertThat(check(DECEMBER, aCase("systeminfo.csv")).machines())
                .flatMap(MachineLine::remedies)
                .isNotEmpty()
                .doesNotContain("FIND_OUT_BUILD");
    }
}
