package io.hotfleet.simulator.assessment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.rehearsal.stress.FleetStress.Detail;
import io.hotfleet.rehearsal.stress.StressedFleet;
import io.hotfleet.report.stress.StressOmission;
import io.hotfleet.report.stress.StressOmission.Part;
import io.hotfleet.report.stress.StressReport;
import io.hotfleet.rest.ProblemException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class StressRunnerTest {
    private volatile Instant now = Instant.EPOCH;
    private final StressRunner runner = new StressRunner(((InstantSource) () -> now).withZone(ZoneOffset.UTC));

    @Test
    void aCallerWhoHangsUpEndsTheTestAndFreesTheTurn() {
        assertThatThrownBy(() -> run(() -> true)).isInstanceOf(ProblemException.class);

        assertThat(run(() -> false).passes()).isTrue();
    }

    @Test
    void aTestThatIsOutOfTimeReturnsWhatItHas() {
        StressReport report = run(waitingUntil(101));

        assertThat(report.omitted()).isEqualTo(StressOmission.of(Part.VERDICTS, true));
        assertThat(report.subjects()).map(StressReport.Subject::name).containsExactly("c");
    }

    @Test
    void aTestEndsBeforeTheConsoleStopsWaiting() {
        assertThatThrownBy(() -> run(waitingUntil(116))).hasMessageContaining("in 100 seconds");
    }

    private BooleanSupplier waitingUntil(int seconds) {
        return () -> {
            now = Instant.EPOCH.plusSeconds(seconds);
            return false;
        };
    }

    private StressReport run(BooleanSupplier hasHungUp) {
        return runner.run(
                () -> StressedFleet.of(Sources.read("clusters: [{name: c, nodes: 4}]")),
                Optional.empty(),
                VendorFiles.shipped(),
                Detail.EVIDENCE,
                hasHungUp);
    }
}
