package io.hotfleet.console.session;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// It shares the profile of [SignInTest], so that the console starts only once.
@QuarkusTest
@TestProfile(SignInTest.Alone.class)
class LateAnswerTest {
    @ParameterizedTest
    @ValueSource(strings = {"card", "page"})
    void aStressTestThatRanOutOfTimeSaysSo(String part) {
        assertThat(render(part, "en")).contains("The time ran out", "Some services were not tested", "data-unfinished");
        assertThat(render(part, "de"))
                .contains("Die Zeit ist abgelaufen", "Einige Dienste wurden nicht getestet")
                .doesNotContain("ran out");
    }

    private static String render(String part, String language) {
        return given().header("Accept-Language", language)
                .get("/test/answers/" + part)
                .asString();
    }
}
