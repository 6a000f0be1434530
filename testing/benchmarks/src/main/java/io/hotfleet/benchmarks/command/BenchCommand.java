package io.hotfleet.benchmarks.command;

import io.hotfleet.benchmarks.GeneratedEstate;
import io.hotfleet.benchmarks.command.GeneratedFleet.Shape;
import io.hotfleet.benchmarks.months.MonthsBench;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.Setting;
import io.hotfleet.stack.supervisor.RunningStack;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Measures on this machine.
@Command(
        name = "bench",
        subcommands = MonthsBench.class,
        mixinStandardHelpOptions = true,
        description = "Measure Hotfleet on this machine, and verify each result.",
        footer = {
            "",
            "commands   what users run, as whole processes: check and rehearse of examples/contoso.yaml, and a year of"
                    + " generated fleets in clusters of four and of an estate with several products, roles, schedules and"
                    + " related machines. Reports wall time, processor time and peak memory, and with"
                    + " --beside their ratios to another checkout",
            "waits      what users wait for in the command, the console and REST, with generated tables of 16, 300 and 3k"
                    + " servers: time and processor time, and with --beside their ratios to another checkout. Verifies"
                    + " that each answer arrives",
            "native     the forecast of a year for such a table (300 servers) in a new node-simulator, on the JVM and as the"
                    + " native executable, if that is built: time of each request. Verifies that all digests are equal",
            "rehearsal  a year of generated fleets through the services, stand-alone and in clusters of four: time, report"
                    + " rate and memory. Verifies the restarts and the digest",
            "estate     measures nothing, but prints the fleet file of the estate for one size and a seed",
            "apply      hotfleet apply of an estate (10k machines), and a repeat without changes. Verifies the fleet",
            "simulate   hotfleet simulate of a baseline month in clusters of four (4 and 1k machines). Verifies the verdict",
            "needs      hotfleet plan of applications with three tiers (10k machines), with and without needs: processor time and ratio. Verifies the restarts",
            "inventory  check of Resource Graph exports with 4 KiB per machine: time, rate and memory. Verifies the verdicts",
            "import     hotfleet import of generated 8 MB documents of MSRC and CISA in each form: time and memory. Verifies the stored CVEs",
            "kernel     the engine of rehearse on stand-alone machines, with one thread and with several, which must give the"
                    + " same digest; then two rehearsals through all services (not with --json or --alone)",
            "health     false holds and detected faults of the verdict on the real metrics of --data and the event logs of --events; then the time and memory of a verdict on 10,000 machines",
            "jmh        single operations of the simulation kernel under JMH, with their allocations",
            "start      each service's time and processor time until it is ready, and its idle memory and threads",
            "failover   kills the primary database while nodes report: the longest outage. Verifies that no acknowledged"
                    + " report is lost",
            "reports    reports, heartbeats and polls over 1 to 128 connections: rate, latency at half that rate and cost,"
                    + " relative to PostgreSQL alone. Verifies the stored rows and counters",
            "idle       agents without work that call through the gateway with proofs, and 200 idle fleets: processor time"
                    + " and transactions of the whole stack. --sizes are the numbers of agents. Verifies each response",
            "live       a hotpatch month of an estate (10k machines) as a live fleet, with reports in batches: time, longest"
                    + " round and heap. Verifies that every machine is updated and every report counted. With --night,"
                    + " a baseline night of a Hyper-V estate (1k and 10k machines) with heartbeats, slots and hosts' lists:"
                    + " processor time, WAL and longest round. Verifies that no report or wake-up is lost",
            "monthly    hotfleet report for 10k machines with a year of history. Verifies each machine's row",
            "slots      latency of a slot request, relative to one PostgreSQL commit. Verifies each response",
            "crashes    kills patch-service and its database at random while nodes report. Verifies that each acknowledged"
                    + " report is stored and counted once",
            "floods     overload, forged tokens, idle and slow connections and a huge body: patch-service's memory, and the"
                    + " latency of a well-behaved client"
        })
public final class BenchCommand implements Callable<Integer> {

    private static final List<String> COMMAND_SIZES = List.of("10k", "100k", "1m");
    private static final List<String> REHEARSAL_SIZES = List.of("1k", "10k", "100k");
    private static final List<String> INVENTORY_SIZES = List.of("10k", "250k");
    private static final List<String> REPORT_SIZES = List.of("10k");
    private static final List<String> KERNEL_SIZES = List.of("1k", "10k", "100k", "1m");

    @Parameters(
            paramLabel = "WHAT",
            defaultValue = "commands",
            description =
                    "commands (default), waits, native, rehearsal, apply, simulate, needs, inventory, import, kernel, jmh, start, failover, floods, health, idle, live, monthly, reports, slots, crashes or estate")
    private String what;

