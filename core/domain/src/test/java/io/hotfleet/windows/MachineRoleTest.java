package io.hotfleet.windows;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MachineRoleTest {
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({
        "hyper-v, hyper-v",
        "Hyper-V, hyper-v",
        "hyperv, hyper-v",
        "Microsoft-Hyper-V, hyper-v",
        "domaincontroller, domain-controller",
        "Domain Controller, domain-controller",
        "AD-Domain-Services, domain-controller",
        "UpdateServices, wsus",
        "WSUS, wsus",
        "Remote-Desktop-Services, rds",
        "RDS-RD-Server, rds",
        "Web-Server, web-server",
        "IIS, web-server"
    })
    void aRoleIsTheSameHoweverItIsSpelt(String told, String role) {
        assertThat(MachineRole.named(told)).isEqualTo(role);
        assertThat(MachineRole.isKnown(told)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"wsuss", "hyper", "Line_of business"})
    void aRoleThatNobodyKnowsStaysWhatItIs(String told) {
        assertThat(MachineRole.isKnown(told)).isFalse();
        assertThat(MachineRole.named(told))
                .isEqualTo(told.toLowerCase(Locale.ROOT).replaceAll("[_ ]", "-"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"wsus", "domain-controller", "hyper-v", "rds", "exchange"})
    void aRoleThatDecidesHasItsOwnName(String role) {
        assertThat(MachineRole.DECIDING).contains(role);
        assertThat(MachineRole.named(role)).isEqualTo(role);
    }
}
