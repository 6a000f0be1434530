package io.hotfleet.benchmarks.live;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.benchmarks.GeneratedEstate;
import io.hotfleet.benchmarks.live.IdleAgents.Version;
import io.hotfleet.benchmarks.live.StackUsage.Used;
import io.hotfleet.proxy.TrustedAuthorities;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.client.ServiceClient;
import io.hotfleet.stack.postgres.PostgresServer;
import io.hotfleet.stack.process.PortPlan;
import io.hotfleet.stack.process.Ports;
import io.hotfleet.stack.process.ProgressWait;
import io.hotfleet.stack.server.ServerCertificate;
import io.hotfleet.stack.server.ServerSetting;
import io.hotfleet.stack.server.ServerSettings;
import io.hotfleet.stack.supervisor.RunningStack;
import io.hotfleet.stack.supervisor.StackLease;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.NullMarked;

/// What a whole stack spends on agents and fleets that have nothing to do.
@NullMarked
public final class IdleBench {
    private static final String FLEET = "agents";

    /// A prime, so that each machine has its turn to renew its token.
    private static final int MACHINES = 499;

    private static final int WARM_MINUTES = 2_100;
    private static final int MEASURED_MINUTES = 1_680;
    private static final int SMALL_FLEET_MACHINES = 50;
    private static final Duration SETTLING = Duration.ofSeconds(12);

    /// A fleet in use has had commands before the service last started.
    private static final String ADVANCE_CURSOR =
            "with moved as (update fleet set cursor = cursor + 1000 returning 1) select count(*) from moved";

    private final StackLease lease;
    private final PatchProcess patch;
    private final Postgres postgres;

    private IdleBench(StackLease lease, PatchProcess patch) {
        this.lease = lease;
        this.patch = patch;
        this.postgres = new Postgres(patch.settings(), lease);
    }

    /// @param arguments the seed, the number of fleets, and then the numbers of agents
    public static void main(String[] arguments) {
        Home home = Home.current();
        URI url = URI.create("https://localhost:" + Ports.free());
        ServerSettings.NONE.with(Map.of(ServerSetting.URL, url.toString())).save(home);
        long seed = Long.parseLong(arguments[0]);
        List<Integer> sizes = Stream.of(arguments).skip(2).map(Integer::valueOf).toList();
        System.exit(RunningStack.useWithConsole(PortPlan::anyFree, true, lease -> {
            try (PatchProcess patch = new PatchProcess(home, lease)) {
                SSLContext tls = TrustedAuthorities.context(Files.readAllBytes(new ServerCertificate(home).issuer()));
                IdleBench bench = new IdleBench(lease, patch);
                System.out.println(home.checkout());
                bench.agents(new IdleAgents(url, tls, FLEET), sizes, seed);
                bench.fleets(Integer.parseInt(arguments[1]), seed);
                return 0;
            } catch (IOException | GeneralSecurityException | InterruptedException e) {
                throw Failure.of("cannot measure idle agents: " + e, e);
            }
        }));
    }

    private void agents(IdleAgents agents, List<Integer> sizes, long seed)
            throws IOException, GeneralSecurityException, InterruptedException {
        GeneratedEstate estate = GeneratedEstate.of(MACHINES, seed);
        AppliedEstate.start(patch, FLEET, estate);
        postgres.number(ADVANCE_CURSOR);
        agents.enrol(
                estate,
                post(
                                Service.LICENSING,
                                FLEET + "/onboarding-tokens",
                                "{\"usesMax\": %d, \"membersOnly\": false}".formatted(MACHINES))
                        .path("secret")
                        .asText());
        agents.replace(MACHINES);
        agents.spend(WARM_MINUTES, Version.UNTIL_0_4);
        ProgressWait.pause(SETTLING);
        Used background = pause(SETTLING);
        System.out.println("An agent's idle minute, without the stack's background work");
        System.out.println(
                "agent       agents  processor ms  gateway  patch-service  licensing  PostgreSQL  calls  handshakes  transactions");
        for (int size : sizes) {
            agents.replace(size);
            agents.spend(size, Version.CURRENT);
            row(agents, Version.CURRENT, size, background);
        }
        // Last, so that the comparison does not gain from Java's warming up.
        agents.replace(MACHINES);
        row(agents, Version.UNTIL_0_4, MACHINES, background);
        agents.replace(0);
        for (Service service : List.of(Service.PATCH, Service.LICENSING)) {
            ServiceClient client = patch.client(service);
            client.send(client.request("api/v1/fleets/" + FLEET).DELETE().build());
        }
    }

    private void row(IdleAgents agents, Version version, int size, Used background) throws InterruptedException {
        agents.counts.calls().reset();
        agents.counts.handshakes().reset();
        StackUsage before = StackUsage.of(lease, patch, postgres);
        agents.spend(MEASURED_MINUTES, version);
        Used used = StackUsage.of(lease, patch, postgres).since(before);
        double share = used.seconds() / background.seconds();
        ToDoubleFunction<ToDoubleFunction<Used>> perMinute =
                part -> (part.applyAsDouble(used) - share * part.applyAsDouble(background)) / MEASURED_MINUTES;
        System.out.printf(
                "%-9s  %,7d  %12.2f  %7.2f  %13.2f  %9.2f  %10.2f  %5.2f  %10.2f  %12.2f%n",
                version == Version.CURRENT ? "current" : "until 0.4",
                size,
                perMinute.applyAsDouble(Used::totalMs),
                perMinute.applyAsDouble(all -> all.processorMs("gateway")),
                perMinute.applyAsDouble(all -> all.processorMs(Service.PATCH.module())),
                perMinute.applyAsDouble(all -> all.processorMs(Service.LICENSING.module())),
                perMinute.applyAsDouble(all -> all.processorMs(PostgresServer.NAME)),
                agents.counts.calls().doubleValue() / MEASURED_MINUTES,
                agents.counts.handshakes().doubleValue() / MEASURED_MINUTES,
                Math.max(0, perMinute.applyAsDouble(Used::transactions)));
    }

    private void fleets(int fleets, long seed) {
        for (int fleet = 0; fleet < fleets; fleet++) {
            AppliedEstate.start(patch, "customer-" + fleet, GeneratedEstate.of(SMALL_FLEET_MACHINES, seed + fleet));
        }
        ProgressWait.pause(SETTLING.multipliedBy(2));
        Used used = pause(Duration.ofMinutes(1));
        double minutes = used.seconds() / 60;
        System.out.printf(
                "%d idle fleets of %d machines, per fleet and minute: %.1f transactions, %.0f rows, %.0f processor ms."
                        + " patch-service holds %d MiB.%n",
                fleets,
                SMALL_FLEET_MACHINES,
                used.transactions() / minutes / fleets,
                used.rows() / minutes / fleets,
                used.totalMs() / minutes / fleets,
                patch.liveHeapMiB());
    }

    private Used pause(Duration time) {
        StackUsage before = StackUsage.of(lease, patch, postgres);
        ProgressWait.pause(time);
        return StackUsage.of(lease, patch, postgres).since(before);
    }

    private JsonNode post(Service service, String path, String body) {
        ServiceClient client = patch.client(service);
        return ServiceClient.json(client.send(client.request("api/v1/fleets/" + path)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body))
                .build()));
    }
}