    @Option(
            names = "--sizes",
            split = ",",
            paramLabel = "N",
            description = "the numbers of machines (default: 10k,100k,1m for commands; 1k,10k,100k for rehearsal;"
                    + " 1k,10k,100k,1m for kernel)")
    private List<String> sizes;

    @Option(
            names = "--features",
            split = ",",
            paramLabel = "NAME",
            description = "measure only these: command, console or rest, a feature such as plan, or both as in"
                    + " command/init; for waits")
    private List<String> features = List.of();

    @Option(
            names = "--beside",
            paramLabel = "CHECKOUT",
            description = "also measure another checkout; for commands, waits, idle and live --night")
    private Path beside;

    @Option(
            names = "--beside-max",
            paramLabel = "N",
            defaultValue = "10k",
            description = "the largest generated fleet that the other checkout rehearses (default: ${DEFAULT-VALUE})")
    private String besideMax;

    @Option(
            names = "--seed",
            defaultValue = "1",
            description =
                    "the random seed for commands, estate, apply, kernel, health, idle, live and crashes (default: ${DEFAULT-VALUE})")
    private long seed;

    @Option(
            names = "--threads",
            defaultValue = "2",
            description = "the number of threads in the second run of kernel (default: ${DEFAULT-VALUE})")
    private int threads;

    @Option(names = "--json", description = "print JSON; for commands and kernel")
    private boolean json;

    @Option(names = "--alone", description = "skip the rehearsals through the services; for kernel")
    private boolean alone;

    @Option(
            names = "--virtual",
            description = "make four in five machines guests, half of them on stand-alone hosts; for estate")
    private boolean virtual;

    @Option(
            names = "--runs",
            defaultValue = "5",
            description =
                    "how often start runs each service, needs each plan and native each forecast, and how often commands and waits run each job within a minute (default:"
                            + " ${DEFAULT-VALUE})")
    private int runs;

    @Option(
            names = "--seconds",
            defaultValue = "2",
            description = "the duration of each measurement of reports and slots (default: ${DEFAULT-VALUE})")
    private int seconds;

    @Option(
            names = "--kills",
            defaultValue = "1000",
            description = "how often crashes kills a process (default: ${DEFAULT-VALUE})")
    private int kills;

    @Option(
            names = "--replicas",
            split = ",",
            paramLabel = "URL",
            description = "send reports to these replicas of a deployed patch-service, with an admin's HOTFLEET_TOKEN")
    private List<URI> replicas;

    @Option(
            names = "--signals",
            description = "measure reports with and without the health signals of one fleet (default size: 10k)")
    private boolean signals;

    @Option(names = "--data", paramLabel = "FILE", description = "a table of real machines' hourly metrics; for health")
    private Path data;

    @Option(
            names = "--events",
            paramLabel = "FILE",
            description =
                    "real machines' hourly event counts, as CSV with time,machine,log,source,id,level,count; for health")
    private Path events;

    @Option(
            names = "--trials",
            defaultValue = "1000",
            description =
                    "the trials for each figure of health; a quarter as many with events (default: ${DEFAULT-VALUE})")
    private int trials;

    @Option(
            names = "--gateway",
            description = "compare the rate of reports through the HTTPS gateway with the direct rate")
    private boolean gateway;

    @Option(names = "--night", description = "play a night with hosts instead of a month; for live")
    private boolean night;

    @Option(names = "--steps", description = "repeat each night with two steps; for live --night")
    private boolean steps;

