package io.hotfleet.benchmarks.live;

import io.hotfleet.stack.Service;
import io.hotfleet.stack.Setting;
import io.hotfleet.stack.client.ServiceClient;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/// Single reports at one replica of a deployed patch-service, then at two, and so on. All are of
/// one fleet, which is removed afterwards.
public final class ReplicaBench {
    private static final int MACHINES = 10_000;
    private static final int CONNECTIONS_A_REPLICA = 64;
    private static final int TURNS = 3;
    private static final Duration WARM = Duration.ofSeconds(30);

    private final Traffic reports;
    private long acknowledged;

    private ReplicaBench(Traffic reports) {
        this.reports = reports;
    }

    /// @param arguments seconds of each measurement, then the replicas' addresses
    public static void main(String[] arguments) {
        Duration duration = Duration.ofSeconds(Integer.parseInt(arguments[0]));
        List<URI> replicas = Arrays.stream(arguments).skip(1).map(URI::create).toList();
        ServiceClient patch = ServiceClient.deployed(Service.PATCH.module(), arguments[1], Duration.ZERO);
        LiveFleet fleet = LiveFleet.enter(patch, "bench-" + UUID.randomUUID(), MACHINES);
        boolean isRight;
        try {
            ReplicaBench bench = new ReplicaBench(
                    fleet.requests(Setting.HOTFLEET_TOKEN.value().orElse("")).reports(1));
            bench.compare(replicas, duration);
            long counted = fleet.counted();
            System.out.printf("%,d acknowledged, %,d counted%n", bench.acknowledged, counted);
            isRight = counted == bench.acknowledged;
        } finally {
            patch.send(patch.request("api/v1/fleets/" + fleet.id()).DELETE().build());
        }
        System.exit(isRight ? 0 : 1);
    }

    /// In turns, so that what else the machines do falls on all alike.
    private void compare(List<URI> replicas, Duration duration) {
        rate(replicas, WARM);
        double[][] rates = new double[replicas.size()][TURNS];
        for (int turn = 0; turn < TURNS; turn++) {
            for (int last = 0; last < replicas.size(); last++) {
                rates[last][turn] = rate(replicas.subList(0, last + 1), duration);
            }
        }
        System.out.println("replicas  reports/s, median  of one");
        for (int last = 0; last < replicas.size(); last++) {
            Arrays.sort(rates[last]);
            double median = rates[last][TURNS / 2];
            System.out.printf("%8d  %,17.0f  %6.2f%n", last + 1, median, median / rates[0][TURNS / 2]);
        }
    }

    private double rate(List<URI> replicas, Duration duration) {
        try (Connections connections = Connections.open(replicas, CONNECTIONS_A_REPLICA * replicas.size())) {
            Load load = connections.asFastAsPossible(reports, duration);
            acknowledged += load.done();
            return load.rate();
        }
    }
}
