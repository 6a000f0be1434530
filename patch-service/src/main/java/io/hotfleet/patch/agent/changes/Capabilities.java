package io.hotfleet.patch.agent.changes;

import io.hotfleet.planner.machine.Uninstalls;
import io.vertx.ext.web.RoutingContext;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/// What an agent can do beyond the commands INSTALL and FIX. It says so in a header.
@NullMarked
public final class Capabilities {
    private static final String HEADER = "Hotfleet-Capabilities";

    private Capabilities() {}

    public static Uninstalls uninstalls(RoutingContext http) {
        return Uninstalls.of(states(http, "uninstall"), states(http, "uninstall-cumulative"));
    }

    private static boolean states(RoutingContext http, String capability) {
        String stated = http.request().getHeader(HEADER);
        return stated != null
                && Arrays.stream(stated.split(",", -1))
                        .anyMatch(word -> word.strip().equalsIgnoreCase(capability));
    }
}
