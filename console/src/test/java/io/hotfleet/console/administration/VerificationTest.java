package io.hotfleet.console.administration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.console.administration.Administered.Entry;
import io.hotfleet.console.administration.Administered.Head;
import io.hotfleet.console.session.Sha256;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VerificationTest {
    @ParameterizedTest
    @CsvSource({
        "0, 0, 0, INTACT, 0",
        "5, 0, 0, INTACT, 5",
        "5, 4, 0, BROKEN, 3",
        "5, 0, 2, BROKEN, 1",
        "5, 0, 5, BROKEN, 4",
        "201, 0, 0, TOO_LONG, 200"
    })
    void aTrailIsFollowedAsFarAsItsHashesFit(
            int length, int changed, int removed, Verification.Outcome outcome, int reached) {
        List<Entry> trail = new ArrayList<>();
        String hash = "";
        for (int number = 1; number <= length; number++) {
            ObjectNode event = JsonNodeFactory.instance.objectNode().put("caller", "anna");
            hash = Sha256.of(hash + event);
            trail.add(new Entry(number, hash, number == changed ? event.put("caller", "ben") : event));
        }
        trail.removeIf(entry -> entry.number() == removed);

        Verification found = Verification.of(new Head(length, hash), after -> trail.stream()
                .filter(entry -> entry.number() > after)
                .limit(2)
                .toList());

        assertThat(found.outcome()).isEqualTo(outcome);
        assertThat(found.reached().number()).isEqualTo(reached);
    }
}
