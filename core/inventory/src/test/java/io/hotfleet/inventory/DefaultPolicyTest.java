package io.hotfleet.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.inventory.reader.FleetReader;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What holds for clients in no update policy, before and after 12 May 2026.
class DefaultPolicyTest {
    private static final Instant JANUARY = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant NEXT_YEAR = Instant.parse("2027-01-01T00:00:00Z");

    private static Fleet fleet(String events) {
        return FleetReader.read(List.of(Sources.text("f.yaml", """
                fleet: clients
                defaults: {product: windows-11-24h2}
                servers:
                  - {name: pc-1, policy: default}
                  - {name: pc-2, policy: allow}
                events: [%s]
                """.formatted(events))));
    }

    private static List<String> policies(Fleet fleet) {
        return fleet.machines().stream()
                .map(machine -> machine.facts().policy())
                .toList();
    }

    private static List<String> changes(Fleet fleet) {
        return fleet.events().stream()
                .map(MachineEvent.Change.class::cast)
                .map(change -> change.at() + " " + change.machine() + " "
                        + change.facts().json())
                .toList();
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({
        "2026-01-01T00:00:00Z, off",
        "2026-05-11T23:59:59Z, off",
        "2026-05-12T00:00:00Z, allow",
        "2026-12-01T00:00:00Z, allow"
    })
    void theDateDecides(Instant at, String expected) {
        assertThat(policies(DefaultPolicy.at(fleet(""), at))).containsExactly(expected, "allow");
    }

    @Test
    void aPeriodThatHoldsTheDateSeesTheChange() {
        Fleet year = DefaultPolicy.during(fleet(""), JANUARY, NEXT_YEAR);

        assertThat(policies(year)).containsExactly("off", "allow");
        assertThat(changes(year)).containsExactly("2026-05-12T00:00:00Z pc-1 {policy=allow}");
    }

    @Test
    void aPeriodBeforeOrAfterSeesNone() {
        Fleet before = DefaultPolicy.during(fleet(""), JANUARY, Instant.parse("2026-04-01T00:00:00Z"));
        Fleet after = DefaultPolicy.during(fleet(""), Instant.parse("2026-06-01T00:00:00Z"), NEXT_YEAR);

        assertThat(before.events()).isEmpty();
        assertThat(after.events()).isEmpty();
        assertThat(policies(after)).containsExactly("allow", "allow");
    }

    @Test
    void aPolicyThatSomebodySetsMeanwhileHolds() {
        Fleet year = DefaultPolicy.during(
                fleet("{at: 2026-03-01, machine: pc-1, set: {policy: \"off\"}},"
                        + " {at: 2026-04-01, machine: pc-2, set: {policy: default, vbs: \"off\"}}"),
                JANUARY,
                NEXT_YEAR);

        assertThat(changes(year))
                .containsExactly(
                        "2026-03-01T00:00:00Z pc-1 {policy=off}",
                        "2026-04-01T00:00:00Z pc-2 {vbs=off, policy=off}",
                        "2026-05-12T00:00:00Z pc-2 {policy=allow}");
    }
}
