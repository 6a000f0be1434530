package io.hotfleet.domain.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.Policy;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeclarationResultTest {
    @Test
    void retiredMachineIsNotExtraButPruningStillRemovesItsLicence() {
        Change omitted = machines(Change.Action.EXTRA, "omitted");
        Change pruned = machines(Change.Action.REMOVE, "retired");
        DeclarationResult own = new DeclarationResult(
                false,
                false,
                Instant.EPOCH,
                null,
                List.of(omitted),
                List.of(),
                Policy.DEFAULT,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Review.NONE);

        assertThat(own.and(false, List.of(machines(Change.Action.EXTRA, "omitted", "retired")))
                        .changes())
                .containsExactly(omitted);
        assertThat(own.and(true, List.of(pruned)).changes()).contains(pruned);
    }

    private static Change machines(Change.Action action, String... names) {
        return new Change(Change.Subject.MACHINE, action, null, null, null, names.length, List.of(names));
    }
}
