package io.hotfleet.console.session;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import io.restassured.specification.RequestSpecification;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

/// The console by itself: the services that it asks are away.
@QuarkusTest
@TestProfile(SignInTest.Alone.class)
class SignInTest {
    private static final String PROVIDER = "hotfleet.access.providers.staff.";

    public static final class Alone implements QuarkusTestProfile {
        @Override
        public Map<String, String> getConfigOverrides() {
            // nobody can listen there
            return Map.of(
                    "hotfleet.patch.url",
                    "http://127.0.0.1:1",
                    "hotfleet.simulator.url",
                    "http://127.0.0.1:1",
                    "hotfleet.licensing.url",
                    "http://127.0.0.1:1",
                    PROVIDER + "issuer",
                    "staff",
                    PROVIDER + "keys",
                    "http://127.0.0.1:1",
                    PROVIDER + "grants",
                    "readers=viewer, team=operator:lab");
        }
    }

    @Test
    void aServiceThatIsAwayIsNamedWithWhatToDo() {
        given().get("/calendar")
                .then()
                .statusCode(503)
                .contentType("text/html")
                .body(allOf(containsString("patch-service"), containsString("hotfleet up")));
    }

    @Test
    void theRoleThatIsShownFollowsTheGrantsForThePagesFleet() {
        String token = Stream.of(
                        "{\"alg\": \"RS256\"}",
                        "{\"iss\": \"staff\", \"sub\": \"a\", \"groups\": [\"readers\", \"team\"]}",
                        "unchecked")
                .map(part ->
                        Base64.getUrlEncoder().withoutPadding().encodeToString(part.getBytes(StandardCharsets.UTF_8)))
                .collect(Collectors.joining("."));

        Map.of("/fleets/lab/policy", "Operator", "/fleets/contoso/policy", "Viewer", "/nowhere", "Operator")
                .forEach((page, role) -> given().header("Authorization", "Bearer " + token)
                        .get(page)
                        .then()
                        .body(containsString("id=\"role\">" + role)));
    }

    @Test
    void aBrowserSignsInUnderANameThatNoOtherLocalServerKnows() {
        String first = browser().get("/sign-in/code?fleet=lab").header("Location");

        assertThat(first).matches("http://hotfleet-\\w{12}\\.localhost:\\d+/sign-in/code\\?fleet=lab");
        assertThat(browser().get("/sign-in/code?fleet=lab").header("Location")).isNotEqualTo(first);
        browser()
                .header("Host", URI.create(first).getAuthority())
                .get("/sign-in")
                .then()
                .statusCode(401);
    }

    private static RequestSpecification browser() {
        return given().redirects()
                .follow(false)
                .headers("Sec-Fetch-Mode", "navigate", "User-Agent", "Mozilla/5.0 Firefox/140.0");
    }

    @Test
    void aTokenThatIsNoneBeginsNoSession() {
        given().redirects()
                .follow(false)
                .formParam("token", "a; Domain=example")
                .post("/sign-in")
                .then()
                .statusCode(401)
                .cookies(Map.of());
    }

    @Test
    void aSignInLeadsToThePageThatWasLinked() {
        given().queryParam("next", "/fleets/lab/machines?name=a%20b&gate=VBS")
                .get("/sign-in")
                .then()
                .body(containsString(
                        "action=\"/sign-in?next=%2Ffleets%2Flab%2Fmachines%3Fname%3Da%2520b%26gate%3DVBS\""));
        given().redirects()
                .follow(false)
                .queryParam("next", "/fleets/lab/machines?name=a%20b&gate=VBS")
                .formParam("token", "a.b.c")
                .post("/sign-in")
                .then()
                .statusCode(303)
                .header("Location", endsWith("/fleets/lab/machines?name=a%20b&gate=VBS"))
                .header("Set-Cookie", allOf(containsString("SameSite=Lax"), containsString("HttpOnly")));
    }

    @ParameterizedTest
    @NullAndEmptySource
    @ValueSource(
            strings = {
                "https://elsewhere.example/",
                "//elsewhere.example",
                "/\\elsewhere.example",
                "/\t/elsewhere.example",
                "/.//elsewhere.example",
                "javascript:alert(1)",
                "/\"><script>",
                "/sign-in/code",
                "/%73ign-in/code",
                "/fleets/../sign-in/code",
                "/sign-out"
            })
    void aSignInLeadsNeitherToAnotherSiteNorToAnotherSession(String next) {
        assertThat(SignIn.ownPage(next)).isEqualTo("/");
    }

    @Test
    void aDirectorySessionThatCannotBeCheckedShowsNothing() {
        given().cookie("hotfleet-session", "hfs_unknown")
                .get("/fleets")
                .then()
                .statusCode(503)
                .body(containsString("Your account cannot be checked"));
        given().formParam("user", "anna")
                .formParam("password", "secret")
                .post("/sign-in/directory")
                .then()
                .statusCode(503)
                .cookies(Map.of());
    }

    @Test
    void anUploadIsNotParsedWhileNoServiceCanCheckItsSender() {
        UploadGateTest.cutOffForm(given().cookie(Session.NAME, "a.b.c"), "/administration")
                .statusCode(503)
                .body(containsString("A service is unavailable"));
    }

    @Test
    void anotherSiteSignsNobodyInOrOut() {
        given().header("Sec-Fetch-Site", "cross-site")
                .formParam("token", "a.b.c")
                .post("/sign-in")
                .then()
                .statusCode(403);
    }

    @Test
    void whatDoesNotExistIsAPageAndNoListing() {
        given().get("/nowhere").then().statusCode(404).body(not(containsString("Exception")));
    }

    @Test
    void aPageMayDoNothingButShowItself() {
        given().get("/sign-in")
                .then()
                .statusCode(401)
                .header("Content-Security-Policy", containsString("default-src 'none'"))
                .header("Cache-Control", is("private, no-cache"));
    }
}
