package io.hotfleet.console.fleet;

import io.hotfleet.console.session.AsViewer;
import io.hotfleet.report.monthly.MonthlyReport;
import io.hotfleet.report.monthly.MonthlyReport.ReportedMonth;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.client.Repeated;
import io.quarkus.rest.client.reactive.ClientQueryParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.NullMarked;

/// The monthly reports in patch-service.
@NullMarked
@RegisterRestClient(configKey = "patch-service")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "patch-service", wholeFleet = true)
public interface MonthlyReports {
    /// The console's heap is small. The command writes larger reports.
    int MACHINES_MAX = 12_000;

    @GET
    @Path("fleets/{fleet}/monthly-reports")
    @ClientQueryParam(name = "limit", value = "1000")
    Page<ReportedMonth> months(@PathParam("fleet") String fleet);

    @GET
    @Path("fleets/{fleet}/monthly-reports/{month}")
    MonthlyReport report(@PathParam("fleet") String fleet, @PathParam("month") String month);
}
