package io.hotfleet.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.report.rehearsal.Report;
import org.junit.jupiter.api.Test;

class LocalRehearsalTest {
    private static final String FLEET =
            "servers: [{name: \"s-[0001-1200]\"}, {name: \"old-[0001-1100]\", vbs: configured}]";

    @Test
    void aFleetLargerThanOneStepIsSimulatedCompletely() throws InterruptedException {
        LocalRehearsal rehearsal =
                new LocalRehearsal(Rehearsal.of(FLEET).to("2025-02").prepare());
        assertThat(rehearsal.progress().percent()).isZero();

        Report report = rehearsal.run();

        // January has a baseline, February a hotpatch.
        assertThat(report.strategies().get("HOTPATCH").restarts()).isEqualTo(1_200 + 2 * 1_100);
        assertThat(report.strategies().get("HOTPATCH_AFTER_FIXES").fixRestarts())
                .isEqualTo(1_100);
        assertThat(report.strategies().get("CUMULATIVE").restarts()).isEqualTo(2 * 2_300);
        assertThat(rehearsal.progress().runs()).hasSize(3).allMatch(run -> run.percent() == 100);
    }

    @Test
    void anInterruptedRehearsalReturnsNoReport() {
        LocalRehearsal rehearsal = new LocalRehearsal(Rehearsal.of(FLEET).prepare());

        Thread.currentThread().interrupt();

        assertThatThrownBy(rehearsal::run).isInstanceOf(InterruptedException.class);
    }

    @Test
    void detailNamesTheMachinesBehindTheCounts() {
        JsonNode report = Rehearsal.ofFiles(Rehearsal.ROOT.resolve("examples/contoso.yaml"))
                .detailed()
                .run();

        assertThat(report.at("/eligibility/afterFixes").asInt()
                        - report.at("/eligibility/eligible").asInt())
                .isEqualTo(10);
        assertThat(report.path("machinesInDetail"))
                .filteredOn(machine -> machine.path("fixable").asBoolean())
                .hasSize(10)
                .allMatch(machine -> machine.at("/remedies/0").asText().equals("ENABLE_VBS"));
    }

    @Test
    void detailChangesNoFigure() {
        Rehearsal mixed =
                Rehearsal.ofFiles(Rehearsal.ROOT.resolve("examples/mixed.yaml")).from("2025-09");
        ObjectNode detailed = (ObjectNode) mixed.detailed().run();

        assertThat(detailed.remove("machinesInDetail")).hasSize(151);
        assertThat(detailed).isEqualTo(mixed.run());
    }

    @Test
    void aFixWithoutARestartAppliesFromTheFirstDay() {
        JsonNode report = Rehearsal.of("servers: [{name: a, licence: disabled, cores: 16}]")
                .run();

        assertThat(Rehearsal.restarts(report, "HOTPATCH")).isEqualTo(12);
        assertThat(report.at("/strategies/HOTPATCH/cost/total").asText()).isEqualTo("0.00");
        assertThat(Rehearsal.restarts(report, "HOTPATCH_AFTER_FIXES")).isEqualTo(4);
        assertThat(report.at("/strategies/HOTPATCH_AFTER_FIXES/cost/total").asText())
                .isEqualTo("132.39");
    }

    @Test
    void aLicenceIsWastedFromTheDayOnWhichAGateFails() {
        JsonNode report = Rehearsal.of("""
                        servers: [{name: a, cores: 16}]
                        events: [{at: 2025-11-01, machine: a, set: {vbs: off}}]
                        """).run();

        assertThat(Rehearsal.restarts(report, "HOTPATCH")).isEqualTo(6);
        assertThat(report.at("/strategies/HOTPATCH/cost/wasted").asText()).isEqualTo("48.00");
    }
}
