package io.hotfleet.console.session;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.quarkus.qute.Engine;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// It shares the profile of [SignInTest], so that the console starts only once.
@QuarkusTest
@TestProfile(SignInTest.Alone.class)
class WarningTagsTest {
    /// Templates take their language from a request.
    @Path("/test/tags")
    public static class Sample {
        @Inject
        Engine engine;

        @GET
        @Path("warning")
        public String warning(@HeaderParam("value") DiagnosticCode code) {
            Object[] arguments =
                    code.argumentNames().stream().map(name -> "[" + name + "]").toArray();
            return engine.parse("{#warningKind warnings /}")
                    .data("warnings", List.of(Diagnostic.of(code, arguments).about(List.of("<b>", "web-2"))))
                    .render();
        }

        @GET
        @Path("detail")
        public String detail(@HeaderParam("value") String text) {
            return engine.parse("{#detail text /}").data("text", text).render();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PLAN_ONE_RING | only one ring
            DEADLINE_BEFORE_RESTART | its deadline on &lt;b&gt;, web-2.
            WINDOW_OMITS_OTHER_UPDATES | Lengthen it to [minutes] minutes
            """)
    void aWarningNamesTheFormOfItsSetting(String code, String expected) {
        assertThat(render("warning", "en", code))
                .contains(expected, "Settings ›")
                .doesNotContain("<code>", "`");
        assertThat(render("warning", "de", code)).contains("Einstellungen ›").doesNotContain("<code>", "`");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            WITNESS_HOST_NOT_SPECIFIED | [cluster]: the host
            WITNESS_HOST_NOT_MANAGED | [cluster]: the witness host [host] is
            """)
    void aWarningAboutAServiceNamesItsPage(String code, String expected) {
        assertThat(render("warning", "en", code))
                .contains(expected)
                .containsIgnoringCase("under Services")
                .doesNotContain("<code>", "`");
        assertThat(render("warning", "de", code)).contains("unter Dienste").doesNotContain("<code>", "`");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stop error | Abbruchfehler
            power loss | Stromausfall
            power-loss | Stromausfall
            health check failed: the disk is degraded | <span lang="en">the disk is degraded</span>
            Windows Update failed: 0x80070070 | <span lang="en">Windows Update failed: 0x80070070</span>
            """)
    void aDetailWithoutACodeIsTranslatedIfItIsKnown(String detail, String expected) {
        assertThat(render("detail", "de", detail)).contains(expected);
    }

    private static String render(String tag, String language, String value) {
        return given().header("Accept-Language", language)
                .header("value", value)
                .get("/test/tags/" + tag)
                .asString();
    }
}
