package io.hotfleet.cli.command;

import io.hotfleet.cli.connection.Connection;
import io.hotfleet.cli.connection.ConnectionOptions;
import io.hotfleet.cli.output.DetailsOption;
import io.hotfleet.cli.output.OutputFile;
import io.hotfleet.cli.vendor.DeployedVendorData;
import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.client.InputFile;
import io.hotfleet.stack.client.Simulator;
import io.hotfleet.stack.supervisor.RunningStack;
import io.hotfleet.stack.terminal.Messages;
import java.io.InputStream;
import java.time.YearMonth;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@NullMarked
@Command(
        name = "apply",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Create or update a live fleet from its files.",
        footer = {
            "",
            "A new fleet starts paused. Applying again changes only what differs, keeps what the machines have"
                    + " reported, and never resumes a fleet. After a failure, run the same command again.",
            "",
            "Example: hotfleet apply --simulate examples/fabrikam.yaml"
        })
final class ApplyCommand implements Callable<Integer> {
    /// The default limit of a request to patch-service. node-simulator takes larger uploads.
    private static final long PATCH_BYTES_MAX = 16L * 1024 * 1024;
    /// An allowance for each file's headers and the form's other fields.
    private static final long PART_BYTES = 1_024;
    private static final int SERVER_ERROR = 500;

    @Parameters(
            paramLabel = "FLEET",
            arity = "1..*",
            description = "files or folders that describe the fleet; later ones take precedence; - for standard input")
    private List<String> files = List.of();

    @Option(names = "--dry-run", description = "print the difference and what would happen next; change nothing")
    private boolean dryRun;

    @Option(names = "--prune", description = "remove the machines, clusters and groups that the files do not list")
    private boolean prune;

    @Option(
            names = "--keep-edit",
            paramLabel = "CONFLICT",
            description =
                    "keep a change made in the console or the API that the files would revert, such as ring:APP01; --dry-run lists them")
    private List<String> keepEdits = List.of();

    @Option(
            names = "--hotpatching",
            paramLabel = "yes|no",
            description = "whether hotpatching is enabled in Azure for the servers whose files do not say")
    private @Nullable String hotpatching;

    @Option(names = "--any-time", description = "accept machines without a maintenance window")
    private boolean anyTime;

    @Option(names = "--fleet", paramLabel = "NAME", description = "the fleet's name, in place of the one in the files")
    private @Nullable String name;

    @Option(names = "--seed", paramLabel = "N", description = "the seed of the rehearsal, which assigns the rings (1)")
    private @Nullable Long seed;

    @Option(names = "--simulate", description = "attach simulated nodes in place of real machines")
    private boolean simulate;

    @Option(
            names = "--from",
            paramLabel = "MONTH",
            converter = MonthConverter.class,
            description = "with --simulate: the first month (by default the one after the installed update)")
    private @Nullable YearMonth from;

    @Option(
            names = "--faulty",
            paramLabel = "KB",
            description = "with --simulate: an update that crashes the nodes, or KB:FAULT@ROLE+DELAY as for rehearse")
    private List<String> faulty = List.of();

    @Option(
            names = "--model",
            paramLabel = "MODEL",
            description =
                    "with --simulate: fold-in, in which a restart writes a hotpatch into the files, or reapply (the default), in which each boot applies it again")
    private @Nullable String model;

    @Option(
            names = "--releases",
            paramLabel = "FILE",
            description = "with --simulate: additional releases, in the catalogue's JSON format")
    private @Nullable String releases;

    @Option(names = "--json", description = "print the result as JSON")
    private boolean json;

    @Mixin
    private DetailsOption details = new DetailsOption();

    @Mixin
    private ColumnOption columns = new ColumnOption();

    @Mixin
    private GroupOptions groups = new GroupOptions();

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        if (!simulate && (from != null || releases != null || model != null || !faulty.isEmpty())) {
            throw Failure.badInput("--from, --model, --faulty and --releases require --simulate");
        }
        List<UpdateFault> faults = faulty.stream()
                .map(fault -> UpdateFault.parse("--faulty", fault))
                .distinct()
                .toList();
        List<InputFile> inputs = columns.files(files, SetupOptions.answer(hotpatching), groups.choices());
        InputFile overlay = releases == null ? null : InputFile.of(releases);
        Map<String, @Nullable Object> fields = new LinkedHashMap<>(
                Map.of("dryRun", dryRun, "prune", prune, "anyTime", anyTime, "simulate", simulate, "faulty", faulty));
        fields.put("fleet", name);
        fields.put("keepEdits", keepEdits);
        fields.put("seed", seed);
        fields.put("from", from);
        fields.put("model", model);
        if (connection.isLocal() && !dryRun) {
            RunningStack.endQuickStart();
        }
        try (Connection services = connection.open()) {
            Function<Service, InputStream> apply = service -> {
                services.awaitStart(EnumSet.of(service));
                try {
                    return new Simulator(services.client(service))
                            .apply(inputs, fields, overlay, json ? "application/json" : "text/plain");
                } catch (Failure e) {
                    if (!dryRun && (e.isUnanswered() || e.status() >= SERVER_ERROR)) {
                        Messages.print(
                                "it is unknown whether the fleet was changed; --dry-run shows what is left, and applying again is safe");
                    }
                    throw e;
                }
            };
            services.awaitStart();
            new DeployedVendorData(services::client).warnIfOutOfDate();
            boolean needsSimulator =
                    simulate || (services.has(Service.SIMULATOR) && (!services.has(Service.PATCH) || isLarge(inputs)));
            (json ? OutputFile.of("-") : details.text())
                    .write(apply.apply(needsSimulator ? Service.SIMULATOR : Service.PATCH));
        }
        if (!json && !dryRun) {
            faults.forEach(fault -> System.out.println(confirmation(fault)));
        }
        return 0;
    }

    private static String confirmation(UpdateFault fault) {
        return "Simulated fault: %s, %d min after a machine%s installs %s."
                .formatted(
                        fault.kind().word(),
                        fault.delay().toMinutes(),
                        fault.role() == null ? "" : " with the role " + fault.role(),
                        fault.kb());
    }

    private static boolean isLarge(List<InputFile> inputs) {
        return inputs.stream()
                        .mapToLong(file -> file.path().toFile().length() + PART_BYTES)
                        .sum()
                > PATCH_BYTES_MAX;
    }
}
