package io.hotfleet.licensing.machine;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.licensing.Golden;
import io.hotfleet.licensing.Rest;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@QuarkusTest
@Tag("thorough")
class ListingTest {
    private static final String FLEET = Rest.FLEETS + "listing-test";
    private static final String MACHINES = FLEET + "/machines";

    @BeforeEach
    void enter() {
        Rest.json(Golden.body("put-fleet")).put(FLEET).then().statusCode(201);
        Rest.json("""
                [{"machine": "a", "cluster": "y", "facts": {"product": "windows-server-2025", "cores": 16}},
                 {"machine": "b", "facts": {"product": "windows-server-2025", "cores": 8, "vbs": "off"}},
                 {"machine": "c", "cluster": "x", "facts": {"product": "windows-server-2025"}},
                 {"machine": "d", "cluster": "x", "facts": {"product": "windows-server-2025", "cores": 8}},
                 {"machine": "e", "facts": {"product": "windows-server-2025", "cores": 8, "vbs": "off"}}]""").put(MACHINES).then().statusCode(200);
    }

    @AfterEach
    void remove() {
        given().delete(FLEET).then().statusCode(204);
    }

    @ParameterizedTest
    @CsvSource({"NAME, abcde", "CORES, cbdea", "CLUSTER, becda", "STATUS, beacd", "VBS, acdbe", "CORES&cluster=x, cd"})
    void pagesFollowEachOtherInBothDirections(String sort, String names) {
        assertThat(walk("?limit=1&sort=" + sort)).isEqualTo(names);
        assertThat(walk("?limit=2&order=DESCENDING&sort=" + sort))
                .isEqualTo(new StringBuilder(names).reverse().toString());
    }

    @Test
    void aCursorOfAnotherOrderIsRefused() {
        Rest.problem(given().get(MACHINES + "?sort=CORES&after=a").then(), 400);
    }

    @Test
    void talliesAgreeWithTheListAfterWritesAtOnce() {
        AtomicInteger calls = new AtomicInteger();

        List<Integer> answers = Rest.atOnce(
                () -> tell(calls.getAndIncrement() % 23, "off"), () -> tell(calls.getAndIncrement() % 23, "running"));

        JsonPath work = Rest.get(FLEET + "/fixes/summary");
        assertThat(answers).containsOnly(200);
        assertThat(work.getInt("blocked") + work.getInt("unknown")).isEqualTo(5 + 23);
        assertThat(Rest.get(MACHINES + "?status=BLOCKED").getList("items")).hasSize(work.getInt("blocked"));
    }

    private static int tell(int machine, String vbs) {
        String body = """
                [{"machine": "m-%d", "facts": {"product": "windows-server-2025", "vbs": "%s"}}]""";
        return Rest.json(body.formatted(machine, vbs)).put(MACHINES).statusCode();
    }

    private static String walk(String query) {
        JsonPath page = Rest.get(MACHINES + query);
        List<String> names = new ArrayList<>(page.getList("items.machine"));
        while (page.getString("next") != null && names.size() < 10) {
            page = Rest.get(MACHINES + query + "&after=" + page.getString("next"));
            names.addAll(page.getList("items.machine"));
        }
        return String.join("", names);
    }
}
