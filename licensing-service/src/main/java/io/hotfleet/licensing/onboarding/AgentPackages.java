package io.hotfleet.licensing.onboarding;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.licensing.fleet.Fleet;
import io.hotfleet.licensing.fleet.FleetStore;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.PublicAddress;
import io.quarkus.hibernate.reactive.panache.Panache;
import io.quarkus.runtime.annotations.RegisterResources;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.core.Vertx;
import jakarta.inject.Singleton;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.NullMarked;

/// Builds the download that installs or upgrades a fleet's agents: the scripts unchanged, so that signatures stay
/// valid, and `hotfleet.json` with what they need to connect.
@NullMarked
@Singleton
@RegisterResources(globs = "agent-windows.zip")
record AgentPackages(FleetStore fleets, Tokens tokens, PublicAddress address, OnboardingConfig config, Vertx vertx) {

    Uni<byte[]> withToken(FleetId fleet, TokenRequest request) {
        Secret secret = Secret.random();
        return real(fleet).flatMap(live -> {
            ObjectNode settings = settings(fleet);
            return Panache.withTransaction(() -> tokens.create(live, request, secret))
                    .flatMap(token -> zip(settings.put("token", secret.text())
                            .put(
                                    "expires",
                                    token.expiresAt
                                            .truncatedTo(ChronoUnit.SECONDS)
                                            .toString())));
        });
    }

    Uni<byte[]> forUpgrade(FleetId fleet) {
        return real(fleet).flatMap(_ -> zip(settings(fleet)));
    }

    private Uni<Fleet> real(FleetId fleet) {
        return fleets.require(fleet).invoke(live -> {
            if (live.simulated()) {
                throw new ProblemException(
                        ProblemType.FLEET_DIFFERS, "Fleet '%s' is simulated, so it needs no agents.".formatted(fleet));
            }
        });
    }

    /// The address of the request is no guide: the console and a port forward use one that no server can reach.
    private ObjectNode settings(FleetId fleet) {
        ObjectNode settings = JsonNodeFactory.instance.objectNode().put("fleet", fleet.value());
        return address.console().map(url -> settings.put("url", url.toString())).orElseGet(() -> settings.put(
                        "licensingUrl", known(config.publicUrl().or(config::licensingUrl)))
                .put("patchUrl", known(config.patchUrl())));
    }

    private static String known(Optional<URI> url) {
        return url.orElseThrow(
                        () -> new ProblemException(
                                ProblemType.CONFLICT,
                                "The address at which agents reach Hotfleet is unknown. Run 'hotfleet up --url https://NAME', set the chart's ingress host, or set hotfleet.public.url."))
                .toString()
                .replaceAll("/+$", "");
    }

    private Uni<byte[]> zip(ObjectNode settings) {
        return vertx.executeBlocking(
                () -> {
                    address.issuerPem().ifPresent(pem -> settings.put("issuer", pem));
                    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                    try (ZipInputStream scripts =
                                    new ZipInputStream(AgentPackages.class.getResourceAsStream("/agent-windows.zip"));
                            ZipOutputStream zip = new ZipOutputStream(bytes)) {
                        zip.putNextEntry(new ZipEntry("hotfleet.json"));
                        zip.write((settings.toPrettyString() + "\n").getBytes(StandardCharsets.UTF_8));
                        for (ZipEntry entry = scripts.getNextEntry(); entry != null; entry = scripts.getNextEntry()) {
                            zip.putNextEntry(new ZipEntry(entry.getName()));
                            scripts.transferTo(zip);
                        }
                    }
                    return bytes.toByteArray();
                },
                false);
    }
}
