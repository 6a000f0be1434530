package io.hotfleet.cli.doctor;

import io.hotfleet.cli.connection.Connection;
import io.hotfleet.cli.vendor.DeployedVendorData;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.inventory.vendor.Section;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.client.Http;
import io.hotfleet.stack.supervisor.StackStatus;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Checks the services of a deployment or of the local stack, and then what patch-service knows and reaches.
record ServiceCheck(Connection connection, ClockCheck clock) {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final String CATALOGUE = "catalogue.deployed";

    static Finding stack(StackStatus status) {
        List<String> ailing = status.members().stream()
                .filter(member -> !member.healthy())
                .map(member -> member.name() + " (" + member.state() + ")")
                .toList();
        if (ailing.isEmpty() && !status.problems().isEmpty()) {
            return Finding.fail(
                    "stack",
                    "The local stack needs attention: " + String.join("; ", status.problems()) + ".",
                    "See docs/server.md.");
        }
        return ailing.isEmpty()
                ? Finding.pass("stack", "All parts of the local stack are ready.")
                : Finding.fail(
                        "stack",
                        "These parts of the local stack are not ready: " + String.join(", ", ailing) + ".",
                        "Read the logs that 'hotfleet status' lists, then run 'hotfleet up'.");
    }

    /// @param withCatalogue false for the local stack, which serves the catalogue of the home folder
    List<Finding> run(boolean withCatalogue, Instant now) {
        List<Finding> findings = new ArrayList<>();
        boolean patchWorks = false;
        for (Service service : Service.keepingData()) {
            Finding finding = check(service);
            findings.add(finding);
            patchWorks |= service == Service.PATCH && finding.result() == Finding.Result.PASS;
        }
        if (!patchWorks) {
            findings.add(TicketCheck.withoutPatchService(""));
            return findings;
        }
        findings.add(new SchedulingCheck(connection.api(Service.PATCH)).run());
        findings.addAll(new TicketCheck(connection.api(Service.PATCH)).run());
        findings.addAll(new OtherUpdatesCheck(connection.api(Service.PATCH), this::releases).run());
        if (withCatalogue) {
            findings.addAll(catalogue(now));
        }
        return findings;
    }

    private Finding check(Service service) {
        String check = "services." + service.module();
        if (!connection.has(service)) {
            return Finding.skipped(check, "Its address is not known.", "To check it, add its address with --server.");
        }
        try {
            HttpResponse<Void> health = get(service, "q/health/ready");
            clock.observe(service.module(), health.headers());
            // An ingress may publish the API without the health routes, so only 503 counts.
            int status = health.statusCode() == 503
                    ? 503
                    : get(service, "api/v1/fleets?limit=1").statusCode();
            if (status == 200 && get(service, "q/health/well").statusCode() == 503) {
                return Finding.fail(
                        check,
                        "The disk of its database is full, so it cannot store changes.",
                        "Free space on that disk.");
            }
            return switch (status) {
                case 200 -> Finding.pass(check, "The service is ready and allows this caller to read.");
                case 401 ->
                    Finding.fail(
                            check,
                            "The token is missing, expired or not accepted (401).",
                            "Set HOTFLEET_TOKEN to a valid token, or run 'hotfleet login' again.");
                case 403 ->
                    Finding.fail(
                            check,
                            "The token may not list fleets (403).",
                            "Use a token with the viewer role or higher.");
                case 421 ->
                    Finding.fail(
                            check,
                            "The service does not accept this host name (421).",
                            "Add the name to the setting hotfleet.http.names.");
                case 502, 503, 504 ->
                    Finding.fail(
                            check,
                            "The service is not ready (" + status + ").",
                            "Read its log, and check that it can reach its database.");
                default ->
                    Finding.fail(
                            check,
                            "The service responded with status " + status + ".",
                            "Check that the address is that of " + service.module() + ", and read its log.");
            };
        } catch (IOException | Failure e) {
            return Finding.fail(
                    check,
                    "The service cannot be reached. " + Finding.sentence(e),
                    "Check that it is running, its address and certificate, and HTTPS_PROXY and NO_PROXY.");
        }
    }

    /// Without the client's retries, which would wait for minutes.
    private HttpResponse<Void> get(Service service, String path) throws IOException {
        return Http.send(
                connection.client(service).request(path).timeout(TIMEOUT).build(), BodyHandlers.discarding());
    }

    private Catalogue releases() {
        return Catalogue.of(new DeployedVendorData(connection::client)
                .read(List.of(Section.RELEASES))
                .rows(Section.RELEASES));
    }

    private List<Finding> catalogue(Instant now) {
        try {
            return CatalogueCheck.run(
                    CATALOGUE,
                    releases(),
                    now,
                    "Run 'hotfleet import --online' for this deployment, or set hotfleet.releases.import-every.");
        } catch (Failure e) {
            return List.of(Finding.fail(CATALOGUE, Finding.sentence(e), "Use a token that may read the releases."));
        }
    }
}
