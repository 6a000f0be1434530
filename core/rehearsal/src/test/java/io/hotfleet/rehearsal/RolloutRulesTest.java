package io.hotfleet.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Rehearsals follow the rules of live fleets.
class RolloutRulesTest {
    /// A failure gate makes the rehearsal run round by round, and changes nothing while no machine fails.
    @Test
    @Tag("thorough")
    void independentUnitsGetTheScheduleOfTheRolloutEngine() {
        for (int seed = 0; seed < 12; seed++) {
            Random random = new Random(seed);
            String fleet = """
                    fleet: f
                    clusters:
                      - {name: a, nodes: %d, witness: cloud, window: {day: saturday, start: "22:00", hours: %d}}
                      - {name: b, nodes: %d, witness: none, dynamicQuorum: %b}
                    servers:
                      - {name: web, window: {day: tuesday, start: "17:00", hours: %d}}
                      - {name: old, vbs: "off"}
                    policy: {clusterSoak: %dm, outOfBand: %sGATE}
                    """.formatted(
                            random.nextInt(2, 7),
                            random.nextInt(1, 7),
                            random.nextInt(2, 4),
                            random.nextBoolean(),
                            random.nextInt(1, 4),
                            random.nextInt(3) * 45,
                            random.nextBoolean() ? "all" : "hotpatch-only");

            JsonNode ahead = Rehearsal.of(fleet.replace("GATE", ""))
                    .seed(seed)
                    .detailed()
                    .run();
            JsonNode inRounds = Rehearsal.of(fleet.replace("GATE", ", failureGate: {number: 0}"))
                    .seed(seed)
                    .detailed()
                    .run();

            for (String part : List.of("machinesInDetail", "strategies")) {
                assertThat(inRounds.required(part)).as("seed %d", seed).isEqualTo(ahead.required(part));
            }
        }
    }

    @Test
    void anOfflinePilotKeepsTheNextRingClosed() {
        String fleet = """
                fleet: f
                servers: [{name: a}, {name: b}]
                policy: {rings: [{name: pilot, share: 50%, soak: 24h}, {name: broad, share: 100%}]}
                """;
        JsonNode usual = Rehearsal.of(fleet).to("2025-01").detailed().run();
        int pilot = installed(usual, 0).startsWith("2025-01-14") ? 0 : 1;
        String name = List.of("a", "b").get(pilot);

        JsonNode report = Rehearsal.of(fleet
                        + "events: [{from: '2025-01-10', to: '2025-01-25', machine: %s, offline: true}]"
                                .formatted(name))
                .to("2025-01")
                .detailed()
                .run();

        assertThat(installed(usual, 1 - pilot)).startsWith("2025-01-15");
        assertThat(installed(report, 1 - pilot)).isGreaterThan("2025-01-26");
        assertThat(report.get("warnings").toString())
                .contains("keeps healthy machines waiting from 2025-01-14", name + " is down");
    }

    private static String installed(JsonNode report, int machine) {
        return report.get("machinesInDetail")
                .get(machine)
                .findValuesAsText("at")
                .getFirst();
    }
}
