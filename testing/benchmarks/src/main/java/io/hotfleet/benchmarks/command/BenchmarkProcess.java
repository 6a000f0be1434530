package io.hotfleet.benchmarks.command;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Setting;
import io.hotfleet.stack.SourceBuild;
import io.hotfleet.stack.postgres.Folders;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// The benchmarks' own process, which writes to this one's terminal: it needs a large heap and the optimising compiler.
final class BenchmarkProcess {
    private static final String JMH = "org.openjdk.jmh.Main";
    private static final String FAILOVER = "io.hotfleet.benchmarks.live.FailoverBench";
    private static final String REPORTS = "io.hotfleet.benchmarks.live.ReportBench";
    private static final String GATEWAY = "io.hotfleet.benchmarks.live.GatewayBench";
    private static final String REPLICAS = "io.hotfleet.benchmarks.live.ReplicaBench";
    private static final String CRASHES = "io.hotfleet.benchmarks.live.CrashBench";
    private static final String SLOTS = "io.hotfleet.benchmarks.live.SlotBench";
    private static final String HEALTH = "io.hotfleet.benchmarks.health.HealthBench";
    private static final String FLOODS = "io.hotfleet.benchmarks.flood.FloodBench";
    private static final List<String> LOAD_OPTIONS = List.of(
            "-Xmx512m",
            "-XX:+UseSerialGC",
            "--sun-misc-unsafe-memory-access=allow",
            "-Dslf4j.internal.verbosity=ERROR");

    private final Home home;
    private final Path benchmarks;

    BenchmarkProcess(Home home) {
        this.home = home;
        this.benchmarks = home.checkout().resolve("testing/benchmarks/target");
    }

    /// Single steps, with what they allocate.
    int jmh() {
        return run(List.of(), JMH, List.of("-prof", "gc", "-f", "1", "-wi", "3", "-w", "2", "-i", "5", "-r", "2"));
    }

    /// Live nodes and patch-service, on a stack of their own that is gone afterwards.
    int reports(List<Integer> sizes, int seconds, boolean gateway) {
        List<String> arguments = new ArrayList<>(List.of(Integer.toString(seconds)));
        sizes.forEach(size -> arguments.add(Integer.toString(size)));
        return onOwnStack(gateway ? GATEWAY : REPORTS, arguments);
    }

    int signals(int machines, int seconds) {
        return onOwnStack(
                "io.hotfleet.benchmarks.live.SignalBench",
                List.of(Integer.toString(seconds), Integer.toString(machines)));
    }

    int monthlyReport(List<Integer> sizes) {
        return sizes.stream()
                .mapToInt(
                        size -> onOwnStack("io.hotfleet.benchmarks.live.MonthlyReportBench", List.of(size.toString())))
                .max()
                .orElse(0);
    }

    /// Reports at the replicas of a deployment.
    int replicas(List<URI> replicas, int seconds) {
        List<String> arguments = new ArrayList<>(List.of(Integer.toString(seconds)));
        for (URI replica : replicas) {
            if (!"http".equals(replica.getScheme()) || replica.getPort() < 0) {
                throw Failure.badInput("--replicas: '%s' is not http://HOST:PORT".formatted(replica));
            }
            arguments.add("http://" + replica.getAuthority());
        }
        return run(LOAD_OPTIONS, REPLICAS, arguments);
    }

    /// Live nodes while patch-service and its database are killed.
    int crashes(long seed, int kills) {
        return onOwnStack(CRASHES, List.of(Long.toString(seed), Integer.toString(kills)));
    }

    /// The same while the database's standby takes over.
    int failover() {
        return onOwnStack(FAILOVER, List.of());
    }

    /// Decisions on who may go down.
    int slots(int seconds) {
        return onOwnStack(SLOTS, List.of(Integer.toString(seconds)));
    }

