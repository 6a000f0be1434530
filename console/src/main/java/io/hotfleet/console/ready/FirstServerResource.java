package io.hotfleet.console.ready;

import io.hotfleet.api.FleetView;
import io.hotfleet.api.MachineDetails;
import io.hotfleet.api.MachinePage;
import io.hotfleet.api.MachinePlacement;
import io.hotfleet.api.MachineRow;
import io.hotfleet.api.ProductSpan;
import io.hotfleet.console.calendar.Catalogue;
import io.hotfleet.console.fleet.Inventory;
import io.hotfleet.console.fleet.Outcomes;
import io.hotfleet.console.fleet.Rollouts;
import io.hotfleet.console.page.Address;
import io.hotfleet.domain.catalog.CatalogueAge;
import io.hotfleet.rest.PublicAddress;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.CookieParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.NewCookie;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.Nullable;

/// The checklist that leads from a new fleet to one patched server. Its page polls, so it reads only that server.
@Path("/fleets/{fleet}/first-server")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class FirstServerResource {
    private static final String PAGE = "/fleets/{fleet}/first-server/servers/{server}";
    /// In a larger fleet, the user types the server's name.
    private static final String SERVERS_MAX = "1000";

    private static final String CHOICE = "first-server";
    private static final int CHOICE_SECONDS = 30 * 24 * 60 * 60;

    private final Inventory inventory;
    private final Rollouts rollouts;
    private final Outcomes outcomes;
    private final Catalogue catalogue;
    private final FirstPackages packages;
    private final FirstUpdate firstUpdate;
    private final PublicAddress address;

    FirstServerResource(
            @RestClient Inventory inventory,
            @RestClient Rollouts rollouts,
            @RestClient Outcomes outcomes,
            @RestClient Catalogue catalogue,
            FirstPackages packages,
            FirstUpdate firstUpdate,
            PublicAddress address) {
        this.inventory = inventory;
        this.rollouts = rollouts;
        this.outcomes = outcomes;
        this.catalogue = catalogue;
        this.packages = packages;
        this.firstUpdate = firstUpdate;
        this.address = address;
    }

    record Choice(String fleet, FirstServerChecklist checklist, MachinePage candidates) implements TemplateInstance {}

    /// @param url the public address; empty if there is none
    /// @param newestMonth of the server's product in the catalogue
    /// @param othersHeld whether the hold on the other servers leaves this one out
    /// @param outlook null until the agent takes commands, and once it has installed an update
    record Steps(
            String fleet,
            FirstServerChecklist checklist,
            MachineRow row,
            boolean updating,
            MachinePlacement placement,
            FleetView view,
            String url,
            String packageLabel,
            @Nullable YearMonth newestMonth,
            boolean hasOthers,
            boolean othersHeld,
            FirstUpdate.@Nullable Outlook outlook)
            implements TemplateInstance {}

    /// Continues with the server that was chosen before, in this browser or as far as the fleet shows that.
    @GET
    public Response begin(@PathParam("fleet") String fleet, @CookieParam(CHOICE) @Nullable String chosen) {
        return firstUpdate
                .exception(fleet)
                .or(() -> Optional.ofNullable(chosen))
                .or(() -> packages.latestServer(fleet))
                .filter(server -> isInFleet(fleet, server))
                .or(() -> onlyServerWithAgent(fleet))
                .map(server -> Address.seeOther(PAGE, fleet, server))
                .orElseGet(() -> Address.seeOther("/fleets/{fleet}/first-server/servers", fleet));
    }

    private boolean isInFleet(String fleet, String server) {
        return inventory.machines(fleet, Map.of("search", server, "limit", SERVERS_MAX)).items().stream()
                .anyMatch(row -> row.machine().equalsIgnoreCase(server));
    }

    /// Among several, only the user knows which one can be spared.
    private Optional<String> onlyServerWithAgent(String fleet) {
        List<MachineRow> enrolled = Stream.of(MachineRow.Contact.ONLINE, MachineRow.Contact.OFFLINE)
                .map(contact -> inventory.machines(fleet, Map.of("contact", contact.name(), "limit", "2")))
                .flatMap(page -> page.items().stream())
                .toList();
        return enrolled.size() == 1 ? Optional.of(enrolled.getFirst().machine()) : Optional.empty();
    }

    @GET
    @Path("servers")
    public TemplateInstance choose(@PathParam("fleet") String fleet) {
        return new Choice(
                fleet,
                new FirstServerChecklist(null, address.isReachable(), false, false, List.of()),
                inventory.machines(fleet, Map.of("limit", SERVERS_MAX)));
    }

    /// The browser keeps the choice, so a viewer can make one too. The fleet learns it with the package or the hold.
    @GET
    @Path("choice")
    public Response chosen(@PathParam("fleet") String fleet, @RestQuery @Nullable String server) {
        String name = inventory
                .machine(fleet, Address.required("/server", server))
                .machine()
                .machine();
        // Without a path, the cookie belongs to this fleet's checklist.
        NewCookie choice = new NewCookie.Builder(CHOICE)
                .value(name)
                .maxAge(CHOICE_SECONDS)
                .httpOnly(true)
                .sameSite(NewCookie.SameSite.LAX)
                .build();
        return Response.fromResponse(Address.seeOther(PAGE, fleet, name))
                .cookie(choice)
                .build();
    }

    @GET
    @Path("servers/{server}")
    public TemplateInstance show(@PathParam("fleet") String fleet, @PathParam("server") String server) {
        FleetView view = rollouts.fleet(fleet);
        MachineDetails details = inventory.machine(fleet, server);
        MachineRow row = details.machine();
        YearMonth newest = newestMonth(row.product());
        FirstServerChecklist checklist = new FirstServerChecklist(
                row,
                address.isReachable(),
                newest != null
                        && CatalogueAge.behind(Map.of(row.product(), newest), view.at())
                                .isEmpty(),
                row.has(MachineRow.Contact.NEVER) && packages.hasUnused(fleet),
                outcomes.updates(fleet, row.machine(), null).items());
        boolean awaitsUpdate = checklist.takesCommands() && checklist.installed() == null;
        return new Steps(
                fleet,
                checklist,
                row,
                "INSTALLING".equals(details.state()) || "RESTARTING".equals(details.state()),
                rollouts.placement(fleet, row.machine()),
                view,
                address.console().map(URI::toString).orElse(""),
                packages.label(row.machine()),
                newest,
                FirstUpdate.hasOthers(view),
                firstUpdate
                        .exception(fleet)
                        .filter(row.machine()::equalsIgnoreCase)
                        .isPresent(),
                awaitsUpdate ? firstUpdate.outlook(fleet, row) : null);
    }

    private @Nullable YearMonth newestMonth(String product) {
        return catalogue.products().items().stream()
                .filter(span -> span.product().equals(product))
                .map(ProductSpan::newestMonth)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    @POST
    @Path("servers/{server}/hold")
    public Response holdOthers(
            @PathParam("fleet") String fleet,
            @PathParam("server") String server,
            @RestForm @Nullable String reason,
            @RestForm boolean resume) {
        firstUpdate.holdOthers(fleet, server, Address.required("/reason", reason), resume);
        return Address.seeOther(PAGE, fleet, server);
    }

    @POST
    @Path("servers/{server}/approval")
    public Response approve(
            @PathParam("fleet") String fleet,
            @PathParam("server") String server,
            @RestForm @Nullable String rollout,
            @RestForm @Nullable String reference) {
        rollouts.approve(
                fleet,
                Address.required("/rollout", rollout),
                new Rollouts.Approval(Address.required("/reference", Address.line("/reference", reference))));
        return Address.seeOther(PAGE, fleet, server);
    }

    @POST
    @Path("servers/{server}/update")
    public Response update(
            @PathParam("fleet") String fleet,
            @PathParam("server") String server,
            @RestForm @Nullable String id,
            @RestForm @Nullable String fingerprint) {
        firstUpdate.request(fleet, server, Address.required("/id", id), Address.required("/fingerprint", fingerprint));
        return Address.seeOther(PAGE, fleet, server);
    }

    @POST
    @Path("lift")
    public Response lift(@PathParam("fleet") String fleet) {
        firstUpdate.lift(fleet);
        return Address.seeOther("/fleets/{fleet}/setup", fleet);
    }
}
