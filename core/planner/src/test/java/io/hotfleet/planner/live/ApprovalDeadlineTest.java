package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.rollout.RolloutId;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApprovalDeadlineTest extends FleetStory {
    private static final Instant NEXT_PATCH_TUESDAY = Instant.parse("2025-03-11T00:00:00Z");

    @ParameterizedTest
    @CsvSource({"2025-03-01T11:59:00Z, 4", "2025-03-01T17:00:00Z, 1"})
    void theNamedTimeIsTheLastWindowThatCostsNoMachineTheMonth(Instant approval, int updated) {
        window = MaintenanceWindow.parse("saturday 12:00 4 UTC");
        create(APPROVAL, "'rings': [{'machines': ['web-1'], 'soakMinutes': 1440}, {'sharePercent': 100}]");
        servers("web", 4);
        settle();
        assertThat(advice()).contains("Approve it by 2025-03-01T12:00:00Z");

        settle(Duration.between(now, approval));
        fleet.approve(new RolloutId(FEBRUARY));
        workWithout(Duration.between(now, NEXT_PATCH_TUESDAY), machine -> {});

        assertThat(updates()).filteredOn(HOTPATCH::equals).hasSize(updated);
    }

    @Test
    void thePolicysDeadlineComesFirst() {
        create(APPROVAL, "'deadlineMinutes': 20160");
        servers("web", 1);
        settle();

        assertThat(advice())
                .contains("It must be installed by 2025-02-25T18:00:00Z")
                .doesNotContain("Approve it by");
    }

    private String advice() {
        return remedy(Problems.of(fleet.context()).stream()
                .filter(problem -> problem.kind() == ProblemKind.APPROVAL)
                .findFirst()
                .orElseThrow());
    }
}
