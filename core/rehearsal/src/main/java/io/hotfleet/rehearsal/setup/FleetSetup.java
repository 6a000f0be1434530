package io.hotfleet.rehearsal.setup;

import io.hotfleet.assessment.Assessment;
import io.hotfleet.assessment.Assessor;
import io.hotfleet.assessment.InstalledBuilds;
import io.hotfleet.assessment.InstallerWarnings;
import io.hotfleet.assessment.PatchLevels;
import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.ShellCommand;
import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.apply.GroupProposal;
import io.hotfleet.domain.apply.PaceOption;
import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.apply.SetupProposal.PatchGroup;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.cluster.ControllerDomains;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.GroupAnswers;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.NamePatterns;
import io.hotfleet.domain.fleet.Pace;
import io.hotfleet.domain.fleet.PatchNight;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.ScheduleText;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.TableEdit;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.domain.ring.RingUnit;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.grid.GridFile;
import io.hotfleet.inventory.grid.KeptFile;
import io.hotfleet.inventory.merge.ControllerNames;
import io.hotfleet.inventory.merge.RoleSides;
import io.hotfleet.inventory.propose.ColumnChoices;
import io.hotfleet.inventory.propose.TableSurvey;
import io.hotfleet.inventory.setup.FleetText;
import io.hotfleet.rehearsal.FleetPaces;
import io.hotfleet.rehearsal.setup.ScheduledRings.Draft;
import io.hotfleet.windows.HostName;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The answers with which tables become a protected fleet, in `hotfleet init --from` and in the console.
///
/// @param zone null to see only what the tables contain
/// @param test names or patterns of test servers, in place of patch groups
/// @param window of the machines for which the tables have none
/// @param testWindow the same for those of the first ring
/// @param hotpatching whether it is enabled in Azure; null to leave that unknown
/// @param pace null for a careful one that is not compared with the other
public record FleetSetup(
        String fleet,
        @Nullable String zone,
        List<String> test,
        GroupOrder order,
        @Nullable String window,
        @Nullable String testWindow,
        boolean approval,
        @Nullable HotpatchAnswer hotpatching,
        @Nullable Pace pace,
        ServiceAnswers services) {
    private static final int PLANNED_MACHINES_MAX = 10_000;
    private static final int EXAMPLES = 3;
    private static final int WINDOWS_MAX = 20;
    private static final int NAMES_MAX = 10;

    public FleetSetup(
            String fleet,
            @Nullable String zone,
            List<String> test,
            List<String> rings,
            @Nullable String window,
            @Nullable String testWindow,
            boolean approval) {
        this(
                fleet,
                zone,
                test,
                GroupOrder.of(rings, List.of()),
                window,
                testWindow,
                approval,
                null,
                null,
                ServiceAnswers.NONE);
    }

    /// What the set-up needs besides the files.
    ///
    /// @param live the policy of the live fleet that the files are for, given their own name for it
    public record Context(VendorData vendor, Instant now, Function<String, Optional<Policy>> live, PlanLimit plans) {
        public Context(VendorData vendor, Instant now, Function<String, Optional<Policy>> live) {
            this(vendor, now, live, PlanLimit.NONE);
        }

        /// That of the next Patch Tuesday.
        YearMonth month() {
            return PatchTuesday.nextMonth(now);
        }
    }

    /// The fleet file, and the fleet that it makes of the tables.
    ///
    /// @param check empty if the fleet is too large to be planned
    private record Written(Draft draft, String text, Fleet fleet, Optional<ScheduleCheck> check) {
        List<Diagnostic> alerts() {
            return check.map(ScheduleCheck::warnings).orElse(List.of());
        }

        List<PatchNight> nights() {
            return check.map(ScheduleCheck::nights).orElse(List.of());
        }
    }

    /// Drafts that give the same fleet file share their plans.
    private record Checks(Context context, Map<String, ScheduleCheck> byText) {
        ScheduleCheck of(String text, Fleet fleet) {
            return byText.computeIfAbsent(text, absent -> new ScheduleCheck(fleet, context));
        }
    }

    /// @throws InvalidInput if an answer is not acceptable
    public SetupProposal propose(List<Source> files, Context context) {
        return propose(files, context, question -> false);
    }

    /// @param accepts sees each question about a column, and returns whether to give its proposed answer
    public SetupProposal propose(List<Source> files, Context context, Predicate<ColumnQuestion> accepts) {
        checkAnswers();
        return propose(KeptFile.all(files), context, accepts, List.of());
    }

    /// The same, but servers without a window are no error. The proposal then has no fleet file, and names them.
    public SetupProposal proposeOrDescribe(List<Source> sources, Context context, Predicate<ColumnQuestion> accepts) {
        List<Source> files = KeptFile.all(sources);
        try {
            return propose(files, context, accepts);
        } catch (InvalidInput e) {
            if (window != null || !e.violations().getFirst().where().equals("/window")) {
                throw e;
            }
            return new FleetSetup(fleet, null, test, order, null, testWindow, approval, hotpatching, pace, services)
                    .propose(files, context, accepts);
        }
    }

    /// @param guesses the questions whose proposed answers the files already have
    private SetupProposal propose(
            List<Source> files, Context context, Predicate<ColumnQuestion> accepts, List<ColumnQuestion> guesses) {
        boolean hasFleetFile = files.stream().anyMatch(GridFile::isFleetFile);
        Optional<Policy> live = hasFleetFile ? Optional.empty() : context.live().apply(fleet);
        boolean isNew = !hasFleetFile && live.isEmpty();
        TableReading reading = new TableReading(files, guesses, context.vendor(), name -> (hasFleetFile
                        ? context.live().apply(name)
                        : live)
                .orElse(Policy.DEFAULT));
        List<TableSurvey.Found> columns = List.of();
        Fleet tables = null;
        String problem;
        Message problemMessage = null;
        try {
            columns = reading.survey(
                    column -> live.map(policy -> TableReading.namesRingOf(policy, column))
                            .orElse(test.isEmpty()),
                    order.groups(),
                    isNew);
            tables = reading.withoutDoubts(isNew ? reading.withRingsFor(reading.groups(columns), zone) : null);
            problemMessage = reading.tooManyDoubts();
            problem = problemMessage == null ? reading.problem() : problemMessage.toString();
        } catch (FleetInvalid e) {
            problemMessage = e.withoutQuestions();
            // The user has never seen the fleet file with which the tables of a new fleet are read.
            problem = isNew
                    ? problemMessage.toString().replaceAll("fleet\\.yaml:[0-9]+: ", "")
                    : problemMessage.toString();
        }
        // One at a time, because an answer can settle or change the other questions.
        for (ColumnQuestion question : reading.questions()) {
            boolean isAccepted = accepts.test(question) || question.onlyKeepsApart();
            if (isAccepted && !Source.choices(files).containsAll(question.proposed())) {
                return propose(
                        files.stream()
                                .map(file -> file.with(question.proposed()))
                                .toList(),
                        context,
                        accepts,
                        Stream.concat(guesses.stream(), Stream.of(question)).toList());
            }
        }
        Optional<String> useless =
                tables != null && isNew && problem == null && order.groups().isEmpty()
                        ? reading.ringsOfOneEnvironment(tables)
                        : Optional.empty();
        if (useless.isPresent()) {
            return propose(
                    files.stream()
                            .map(file ->
                                    new Source(file.name(), file.opener(), withoutRings(file.columns(), useless.get())))
                            .toList(),
                    context,
                    accepts,
                    guesses.stream()
                            .map(guess -> withoutRings(guess, useless.get()))
                            .toList());
        }
        List<String> controllers = tables == null ? List.of() : controllers(tables);
        ScheduledRings scheduled = tables != null && isNew
                ? new ScheduledRings(this, tables, base(tables), takingTurns(tables), context.month())
                : null;
        Checks checks = new Checks(context, new HashMap<>());
        Written written = tables == null || scheduled == null || zone == null || problem != null
                ? null
                : best(scheduled::drafts, scheduled, tables, reading, checks);
        if (written != null && !Source.choices(files).contains(TableChoices.OPTIONAL)) {
            GroupProposal.requireAccepted(
                    GroupAnswers.among(TableEdit.parse(Source.choices(files))),
                    written.fleet().groups(),
                    written.fleet().provenance().proposedGroups());
        }
        if (written != null && pace != Pace.PROMPT) {
            // If the time for plans runs out, it should be the comparison of the paces that is omitted.
            written.check().ifPresent(ScheduleCheck::months);
        }
        List<PaceOption> options = List.of();
        if (written != null && tables != null && scheduled != null && pace != null) {
            List<Draft> forPrompt = scheduled.promptDrafts();
            boolean sameRings = forPrompt.isEmpty() || forPrompt.contains(written.draft());
            Written base = sameRings ? written : best(() -> forPrompt, scheduled, tables, reading, checks);
            FleetPaces careful = new FleetPaces(written.fleet(), context.month(), context.vendor());
            FleetPaces prompt = sameRings ? careful : new FleetPaces(base.fleet(), context.month(), context.vendor());
            if (tables.machines().size() <= PLANNED_MACHINES_MAX) {
                options = context.plans()
                        .run(outOfTime ->
                                List.of(careful.option(Pace.CAREFUL, outOfTime), prompt.option(Pace.PROMPT, outOfTime)))
                        .orElse(List.of());
            }
            if (pace == Pace.PROMPT) {
                Policy policy = paced(base.draft().policy(), prompt.policy(pace));
                Draft paced = new Draft(policy, base.draft().notes(), List.of());
                written = written(paced, scheduled, tables, reading, checks);
            }
        }
        List<Message> notes = new ArrayList<>();
        if (written != null && tables != null && scheduled != null) {
            notes.addAll(notes(written));
            notes.addAll(scheduleNotes(written, scheduled));
            costOfOwnRings(written, scheduled, tables, reading, checks).ifPresent(notes::add);
        }
        Fleet result = written == null ? tables : written.fleet();
        return new SetupProposal(
                columns.stream().map(FleetSetup::shown).toList(),
                ColumnChoices.labels(),
                reading.choices(),
                problem,
                hasFleetFile && tables != null ? tables.name() : null,
                tables == null ? 0 : tables.machines().size(),
                scheduled == null ? 0 : scheduled.withoutWindow().size(),
                scheduled == null ? List.of() : groups(scheduled),
                result == null ? List.of() : windows(result),
                controllers,
                written == null ? null : written.text(),
                reading.omissions(tables),
                notes,
                written == null ? List.of() : warnings(written, context),
                options,
                reading.questions(),
                written == null ? List.of() : written.nights(),
                tables == null ? 0 : hotpatchingUnknown(tables),
                result == null ? List.of() : ServiceAnswers.withoutWitness(result),
                problemMessage,
                scheduled == null ? Map.of() : reading.spellings(scheduled.order()),
                reading.mapping(tables, written == null ? null : written.fleet()),
                scheduled == null
                        ? List.of()
                        : scheduled.withoutWindow().stream().limit(NAMES_MAX).toList(),
                written == null ? List.of() : written.fleet().provenance().proposedGroups());
    }

    /// The answers with the column of patch groups switched off, so that the pilots are chosen as in a table
    /// without one.
    private static List<String> withoutRings(List<String> answers, String mapping) {
        return Stream.concat(
                        answers.stream().filter(answer -> !answer.equalsIgnoreCase(mapping)),
                        Stream.of(TableReading.NO_RINGS))
                .toList();
    }

    private static ColumnQuestion withoutRings(ColumnQuestion guess, String mapping) {
        List<String> yes = guess.yes().contains(mapping) ? withoutRings(guess.yes(), mapping) : guess.yes();
        return new ColumnQuestion(guess.topic(), guess.headings(), guess.example(), yes, guess.no(), guess.proposal());
    }

    private static long hotpatchingUnknown(Fleet tables) {
        Map<Facts, Boolean> judged = new HashMap<>();
        return tables.machines().stream()
                .filter(machine -> judged.computeIfAbsent(machine.facts(), HotpatchAnswer::isMissing))
                .count();
    }

    private static List<PatchGroup> groups(ScheduledRings scheduled) {
        return scheduled.order().stream()
                .map(name -> new PatchGroup(name, scheduled.size(name)))
                .toList();
    }

    /// Where the set-up departs from the user's groups, what a ring for each would cost.
    private Optional<Message> costOfOwnRings(
            Written chosen, ScheduledRings scheduled, Fleet tables, TableReading reading, Checks checks) {
        List<String> order = scheduled.declinedOrder(chosen.draft());
        if (order.isEmpty() || chosen.check().isEmpty()) {
            return Optional.empty();
        }
        ScheduleCheck other = written(scheduled.inOrder(order), scheduled, tables, reading, checks)
                .check()
                .orElseThrow();
        return other.month(0)
                .map(next -> SetupText.OWN_RINGS_COST.of(
                        ShellCommand.local().word(String.join(",", order)),
                        new ScheduleNotes(other, true).delayedByRings(next),
                        other.losing().size(),
                        chosen.check().get().losing().size()));
    }

    private static SetupProposal.TableColumn shown(TableSurvey.Found column) {
        return new SetupProposal.TableColumn(
                column.heading(),
                column.meaning(),
                column.values().keySet().stream().limit(EXAMPLES).toList(),
                column.mayRestrictWindow());
    }

    private Policy base(Fleet tables) {
        return Policy.DEFAULT
                .with(PolicySetting.ZONE, zone)
                .with(PolicySetting.SCHEDULES, tables.statedPolicy().schedules())
                .with(PolicySetting.APPROVAL_REQUIRED, approval ? true : null)
                .with(
                        PolicySetting.TABLES,
                        Optional.ofNullable(tables.statedPolicy().tables())
                                .map(choices -> choices.with(TableFindings.NONE))
                                .orElse(null));
    }

    private Written best(
            Supplier<List<Draft>> candidates,
            ScheduledRings scheduled,
            Fleet tables,
            TableReading reading,
            Checks checks) {
        requireAnswers(scheduled, tables);
        List<Draft> drafts = candidates.get();
        Map<Draft, Written> known = new HashMap<>();
        Function<Draft, Written> files =
                draft -> known.computeIfAbsent(draft, unused -> written(draft, scheduled, tables, reading, checks));
        Written first = files.apply(drafts.getFirst());
        if (first.check().isEmpty()) {
            return first;
        }
        return files.apply(RingChoice.best(
                drafts, scheduled, draft -> files.apply(draft).check().orElseThrow()));
    }

    private Written written(Draft draft, ScheduledRings scheduled, Fleet tables, TableReading reading, Checks checks) {
        String text = text(draft.policy(), tables, scheduled.hasGroups(), Set.of());
        Fleet result = reading.read(text);
        if (!services.rolesApart().isEmpty()) {
            // Only the fleet that the file makes shows which servers are in a test ring.
            text = text(draft.policy(), tables, scheduled.hasGroups(), serversIn(result, result.policy()::isTestRing));
            result = reading.read(text);
        }
        boolean isPlanned = result.machines().size() <= PLANNED_MACHINES_MAX;
        return new Written(draft, text, result, isPlanned ? Optional.of(checks.of(text, result)) : Optional.empty());
    }

    private List<Message> notes(Written written) {
        Fleet result = written.fleet();
        List<Message> notes = new ArrayList<>(ringNotes(result));
        notes.addAll(written.draft().notes());
        addedBatches(result.policy()).ifPresent(notes::add);
        if (!namedLikeControllers(result).isEmpty()) {
            notes.add(SetupText.NAMED_LIKE_CONTROLLERS.of(ChangeWords.names(namedLikeControllers(result))));
        }
        if (!withoutPartner(result).isEmpty()) {
            notes.add(SetupText.SIDE_WITHOUT_PARTNER.of(ChangeWords.names(withoutPartner(result))));
        }
        return notes;
    }

    private static Optional<Message> addedBatches(Policy policy) {
        List<Message> rings = new ArrayList<>();
        for (Policy.Ring ring : policy.rings()) {
            if (ring.batchPercent() != null) {
                long count = Math.round(100 / ring.batchPercent());
                rings.add(
                        ring.batchSoakMinutes() == null
                                ? SetupText.RING_IN_BATCHES.of(ring.name(), count)
                                : SetupText.RING_IN_SOAKING_BATCHES.of(
                                        ring.name(), count, Duration.ofMinutes(ring.batchSoakMinutes())));
            }
        }
        return rings.isEmpty()
                ? Optional.empty()
                : Optional.of(SetupText.BATCHES_ADDED.of(Message.joined("; ", rings)));
    }

    private List<Message> scheduleNotes(Written written, ScheduledRings scheduled) {
        if (written.check().isEmpty()) {
            return List.of(SetupText.SCHEDULE_NOT_COMPARED.of(PLANNED_MACHINES_MAX));
        }
        ScheduleCheck check = written.check().get();
        ScheduleNotes result = new ScheduleNotes(check, scheduled.hasChosenRings());
        List<Message> notes = new ArrayList<>(result.notes());
        if (check.months().stream().anyMatch(month -> result.delayedByRings(month) > 0)) {
            String suggested = ShellCommand.local().word(String.join(",", scheduled.suggestedOrder()));
            notes.add((order.ownRings() ? SetupText.OWN_RINGS_DELAY : SetupText.OWN_ORDER_DELAYS).of(suggested));
        }
        return notes;
    }

    /// The servers whose role names a side, and that nothing keeps or would keep apart from another.
    private static List<String> withoutPartner(Fleet fleet) {
        Set<String> partnered = new HashSet<>(fleet.related());
        fleet.provenance().proposedGroups().forEach(group -> partnered.addAll(group.machines()));
        return fleet.machines().stream()
                .filter(machine -> machine.cluster() == null && !partnered.contains(machine.name()))
                .filter(machine -> !ScheduledRings.isController(machine) && RoleSides.hasOne(machine))
                .map(Machine::name)
                .toList();
    }

    private static Set<String> serversIn(Fleet fleet, IntPredicate rings) {
        Policy policy = fleet.policy();
        Set<String> names = IntStream.range(0, policy.rings().size())
                .filter(rings)
                .mapToObj(policy::ringName)
                .collect(Collectors.toSet());
        FleetRings ringOf = new FleetRings(fleet, FleetRings.DEFAULT_SEED, machine -> RingUnit.Takes.UNKNOWN);
        return IntStream.range(0, fleet.machines().size())
                .filter(i -> names.contains(ringOf.of(i)))
                .mapToObj(i -> fleet.machines().get(i).name())
                .collect(Collectors.toSet());
    }

    /// The members of patch groups stay in the tables, and are not copied into the file.
    private static Policy paced(Policy draft, Policy prompt) {
        return draft.with(
                        PolicySetting.RINGS,
                        IntStream.range(0, draft.rings().size())
                                .mapToObj(ring -> prompt.rings()
                                        .get(ring)
                                        .assigning(draft.rings().get(ring).assigned()))
                                .toList())
                .with(PolicySetting.EXTRA_WINDOWS, prompt.extraWindows())
                .with(PolicySetting.HOTPATCH_SCHEDULE, prompt.hotpatchSchedule());
    }

    /// Names the pilots, and the servers whose window the user has neither stated nor given as an answer.
    private List<Message> ringNotes(Fleet result) {
        Policy policy = result.policy();
        List<Message> notes = new ArrayList<>();
        if (!serversIn(result, policy::isPilotRing).isEmpty()) {
            notes.add(SetupText.PILOTS_ARE.of(
                    ChangeWords.names(IntStream.rangeClosed(0, policy.lastPilotRing())
                            .mapToObj(policy::ringName)
                            .toList()),
                    Duration.ofMinutes(
                            policy.rings().get(policy.lastPilotRing()).soak())));
        }
        if (ScheduledRings.hasOnlyWorkstationsAsPilots(result.machines(), policy)) {
            notes.add(SetupText.NO_SERVER_IS_PILOT.of());
        }
        FleetRings ringOf = new FleetRings(result, FleetRings.DEFAULT_SEED, machine -> RingUnit.Takes.UNKNOWN);
        List<String> untested = untestedControllers(result, ringOf);
        if (!untested.isEmpty()) {
            notes.add(SetupText.CONTROLLERS_ARE_PILOTS.of(ChangeWords.names(untested)));
        }
        List<MaintenanceWindow> answered = Stream.of(window, testWindow)
                .filter(Objects::nonNull)
                .map(text -> Window.parse(text).resolve(policy))
                .toList();
        for (int ring = 0; ring < policy.rings().size(); ring++) {
            String name = policy.ringName(ring);
            MaintenanceWindow ofRing = policy.windowOfRing(ring);
            List<String> following = IntStream.range(0, result.machines().size())
                    .filter(i -> result.machines().get(i).window() == null
                            && name.equals(Objects.toString(ringOf.of(i), name)))
                    .mapToObj(i -> result.machines().get(i).name())
                    .toList();
            if (ofRing != null && !following.isEmpty() && !answered.contains(ofRing)) {
                notes.add(SetupText.WINDOW_OF_RING.of(name, Window.of(ofRing).words(), ChangeWords.names(following)));
            }
        }
        return notes;
    }

    /// Those of the domains that have all their controllers in the pilot rings.
    private static List<String> untestedControllers(Fleet result, FleetRings ringOf) {
        int lastPilotRing = result.policy().lastPilotRing();
        Set<String> pilots = IntStream.range(0, result.machines().size())
                .filter(i -> ringOf.stated(i) <= lastPilotRing)
                .mapToObj(i -> result.machines().get(i).name())
                .collect(Collectors.toSet());
        return result.controllerDomains().all().stream()
                .map(ControllerDomains.Domain::controllers)
                .filter(pilots::containsAll)
                .flatMap(List::stream)
                .toList();
    }

    /// Those that `apply` will print, and the one about single controllers.
    private static List<Diagnostic> warnings(Written written, Context context) {
        Catalogue catalogue = context.vendor().catalogue();
        Fleet result = InstalledBuilds.recognised(PatchLevels.unknown(written.fleet()), catalogue, context.now());
        Assessment assessment = Assessor.assess(result, catalogue, context.now());
        return Stream.of(
                        written.alerts(),
                        context.plans().hasOmitted()
                                ? List.of(Diagnostic.of(DiagnosticCode.PLAN_OMITTED))
                                : List.<Diagnostic>of(),
                        result.controllerDomains().warning().stream().toList(),
                        assessment.diagnostics(),
                        assessment.rings(FleetRings.DEFAULT_SEED).warnings(),
                        InstallerWarnings.notImported(result, catalogue, context.now()),
                        InstallerWarnings.of(
                                result, assessment, result.statedPolicy().ofNewFleet()),
                        result.policy().soakWarning().stream().toList())
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /// Reading the written file would find these faults too, but would name a line that the user has never seen.
    private void checkAnswers() {
        if (!HostName.isValid(fleet)) {
            throw new InvalidInput("/fleet", "\"%s\" is not %s".formatted(fleet, HostName.ACCEPTED));
        }
        check("/zone", zone, ScheduleText::zone);
        check("/window", window, FleetSetup::requireTimes);
        check("/testWindow", testWindow, FleetSetup::requireTimes);
    }

    private static void check(String pointer, @Nullable String answer, Consumer<String> reader) {
        try {
            if (answer != null) {
                reader.accept(answer);
            }
        } catch (IllegalArgumentException e) {
            throw new InvalidInput(pointer, "\"%s\" is not accepted: %s".formatted(answer, e.getMessage()));
        }
    }

    /// A new fleet has no named schedules.
    private static void requireTimes(String answer) {
        if (Window.parse(answer).name() != null) {
            throw new IllegalArgumentException(ScheduleText.EXPECTED);
        }
    }

    /// A window that would fall back to UTC is written without a zone, because it will get the fleet's.
    private static List<String> windows(Fleet fleet) {
        Set<String> zoneless = fleet.diagnostics().stream()
                .filter(warning -> warning.code() == DiagnosticCode.WINDOW_IN_UTC)
                .flatMap(warning -> warning.machines().stream())
                .collect(Collectors.toSet());
        Policy policy = fleet.policy();
        return Stream.concat(
                        IntStream.range(0, policy.rings().size())
                                .mapToObj(policy::windowOfRing)
                                .filter(Objects::nonNull)
                                .map(MaintenanceWindow::spelled),
                        fleet.machines().stream()
                                .filter(machine -> machine.window() != null)
                                .map(machine -> Map.entry(machine.window(), zoneless.contains(machine.name())))
                                .distinct()
                                .map(own -> own.getValue()
                                        ? spelled(own.getKey()).replace(" UTC", "")
                                        : spelled(own.getKey())))
                .distinct()
                .limit(WINDOWS_MAX)
                .toList();
    }

    private static String spelled(Window window) {
        return window.name() == null ? window.text() : window.resolve().spelled();
    }

    private void requireAnswers(ScheduledRings scheduled, Fleet tables) {
        if (window == null && !scheduled.withoutWindow().isEmpty()) {
            throw new InvalidInput(
                    "/window",
                    "is missing, and the tables have none for %s; specify one such as \"saturday 22:00-04:00\", or leave them out"
                            .formatted(ChangeWords.names(scheduled.withoutWindow())));
        }
        if (!test.isEmpty() && !scheduled.order().isEmpty()) {
            throw new InvalidInput("/test", "cannot be combined with a column of patch groups");
        }
        for (String entry : test) {
            NamePatterns pattern = NamePatterns.of(List.of(entry));
            if (tables.machines().stream()
                    .noneMatch(machine -> pattern.matches(machine.name())
                            || (machine.cluster() != null && pattern.matches(machine.cluster())))) {
                throw new InvalidInput("/test", "\"%s\" matches no machine or cluster of the tables".formatted(entry));
            }
        }
    }

    /// With patch groups there is no default window, because a later row would get it in place of its group's.
    private String text(Policy policy, Fleet tables, boolean hasGroups, Set<String> testServers) {
        FleetText text = new FleetText();
        text.comment(
                "Apply this file beside the tables that list the machines. docs/fleet-file.md explains every field.");
        text.section("fleet", fleet);
        text.policy(policy);
        text.section(
                "defaults",
                FleetText.fields(
                        "window",
                        hasGroups ? null : window,
                        "hotpatching",
                        hotpatching == null ? null : hotpatching.word()));
        List<MachineGroup> groups = services.groups(tables, testServers);
        text.section("clusters", services.clusters(tables));
        text.groups(groups);
        return text.toString();
    }

    private static List<String> takingTurns(Fleet tables) {
        return Stream.concat(controllers(tables).stream(), keptApartByName(tables).stream())
                .toList();
    }

    private static List<String> namedLikeControllers(Fleet fleet) {
        Set<String> members = keptApartByName(fleet);
        return fleet.machines().stream()
                .filter(machine -> members.contains(machine.name()) && !ScheduledRings.isController(machine))
                .map(Machine::name)
                .toList();
    }

    private static Set<String> keptApartByName(Fleet fleet) {
        return fleet.groups().stream()
                .filter(group -> group.name().equals(ControllerNames.GROUP))
                .flatMap(group -> group.machines().stream())
                .collect(Collectors.toSet());
    }

    /// Those that have a partner.
    private static List<String> controllers(Fleet tables) {
        ControllerDomains domains = tables.controllerDomains();
        return tables.machines().stream()
                .map(Machine::name)
                .filter(name -> domains.isController(name) && !domains.isCertainlySole(name))
                .toList();
    }
}
