package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import io.hotfleet.system.access.Api;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A step fails before a requested restart. The agent and the step's script are played by their requests.
@ExtendWith({SharedStack.class, Visit.class})
class StepsInBrowserTest {
    private static final String NAME = "stepped";
    private static final String FLEET = "fleets/" + NAME;
    private static final String NOTE = "Datastore <ds-01>: 12 GB free, 40 GB needed on volume vmfs-prod-01";

    private final Api patch = new Api(SharedStack.url("patch-service"), SharedStack.token(SharedStack.CLI), null);

    @AfterEach
    void deleteFleet() {
        AppliedFleet.delete(NAME);
    }

    @Test
    void operatorSeesWhyAStepFailedAndSkipsIt(Visitor visitor) throws IOException {
        AppliedFleet.applyReal(NAME, """
                defaults: {kb: up-to-date, window: "saturday 22:00-04:00 UTC"}
                servers: [{name: [web-1, web-2], roles: [web]}]
                policy:
                  steps: [{name: backup}, {name: snapshot, roles: [web], takes: 2m, keep: 2d}]
                """);
        patch.change("POST", FLEET + "/resume", "{}");
        patch.change("POST", FLEET + "/heartbeats", "[{\"machine\": \"web-1\"}]");
        Page page = visitor.signedIn("operator", new NewContextOptions());
        page.navigate("/" + FLEET + "/requests?action=RESTART&targets=web-1");
        press(page, "Restart now");
        answer("backup", "done", "Job 4711 has finished");
        answer("snapshot", "failed", NOTE);

        page.navigate("/" + FLEET);
        page.locator("#needs li:has-text('snapshot')").waitFor();
        assertThat(visitor.barriersInBothLanguages(page, "step-problem")).isEmpty();

        page.navigate("/" + FLEET + "/machines/web-1");
        assertThat(page.innerText("#step-list")).contains("Job 4711 has finished", NOTE);
        assertThat(visitor.barriersInBothLanguages(page, "steps")).isEmpty();
        page.selectOption("#step-skip [name=step]", "snapshot");
        press(page, "Skip once");
        assertThat(page.locator("#steps ~ .alert").allInnerTexts())
                .contains("The next update does not wait for the step snapshot.")
                .doesNotContain("The update waits for the step snapshot.");

        page.navigate("/" + FLEET + "/policy");
        page.click("#further summary");
        assertThat(page.inputValue("[name=stepKeep1]")).isEqualTo("2d");
        assertThat(visitor.barriers(page, "policy-steps")).isEmpty();
    }

    private void answer(String step, String result, String note) {
        String path = FLEET + "/steps/" + step;
        JsonNode item = Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .until(() -> patch.change("POST", path + "/fetch", "{}").at("/items/0"), JsonNode::isObject);
        patch.change("PUT", path + "/items/" + item.path("id").asText() + "/before", """
                {"result": "%s", "note": "%s"}""".formatted(result, note));
    }
}
