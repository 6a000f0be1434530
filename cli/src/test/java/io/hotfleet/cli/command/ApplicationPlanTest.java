package io.hotfleet.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ApplicationPlanTest {
    private static final String FLEET = "../examples/rules/applications.yaml";

    @Test
    void planHasTheApplicationAndItsDatabase() throws IOException {
        JsonNode plan = InProcess.json(InProcess.run("plan", FLEET, "--month=2026-11", "--application=CRM", "--json=-")
                .out());

        assertThat(plan.get("machines").findValuesAsText("name")).containsOnly("crm", "sql-1");
        assertThat(plan.at("/totals/machines").asInt()).isEqualTo(2);
        assertThat(plan.get("outages").findValuesAsText("application")).containsExactly("crm");
    }

    @Test
    void misspeltApplicationGetsASuggestion() {
        var refused = InProcess.run("plan", FLEET, "--application=erq");

        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.err()).singleElement().asString().contains("--application", "did you mean 'erp'?");
    }
}
