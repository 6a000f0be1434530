package io.hotfleet.console.session;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.Audience;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.rollout.RolloutId;
import io.quarkus.qute.Engine;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// It shares the profile of [SignInTest], so that the console starts only once.
@QuarkusTest
@TestProfile(SignInTest.Alone.class)
class ProblemListTest {
    /// Templates take their language from a request.
    @Path("/test/problems")
    public static class Sample {
        @Inject
        Engine engine;

        @GET
        public String render() {
            Problem problem = Problem.of(
                            ProblemKind.DEFERRED, "", ProblemText.CAUSE_DEFERRED.of(), ProblemText.DO_RESTART.of())
                    .from(29_000_000)
                    .in(new RolloutId("2026-11-windows-server-2025"))
                    .on(3, List.of(new Problem.Affected("web-1", Message.english("<b>"), 0)));
            return engine.parse("{#needList problems.asNeeds('lab') first=5 named=false /}")
                    .data("problems", List.of(problem.view(Audience.anyone("lab"), 1)))
                    .render();
        }
    }

    @Test
    void problemIsOneLineAndOneButtonWithItsReasonsFolded() {
        String html =
                given().header("Accept-Language", "de").get("/test/problems").asString();

        assertThat(html)
                .containsSubsequence(
                        "<summary>",
                        "3 Computer konnten",
                        "November 2026, Windows Server 2025",
                        "</summary>",
                        "web-1: ",
                        "&lt;b&gt;",
                        "und 2 weitere",
                        "Seit <time",
                        "</details>",
                        "Jetzt neu starten…")
                .doesNotContain("hotfleet ");
    }
}
