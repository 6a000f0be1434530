package io.hotfleet.domain.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VulnerabilitiesTest {
    private static final List<String> CVES = List.of("CVE-2099-0001");

    @ParameterizedTest
    @ValueSource(strings = {"windows-server-2022", "windows-server-2022-azure-edition"})
    void productsThatShareAnUpdateShareItsFixes(String named) {
        Vulnerabilities known = new Vulnerabilities(List.of(new FixedCves(named, "KB9000001", CVES)), List.of());

        assertThat(known.listed("windows-server-2022", "KB9000001")).contains(CVES);
        assertThat(known.listed("windows-server-2022-azure-edition", "KB9000001"))
                .contains(CVES);
        assertThat(known.listed("windows-server-2025", "KB9000001")).isEmpty();
    }
}