    /// The error rates on the table, if there is one; then a large verdict in a heap of patch-service's size.
    int health(Path data, Path events, int trials, long seed) {
        if (data == null) {
            System.out.println("Error rates are measured only with --data FILE.");
        }
        int rates = data == null
                ? 0
                : run(
                        LOAD_OPTIONS,
                        HEALTH,
                        Stream.of(data, trials, seed, events)
                                .filter(Objects::nonNull)
                                .map(Object::toString)
                                .toList());
        return rates > 1 ? rates : Math.max(rates, run(List.of("-Xmx256m", "-XX:+UseSerialGC"), HEALTH, List.of()));
    }

    /// patch-service under floods.
    int floods() {
        return onOwnStack(FLOODS, List.of());
    }

    /// Agents and fleets without work, on the packaged services of a checkout.
    int idle(Path checkout, long seed, int fleets, List<Integer> agents) {
        return onOwnStack(
                checkout.toAbsolutePath(),
                "io.hotfleet.benchmarks.live.IdleBench",
                Stream.concat(Stream.of(seed, fleets), agents.stream())
                        .map(Object::toString)
                        .toList());
    }

    int liveMonth(long seed, List<Integer> sizes) {
        return sizes.stream()
                .mapToInt(size -> onOwnStack(
                        "io.hotfleet.benchmarks.live.LiveMonthBench", List.of(Long.toString(seed), size.toString())))
                .max()
                .orElse(0);
    }

    /// A night with hosts, on the packaged services of a checkout.
    int liveNight(Path checkout, boolean withSteps, List<Integer> sizes) {
        return onOwnStack(
                checkout.toAbsolutePath(),
                "io.hotfleet.benchmarks.live.LiveNightBench",
                Stream.concat(Stream.of(withSteps), sizes.stream())
                        .map(Object::toString)
                        .toList());
    }

    private int onOwnStack(String main, List<String> arguments) {
        return onOwnStack(home.checkout(), main, arguments);
    }

    private int onOwnStack(Path checkout, String main, List<String> arguments) {
        SourceBuild.SERVICES.update();
        Path own = home.prepare()
                .folder()
                .resolve("bench-" + ProcessHandle.current().pid());
        Launch launch = new Launch(
                Stream.concat(LOAD_OPTIONS.stream(), Stream.of("-Dhotfleet.checkout=" + checkout))
                        .toList(),
                Map.of(Setting.HOTFLEET_HOME.name(), own.toString(), Setting.HOTFLEET_DATABASE_URL.name(), ""),
                main,
                arguments);
        return run(launch, () -> delete(own));
    }

    private static void delete(Path folder) {
        try {
            Folders.delete(folder);
        } catch (IOException e) {
            throw Failure.of("cannot delete " + folder, e);
        }
    }

    private int run(List<String> options, String main, List<String> arguments) {
        return run(new Launch(options, Map.of(), main, arguments), () -> {});
    }

    private record Launch(List<String> options, Map<String, String> environment, String main, List<String> arguments) {}

    /// @param afterwards also when this process is ended meanwhile
    private int run(Launch launch, Runnable afterwards) {
        Process process = start(launch);
        Thread whenEnded = new Thread(() -> {
            process.destroy();
            process.onExit().join();
            afterwards.run();
        });
        Runtime.getRuntime().addShutdownHook(whenEnded);
        try {
            int code = process.waitFor();
            Runtime.getRuntime().removeShutdownHook(whenEnded);
            afterwards.run();
            return code;
        } catch (IllegalStateException e) {
            // this process is ending: the hook does the rest
            return 1;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Failure.of("interrupted", e);
        }
    }

    private Process start(Launch launch) {
        Path jar = benchmarks.resolve("benchmarks.jar");
        if (!Files.isRegularFile(jar)) {
            throw Failure.of(jar + " is missing: ./hotfleet bench builds it, unless HOTFLEET_NO_BUILD is set");
        }
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-Duser.language=en", "-Duser.country="));
        command.addAll(launch.options());
        command.add("-cp");
        command.add(jar + File.pathSeparator + benchmarks.resolve("lib").resolve("*"));
        command.add(launch.main());
        command.addAll(launch.arguments());
        try {
            ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
            builder.environment().putAll(launch.environment());
            return builder.start();
        } catch (IOException e) {
            throw Failure.of("cannot start " + command.getFirst(), e);
        }
    }
}
