package io.hotfleet.patch.problem;

import io.hotfleet.patch.leadership.Leadership;
import io.hotfleet.patch.leadership.UnscheduledFleets;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.postgres.Database;
import io.hotfleet.proxy.EnvironmentProxy;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/// Tells other monitoring that Hotfleet works: an instance leads, its database responds, every real fleet is
/// scheduled, and no part of the local stack has failed to restart. The address often contains a secret, so only its
/// host is logged.
@Singleton
record OutgoingHeartbeat(MonitoringConfig config, ServerProblems problems, Database database) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration EVERY_MIN = Duration.ofSeconds(1);

    void start(@Observes StartupEvent event, Leadership leadership) {
        config.heartbeatUrl().map(OutgoingHeartbeat::request).ifPresent(request -> {
            if (config.heartbeatEvery().compareTo(EVERY_MIN) < 0) {
                throw new IllegalArgumentException("hotfleet.monitoring.heartbeat-every must be at least 1s");
            }
            HttpClient client = EnvironmentProxy.clientBuilder(System.getenv())
                    .version(HttpClient.Version.HTTP_1_1)
                    .connectTimeout(TIMEOUT)
                    .build();
            leadership.repeat("outgoing-heartbeat", config.heartbeatEvery(), _ -> {
                send(client, request);
                return false;
            });
        });
    }

    static HttpRequest request(String address) {
        try {
            URI url = URI.create(address.strip());
            if (url.getUserInfo() == null) {
                return HttpRequest.newBuilder(url).timeout(TIMEOUT).build();
            }
        } catch (IllegalArgumentException e) {
            // Its message would quote the address.
        }
        throw new IllegalArgumentException(
                "hotfleet.monitoring.heartbeat-url must be an http or https address without a user name");
    }

    void send(HttpClient client, HttpRequest request) {
        if (problems.ofSupervisor().stream().anyMatch(problem -> problem.kind() == ProblemKind.SERVICE_DOWN)) {
            return;
        }
        if (!database.byKeys(UnscheduledFleets::all).isEmpty()) {
            return;
        }
        String host = request.uri().getHost();
        try {
            HttpResponse<InputStream> response = client.send(request, BodyHandlers.ofInputStream());
            response.body().close();
            if (response.statusCode() / 100 != 2) {
                throw new IllegalStateException("%s responded with status %d".formatted(host, response.statusCode()));
            }
        } catch (IOException e) {
            throw new IllegalStateException("cannot reach " + host, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