    @Override
    public Integer call() {
        check("--kills", kills);
        check("--seconds", seconds);
        check("--runs", runs);
        check("--trials", trials);
        if (data != null && !what.equals("health")) {
            throw Failure.badInput("--data applies to bench health, not to bench " + what);
        }
        if (events != null && data == null) {
            throw Failure.badInput("--events applies to bench health, and needs --data too");
        }
        check("--threads", threads);
        if (night && !what.equals("live")) {
            throw Failure.badInput("--night applies to bench live, not to bench " + what);
        }
        if (steps && !night) {
            throw Failure.badInput("--steps applies only to bench live --night");
        }
        if (beside != null && !night && !List.of("commands", "waits", "idle").contains(what)) {
            throw Failure.badInput(
                    "--beside applies to bench commands, waits, idle and live --night, not to bench " + what);
        }
        if (!features.isEmpty() && !what.equals("waits")) {
            throw Failure.badInput("--features applies to bench waits, not to bench " + what);
        }
        if (gateway && (!what.equals("reports") || replicas != null)) {
            throw Failure.badInput("--gateway applies only to bench reports, without --replicas");
        }
        return switch (what) {
            case "commands" -> commands(Sizes.REHEARSAL.read(sizes == null ? COMMAND_SIZES : sizes));
            case "waits" -> waits(Sizes.TABLE.read(sizes == null ? List.of("16", "300", "3k") : sizes));
            case "native" -> nativeYear(Sizes.TABLE.read(sizes == null ? List.of("300") : sizes));
            case "rehearsal" -> rehearsal(Sizes.REHEARSAL.read(sizes == null ? REHEARSAL_SIZES : sizes));
            case "estate" -> estate(Sizes.ESTATE.read(sizes == null ? List.of("10k") : sizes));
            case "apply" -> apply(Sizes.ESTATE.read(sizes == null ? List.of("10k") : sizes));
            case "simulate" -> SimulateBench.run(Sizes.REHEARSAL.read(sizes == null ? List.of("4", "1k") : sizes));
            case "needs" -> needs(Sizes.ESTATE.read(sizes == null ? List.of("10k") : sizes));
            case "inventory" -> inventory(Sizes.INVENTORY.read(sizes == null ? INVENTORY_SIZES : sizes));
            case "import" -> ImportBench.run(name -> checkout(Home.current().checkout(), name)) ? 0 : 1;
            case "kernel" -> kernel(Sizes.KERNEL.read(sizes == null ? KERNEL_SIZES : sizes));
            case "jmh" -> new BenchmarkProcess(Home.current()).jmh();
            case "health" -> new BenchmarkProcess(Home.current()).health(data, events, trials, seed);
            case "idle" -> idle(Sizes.AGENTS.read(sizes == null ? List.of("2k", "11k") : sizes));
            case "live" -> night ? night() : month();
            case "start" -> start();
            case "failover" -> new BenchmarkProcess(Home.current()).failover();
            case "reports" -> reports(new BenchmarkProcess(Home.current()));
            case "monthly" ->
                new BenchmarkProcess(Home.current())
                        .monthlyReport(Sizes.REPORTS.read(sizes == null ? REPORT_SIZES : sizes));
            case "crashes" -> new BenchmarkProcess(Home.current()).crashes(seed, kills);
            case "slots" -> new BenchmarkProcess(Home.current()).slots(seconds);
            case "floods" -> new BenchmarkProcess(Home.current()).floods();
            default ->
                throw Failure.badInput(
                        ("'%s' is not a benchmark; choose from: commands, waits, native, rehearsal, apply, simulate, needs, inventory, import, kernel, jmh,"
                                        + " start, reports, crashes, failover, floods, slots, health, idle, live, monthly, months, estate")
                                .formatted(what));
        };
    }

    private static void check(String option, int number) {
        if (number < 1) {
            throw Failure.badInput("%s must be at least 1, not %d".formatted(option, number));
        }
    }

    private int reports(BenchmarkProcess process) {
        if (signals) {
            List<Integer> machines = Sizes.REPORTS.read(sizes == null ? List.of("10k") : sizes);
            if (machines.size() > 1 || replicas != null) {
                throw Failure.badInput("--signals takes one size and no --replicas");
            }
            return process.signals(machines.getFirst(), seconds);
        }
        return replicas == null
                ? process.reports(Sizes.REPORTS.read(sizes == null ? REPORT_SIZES : sizes), seconds, gateway)
                : process.replicas(replicas, seconds);
    }

    /// The other checkout gets only older agents, and as many fleets as 0.4.0 keeps up with.
    private int idle(List<Integer> agents) {
        BenchmarkProcess process = new BenchmarkProcess(Home.current());
        int own = process.idle(Home.current().checkout(), seed, 200, agents);
        return beside == null ? own : Math.max(own, process.idle(beside, seed, 12, List.of()));
    }

    private int month() {
        return new BenchmarkProcess(Home.current())
                .liveMonth(seed, Sizes.ESTATE.read(sizes == null ? List.of("10k") : sizes));
    }

    private int night() {
        List<Integer> machines = Sizes.ESTATE.read(sizes == null ? List.of("1k", "10k") : sizes);
        BenchmarkProcess process = new BenchmarkProcess(Home.current());
        int own = process.liveNight(Home.current().checkout(), steps, machines);
        return beside == null ? own : Math.max(own, process.liveNight(beside, false, machines));
    }

    private int commands(List<Integer> machines) {
        int comparedMax = Sizes.KERNEL.read("--beside-max", besideMax);
        Path root = Home.current().checkout();
        CommandBench bench = new CommandBench(runs, json, System.out);
        try (Checkout own = checkout(root, "own");
                Checkout other = beside == null ? null : checkout(beside, "other")) {
            List<Checkout> all = other == null ? List.of(own) : List.of(own, other);
            // not measured: the first command builds the checkout and prepares its home folder
            all.forEach(checkout -> checkout.run(Job.checkExample(root).arguments()));
            bench.measure(Job.checkExample(root), all);
            bench.measure(Job.rehearseExample(root), all);
            for (int size : machines) {
                withYear(size, Shape.CLUSTERS, job -> bench.measure(job, size <= comparedMax ? all : List.of(own)));
                if (Sizes.ESTATE.accepts(size)) {
                    Path file = GeneratedEstate.of(size, seed).write();
                    bench.measure(Job.rehearseEstate(size, file, seed), size <= comparedMax ? all : List.of(own));
                    bench.measure(Job.planMonth(size, file), List.of(own));
                }
            }
        }
        return bench.finish() ? 0 : 1;
    }

