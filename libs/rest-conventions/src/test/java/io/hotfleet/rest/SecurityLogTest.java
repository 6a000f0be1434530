package io.hotfleet.rest;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.QuarkusTest;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
class SecurityLogTest {
    private final Logger logger = Logger.getLogger("io.hotfleet.security");
    private final List<String> entries = new CopyOnWriteArrayList<>();
    private final Handler recorder = new Handler() {
        @Override
        public void publish(LogRecord entry) {
            entries.add(entry.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    @Inject
    SecurityLog security;

    @Inject
    Router router;

    @BeforeEach
    void record() {
        security.endPeriod();
        logger.addHandler(recorder);
    }

    @AfterEach
    void stop() {
        logger.removeHandler(recorder);
    }

    @Test
    void refusalIsLoggedWithoutWhatCouldBeASecret() {
        for (String path :
                List.of("/sign-in/SECRET", "/api/v1/fleets/lab/holds/SECRET", "/samples?access_token=SECRET")) {
            given().header("Sec-Fetch-Site", "cross-site")
                    .header("Authorization", "Bearer SECRET")
                    .get(path)
                    .then()
                    .statusCode(403);
        }
        given().get("/nowhere").then().statusCode(404);

        assertThat(entries)
                .noneMatch(entry -> entry.contains("SECRET"))
                .map(entry -> entry.substring(0, entry.indexOf(':')))
                .containsExactly(
                        "Refused GET /sign-in/... from 127.0.0.1 with 403",
                        "Refused GET /api/v1/fleets/lab/holds/... from 127.0.0.1 with 403",
                        "Refused GET /samples from 127.0.0.1 with 403");
    }

    @Test
    void unknownMachineIsLoggedOnlyWhenItTriesToEnrol() {
        Route route = router.routeWithRegex("/api/v1/(connect|reports)")
                .order(0)
                .handler(call -> {
                    security.answered(call, new ProblemException(ProblemType.UNKNOWN_MACHINE, "No machine 'stray'."));
                    var _ = call.end();
                });
        try {
            given().get("/api/v1/reports").then().statusCode(200);
            given().get("/api/v1/connect").then().statusCode(200);
        } finally {
            route.remove();
        }

        assertThat(entries).containsExactly("Refused GET /api/v1/connect from 127.0.0.1 with 422: No machine 'stray'.");
    }

    @Test
    void nameCannotForgeALine() {
        security.issued("a token", "ann\nIssued a token to bob");

        assertThat(entries).containsExactly("Issued a token to ann?Issued a token to bob");
    }
}
