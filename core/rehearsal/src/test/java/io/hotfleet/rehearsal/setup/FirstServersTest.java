package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.apply.TableMapping.Server;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.reader.FleetReader;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What the set-up shows and remembers of a table's servers.
class FirstServersTest {
    private static final String TABLE = """
            Server,OS,Window
            erp,Windows Server 2025 Standard,Sat 22:00-04:00
            """;

    @Test
    void windowHasTheZoneOfTheFleet() {
        SetupProposal proposal = Setups.propose(Setups.in("Europe/Berlin"), TABLE);

        assertThat(proposal.mapping().servers())
                .extracting(Server::window)
                .containsExactly("saturday 22:00-04:00 Europe/Berlin");
    }

    @Test
    void windowHasNoZoneUntilTheFleetFileIsWritten() {
        Fleet tableAlone = FleetReader.read(List.of(Setups.source("servers.csv", TABLE)));

        assertThat(FirstServers.of(tableAlone, null)).extracting(Server::window).containsExactly("saturday 22:00 6h");
    }

    /// The monthly report names these, because nothing patches them.
    @Test
    void serverWithAnUnsupportedWindowsIsRememberedAsLeftOut() {
        String table = TABLE + "fax,Windows Server 2012 R2,Sat 22:00-04:00\nproxy,Ubuntu 22.04,Sat 22:00-04:00\n";

        Fleet fleet = Setups.fleet(Setups.propose(Setups.in("Europe/Berlin"), table), table);

        assertThat(TableFindings.of(fleet.statedPolicy().tables()).leftOut()).containsExactly("fax");
    }
}
