package io.hotfleet.console.administration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.console.session.Sha256;
import io.hotfleet.domain.audit.AuditHead;
import io.hotfleet.rest.AuditEntry;
import io.hotfleet.rest.Page;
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
        List<AuditEntry> trail = trail(length, changed);
        AuditHead head = head(trail, length);
        trail.removeIf(entry -> entry.number() == removed);

        Verification found = Verification.of(() -> head, after -> page(trail, after));

        assertThat(found.outcome()).isEqualTo(outcome);
        assertThat(found.reached().number()).isEqualTo(reached);
    }

    @ParameterizedTest
    @CsvSource({"3, 3, 0, BROKEN", "0, 0, 0, BROKEN", "3, 5, 4, BROKEN", "3, 5, 0, INTACT"})
    void entriesBehindTheHeadAreRightOnlyIfItHasFollowedThem(
            int before, int after, int changed, Verification.Outcome outcome) {
        List<AuditEntry> trail = trail(5, changed);
        var heads = List.of(head(trail, before), head(trail, after)).iterator();

        assertThat(Verification.of(heads::next, number -> page(trail, number)).outcome())
                .isEqualTo(outcome);
    }

    private static List<AuditEntry> trail(int length, int changed) {
        List<AuditEntry> trail = new ArrayList<>();
        String hash = "";
        for (int number = 1; number <= length; number++) {
            ObjectNode event = JsonNodeFactory.instance.objectNode().put("caller", "anna");
            hash = Sha256.of(hash + event);
            trail.add(new AuditEntry(number, hash, number == changed ? event.put("caller", "ben") : event));
        }
        return trail;
    }

    private static AuditHead head(List<AuditEntry> trail, int number) {
        return new AuditHead(number, number == 0 ? "" : trail.get(number - 1).hash());
    }

    private static Page<AuditEntry> page(List<AuditEntry> trail, long after) {
        return Page.of(trail.stream().filter(entry -> entry.number() > after).toList(), 2, AuditEntry::hash);
    }
}
