package io.hotfleet.system.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Contradictions in a template, as a pipeline asks for them.
@ExtendWith(SharedStack.class)
class LintTest {
    private static final String TEMPLATE =
            Cli.ROOT.resolve("examples/template.json").toString();

    @Test
    void findingsAreLinesAndEndWithOne() {
        Cli.Result result = SharedStack.CLI.run("lint", TEMPLATE);

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.out().lines())
                .anyMatch(line -> line.contains("template.json:5: error: web-1:")
                        && line.contains("patchMode is AutomaticByOS (the default of parameter patchMode)")
                        && line.endsWith("[hotpatch-patch-mode]"))
                .anyMatch(
                        line -> line.contains("template.json:30: warning:") && line.endsWith("[hotpatch-reboot-never]"))
                .endsWith("errors 1, warnings 1, resources 1");
    }

    @Test
    void sarifAndJsonHoldTheSameFindings() {
        Cli.Result sarif = SharedStack.CLI.run("lint", TEMPLATE, "--sarif", "-", "--fail-on", "never");
        Cli.Result json = SharedStack.CLI.run("lint", TEMPLATE, "--json", "-", "--fail-on", "never");

        JsonNode results = Json.parse(sarif.out()).path("runs").path(0).path("results");
        JsonNode findings = Json.parse(json.out()).path("findings");
        assertThat(sarif.exitCode()).isZero();
        assertThat(results.findValuesAsText("ruleId"))
                .isEqualTo(findings.findValuesAsText("rule"))
                .hasSize(2);
    }

    @Test
    void whatIsNoSettingsFileIsBadInput() {
        Cli.Result result = SharedStack.CLI.run(
                "lint", Cli.ROOT.resolve("examples/contoso.yaml").toString());

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(String.join(" ", result.err()))
                .contains("contoso.yaml:1: is none of the accepted kinds", "az bicep build");
    }
}
