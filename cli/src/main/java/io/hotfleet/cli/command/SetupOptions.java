package io.hotfleet.cli.command;

import io.hotfleet.cli.output.DetailsOption;
import io.hotfleet.cli.output.OutputFile;
import io.hotfleet.cli.vendor.LocalVendorData;
import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.ShellCommand;
import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.apply.GroupProposal;
import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.diagnostic.Severity;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Pace;
import io.hotfleet.domain.fleet.ScheduleText;
import io.hotfleet.domain.fleet.TableAnswers;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.grid.KeptFile;
import io.hotfleet.inventory.mapping.Column;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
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
            description =
                    "give the proposed answer to each question, add the proposed groups, and list what is assumed")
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
    private static final List<SetupText> DETAILS =
            List.of(SetupText.PILOTS_ARE, SetupText.SCHEDULE_KEPT, SetupText.OWN_RINGS_COST);

    private static final String HAS_FLEET_FILE =
            "--from takes tables and exports, but one of the files is a fleet file";
    private static final int GROUPS_SHOWN_MAX = 20;
    private static final int DOUBTS_SHOWN_MAX = 5;
    private static final int DOUBTS_LOGGED_MAX = 20;

    private static final String CORRECTIONS =
            "to correct the mapping, add --column MEANING=HEADING, --value 'HEADING: CELL=MEANING' or --header-row ROW; the meanings of columns include name, product, window, ring, environment, state, cluster, runsOn and ignore";

    /// Whether to print only the result, and what can do harm.
    private boolean folded;

    private List<String> groupAnswers = List.of();

    /// The files of all readings, so that each is opened once.
    private List<Source> opened = List.of();

    /// @param arguments of the command, to repeat them with further options
    void write(
            OutputFile output,
            String name,
            ColumnOption columns,
            List<String> groupAnswers,
            Pace pace,
            DetailsOption details,
            List<String> arguments) {
        folded = details.foldsMessages();
        this.groupAnswers = groupAnswers;
        SetupProposal proposal = propose(columns, pace, acceptProposals);
        int usualLimit = folded ? DOUBTS_SHOWN_MAX : DOUBTS_LOGGED_MAX;
        int rowsMax = details.isRequested() ? Integer.MAX_VALUE : usualLimit;
        if (proposal.fleetFile() == null) {
            SetupProposal guessed = hasProposals(proposal) ? propose(columns, pace, true) : proposal;
            Optional<ColumnQuestion> tie = guessed.questions().stream()
                    .filter(SetupOptions::isAboutTiedNames)
                    .findFirst();
            if (tie.isPresent()) {
                throw refusalOfTie(
                        guessed,
                        tie.get(),
                        answer -> next(propose(columns, pace, true, answer), columns, pace, answer, rowsMax),
                        arguments);
            }
            Optional<ColumnQuestion> codes = guessed.questions().stream()
                    .filter(SetupOptions::isAboutCodes)
                    .findFirst();
            // Only a column that is read as windows shows which of its cells need an answer.
            List<String> mapped = codes.stream()
                    .map(question -> TableAnswers.column(question.headings().getFirst(), Column.Other.WINDOW.label()))
                    .toList();
            SetupProposal refused = codes.isEmpty() ? guessed : propose(columns, pace, true, mapped);
            throw refusal(refused, next(refused, columns, pace, mapped, rowsMax), codes, mapped, arguments);
        }
        OpenPoints open = new OpenPoints(proposal, true, rowsMax);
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
        printMapping(proposal, open.lines());
        warnings(proposal).forEach(Messages::print);
        if (!proposal.groups().isEmpty()) {
            Messages.print(proposal.groups().stream()
                    .map(group -> "%s (%d)".formatted(group.name(), group.machines()))
                    .collect(Collectors.joining(", then ", "patch groups: ", "; --rings changes the order")));
        } else if (proposal.notes().stream().anyMatch(note -> note.is(SetupText.PILOTS_BY_WINDOW))) {
            Messages.print(
                    "the windows decide which servers are the pilots; to choose them, add --test NAMES, or --column environment=HEADING");
        } else if (test.isEmpty()) {
            Messages.print(
                    "warning: no test server is named, so production servers may get an update first; add --test NAMES, or --column environment=HEADING");
        }
        if (proposal.controllers().isEmpty()) {
            Messages.print("found no two controllers of one domain; if you have some, list them under neverTogether");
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
                            ? "unless your files say so, add --hotpatching yes or no; otherwise a server may restart every month"
                            : "unless your files say whether hotpatching is enabled in Azure, run init again with --hotpatching yes or no; a server for which that is unknown gets what its update source offers, and may restart every month");
        }
        if (!proposal.withoutWitness().isEmpty()) {
            Messages.print("the witness of %s is unknown; add --witness %s=cloud, disk, none or file-share:SERVER"
                    .formatted(
                            ChangeWords.names(proposal.withoutWitness()),
                            proposal.withoutWitness().getFirst()));
        }
        printGroups(proposal.proposedGroups(), details.isRequested() ? Integer.MAX_VALUE : GROUPS_SHOWN_MAX);
        ZoneId local = ZoneId.of(ScheduleText.zone(zone));
        proposal.notes().stream()
                .filter(note -> !folded || (DETAILS.stream().noneMatch(note::is) && !LateServerNotes.contains(note)))
                .forEach(note -> Messages.print(note.text(Locale.ENGLISH, local)));
        if (folded) {
            LateServerNotes.line(proposal.notes()).ifPresent(Messages::print);
        }
        // The prompt pace restarts pilots outside the windows of the tables.
        PaceLines.print(
                proposal.paces().stream()
                        .filter(option -> !folded || (pace == Pace.PROMPT && option.pace() == pace))
                        .toList(),
                pace);
        Messages.print(
                folded
                        ? "to correct it, add --column MEANING=HEADING (such as name, cluster, runsOn, ring) or --value 'HEADING: CELL=leave-out'; --all --force adds details"
                        : CORRECTIONS);
        if (hasProposals(proposal)) {
            Messages.print("warning: the questions above are open; to give the proposed answers, run: "
                    + again(arguments, List.of(output.standardOutput() ? "" : "--force", "--accept-proposals")));
        }
        if (!hasProposals(proposal) && !proposal.questions().isEmpty()) {
            Messages.print("warning: the questions above are open; run init again with --force and their options");
        }
        Messages.print("machines: " + proposal.machines()
                + (folded ? "" : "; these files also suit rehearse, stress and plan"));
        Messages.print((output.standardOutput() ? "" : "wrote " + name + "; ") + "next, run: " + command);
    }

    private static void printGroups(List<GroupProposal> groups, int most) {
        if (groups.isEmpty()) {
            return;
        }
        Messages.print(
                "proposed groups take turns, and possible ones do not; to change that, add --decline-group NAME or --accept-group NAME");
        Messages.printTable(groups.stream()
                .limit(most)
                .map(group -> "  " + MappingLines.oneLine(group.line()))
                .toList());
        if (groups.size() > most) {
            Messages.print("--all lists %d more groups".formatted(groups.size() - most));
        }
    }

    /// Whether one column seems to give the windows, but in words or codes that cannot be read.
    private static boolean isAboutCodes(ColumnQuestion question) {
        return question.topic() == ColumnQuestion.Topic.WINDOW
                && question.proposed().isEmpty()
                && question.yes().isEmpty()
                && question.headings().size() == 1;
    }

    private static boolean isAboutTiedNames(ColumnQuestion question) {
        return question.topic() == ColumnQuestion.Topic.NAME
                && question.proposed().isEmpty();
    }

    /// Gives a whole command for each column that may have the names, because they can lack different answers.
    private Failure refusalOfTie(
            SetupProposal proposal,
            ColumnQuestion tie,
            Function<List<String>, NextCommand> answered,
            List<String> arguments) {
        Messages.printTable(MappingLines.of(proposal.mapping(), folded));
        Messages.print(MappingLines.oneLine("question: " + tie.withOptions()));
        for (List<String> answer : List.of(tie.yes(), tie.no())) {
            NextCommand open = answered.apply(answer);
            String chosen = TableAnswers.options(answer);
            open.lines().forEach(line -> Messages.print(MappingLines.oneLine("with " + chosen + ": " + line)));
            List<String> options = new ArrayList<>(List.of("--accept-proposals", chosen));
            options.addAll(open.options());
            String advice = open.succeeds()
                    ? open.legend() + " run: " + again(arguments, options)
                    : ", correct the table, and add " + chosen;
            Messages.print(MappingLines.oneLine((answer.equals(tie.yes()) ? "if yes" : "if no") + advice));
        }
        return Failure.badInput("no file was written: two columns may have the names; run one of the commands above");
    }

    private static boolean hasProposals(SetupProposal proposal) {
        return proposal.questions().stream()
                .anyMatch(question -> !question.proposed().isEmpty());
    }

    private void printMapping(SetupProposal proposal, List<String> openPoints) {
        Messages.printTable(MappingLines.of(proposal.mapping(), folded));
        proposal.mapping()
                .guesses()
                .forEach(guess -> Messages.print(
                        MappingLines.oneLine("guess: " + (folded ? GuessLines.of(guess) : guess.withOptions()))));
        GuessLines.aboutOpenVersions(proposal.mapping()).ifPresent(Messages::print);
        GuessLines.aboutClients(proposal.mapping()).forEach(line -> Messages.print(MappingLines.oneLine(line)));
        openPoints.forEach(line -> Messages.print(MappingLines.oneLine(line)));
    }

    /// Reports at once everything that keeps the tables from becoming a fleet.
    ///
    /// @param proposal with the proposed answers, because they decide what else is missing
    /// @param codes the question that `mapped` has answered
    private Failure refusal(
            SetupProposal proposal,
            NextCommand open,
            Optional<ColumnQuestion> codes,
            List<String> mapped,
            List<String> arguments) {
        List<String> options = new ArrayList<>(open.options());
        options.addAll(0, mapped.stream().map(TableAnswers::option).toList());
        if (!acceptProposals && open.guesses()) {
            options.addFirst("--accept-proposals");
        }
        if (proposal.mapping().tables().isEmpty()
                && options.isEmpty()
                && open.lines().isEmpty()) {
            return Failure.badInput(Objects.toString(proposal.problem(), HAS_FLEET_FILE));
        }
        printMapping(proposal, open.lines());
        codes.ifPresent(question -> Messages.print(
                MappingLines.oneLine("if \"%s\" does not limit restarts, add %s in place of its other options"
                        .formatted(question.headings().getFirst(), TableAnswers.options(question.no())))));
        int rows = proposal.doubts().size();
        String cause;
        if (rows > 0) {
            cause = "%d %s cannot be used".formatted(rows, rows == 1 ? "row" : "rows");
        } else if (proposal.namedFleet() != null) {
            cause = HAS_FLEET_FILE;
        } else {
            cause = Objects.toString(proposal.problem(), "the points above need an answer");
        }
        Messages.print(CORRECTIONS);
        if (options.isEmpty() || !open.succeeds()) {
            return Failure.badInput(cause);
        }
        Messages.print("no file was written: " + cause);
        return Failure.badInput("next" + open.legend() + " run: " + again(arguments, options));
    }

    /// @param given the answers with which the proposal was made, beside the user's
    private NextCommand next(SetupProposal proposal, ColumnOption columns, Pace pace, List<String> given, int rowsMax) {
        return NextCommand.after(proposal, window != null, rowsMax, (answers, addsWindow, leavesOut) -> {
            List<String> all = Stream.concat(given.stream(), answers.stream()).toList();
            String schedule = addsWindow ? OpenPoints.EXAMPLE_WINDOW : window;
            return leavingOut(leavesOut || leaveOutDoubtful, all, more -> propose(columns, pace, true, more, schedule));
        });
    }

    /// @param options already quoted
    private static String again(List<String> arguments, List<String> options) {
        Stream<String> added = options.stream().filter(option -> !option.isEmpty() && !arguments.contains(option));
        return Stream.concat(Stream.of("hotfleet", ShellCommand.local().line(arguments)), added)
                .collect(Collectors.joining(" "));
    }

    private Stream<String> warnings(SetupProposal proposal) {
        List<Diagnostic> all = proposal.diagnostics().stream()
                .filter(warning -> warning.code() != DiagnosticCode.COLUMN_QUESTION)
                .toList();
        return folded
                ? WarningDigest.harmful(all).stream().map(line -> "warning: " + line)
                : WarningDigest.ranked(all).stream()
                        .map(warning -> (warning.severity() == Severity.INFO ? "" : "warning: ") + warning.message());
    }

    static @Nullable HotpatchAnswer answer(@Nullable String hotpatching) {
        if (hotpatching != null && !hotpatching.matches("(?i)yes|no")) {
            throw Failure.badInput("--hotpatching must be yes or no");
        }
        return hotpatching == null ? null : HotpatchAnswer.valueOf(hotpatching.toUpperCase(Locale.ROOT));
    }

    /// Without a fleet file if the tables lack an answer.
    private SetupProposal propose(ColumnOption columns, Pace pace, boolean accepts) {
        return leavingOut(leaveOutDoubtful, List.of(), more -> propose(columns, pace, accepts, more));
    }

    private static SetupProposal leavingOut(
            boolean leavesOut, List<String> answers, Function<List<String>, SetupProposal> setup) {
        SetupProposal proposal = setup.apply(answers);
        if (!leavesOut || proposal.doubts().isEmpty()) {
            return proposal;
        }
        Stream<String> rows = proposal.doubts().stream().map(row -> TableChoices.LEAVE_OUT + row.choice());
        return setup.apply(Stream.concat(answers.stream(), rows).toList());
    }

    private SetupProposal propose(ColumnOption columns, Pace pace, boolean accepts, List<String> more) {
        return propose(columns, pace, accepts, more, window);
    }

    private SetupProposal propose(
            ColumnOption columns, Pace pace, boolean accepts, List<String> more, @Nullable String schedule) {
        VendorData vendor = LocalVendorData.current();
        if (opened.isEmpty()) {
            opened = KeptFile.all(LocalFiles.sources(columns.files(files, null, groupAnswers)));
        }
        // Comparing the paces takes plans of its own, and a terminal shows none of it for the careful pace.
        Pace compared = folded && pace == Pace.CAREFUL ? null : pace;
        List<Source> sources = opened.stream().map(file -> file.with(more)).toList();
        try {
            return new FleetSetup(
                            fleet,
                            zone,
                            test,
                            GroupOrder.of(rings, groupOrder),
                            schedule,
                            testWindow,
                            approval,
                            answer(hotpatching),
                            compared,
                            new ServiceAnswers(witnesses, rolesApart))
                    .proposeOrDescribe(
                            sources,
                            new FleetSetup.Context(vendor, Instant.now(), name -> Optional.empty()),
                            question -> accepts);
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
