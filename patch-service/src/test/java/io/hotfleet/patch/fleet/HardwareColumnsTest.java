package io.hotfleet.patch.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.topology.ReportedHardware;
import java.util.List;
import org.junit.jupiter.api.Test;

class HardwareColumnsTest {
    private static final String DISMISSED_BY_0_7 = """
            {"vms":[{"name":"dc-1","computerName":null,"hardwareId":"A1","running":true,"clustered":false,\
            "dismissed":true,"sinceMs":5}]}""";

    @Test
    void aDismissalOfTheFirstReleaseWithHostsIsReadAndWrittenUnchanged() {
        List<ReportedVm> vms = HardwareColumns.vms(DISMISSED_BY_0_7);

        assertThat(vms)
                .containsExactly(new ReportedVm("dc-1", null, "A1", true, false, false)
                        .listedAt(5)
                        .asDismissed());
        assertThat(HardwareColumns.vms(ReportedHardware.UNKNOWN.listing(vms))).isEqualTo(DISMISSED_BY_0_7);
    }

    @Test
    void whatIsRememberedFromEarlierListsIsStored() {
        List<ReportedVm> vms = List.of(new ReportedVm("a", "b", "c", false, false, true, false, true, 3, 2, 4));

        assertThat(HardwareColumns.vms(HardwareColumns.vms(ReportedHardware.UNKNOWN.listing(vms))))
                .isEqualTo(vms);
    }
}
