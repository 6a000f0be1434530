package io.hotfleet.console.fleet;

import io.hotfleet.console.session.AsViewer;
import io.hotfleet.rest.client.Repeated;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/// What licensing-service tells of the machines of a fleet.
@RegisterRestClient(configKey = "licensing-service")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "licensing-service")
interface Licensing {
    /// @param status null for all, as each of the others
    @GET
    @Path("fleets/{fleet}/machines")
    MachinePage machines(
            @PathParam("fleet") String fleet,
            @QueryParam("status") String status,
            @QueryParam("gate") String gate,
            @QueryParam("cluster") String cluster,
            @QueryParam("after") String after);

    @GET
    @Path("fleets/{fleet}/costs")
    Costs costs(@PathParam("fleet") String fleet, @QueryParam("from") YearMonth from, @QueryParam("to") YearMonth to);

    /// @param unknownCores machines that were billed nothing because nobody knows their cores
    record Costs(
            String currency,
            BigDecimal total,
            BigDecimal wasted,
            Map<YearMonth, BigDecimal> byMonth,
            int unknownCores,
            Beside updateManager) {}

    /// What another product charges for the same servers.
    record Beside(BigDecimal total, Map<YearMonth, BigDecimal> byMonth) {}

    /// @param next null on the last page
    record MachinePage(List<Machine> items, String next) {}

    /// @param cluster null for one that stands alone
    record Machine(String machine, String cluster, Facts facts, Eligibility eligibility) {}

    record Facts(String product, String edition, String vbs) {}

    /// @param status ELIGIBLE | BLOCKED | UNKNOWN
    record Eligibility(String status, List<Finding> gates) {}

    /// @param answer FAIL | UNKNOWN
    record Finding(String gate, String answer, boolean restart) {}
}
