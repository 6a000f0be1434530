package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A fleet is registered in several calls. Its first machine has February's hotpatch already, so the rollout finishes
/// before the others arrive.
@QuarkusTest
class ReopenedRolloutTest extends OwnCatalogueTest {
    private static final String HOTPATCH = "KB9000201";
    private static final List<String> LATER = List.of("b", "c", "d", "e", "f");

    @Test
    void machinesThatJoinLaterGoThroughTheRings() {
        finishedWith("'policy': {'rings': [{'sharePercent': 50, 'soakMinutes': 120}, {'sharePercent': 100}]}");

        join().entitled(LATER);
        settle(MINUTES);
        List<JsonNode> pilots = fleet.commands();
        assertThat(pilots).hasSizeBetween(2, 3);
        pilots.forEach(fleet::done);
        settle(MINUTES);
        assertThat(status(FEBRUARY)).isEqualTo("RUNNING SOAK");
        assertThat(fleet.open()).isEmpty();

        settle(Duration.ofHours(2));
        List<JsonNode> others = fleet.commands();
        assertThat(others).hasSize(LATER.size() - pilots.size());
        others.forEach(fleet::done);
        settle(MINUTES);
        assertThat(status(FEBRUARY)).isEqualTo("FINISHED");
    }

    @Test
    void theRolloutSaysWhyTheyWaitAndCanBePaused() {
        finishedWith("");

        join();
        settle(MINUTES);
        assertThat(status(FEBRUARY)).isEqualTo("HELD ENTITLEMENT_MISSING");

        fleet.steer(FEBRUARY, "pause");
        fleet.entitled(LATER);
        settle(MINUTES);
        assertThat(fleet.open()).isEmpty();
    }

    @Test
    void aMachineThatHasTheUpdateLeavesItFinished() {
        finishedWith("");

        fleet.machines(null, List.of("b"));
        settle(MINUTES);

        assertThat(status(FEBRUARY)).isEqualTo("FINISHED");
        assertThat(fleet.rollout(FEBRUARY).get("done").asInt()).isEqualTo(2);
    }

    @Test
    void aMonthThatALaterOneHasReplacedStaysFinished() {
        finishedWith("");
        releases.month("2025-03-11", "KB9000301", "KB9000302");
        settle(Duration.ofDays(30));

        join();
        settle(MINUTES);

        assertThat(status(FEBRUARY)).isEqualTo("FINISHED");
    }

    private void finishedWith(String fields) {
        releases.january().february();
        inFebruary(fields).having(ImportedReleases.PRODUCT, HOTPATCH).machines(null, List.of("a"));
        settle(Duration.ZERO);
        assertThat(status(FEBRUARY)).isEqualTo("FINISHED");
    }

    private LiveFleetDriver join() {
        return fleet.having(ImportedReleases.PRODUCT, ImportedReleases.BASELINE).machines(null, LATER);
    }
}
