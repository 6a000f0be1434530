package io.hotfleet.inventory.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.reader.FleetReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemColumnsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Windows Server | 2008 R2       | PRODUCT_UNSUPPORTED
            Windows Server | 2003          | PRODUCT_UNSUPPORTED
            Windows        | 10 Enterprise | PRODUCT_UNSUPPORTED
            Cisco NX-OS    | 9.3           | NOT_WINDOWS
            PAN-OS         | 11.1          | NOT_WINDOWS
            Kali           | 2024.1        | NOT_WINDOWS
            Proxmox VE     | 8             | NOT_WINDOWS
            """)
    void otherSystemIsExcludedWithoutAnError(String system, String version, DiagnosticCode reason) {
        Fleet fleet = read("Name,OS,OS version\ndesk1,Windows,11 Education\nx1," + system + "," + version + "\n");

        assertThat(fleet.machines()).map(machine -> machine.facts().product()).containsExactly("windows-11-24h2");
        assertThat(fleet.diagnostics())
                .map(Diagnostic::code)
                .contains(reason)
                .doesNotContain(DiagnosticCode.CELLS_REJECTED);
    }

    @Test
    void marksOfMarkdownAreNoPartOfACell() {
        Fleet fleet = read("""
                | **Name** | OS |
                |---|---|
                | `web_1` | **Windows Server 2019** |
                | **web-2** | _Windows Server 2019_ |
                | *web-3* | `Windows Server 2019` |
                """);

        assertThat(fleet.machines()).map(Machine::name).containsExactly("web_1", "web-2", "web-3");
        assertThat(fleet.machines()).map(machine -> machine.facts().product()).containsOnly("windows-server-2019");
    }

    private static Fleet read(String table) {
        return FleetReader.read(List.of(Sources.text("servers.txt", table)));
    }
}
