package io.hotfleet.console.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;

import com.sun.net.httpserver.HttpHandler;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@QuarkusTest
@WithTestResource(FailingProvider.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ProviderSignInTest {
    private final Map<String, String> cookies = new HashMap<>();

    FailingProvider provider;

    @BeforeEach
    void theProviderWorks() {
        provider.fault = null;
    }

    /// It comes first, because the console keeps the first valid discovery document.
    @Test
    @Order(1)
    void everyFailureIsExplainedUntilTheProviderWorksAgain() {
        for (HttpHandler fault : FailingProvider.FAULTS) {
            provider.fault = fault;
            for (RequestSpecification browser : List.of(
                    newBrowser(),
                    newBrowser().header("X-Requested-With", "JavaScript"),
                    newBrowser().cookie("q_session", "earlier"),
                    newBrowser().cookie("q_auth_1", "state").queryParam("state", "state"))) {
                browser.get("/fleets")
                        .then()
                        .statusCode(503)
                        .body(allOf(
                                containsString("identity provider failed"), containsString("hotfleet token --link")));
            }
            newBrowser().cookie("q_session", "earlier").get("/sign-in").then().statusCode(401);
            newBrowser().cookie(Session.NAME, "a.b.c").get("/help").then().statusCode(200);
        }

        provider.fault = null;

        newBrowser().get("/fleets").then().statusCode(302).header("Location", containsString("/authorize?"));
    }

    @Test
    void aUserWithTwoHundredGroupsArrivesAtTheLinkedPageAndSignsOut() {
        String location =
                signIn("/help?access_token=x", UnaryOperator.identity()).header("Location");
        while (location.contains("code=")) {
            location = get(location).header("Location");
        }

        assertThat(location).endsWith("/help?access_token=x");
        assertThat(String.join("", cookies.values())).hasSizeGreaterThan(30_000);
        get(location)
                .then()
                .statusCode(200)
                .body(allOf(containsString("id=\"role\">Operator"), containsString("/sign-out")));
        get("/sign-out").then().statusCode(302).header("Location", containsString("/logout?"));
    }

    @Test
    void aLateResponseDoesNotUndoASignOut() {
        signIn("/help", UnaryOperator.identity());
        Map<String, String> renewed = Map.copyOf(cookies);
        String state = parameter(get("/sign-out").header("Location"), "state");
        cookies.putAll(renewed);

        get("/sign-in/ended?state=" + state).then().statusCode(303);

        get("/help").then().statusCode(302).header("Location", containsString("/authorize?"));
    }

    @Test
    void anExpiredClientSecretIsExplainedWithTheWayIn() {
        Response response = signIn("/", _ -> ProviderDouble.SECRET_EXPIRED);

        response.then()
                .statusCode(503)
                .body(allOf(containsString("client secret"), containsString("hotfleet token --link")));
    }

    @Test
    void aTokenBypassesTheProviderUntilItIsRefused() {
        get("/sign-in").then().statusCode(401).body(containsString("Sign in with your work account"));
        keep(request().formParam("token", "a.b.c").post("/sign-in")).then().statusCode(303);

        get("/help").then().statusCode(200);
        get("/calendar").then().statusCode(401).body(containsString("href=\"/calendar\">Sign in with"));
        get("/calendar").then().statusCode(302).header("Location", containsString("/authorize?"));
    }

    @Test
    void aSignedInUserCanUpload() {
        signIn("/help", UnaryOperator.identity());

        UploadGateTest.assertImported(request());
    }

    /// A redirect to the provider would lose the form, and scripts would get an empty response.
    @ParameterizedTest
    @ValueSource(strings = {"JavaScript", "none"})
    void anUploadWithoutASessionGetsTheSignInPage(String requestedWith) {
        UploadGateTest.assertSignedOut(request().header("X-Requested-With", requestedWith), "/start")
                .body(containsString("Sign in with your work account"));
    }

    @Test
    void anUploadOfASessionThatCannotBeRenewedGetsTheSignInPage() {
        signIn("/help", nonce -> ProviderDouble.SHORT_LIVED + nonce);
        assertThat(cookies.keySet()).anyMatch(name -> name.startsWith("q_session"));

        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() ->
                        UploadGateTest.assertSignedOut(request().header("X-Requested-With", "JavaScript"), "/start"));
    }

    @Test
    void anInventedSessionDoesNotOpenTheParser() {
        UploadGateTest.assertSignedOut(request().cookie(Session.NAME, "a.b.c"), "/start");
    }

    @Test
    void theManualIsServedWithItsContentsItsDiagramAndTheFilesThatItLinksTo() {
        keep(request().formParam("token", "a.b.c").post("/sign-in")).then().statusCode(303);

        get("/help/manual/rollouts.md")
                .then()
                .statusCode(200)
                .body(containsString("<details lang=\"en\" open><summary>Concepts</summary>"));
        get("/help/manual/rollout-states.svg").then().statusCode(200).contentType("image/svg+xml");
        get("/help/manual/source/k8s/chart/values.yaml").then().statusCode(200).contentType("text/html");
        get("/help/manual/settings").then().statusCode(200);
        get("/help/manual/source/pom.json").then().statusCode(404);
    }

    @Test
    void theManualCanBeSearchedAndTheQueryStaysText() {
        keep(request().formParam("token", "a.b.c").post("/sign-in")).then().statusCode(303);

        get("/help").then().body(containsString("action=\"/help/manual/search\""));
        get("/help/manual/search?q=freeze")
                .then()
                .statusCode(200)
                .body(containsString("<a href=\"/help/manual/schedules.md#freezes\">"));
        get("/help/manual/search?q=%22%3E%3Cqqq%3E")
                .then()
                .body(containsString("&quot;&gt;&lt;qqq&gt;"), containsString("No section contains"));
        get("/help/manual/search").then().statusCode(200);
    }

    /// @param code makes the authorisation code from the nonce
    private Response signIn(String page, UnaryOperator<String> code) {
        String provider = get(page).header("Location");
        return get(
                "/?state=%s&code=%s".formatted(parameter(provider, "state"), code.apply(parameter(provider, "nonce"))));
    }

    private static RequestSpecification newBrowser() {
        return RestAssured.given().redirects().follow(false);
    }

    private static String parameter(String url, String name) {
        return url.replaceFirst(".*[?&]" + name + "=([^&]*).*", "$1");
    }

    private Response get(String address) {
        return keep(request().get(address));
    }

    private RequestSpecification request() {
        return RestAssured.given()
                .urlEncodingEnabled(false)
                .redirects()
                .follow(false)
                .cookies(cookies);
    }

    private Response keep(Response response) {
        cookies.putAll(response.cookies());
        cookies.values().removeIf(String::isEmpty);
        return response;
    }
}
