package io.hotfleet.console.administration;

import io.hotfleet.console.fleet.Rollouts;
import io.hotfleet.console.page.Address;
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
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.RestQuery;
import org.jboss.resteasy.reactive.multipart.FileUpload;

/// Releases, fleets, roles and settings.
@Path("/administration")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class AdministrationResource {
    /// Named one by one, so that no secret is ever among them.
    private static final List<String> SETTINGS = List.of(
            "hotfleet.licensing.url",
            "hotfleet.patch.url",
            "hotfleet.simulator.url",
            "hotfleet.http.names",
            "hotfleet.call.timeout",
            "hotfleet.call.patience",
            "hotfleet.oidc.enabled",
            "quarkus.oidc.auth-server-url",
            "quarkus.http.limits.max-body-size");

    private final AdministeredPatch patch;
    private final AdministeredLicensing licensing;
    private final Rollouts rollouts;
    private final Map<String, String> settings = new TreeMap<>();

    AdministrationResource(
            @RestClient AdministeredPatch patch,
            @RestClient AdministeredLicensing licensing,
            @RestClient Rollouts rollouts,
            Config config) {
        this.patch = patch;
        this.licensing = licensing;
        this.rollouts = rollouts;
        SETTINGS.forEach(
                key -> config.getOptionalValue(key, String.class).ifPresent(value -> settings.put(key, value)));
    }

    /// @param imported null unless releases were just sent
    record Administration(Rollouts.FleetPage fleets, Map<String, String> settings, AdministeredPatch.Imported imported)
            implements TemplateInstance {}

    record FleetRemoval(String fleet, Rollouts.Status status) implements TemplateInstance {}

    @GET
    public TemplateInstance show(@RestQuery String after) {
        // The console checks no token itself: whoever may read the trail is an administrator.
        patch.head();
        return new Administration(rollouts.fleets(after), settings, null);
    }

    @POST
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    public TemplateInstance importReleases(@RestForm FileUpload releases, @RestForm boolean replace) {
        if (releases == null) {
            throw ProblemException.invalid("/releases", "is missing; a file with a JSON array is accepted");
        }
        AdministeredPatch.Imported imported =
                patch.importReleases(replace, releases.uploadedFile().toFile());
        return new Administration(rollouts.fleets(null), settings, imported);
    }

    @GET
    @Path("fleets/{fleet}/removal")
    public TemplateInstance confirm(@PathParam("fleet") String fleet) {
        return new FleetRemoval(fleet, rollouts.status(fleet));
    }

    /// The list is patch-service's: a fleet stays in it until both services have removed it.
    @POST
    @Path("fleets/{fleet}/removal")
    public Response remove(@PathParam("fleet") String fleet, @RestForm String name) {
        if (!fleet.equals(name)) {
            throw ProblemException.invalid("/name", "the name of the fleet, " + fleet + ", is accepted");
        }
        licensing.remove(fleet);
        patch.remove(fleet);
        return Address.seeOther("/administration");
    }
}