    private int waits(List<Integer> servers) {
        WaitBench bench = new WaitBench(UserWait.selected(features), runs, System.out);
        try (Checkout own = checkout(Home.current().checkout(), "own");
                Checkout other = beside == null ? null : checkout(beside, "other")) {
            return bench.run(servers, other == null ? List.of(own) : List.of(own, other)) ? 0 : 1;
        }
    }

    private int nativeYear(List<Integer> servers) {
        Path root = Home.current().checkout();
        Function<String, Checkout> packaged =
                kind -> new Checkout(root, scratch(kind), Map.of(Setting.HOTFLEET_PACKAGE.name(), kind));
        return new NativeYearBench(root, packaged, runs, System.out).run(servers) ? 0 : 1;
    }

    private int estate(List<Integer> machines) {
        if (machines.size() > 1) {
            throw Failure.badInput("bench estate takes one size");
        }
        int size = machines.getFirst();
        System.out.println((virtual ? GeneratedEstate.virtual(size, seed) : GeneratedEstate.of(size, seed)).json());
        return 0;
    }

    private int kernel(List<Integer> machines) {
        Path root = Home.current().checkout();
        boolean right;
        try (Checkout own = checkout(root, "own")) {
            own.run(Job.checkExample(root).arguments());
            KernelBench bench = new KernelBench(own, threads, json, System.out);
            machines.forEach(size -> withYear(size, Shape.STAND_ALONE, job -> bench.measure(size, job)));
            right = bench.finish(seed);
        }
        int promised = json || alone ? 0 : new PromisesBench(Home.current()).run();
        return right ? promised : 1;
    }

    private int needs(List<Integer> servers) {
        try (Checkout own = checkout(Home.current().checkout(), "own")) {
            return new NeedsBench(own, runs).run(servers) ? 0 : 1;
        }
    }

    private static Checkout checkout(Path root, String name) {
        return new Checkout(root, scratch(name));
    }

    private static Path scratch(String name) {
        String folder = "bench-%d-%s".formatted(ProcessHandle.current().pid(), name);
        return Home.current().prepare().folder().resolve(folder);
    }

    private void withYear(int machines, Shape shape, Consumer<Job> work) {
        GeneratedFleet fleet = new GeneratedFleet(machines, shape);
        Path file = fleet.write();
        file.toFile().deleteOnExit();
        work.accept(Job.rehearseYear(fleet, file, seed));
    }

    private static int rehearsal(List<Integer> sizes) {
        List<GeneratedFleet> fleets = new ArrayList<>();
        for (int machines : sizes) {
            for (Shape shape : Shape.values()) {
                fleets.add(new GeneratedFleet(machines, shape));
            }
        }
        return RunningStack.use(false, lease -> {
            RehearsalBench bench = new RehearsalBench(lease);
            System.out.println(RehearsalBench.HEADER);
            boolean right = true;
            for (GeneratedFleet fleet : fleets) {
                RehearsalBench.Row row = bench.run(fleet);
                System.out.println(row.shown());
                right &= row.right();
            }
            return right ? 0 : 1;
        });
    }

    private int apply(List<Integer> sizes) {
        return RunningStack.use(false, lease -> {
            ApplyBench bench = new ApplyBench(lease, Home.current());
            System.out.println(ApplyBench.HEADER);
            boolean right = true;
            for (int machines : sizes) {
                right &= bench.run(GeneratedEstate.of(machines, seed));
            }
            return right ? 0 : 1;
        });
    }

    private static int inventory(List<Integer> sizes) {
        return RunningStack.use(false, lease -> {
            InventoryBench bench = new InventoryBench(lease);
            System.out.println(InventoryBench.HEADER);
            boolean right = true;
            for (int machines : sizes) {
                right &= bench.run(machines);
            }
            return right ? 0 : 1;
        });
    }

    private int start() {
        return RunningStack.use(false, lease -> {
            StartBench bench = new StartBench(lease, Home.current());
            System.out.println(StartBench.HEADER);
            boolean right = true;
            for (Service service : Service.keepingData()) {
                StartBench.Row row = bench.run(service, runs);
                System.out.println(row.shown());
                right &= row.right();
            }
            return right ? 0 : 1;
        });
    }
}
