package io.hotfleet.console.fleet;

import io.hotfleet.api.RolloutView;
import io.hotfleet.console.session.AsViewer;
import io.hotfleet.domain.application.Applications;
import io.hotfleet.domain.apply.FleetPause;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.rollout.RolloutState;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Named;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.UriInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What pages show of a fleet beside their subject: its zone, its rings, its pause and its pace. Each fleet is read at
/// most once for a page.
@NullMarked
@Named("shownFleet")
@RequestScoped
public class ShownFleet {
    private static final Pattern FLEET_PAGE = Pattern.compile("^/(?:fleets|simulations)/([^/]+)(?:/([^/]+))?");
    private static final Settings UNKNOWN = new Settings(true, null, new Definition(Policy.DEFAULT, null));

    private final Service service;
    private final UriInfo address;
    private final Map<String, Settings> fleets = new HashMap<>();

    ShownFleet(@RestClient Service service, UriInfo address) {
        this.service = service;
        this.address = address;
    }

    /// Its calls are not retried, because a page can do without them.
    @RegisterRestClient(configKey = "patch-service")
    @RegisterClientHeaders(AsViewer.class)
    interface Service {
        @GET
        @Path("fleets/{fleet}")
        Settings settings(@PathParam("fleet") String fleet);
    }

    record Settings(boolean simulated, @Nullable FleetPause paused, Definition definition) {}

    record Definition(Policy policy, FleetDefinition.@Nullable Pace clock) {}

    /// For the sidebar; empty unless the page belongs to a live fleet that the viewer may see.
    @SuppressWarnings("ReferenceEquality") // a fleet can have the default settings
    public String name() {
        Matcher page = FLEET_PAGE.matcher(address.getPath());
        return page.find() && own() != UNKNOWN ? page.group(1) : "";
    }

    /// The key of the page in [FleetTab], which is the part of its address after the fleet.
    public String page() {
        Matcher page = FLEET_PAGE.matcher(address.getPath());
        return page.find() && page.group(2) != null ? page.group(2) : FleetTab.FIRST_PAGE;
    }

    /// Empty if the fleet has none, or the page belongs to no fleet.
    public String zone() {
        return Objects.toString(own().definition().policy().zone(), "");
    }

    public String zoneOf(String fleet) {
        return Objects.toString(settings(fleet).definition().policy().zone(), "");
    }

    public List<String> rings() {
        Policy policy = own().definition().policy();
        return IntStream.range(0, policy.rings().size())
                .mapToObj(policy::ringName)
                .toList();
    }

    public List<String> applications() {
        return Applications.of(own().definition().policy().allApplications()).names();
    }

    public TableFindings tables() {
        return TableFindings.of(own().definition().policy().tables());
    }

    public boolean forPractice() {
        FleetDefinition.Pace clock = own().definition().clock();
        return clock != null && Boolean.TRUE.equals(clock.practice());
    }

    /// False unless the page is known to belong to a simulated fleet.
    public boolean simulated() {
        return isKnownAsSimulated(own());
    }

    public boolean isSimulated(String fleet) {
        return isKnownAsSimulated(settings(fleet));
    }

    @SuppressWarnings("ReferenceEquality") // a simulated fleet can have the default settings
    private static boolean isKnownAsSimulated(Settings settings) {
        return settings != UNKNOWN && settings.simulated();
    }

    public boolean installsExternally() {
        return own().definition().policy().installer() == Policy.Installer.EXTERNAL;
    }

    public boolean inRealTime() {
        return !own().simulated() && own().definition().clock() == null;
    }

    /// A rollout that only waits for a soak time keeps running in a paused fleet, but would start nothing.
    public String stateOf(RolloutView rollout) {
        boolean running = rollout.in(RolloutState.Name.RUNNING);
        return running && settings(rollout.fleet()).paused() != null ? RolloutState.Name.HELD.name() : rollout.state();
    }

    public List<String> statesOf(RolloutMonth month) {
        return month.rollouts().stream().map(this::stateOf).distinct().toList();
    }

    private Settings own() {
        Matcher page = FLEET_PAGE.matcher(address.getPath());
        return page.find() ? settings(page.group(1)) : UNKNOWN;
    }

    private Settings settings(String fleet) {
        return fleets.computeIfAbsent(fleet, _ -> {
            try {
                return service.settings(fleet);
            } catch (RuntimeException unavailable) {
                return UNKNOWN;
            }
        });
    }
}
