package io.hotfleet.cli.command;

import io.hotfleet.cli.output.DetailsOption;
import io.hotfleet.cli.output.OutputFile;
import io.hotfleet.cli.vendor.LocalVendorData;
import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.ShellCommand;
import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.diagnostic.Severity;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Pace;
import io.hotfleet.domain.fleet.ScheduleText;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.setup.FleetText;
import io.hotfleet.rehearsal.setup.FleetSetup;
import io.hotfleet.rehearsal.setup.GroupOrder;
import io.hotfleet.rehearsal.setup.ServiceAnswers;
import io.hotfleet.report.section.WarningDigest;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.terminal.Messages;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `init --from`.
@NullMarked
final class SetupOptions {
    @Option(
            names = "--from",
            paramLabel = "FILES",
            arity = "1..*",
            required = true,
            description = "your tables and exports; write a file to apply beside them, without example servers")
    private List<String> files = List.of();

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            required = true,
            description = "the time zone of the windows, such as Europe/Berlin")
    private String zone = "";

    @Option(names = "--fleet", paramLabel = "NAME", description = "the fleet's name (default: my-fleet)")
    private String fleet = "my-fleet";

    @Option(
            names = "--test",
            paramLabel = "NAME",
            split = ",",
            description = "names or patterns of the test servers, in place of a column of patch groups")
    private List<String> test = List.of();

    @Option(
            names = "--rings",
            paramLabel = "GROUP",
            split = ",",
            description =
                    "a ring for each patch group, in this order (default: test groups first, then by their windows and numbers)")
    private List<String> rings = List.of();

    @Option(
            names = "--group-order",
            paramLabel = "GROUP",
            split = ",",
            description =
                    "the order of the patch groups; in the suggested order, those that would delay each other share a ring")
    private List<String> groupOrder = List.of();

    @Option(
            names = "--window",
            paramLabel = "SCHEDULE",
            description = "for machines without a window, such as \"saturday 22:00-04:00\"")
    private @Nullable String window;

    @Option(names = "--test-window", paramLabel = "SCHEDULE", description = "the same for those of the first ring")
    private @Nullable String testWindow;

    @Option(names = "--approval", description = "make each rollout wait until an operator approves it")
    private boolean approval;

    @Option(
            names = "--leave-out-doubtful",
            description = "leave out every row that cannot be read, instead of stopping")
    private boolean leaveOutDoubtful;

    @Option(
            names = "--accept-proposals",
            description = "give the proposed answer to each question, and list what is assumed")
    private boolean acceptProposals;

    @Option(
            names = "--hotpatching",
            paramLabel = "yes|no",
            description = "whether hotpatching is enabled in Azure for these servers")
    private @Nullable String hotpatching;

    @Option(
            names = "--witness",
            paramLabel = "CLUSTER=KIND",
            description = "a cluster's witness: cloud, disk, none or file-share:SERVER")
    private List<String> witnesses = List.of();

    @Option(
            names = "--keep-apart",
            paramLabel = "ROLE",
            split = ",",
            description = "restart the servers with this role one at a time")
    private List<String> rolesApart = List.of();

    /// The notes that only confirm or explain the result, or that one line summarises.
    private static final List<SetupText> DETAILS = List.of(
            SetupText.PILOTS_ARE, SetupText.SCHEDULE_KEPT, SetupText.OWN_RINGS_COST, SetupText.ROLE_RESTARTS_TOGETHER);

    private static final int DOUBTS_SHOWN_MAX = 5;
    private static final int DOUBTS_LOGGED_MAX = 20;

    private final Set<String> printed = new HashSet<>();

    /// Whether to print only the result, and what can do harm.
    private boolean folded;

    void write(OutputFile output, String name, ColumnOption columns, Pace pace, DetailsOption details) {
        folded = details.foldsMessages();
        SetupProposal proposal = propose(columns, pace, List.of());
        if (leaveOutDoubtful && !proposal.doubts().isEmpty()) {
            proposal = propose(
                    columns,
                    pace,
                    proposal.doubts().stream()
                            .map(row -> TableChoices.LEAVE_OUT + row.choice())
                            .toList());
        }
        if (!proposal.doubts().isEmpty()) {
            printDoubts(proposal, details.isRequested());
            if (!proposal.withoutEdition().isEmpty()) {
                Messages.print(SetupText.EDITION_2022_OPEN.of() + ": " + ChangeWords.names(proposal.withoutEdition()));
            }
            if (proposal.questions().stream()
                    .anyMatch(question -> !question.proposed().isEmpty())) {
                Messages.print(
                        "answering the questions above may settle these rows; --accept-proposals gives the proposed answers");
            }
            throw Failure.badInput(
                    "%d %s cannot be used; correct the table, or leave rows out with --leave-out machine=NAME or --leave-out-doubtful"
                            .formatted(
                                    proposal.doubts().size(), proposal.doubts().size() == 1 ? "row" : "rows"));
        }
        if (proposal.fleetFile() == null) {
            throw Failure.badInput(Objects.toString(
                    proposal.problem(), "--from takes tables and exports, but one of the files is a fleet file"));
        }
        String command = ShellCommand.local()
                .line(Stream.of(
                                Stream.of("hotfleet", "apply", "--dry-run"),
                                Stream.of(output.standardOutput() ? "FILE" : ShellCommand.file(name)),
                                files.stream().map(ShellCommand::file))
                        .flatMap(words -> words)
                        .toList());
        FleetText heading = new FleetText();
        heading.comment(command);
        output.write(new ByteArrayInputStream((heading + proposal.fleetFile()).getBytes(StandardCharsets.UTF_8)));
        if (!proposal.groups().isEmpty()) {
            Messages.print(proposal.groups().stream()
                    .map(group -> "%s (%d)".formatted(group.name(), group.machines()))
                    .collect(Collectors.joining(", then ", "patch groups: ", "; --rings changes the order")));
        } else if (proposal.notes().stream().anyMatch(note -> note.is(SetupText.PILOTS_BY_WINDOW))) {
            Messages.print(
                    "the windows decide which servers are the pilots; to choose them, add --test NAMES, or --column ring=HEADING for a column such as Environment");
        } else if (test.isEmpty()) {
            Messages.print(
                    "warning: no test server is named, so production servers may get an update first; add --test NAMES, or --column ring=HEADING for a column such as Environment");
        }
        warnings(proposal).forEach(Messages::print);
        if (proposal.controllers().isEmpty()) {
            Messages.print("found no two domain controllers; if you have some, list them under neverTogether");
        } else if (!folded) {
            Messages.print("domain controllers kept apart: " + ChangeWords.names(proposal.controllers()));
        }
        for (String text : folded ? List.<String>of() : proposal.windows()) {
            MaintenanceWindow schedule = Window.parse(text).resolve();
            Messages.print(
                    text + ". " + ChangeWords.openings(schedule, Instant.now()).text(Locale.ENGLISH, schedule.zone()));
        }
        if (hotpatching == null) {
            Messages.print(
                    folded
                            ? "unless your files say so, add --hotpatching yes or no; otherwise hotpatch months bring no update"
                            : "unless your files say whether hotpatching is enabled in Azure, run init again with --hotpatching yes or no; a server for which that is unknown gets no update in hotpatch months");
        }
        if (!proposal.withoutWitness().isEmpty()) {
            Messages.print("the witness of %s is unknown; add --witness %s=cloud, disk, none or file-share:SERVER"
                    .formatted(
                            ChangeWords.names(proposal.withoutWitness()),
                            proposal.withoutWitness().getFirst()));
        }
        if (folded && !proposal.rolesTogether().isEmpty()) {
            Messages.print("each of these roles restarts all at once, unless you add --keep-apart ROLE: "
                    + ChangeWords.names(proposal.rolesTogether()));
        }
        ZoneId local = ZoneId.of(ScheduleText.zone(zone));
        proposal.notes().stream()
                .filter(note -> !folded || DETAILS.stream().noneMatch(note::is))
                .forEach(note -> Messages.print(note.text(Locale.ENGLISH, local)));
        // The prompt pace restarts pilots outside the windows of the tables.
        PaceLines.print(
                proposal.paces().stream()
                        .filter(option -> !folded || (pace == Pace.PROMPT && option.pace() == pace))
                        .toList(),
                pace);
        if (folded) {
            Messages.print("--all --force adds details and paces");
        }
        if (!proposal.questions().isEmpty()) {
            Messages.print(
                    "warning: the questions above are open; run init again with --force, and with their options or --accept-proposals");
        }
        Messages.print(
                "machines: %d; these files also suit rehearse --next, stress and plan".formatted(proposal.machines()));
        Messages.print((output.standardOutput() ? "" : "wrote " + name + "; ") + "next, run: " + command);
    }

    /// Only the first rows are printed, so that the question which may settle them stays in view.
    private void printDoubts(SetupProposal proposal, boolean all) {
        int usualLimit = folded ? DOUBTS_SHOWN_MAX : DOUBTS_LOGGED_MAX;
        int limit = all ? proposal.doubts().size() : usualLimit;
        List<SetupProposal.Omission> unreadable =
                proposal.doubts().stream().filter(row -> !row.lacksProduct()).toList();
        int shown = Math.min(limit, unreadable.size());
        unreadable.subList(0, shown).forEach(row -> Messages.print(String.valueOf(row.doubt())));
        if (shown < unreadable.size()) {
            Messages.print("and %d more, which --all lists".formatted(unreadable.size() - shown));
        }
        List<String> withoutSystem = proposal.doubts().stream()
                .filter(row -> row.lacksProduct() && !row.lacksEdition())
                .map(SetupProposal.Omission::subject)
                .toList();
        if (!withoutSystem.isEmpty()) {
            Messages.print(
                    "no column shows the Windows version of %s; add a column OS with cells such as \"Windows Server 2025\", or pass an export of Active Directory or RVTools as well"
                            .formatted(ChangeWords.names(withoutSystem, limit)));
        }
    }

    private Stream<String> warnings(SetupProposal proposal) {
        List<Diagnostic> all = proposal.diagnostics().stream()
                .filter(warning -> warning.code() != DiagnosticCode.COLUMN_QUESTION)
                .toList();
        return folded
                ? WarningDigest.harmful(all).stream().map(line -> "warning: " + line)
                : all.stream()
                        .map(warning -> (warning.severity() == Severity.INFO ? "" : "warning: ") + warning.message());
    }

    /// Prints a question before anything that may follow from it, and returns whether its proposed answer is given.
    private boolean ask(ColumnQuestion question) {
        boolean accepted = acceptProposals && !question.proposed().isEmpty();
        if (printed.add(question.key() + question.yes())) {
            String text = accepted && folded
                    ? assumed(question)
                    : question.withOptions().toString();
            Messages.print((accepted ? "answered as proposed: " : "question: ") + text);
        }
        return accepted;
    }

    private static String assumed(ColumnQuestion question) {
        String choices = String.join(", ", question.proposed());
        return switch (question.topic()) {
            case EDITION -> "Server 2022 is not Azure Edition on " + question.example();
            case SUGGESTED_SYSTEM -> "the export shows the installed system of " + question.example();
            case WINDOW, OTHER_HOURS, ZONE -> choices + ", for example " + question.example();
            default -> choices;
        };
    }

    static @Nullable HotpatchAnswer answer(@Nullable String hotpatching) {
        if (hotpatching != null && !hotpatching.matches("(?i)yes|no")) {
            throw Failure.badInput("--hotpatching must be yes or no");
        }
        return hotpatching == null ? null : HotpatchAnswer.valueOf(hotpatching.toUpperCase(Locale.ROOT));
    }

    private SetupProposal propose(ColumnOption columns, Pace pace, List<String> more) {
        VendorData vendor = LocalVendorData.current();
        List<Source> sources = LocalFiles.sources(columns.files(files)).stream()
                .map(file -> file.with(more))
                .toList();
        try {
            return new FleetSetup(
                            fleet,
                            zone,
                            test,
                            GroupOrder.of(rings, groupOrder),
                            window,
                            testWindow,
                            approval,
                            answer(hotpatching),
                            pace,
                            new ServiceAnswers(witnesses, rolesApart))
                    .propose(
                            sources,
                            new FleetSetup.Context(vendor, Instant.now(), name -> Optional.empty()),
                            this::ask);
        } catch (InvalidInput e) {
            InvalidInput.Violation first = e.violations().getFirst();
            throw Failure.badInput(
                    first.where().replace("/", "--").replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT) + " "
                            + first.detail());
        } catch (FleetInvalid e) {
            throw Failure.badInput(String.valueOf(e.getMessage()));
        }
    }
}
