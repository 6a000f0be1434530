package io.hotfleet.cli.live;

import io.hotfleet.cli.connection.Connection;
import io.hotfleet.cli.connection.ConnectionOptions;
import io.hotfleet.cli.connection.JsonApi;
import io.hotfleet.cli.vendor.DeployedVendorData;
import io.hotfleet.domain.fleet.UpdatePlan;
import java.time.YearMonth;
import org.jspecify.annotations.Nullable;

/// Requests the plan of a live fleet.
public final class LivePlan {

    private LivePlan() {}

    public static UpdatePlan fetch(
            ConnectionOptions connection, String fleet, @Nullable YearMonth month, @Nullable String application) {
        try (Connection open = connection.open()) {
            open.awaitStart();
            new DeployedVendorData(open::client).warnIfOutOfDate();
            return new Deployment(open)
                    .fleet(fleet)
                    .get(
                            JsonApi.with(JsonApi.with("/plan", "month", month), "application", application),
                            UpdatePlan.class)
                    .received();
        }
    }
}
