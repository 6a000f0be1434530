package io.hotfleet.cli.live;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.hotfleet.api.RolloutView;
import io.hotfleet.cli.connection.Responses;
import io.hotfleet.domain.fleet.UpdatePlan;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResponsesTest {
    @Test
    void valuesAndFieldsOfALaterVersionAreKept() throws Exception {
        JsonNode received = new JsonMapper().readTree("""
    {"id": "r", "state": "ON_TRIAL", "verdict": 1, "waitingFor": {"code": "JURY", "reason": "no verdict yet"}}""");
        Listing<RolloutView> active =
                Listing.of(List.of(received), RolloutView.class).filter(RolloutText::isActive);
        assertThat(RolloutText.line(active.items().getFirst())).isEqualTo("r  on-trial, 0 of 0 done; no verdict yet");
        assertThat(active.json()).containsExactly(received);
    }

    @Test
    void aPlanWithoutDeadlinesDoesNotClaimToMeetThem() {
        assertThat(Responses.read(LiveCommand.object(), UpdatePlan.class).late())
                .isNull();
    }
}
