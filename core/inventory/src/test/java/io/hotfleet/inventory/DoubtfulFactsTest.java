package io.hotfleet.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.inventory.reader.FleetReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What files say of a machine that cannot be true, or that nobody understands, is said; the rest is not.
class DoubtfulFactsTest {
    private static Fleet table(String columns, String cells) {
        return FleetReader.read(List.of(Sources.text("t.csv", "name;%s\na;%s\n".formatted(columns, cells))));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            windows-11-24h2;datacenter;x64;windows-update | windows-11-24h2 has no edition datacenter, so the product or the edition is wrong: a
            windows-server-2025;pro;x64;windows-update    | windows-server-2025 has no edition pro, so the product or the edition is wrong: a
            windows-server-2022;standard;arm64;wsus       | Windows Server is released only for x64: a
            windows-11-24h2;pro;arm64;wsus                | hotpatches only from Windows Update
            """)
    void whatCannotBeTrueTogetherIsSaid(String cells, String line) {
        assertThat(table("product;edition;architecture;updateSource", cells).conflicts())
                .anyMatch(one -> one.contains(line));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "windows-11-24h2;home;arm64;windows-update",
                "windows-server-2025;essentials;x64;wsus",
                "windows-server-2025;;;"
            })
    void whatCanBeTrueIsNot(String cells) {
        assertThat(table("product;edition;architecture;updateSource", cells).conflicts())
                .isEmpty();
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({
        "Hyper-V, hyper-v",
        "UpdateServices | DNS, dns wsus",
        "AD-Domain-Services hyperv, domain-controller hyper-v",
        "domain controller, domain-controller"
    })
    void rolesAreReadUnderTheirUsualNames(String cell, String roles) {
        Fleet table = table("product;roles", "windows-server-2025;" + cell);

        assertThat(table.machines().getFirst().facts().roles()).containsExactly(roles.split(" "));
        assertThat(table.conflicts()).isEmpty();
    }

    @Test
    void aRoleThatNobodyKnowsIsSaid() {
        Fleet described = FleetReader.read(List.of(
                Sources.text("f.yaml", "servers: [{name: a, roles: [wsuss, Hyper-V]}, {name: b, roles: [wsuss]}]")));

        assertThat(described.machines().getFirst().facts().roles()).containsExactly("hyper-v", "wsuss");
        assertThat(described.conflicts())
                .singleElement()
                .asString()
                .startsWith("The role wsuss is unknown")
                .endsWith(": a, b");
    }
}
