package io.hotfleet.patch.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.calendar.ICalendar.Appointment;
import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.outcome.PlannedPeriod;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.rest.FleetId;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The route, `apply` and the calendar feed show one plan.
@QuarkusTest
class LivePlanTest {

    private static final String DECLARATION = """
            {'simulation': {'at': '2025-01-14T19:00:00Z'},
             'policy': {'rings': [{'name': 'test', 'machines': ['t'], 'soakMinutes': 2880}, {'name': 'broad', 'sharePercent': 100}]},
             'members': {
              'clusters': [{'cluster': 'c', 'nodes': [NODES], 'window': {'day': 'saturday', 'start': '22:00', 'hours': 6, 'zone': 'UTC'}}],
              'machines': [{'names': ['t', NODES], 'product': 'windows-server-2025', 'kb': 'KB5048667', 'status': 'ELIGIBLE'}]}}""";
    private static final String TWO = "'c-1', 'c-2'";

    private final String fleet = "fleets/planned-" + UUID.randomUUID();

    @Inject
    LiveFleets fleets;

    @Inject
    LivePlans plans;

    private record Limits(int machinesMax, Duration timeMax) implements PlanConfig {}

    @AfterEach
    void deleteFleet() {
        Api.call("DELETE", fleet, null);
    }

    @Test
    void allThreeHaveTheSameTimes() {
        JsonNode applied = Api.put(fleet + "/declaration", declaration(TWO)).ok();

        assertThat(applied.at("/next/1").toString()).contains("2025-01-18T22:00:00Z", "2025-01-18T23:38:00Z", "broad");
        assertThat(Api.get(fleet + "/plan").findValuesAsText("end"))
                .endsWith("2025-01-18T22:34:00Z", "2025-01-18T23:38:00Z");
        assertThat(RestAssured.get("/api/v1/" + fleet + "/calendar.ics?cluster=c")
                        .asString())
                .contains("DTSTART:20250118T220000Z", "DTEND:20250118T233800Z");
        for (String month : List.of("2024-12", "2026-02", "soon")) {
            assertThat(Api.call("GET", fleet + "/plan?month=" + month, null).status())
                    .as(month)
                    .isEqualTo(400);
        }
    }

    @Test
    void aPreviewPlansTheChangedFleetUnderItsHolds() {
        Api.put(fleet + "/declaration", declaration(TWO)).ok();

        assertThat(preview("", "'c-0', 'c-2'").at("/next/1/names").valueStream().map(JsonNode::asText))
                .containsOnly("c-0", "c-1", "c-2");
        assertThat(preview("?prune=true", "'c-0', 'c-2'")
                        .at("/next/1/names")
                        .valueStream()
                        .map(JsonNode::asText))
                .containsOnly("c-0", "c-2");

        Api.put(fleet + "/holds/h", Map.of("reason", "freeze", "ring", "test")).ok();

        assertThat(preview("", TWO).findValuesAsText("waitCode")).containsExactlyInAnyOrder("HOLD", "EARLIER_MACHINES");
    }

    @Test
    void aPreviewNamesTheMachinesThatHaveReportedTheirUpdate() {
        String body = declaration(TWO)
                .replaceFirst(".simulation.*", "")
                .replaceFirst(".kb.: .KB5048667.", "\"kbAssumed\": true");
        assertThat(Api.put(fleet + "/declaration?anyTime=true", body).ok().required("reported"))
                .isEmpty();

        Api.post(
                        fleet + "/reports",
                        List.of(Map.of(
                                "machine",
                                "t",
                                "seq",
                                1,
                                "at",
                                Api.get(fleet + "/clock").get("at").asText(),
                                "outcome",
                                "RESTARTED",
                                "kb",
                                "KB5050009")))
                .ok();

        assertThat(Api.put(fleet + "/declaration", body).ok().get("reported")).hasToString("[\"t\"]");
    }

    @Test
    void beyondItsLimitsTheCalendarAndTicketsHaveWindows() {
        Api.put(fleet + "/declaration", declaration(TWO)).ok();
        FleetId id = new FleetId(fleet.substring("fleets/".length()));
        KnownFleet known = fleets.read(id, LiveTransaction::known);
        PlanCalendar calendar =
                new PlanCalendar(known.plan(), known.topology(), (unit, _) -> unit.cluster(), YearMonth.of(2025, 1), 1);
        List<Appointment> twoMonths =
                calendar.appointments(id, new LivePlans(fleets, new Limits(3, Duration.ofMinutes(1))));

        assertThat(twoMonths.toString()).contains("2025-01-18T23:38:00Z");
        // February is planned but has no event, because the machines have no entitlement and are held.
        assertThat(twoMonths)
                .hasSize(12)
                .filteredOn(event -> event.summary().endsWith("(earliest window)"))
                .hasSize(11);
        for (Limits limits : List.of(new Limits(2, Duration.ofMinutes(1)), new Limits(99, Duration.ZERO))) {
            LivePlans limited = new LivePlans(fleets, limits);
            assertThat(calendar.appointments(id, limited))
                    .allMatch(event -> event.summary().endsWith("(earliest window)"))
                    .map(Appointment::id)
                    .containsAll(twoMonths.stream().map(Appointment::id).toList());
            assertThat(PlannedPeriod.of(id, "2025-01-windows-server-2025", fleets, limited)
                            .map(PlannedPeriod::end))
                    .contains(Instant.parse("2025-01-19T04:00:00Z"));
        }
    }

    @Test
    void aFleetIsAppliedWhileAnotherPlanRuns() {
        JsonNode applied = plans.inTurn(Duration.ofMinutes(1), () -> Api.put(fleet + "/declaration", declaration(TWO))
                .ok());

        assertThat(applied.findValuesAsText("code")).contains("PLAN_UNAVAILABLE");
        assertThat(applied.at("/next/0/machines").asInt()).isEqualTo(3);
    }

    private JsonNode preview(String query, String nodes) {
        return Api.post(fleet + "/declaration/preview" + query, declaration(nodes))
                .ok();
    }

    private static String declaration(String nodes) {
        return DECLARATION.replace("NODES", nodes).replace('\'', '"');
    }
}
