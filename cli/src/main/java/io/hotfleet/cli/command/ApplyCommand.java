package io.hotfleet.cli.command;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.cli.connection.Connection;
import io.hotfleet.cli.connection.ConnectionOptions;
import io.hotfleet.cli.live.Terminal;
import io.hotfleet.cli.output.DetailsOption;
import io.hotfleet.cli.output.OutputFile;
import io.hotfleet.cli.vendor.DeployedVendorData;
import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.report.section.Fold;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.client.InputFile;
import io.hotfleet.stack.client.Simulator;
import io.hotfleet.stack.supervisor.RunningStack;
import io.hotfleet.stack.terminal.Messages;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.YearMonth;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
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
                    + " reported and what was edited elsewhere, and never resumes a fleet. It asks before a loss. After a"
                    + " failure, run the same command again.",
            "",
            "Example: hotfleet apply --simulate examples/fabrikam.yaml"
        })
final class ApplyCommand implements Callable<Integer> {
    /// The default limit of a request to patch-service. node-simulator takes larger uploads.
    private static final long PATCH_BYTES_MAX = 16L * 1024 * 1024;
    /// An allowance for each file's headers and the form's other fields.
    private static final long PART_BYTES = 1_024;
    private static final int SERVER_ERROR = 500;
    private static final int CONFIRMATION_REQUIRED = 428;
    private static final String JSON = "application/json";
    private static final String TEXT = "text/plain";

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
                    "keep a change made in the console or the API although the files have changed, such as ring:APP01, or all; --dry-run lists them")
    private List<String> keepEdits = List.of();

    @Option(
            names = "--overwrite-edit",
            paramLabel = "CONFLICT",
            description =
                    "take the value of the files in place of such a change, although they have not changed; or all")
    private List<String> overwriteEdits = List.of();

    @Option(
            names = "--renamed",
            paramLabel = "OLD=NEW",
            description = "give the machine NEW the groups, holds and edits of OLD")
    private List<String> renamed = List.of();

    @Option(
            names = {"-y", "--yes"},
            description = "do not ask before a machine, a protection or an edit is lost")
    private boolean yes;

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
        fields.put("overwriteEdits", overwriteEdits);
        fields.put("renamed", renamed);
        fields.put("yes", yes);
        fields.put("seed", seed);
        fields.put("from", from);
        fields.put("model", model);
        if (connection.isLocal() && !dryRun) {
            RunningStack.endQuickStart();
        }
        try (Connection services = connection.open()) {
            services.awaitStart();
            new DeployedVendorData(services::client).warnIfOutOfDate();
            boolean needsSimulator =
                    simulate || (services.has(Service.SIMULATOR) && (!services.has(Service.PATCH) || isLarge(inputs)));
            Service service = needsSimulator ? Service.SIMULATOR : Service.PATCH;
            services.awaitStart(EnumSet.of(service));
            Simulator client = new Simulator(services.client(service));
            InputStream result = applyAfterAsking(fields, (sent, type) -> client.apply(inputs, sent, overlay, type));
            (json ? OutputFile.of("-") : details.text()).write(result);
        }
        if (!json && !dryRun) {
            faults.forEach(fault -> System.out.println(confirmation(fault)));
        }
        return 0;
    }

    /// Sends the files with these fields, and returns the response in this media type.
    private interface Request {
        InputStream send(Map<String, @Nullable Object> fields, String mediaType);
    }

    private InputStream applyAfterAsking(Map<String, @Nullable Object> fields, Request request) {
        try {
            return apply(fields, request);
        } catch (Failure e) {
            if (e.status() != CONFIRMATION_REQUIRED || !Messages.onTerminal()) {
                throw e;
            }
        }
        Map<String, @Nullable Object> preview = new LinkedHashMap<>(fields);
        preview.put("dryRun", true);
        // It is read before the text, so that a change in between is refused instead of being applied unseen.
        String fingerprint;
        try (InputStream result = request.send(preview, JSON);
                InputStream text = request.send(preview, TEXT)) {
            fingerprint = new ObjectMapper()
                    .readTree(result)
                    .at("/review/fingerprint")
                    .asText();
            String shown = new String(text.readAllBytes(), StandardCharsets.UTF_8);
            shown.lines().takeWhile(line -> !line.equals(Fold.line())).forEach(System.err::println);
        } catch (IOException e) {
            throw Failure.of("cannot read the preview; nothing was changed", e);
        }
        Terminal.confirm(false, "This applies the changes above.");
        Map<String, @Nullable Object> confirmed = new LinkedHashMap<>(fields);
        confirmed.put("fingerprint", fingerprint);
        return apply(confirmed, request);
    }

    private InputStream apply(Map<String, @Nullable Object> fields, Request request) {
        try {
            return request.send(fields, json ? JSON : TEXT);
        } catch (Failure e) {
            if (!dryRun && (e.isUnanswered() || e.status() >= SERVER_ERROR)) {
                Messages.print(
                        "it is unknown whether the fleet was changed; --dry-run shows what is left, and applying again is safe");
            }
            throw e;
        }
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
