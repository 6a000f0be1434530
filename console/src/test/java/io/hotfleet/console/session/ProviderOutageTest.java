package io.hotfleet.console.session;

import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import io.restassured.specification.RequestSpecification;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The console has started while its identity provider was down.
@QuarkusTest
@WithTestResource(ProviderOutageTest.Failing.class)
@Tag("thorough")
class ProviderOutageTest {
    private static final List<HttpHandler> FAULTS = List.of(
            HttpExchange::close,
            call -> ProviderDouble.respond(call, 503, "{}"),
            call -> ProviderDouble.respond(call, 200, "<html>The proxy requires a sign-in.</html>"),
            call -> ProviderDouble.respond(call, 200, "{}"));

    Failing provider;

    public static final class Failing extends ProviderDouble {
        /// Null when the provider works again.
        volatile HttpHandler fault = FAULTS.getFirst();

        @Override
        void discovery(HttpExchange call) throws IOException {
            if (fault == null) {
                super.discovery(call);
            } else {
                fault.handle(call);
            }
        }

        @Override
        public void inject(TestInjector injector) {
            injector.injectIntoFields(this, new TestInjector.MatchesType(Failing.class));
        }
    }

    /// One test, because the console keeps the first valid discovery document.
    @Test
    void everyFailureIsExplainedUntilTheProviderWorksAgain() {
        for (HttpHandler fault : FAULTS) {
            provider.fault = fault;
            for (RequestSpecification browser : List.of(
                    browser(),
                    browser().header("X-Requested-With", "JavaScript"),
                    browser().cookie("q_session", "earlier"),
                    browser().cookie("q_auth_1", "state").queryParam("state", "state"))) {
                browser.get("/fleets")
                        .then()
                        .statusCode(503)
                        .body(allOf(
                                containsString("identity provider failed"), containsString("hotfleet token --link")));
            }
            browser().cookie("q_session", "earlier").get("/sign-in").then().statusCode(401);
            browser().cookie(Session.NAME, "a.b.c").get("/help").then().statusCode(200);
        }

        provider.fault = null;

        browser().get("/fleets").then().statusCode(302).header("Location", containsString("/authorize?"));
    }

    private static RequestSpecification browser() {
        return RestAssured.given().redirects().follow(false);
    }
}
