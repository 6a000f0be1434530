package io.hotfleet.system.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.node.view.NodeView;
import io.hotfleet.node.workflow.Fault;
import io.hotfleet.system.stack.BesideSharedStack;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// One hotpatch month, in which each fault strikes a server that has its name. The other services must know of each.
/// The quiet servers keep the share of failures below that at which the gate stops.
@ExtendWith(Simulation.class)
@BesideSharedStack
class EveryFaultTest {
    private static JsonNode verdict;

    @BeforeAll
    static void run(@TempDir Path folder) {
        List<String> names = Stream.of(Fault.values()).map(NodeView::word).toList();
        String events = Stream.of(Fault.values())
                .map(fault -> "  - {at: 2026-11-11, machine: %1$s, fault: %1$s%2$s}\n"
                        .formatted(NodeView.word(fault), details(fault)))
                .collect(Collectors.joining());
        verdict = Simulation.verdict(Simulation.write(folder, """
                fleet: faults
                defaults: {kb: up-to-date, window: "saturday 22:00-04:00 UTC"}
                servers: [healthy, by-hand, unlicensed, %s, "quiet-[1-60]"]
                policy: {outOfBand: none, rings: [{name: all, share: 100%%}]}
                scenario: {from: 2026-11, expect: {notUpdated: 0}}
                events:
                  - {at: 2026-11-12, machine: vbs-lost, restart: true}
                  - {at: 2026-11-12, machine: by-hand, install: KB5131077}
                  - {at: 2026-11-11, machine: unlicensed, set: {licence: disabled}}
                """.formatted(String.join(", ", names)) + events));
    }

    private static String details(Fault fault) {
        return switch (fault) {
            case POWER_LOSS -> ", step: hook";
            case SLOW_NODE, CLOCK_SKEW -> ", value: 3600";
            case REPORT_LOST -> ", value: 60";
            case REPORT_DUPLICATED, REPORT_REORDERED -> ", value: 100";
            default -> "";
        };
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            healthy,           KB5131077, 0, '',              false
            by-hand,           KB5131077, 0, '',              false
            unlicensed,        KB5131080, 1, LICENCE,         false
            corrupt-package,   KB5131077, 0, '',              true
            bad-signature,     KB5131077, 0, '',              true
            wrong-base-image,  KB5131077, 0, '',              true
            table-full,        KB5131077, 0, '',              true
            hook-fails,        KB5131077, 0, '',              true
            digest-mismatch,   KB5131077, 0, '',              true
            hung-thread,       KB5131077, 0, '',              false
            process-exits,     KB5131077, 0, '',              false
            power-loss,        KB5131077, 1, '',              false
            vbs-lost,          KB5131080, 2, VBS_NOT_RUNNING, false
            arc-disconnected,  KB5131080, 1, ARC,             false
            disk-full,         KB5126646, 0, '',              false
            slow-node,         KB5131077, 0, '',              false
            clock-skew,        KB5126646, 0, '',              true
            partition,         KB5126646, 0, '',              false
            report-lost,       KB5131077, 0, '',              false
            report-duplicated, KB5131077, 0, '',              false
            report-reordered,  KB5131077, 0, '',              false
            """)
    void patchServiceKnowsWhatHappened(String name, String kb, int restarts, String gate, boolean failed) {
        JsonNode machine = patch("machines/" + name);

        assertThat(machine.path("kb").asText()).isEqualTo(kb);
        assertThat(machine.path("restarts").asInt()).isEqualTo(restarts);
        assertThat(machine.at("/gates/0").asText()).isEqualTo(gate);
        assertThat(machine.path("online").asBoolean()).isEqualTo(!name.equals("partition"));
        assertThat(patch("rollouts/2026-11-windows-server-2025/failures")
                        .path("items")
                        .valueStream()
                        .anyMatch(failure -> failure.path("machine").asText().equals(name)
                                && failure.path("kind").asText().equals("FAILED")))
                .isEqualTo(failed);
    }

    @Test
    void everyMachineThatTheVerdictMissesIsAProblem() {
        List<String> missed = List.of("disk-full", "clock-skew", "partition");

        assertThat(verdict.path("failures").findValues("machines").stream()
                        .flatMap(JsonNode::valueStream)
                        .map(JsonNode::asText))
                .containsExactlyInAnyOrderElementsOf(missed);
        assertThat(patch("problems").findValuesAsText("machine")).containsAll(missed);
        assertThat(patch("problems").findValuesAsText("code")).contains("DO_FREE_SPACE");
    }

    /// `vbs-lost` restarted with October's baseline, which it had from the beginning.
    @Test
    void aRestartWithoutAnUpdateIsNoLateInstallation() {
        assertThat(patch("summary").findValues("max")).isNotEmpty().allMatch(days -> days.asDouble() < 28);
    }

    @Test
    void aRestartFoldsTheHotpatchInUnlessTheScenarioChoosesTheOtherModel(@TempDir Path folder) {
        String file = """
                fleet: folding
                defaults: {kb: up-to-date, window: "saturday 22:00-04:00 UTC"}
                servers: [restarted, running]
                events: [{at: 2026-12-07, machine: restarted, restart: true}]
                scenario: {from: 2026-11%s}
                """;

        Simulation.verdict(Simulation.write(folder, file.formatted("")));
        assertThat(hooks("restarted")).isZero();
        assertThat(hooks("running")).isPositive();

        Simulation.verdict(Simulation.write(folder, file.formatted(", model: reapply")));
        assertThat(hooks("restarted")).isPositive();
    }

    private static int hooks(String machine) {
        return Simulation.api("patch-service")
                .get("fleets/folding/machines/" + machine)
                .required("hooks")
                .asInt();
    }

    private static JsonNode patch(String below) {
        return Simulation.api("patch-service").get("fleets/faults/" + below);
    }
}
