package io.hotfleet.inventory.fact;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.ring.RingUnit;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.reader.FleetReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoleCellsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    Legacy app                | legacy-app
    tier 1, Domain Controller | domain-controller tier-1
    .NET, 1С:Учёт, база данных | 1с-учёт net база-данных
    erp crm                   | crm erp
    EPR database (SQL AG)     | epr-database-sql-ag
    Legacy WSUS               | legacy wsus
    Accès à distance RDS      | accès-à-distance-rds rds
    DNS and DHCP              | dhcp dns
    AD DS & DHCP              | dhcp domain-controller
    Exchange 2019             | exchange exchange-2019
    Jump host (RDS/ssh for admins) | jump-host rds
    Line of business app, tier 1 | line-of-business-app tier-1
    SQL 2019 Express Edition, named instance, port 1500, erp | erp sql-2019-express-edition sql-server
    Kiosk; its image is kept under `D:` until the next audit | kiosk
    本番、検証                | 本番 検証
    Büro, C#, C++, dc本番     | büro c# c++ dc本番
    """)
    void cellKeepsItsRolesApart(String cell, String roles) {
        Fleet fleet = FleetReader.read(List.of(Sources.text("t.csv", "name,roles\na,\"" + cell + "\"\n")));
        assertThat(String.join(" ", fleet.machines().getFirst().facts().roles()))
                .isEqualTo(roles);
    }

    @Test
    void ringTakesOnlyTheMachinesOfItsRoles() {
        Fleet fleet = Sources.read("""
                servers: [{name: a, roles: [検証]}, {name: b, roles: [本番]}, {name: c, roles: [erp2]}, {name: d, roles: [b-ro]}]
                policy: {rings: [{name: test, roles: [検証, ERP 2, Büro]}, {name: rest, share: 100%}]}
                """);
        FleetRings rings = new FleetRings(fleet, 1, machine -> RingUnit.Takes.UNKNOWN);
        assertThat(List.of(0, 1, 2, 3)).map(rings::of).containsExactly("test", "rest", "test", "test");
    }
}
