package io.hotfleet.console.fleet;

import io.hotfleet.api.FleetView;
import io.hotfleet.console.page.CsvDownload;
import io.hotfleet.console.page.Trouble;
import io.hotfleet.domain.pricing.Costs;
import io.hotfleet.rest.Page;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Clock;
import java.time.YearMonth;
import java.util.List;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;

/// What each live fleet costs in a year.
@Path("/costs")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class FleetCostResource {
    private final Prices prices;
    private final Rollouts rollouts;
    private final Clock clock;

    FleetCostResource(@RestClient Prices prices, @RestClient Rollouts rollouts, Clock clock) {
        this.prices = prices;
        this.rollouts = rollouts;
        this.clock = clock;
    }

    record FleetCosts(int year, Page<Billed> page) implements TemplateInstance {}

    /// @param costs null where licensing-service does not know the fleet
    record Billed(FleetView fleet, Costs costs) {}

    @GET
    public TemplateInstance list(@RestQuery Short year, @RestQuery String after) {
        YearMonth from = CostResource.january(year, clock);
        return new FleetCosts(from.getYear(), page(from, after));
    }

    @GET
    @Path("csv")
    @Produces(CsvDownload.MEDIA_TYPE)
    public Response export(@RestQuery Short year) {
        YearMonth from = CostResource.january(year, clock);
        return CsvDownload.of(
                "costs-" + from.getYear(),
                List.of("fleet", "machines", "currency", "hotpatching", "wasted", "updateManager"),
                after -> page(from, after).map(FleetCostResource::row));
    }

    private static List<?> row(Billed one) {
        Costs costs = one.costs();
        return costs == null
                ? List.of(one.fleet().fleet(), one.fleet().machines(), "", "", "", "")
                : List.of(
                        one.fleet().fleet(),
                        one.fleet().machines(),
                        costs.currency(),
                        costs.total(),
                        costs.wasted(),
                        costs.updateManager().total());
    }

    private Page<Billed> page(YearMonth from, String after) {
        Page<FleetView> fleets = rollouts.fleets(after);
        List<Billed> billed =
                fleets.items().stream().map(fleet -> billed(fleet, from)).toList();
        return new Page<>(billed, fleets.next());
    }

    private Billed billed(FleetView fleet, YearMonth from) {
        return new Billed(
                fleet,
                Trouble.unlessMissing(() -> prices.costs(fleet.fleet(), from, from.withMonth(12), null))
                        .orElse(null));
    }
}
