package io.hotfleet.cli.live;

import io.hotfleet.cli.connection.Connection;
import io.hotfleet.cli.connection.ConnectionOptions;
import io.hotfleet.cli.vendor.DeployedVendorData;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.report.monthly.MonthlyReport;
import io.hotfleet.report.monthly.MonthlyReport.ReportedMonth;
import java.time.YearMonth;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// The arguments that name a live fleet, and the request for its monthly report.
public final class LiveReport {
    @Parameters(paramLabel = "FLEET", arity = "0..1", description = "the live fleet (default: the only one)")
    private @Nullable String name;

    @Mixin
    private FleetOption option = new FleetOption();

    /// @param zone the fleet's, or this computer's if the fleet states none
    public record Fetched(MonthlyReport report, ZoneId zone) {}

    /// @param month null for the current one
    public Fetched fetch(ConnectionOptions connection, @Nullable YearMonth month) {
        try (Connection open = connection.open()) {
            open.awaitStart();
            new DeployedVendorData(open::client).warnIfOutOfDate();
            FleetApi fleet = new Deployment(open).fleet(option.or(name));
            YearMonth chosen = month != null
                    ? month
                    : Listing.of(fleet.patch().list(fleet.path("/monthly-reports")), ReportedMonth.class)
                            .items()
                            .getLast()
                            .month();
            Policy policy = fleet.get("/policy", Policy.class);
            return new Fetched(
                    fleet.get("/monthly-reports/" + chosen, MonthlyReport.class),
                    policy.zone() == null ? ZoneId.systemDefault() : policy.zoneId());
        }
    }
}
