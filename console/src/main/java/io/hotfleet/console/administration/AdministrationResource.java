package io.hotfleet.console.administration;

import io.hotfleet.api.Counts;
import io.hotfleet.api.FleetView;
import io.hotfleet.console.fleet.Rollouts;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.Mistake;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.ProblemException;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.RestQuery;
import org.jboss.resteasy.reactive.multipart.FileUpload;

/// Releases, fleets and roles.
@Path("/administration")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class AdministrationResource {

    private final AdministeredPatch patch;
    private final AdministeredLicensing licensing;
    private final Rollouts rollouts;

    AdministrationResource(
            @RestClient AdministeredPatch patch,
            @RestClient AdministeredLicensing licensing,
            @RestClient Rollouts rollouts) {
        this.patch = patch;
        this.licensing = licensing;
        this.rollouts = rollouts;
    }

    /// @param imported null unless releases were just sent
    record Administration(Page<FleetView> fleets, Counts imported) implements TemplateInstance {}

    record FleetRemoval(String fleet, int machines) implements TemplateInstance {}

    @GET
    public TemplateInstance show(@RestQuery String after) {
        // The console checks no token itself: whoever may read the trail is an administrator.
        patch.head();
        return new Administration(rollouts.fleets(after), null);
    }

    @POST
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    public TemplateInstance importReleases(@RestForm FileUpload releases, @RestForm boolean replace) {
        if (releases == null) {
            throw ProblemException.invalid("/releases", "is missing; select a file with a JSON array");
        }
        Counts imported = patch.importReleases(replace, releases.uploadedFile().toFile());
        return new Administration(rollouts.fleets(null), imported);
    }

    @GET
    @Path("fleets/{fleet}/removal")
    public TemplateInstance confirm(@PathParam("fleet") String fleet) {
        return new FleetRemoval(fleet, rollouts.fleet(fleet).machines());
    }

    /// The list is patch-service's: a fleet stays in it until both services have removed it.
    @POST
    @Path("fleets/{fleet}/removal")
    public Response remove(@PathParam("fleet") String fleet, @RestForm String name) {
        if (!fleet.equals(name)) {
            throw new Mistake("/name", Mistake.Kind.OTHER_FLEET, fleet);
        }
        licensing.remove(fleet);
        patch.remove(fleet);
        return Address.seeOther("/administration");
    }
}
