package io.hotfleet.console.administration;

import io.hotfleet.rest.SettingsInForce;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.Map;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/// The settings that are in force, service by service.
@Path("/administration/settings/{service:console|licensing-service|patch-service|node-simulator}")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class SettingsResource {
    private final Map<String, Supplier<SettingsInForce>> settings;

    SettingsResource(
            @RestClient AdministeredLicensing licensing,
            @RestClient AdministeredPatch patch,
            @RestClient AdministeredSimulator simulator,
            Config config) {
        settings = Map.of(
                "console",
                () -> own(config, patch),
                "licensing-service",
                licensing::settings,
                "node-simulator",
                simulator::settings,
                "patch-service",
                patch::settings);
    }

    record Settings(String service, SettingsInForce inForce) implements TemplateInstance {}

    @GET
    public TemplateInstance show(@PathParam("service") String service) {
        return new Settings(service, settings.get(service).get());
    }

    /// For whoever may read a service's trail: the console checks no token itself.
    private static SettingsInForce own(Config config, Administered judge) {
        judge.head();
        return SettingsInForce.of(config);
    }
}
