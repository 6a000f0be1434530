package io.hotfleet.assessment;

import static io.hotfleet.assessment.Results.DECEMBER;
import static io.hotfleet.assessment.Results.RULES;
import static io.hotfleet.assessment.Results.check;
import static io.hotfleet.assessment.Results.csv;
import static io.hotfleet.assessment.Results.verdicts;
import static io.hotfleet.inventory.Sources.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.inventory.Source;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The name of a system means the same in a table and in the output of a command.
class SystemNamesTest {
    @ParameterizedTest
    @CsvSource({
        "Windows 11 Enterprise, 2027-10-12",
        "Windows 11 IoT Enterprise, 2027-10-12",
        "Windows 11 Enterprise LTSC, 2029-10-09",
        "Microsoft Windows 11 Enterprise N LTSC 2024, 2029-10-09",
        "Windows 11 IoT Enterprise LTSC, 2034-10-10",
        "Windows 11 Entreprise, 2027-10-12",
        "Windows 11 Pro Education, 2026-10-13",
        "Windows 11 Business, 2026-10-13",
        "Windows 11 Enterprise ..., 2034-10-10"
    })
    void servicingEndsWithThatOfTheEdition(String system, String lastDay) {
        Instant last = Instant.parse(lastDay + "T23:59:59Z");
        for (String heading : List.of("name,OS,build", "CsDNSHostName,OsName,OsBuildNumber")) {
            Source file = csv(heading, "a1," + system + ",26100");
            assertThat(verdicts(last, file)).containsExactly("a1 11-24h2 UNKNOWN");
            assertThat(verdicts(last.plusSeconds(1), file)).containsExactly("a1 11-24h2 BLOCKED");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "EnterpriseS, enterprise-ltsc",
        "IoTEnterpriseSK, iot-enterprise-ltsc",
        "EnterpriseSubscription, enterprise"
    })
    void registryRefinesTheEditionThatIntuneReports(String id, String edition) {
        Source registry = text("a1.registry.json", "{\"CurrentBuild\": 26100, \"EditionID\": \"" + id + "\"}");
        Source intune = csv("Device name,SkuFamily,OS version", "a1,Enterprise,10.0.26100.9911");
        for (List<Source> files : List.of(List.of(registry, intune), List.of(intune, registry))) {
            assertThat(RULES.fleet(files, true).machines())
                    .map(one -> one.facts().edition())
                    .containsExactly(edition);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"name,OS", "DNSHostName,OperatingSystem"})
    void olderServersAreExcludedAndAlternativesStayOpen(String heading) {
        Source file = csv(
                heading,
                "a1,Microsoft Hyper-V Server 2012",
                "a2,Windows Storage Server 2012 R2 Standard",
                "a3,Windows Server 2019/2022/2025",
                "a4,Windows 10 or 11");
        assertThat(verdicts(DECEMBER, file)).containsExactly("a3 unknown UNKNOWN", "a4 unknown UNKNOWN");
        assertThat(check(DECEMBER, file).leftOut()).hasSize(2);
    }

    @Test
    void eitherColumnMayNameLtsc() {
        Source file = csv(
                "name,OS,edition",
                "a1,Windows 11 Enterprise LTSC,Enterprise",
                "a2,Windows 11 Enterprise,Enterprise LTSC");
        assertThat(RULES.fleet(List.of(file), true).machines())
                .map(one -> one.facts().edition())
                .containsExactly("enterprise-ltsc", "enterprise-ltsc");
    }
}
