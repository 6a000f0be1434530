package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.application.ApplicationStructure;
import io.hotfleet.domain.application.ApplicationStructure.ApplicationTier;
import io.hotfleet.planner.outage.ApplicationStructures;
import io.hotfleet.rehearsal.simulation.PlannerInput;
import java.util.List;
import org.junit.jupiter.api.Test;

class ApplicationStructuresTest {
    private final ApplicationStructures structures = new ApplicationStructures(PlannerInput.topology(Setups.read("""
            servers:
              - {name: "hv-[1-3]", roles: [hyper-v]}
              - {name: files, runsOn: hv-1}
              - {name: erp-app, application: erp, needs: [sql-1, files], runsOn: hv-2}
              - {name: "erp-web-[1-2]", application: erp, needs: [erp-app]}
              - {name: shop-1, application: shop, needs: [sql], runsOn: hv-2}
              - {name: shop-2, application: shop, needs: [sql], runsOn: hv-3}
            clusters: [{name: sql, nodes: 2, witness: cloud}]
            neverTogether: [{name: web, machines: "erp-web-[1-2]"}, {name: shops, machines: "shop-[1-2]"}]
            """)));

    @Test
    void singleServersAndTheirHostsStopAnApplication() {
        ApplicationStructure erp = structures.require("ERP", "");

        assertThat(erp.tiers())
                .containsExactly(
                        new ApplicationTier(List.of("erp-app"), List.of("files", "sql-1")),
                        new ApplicationTier(List.of("erp-web-1", "erp-web-2"), List.of("erp-app")));
        assertThat(erp.stoppedBy()).containsExactly("erp-app", "files", "hv-1", "hv-2");
        assertThat(erp.concerningMachines())
                .containsExactly("erp-app", "erp-web-1", "erp-web-2", "files", "hv-1", "hv-2");
    }

    @Test
    void noSingleServerStopsARedundantApplication() {
        assertThat(structures.require("shop", "").stoppedBy()).isEmpty();
    }
}
