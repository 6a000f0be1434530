package io.hotfleet.console.fleet;

import io.hotfleet.console.session.AsViewer;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.client.Repeated;
import io.quarkus.rest.client.reactive.ClientQueryParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.Map;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/// What licensing-service tells of prices and bills.
@RegisterRestClient(configKey = "licensing-service")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "licensing-service")
public interface Prices {
    @GET
    @Path("price-plans")
    Page<Plan> plans();

    @GET
    @Path("fleets/{fleet}/costs")
    Costs costs(
            @PathParam("fleet") String fleet,
            @QueryParam("from") YearMonth from,
            @QueryParam("to") YearMonth to,
            @QueryParam("plan") String plan);

    @GET
    @Path("fleets/{fleet}/costs/clusters")
    @ClientQueryParam(name = "limit", value = "100")
    Page<ClusterCosts> byCluster(
            @PathParam("fleet") String fleet,
            @QueryParam("from") YearMonth from,
            @QueryParam("to") YearMonth to,
            @QueryParam("plan") String plan,
            @QueryParam("after") String after);

    record Plan(String name, String title) {}

    /// @param unknownCores machines that were billed nothing because nobody knows their cores
    record Costs(
            String plan,
            String currency,
            BigDecimal total,
            BigDecimal wasted,
            Map<YearMonth, BigDecimal> byMonth,
            int unknownCores,
            Beside updateManager) {}

    /// What another product charges for the same servers.
    record Beside(BigDecimal total, Map<YearMonth, BigDecimal> byMonth) {}

    record ClusterCosts(String cluster, int machines, BigDecimal total, BigDecimal wasted) {}
}
