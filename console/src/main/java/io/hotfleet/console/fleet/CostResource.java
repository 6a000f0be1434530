package io.hotfleet.console.fleet;

import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.math.BigDecimal;
import java.time.Clock;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;

/// What a fleet costs in a year, month by month.
@Path("/fleets/{fleet}/costs")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class CostResource {
    private final Licensing licensing;
    private final Clock clock;

    CostResource(@RestClient Licensing licensing, Clock clock) {
        this.licensing = licensing;
        this.clock = clock;
    }

    /// @param most that a month costs: the length of the bars
    record CostPage(String fleet, int year, Licensing.Costs costs, List<CostLine> months, BigDecimal most)
            implements TemplateInstance {}

    record CostLine(YearMonth month, BigDecimal hotpatching, BigDecimal updateManager) {}

    @GET
    public TemplateInstance show(@PathParam("fleet") String fleet, @RestQuery Short year) {
        int shown = year == null ? YearMonth.now(clock).getYear() : year;
        Licensing.Costs costs = licensing.costs(fleet, YearMonth.of(shown, 1), YearMonth.of(shown, 12));
        List<CostLine> months = new ArrayList<>();
        costs.byMonth()
                .forEach((month, cost) -> months.add(new CostLine(
                        month, cost, costs.updateManager().byMonth().get(month))));
        return new CostPage(
                fleet, shown, costs, months, costs.byMonth().values().stream().reduce(BigDecimal.ONE, BigDecimal::max));
    }
}
