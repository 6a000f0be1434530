package io.hotfleet.console.policy;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.time.Instant;
import java.util.Map;

/// Renders the page without a patch-service. Templates take their language from a request.
@Path("/test/schedules")
public class SampleSchedules {
    @GET
    public String render() {
        Policy policy = Policy.DEFAULT
                .with(PolicySetting.ZONE, "Asia/Tokyo")
                .with(PolicySetting.SCHEDULES, Map.of("monthly", "3rd Wed 20:00-23:00"));
        return new SchedulesResource.SchedulesPage(
                        "lab",
                        SchedulesForm.of(policy, "1"),
                        new Openings(policy, Instant.parse("2026-11-01T00:00:00Z")),
                        false)
                .render();
    }
}
