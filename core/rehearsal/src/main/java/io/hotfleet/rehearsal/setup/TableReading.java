package io.hotfleet.rehearsal.setup;

import static io.hotfleet.domain.fleet.TableChoices.AUTO;
import static io.hotfleet.domain.fleet.TableChoices.GROUP;
import static io.hotfleet.domain.fleet.TableChoices.KEEP;
import static io.hotfleet.domain.fleet.TableChoices.LEAVE_OUT;
import static io.hotfleet.domain.fleet.TableChoices.MACHINE;
import static io.hotfleet.domain.fleet.TableChoices.SHEET;

import io.hotfleet.domain.Product;
import io.hotfleet.domain.apply.SetupProposal.Omission;
import io.hotfleet.domain.apply.SetupProposal.PatchGroup;
import io.hotfleet.domain.apply.TableMapping;
import io.hotfleet.domain.apply.TableMapping.Origin;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.TableAnswers;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.TableEdit;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.fleet.TableSubject;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.RowOutcomes;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.mapping.MappedColumn;
import io.hotfleet.inventory.merge.RingCells;
import io.hotfleet.inventory.merge.TableSelection;
import io.hotfleet.inventory.propose.ColumnChoices;
import io.hotfleet.inventory.propose.PatchGroups;
import io.hotfleet.inventory.propose.SetupQuestions;
import io.hotfleet.inventory.propose.SurveyedTable;
import io.hotfleet.inventory.propose.TableSurvey;
import io.hotfleet.inventory.propose.UnknownColumns;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.setup.FleetText;
import io.hotfleet.windows.HostName;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the files of a set-up as `apply` will, and finds all the rows that `apply` would refuse.
final class TableReading {
    private static final String RING = Column.Other.RING.label();
    static final String NO_RINGS = RING + "=";
    private static final String SHARED_RING = "all-patch-groups";
    private static final Pattern ANY_TIME = Pattern.compile("(?i)any([ -]?time)?|always|jederzeit|immer");
    private static final Set<ColumnQuestion.Topic> OF_PLACES =
            Set.of(ColumnQuestion.Topic.HOST, ColumnQuestion.Topic.SITE, ColumnQuestion.Topic.RACK);

    private static final Set<ColumnQuestion.Topic> ASKED_FIRST =
            Set.of(ColumnQuestion.Topic.NAME, ColumnQuestion.Topic.VALUES, ColumnQuestion.Topic.PATCH_GROUPS);

    /// A fleet remembers each row that is left out, and needs some entries for its other choices.
    private static final int LEFT_OUT_ROWS_MAX = TableChoices.ENTRIES_MAX - 100;

    private final List<Source> files;
    private final VendorData vendor;
    private final Function<String, Policy> live;
    private final List<String> choices;
    private final Map<String, Message> doubts = new LinkedHashMap<>();
    private List<ColumnQuestion> questions = List.of();
    private final List<ColumnQuestion> aboutProducts = new ArrayList<>();
    private List<ColumnQuestion> aboutColumns = List.of();
    private List<TableSurvey.Found> columns = List.of();
    private List<SurveyedTable> tables = List.of();
    private List<String> unreadSheets = List.of();

    private final List<ColumnQuestion> guesses;

    /// The choices that the set-up has made by itself: its guesses, and those that follow from a heading.
    private final Map<TableEdit, Origin> authors = new HashMap<>();

    /// @param live returns [Policy#DEFAULT] for a fleet that does not exist
    /// @param guesses the questions whose proposed answers are among the choices of the files
    TableReading(List<Source> files, List<ColumnQuestion> guesses, VendorData vendor, Function<String, Policy> live) {
        this.guesses = guesses;
        guesses.stream()
                .flatMap(guess -> guess.proposed().stream())
                .forEach(choice -> authors.put(TableEdit.parse(choice), Origin.GUESS));
        this.files = files;
        this.vendor = vendor;
        this.live = live;
        this.choices = new ArrayList<>(Source.choices(files));
    }

    /// Adds the set-up's defaults to the user's choices, and returns the columns as they are then read.
    ///
    /// @param readsGroups given a column that looks like patch groups, whether its cells are to name rings
    /// @param rings the groups that the user wants as rings, even if they seem exempt
    List<TableSurvey.Found> survey(
            Function<TableSurvey.Found, Boolean> readsGroups, List<String> rings, boolean isNew) {
        List<String> given = List.copyOf(choices);
        if (!choices.contains(KEEP + AUTO)) {
            choices.add(LEAVE_OUT + AUTO);
        }
        rings.stream()
                .filter(ring -> new PatchGroup(ring, 0).seemsExempt())
                .forEach(ring -> choices.add(KEEP + GROUP + ring));
        surveyAgain();
        if (columns.isEmpty() && !isNew) {
            choices.retainAll(given);
            return columns;
        }

        if (!ColumnChoices.of(selection()).isChosen(Column.Other.RING)) {
            chooseGroups(readsGroups, isNew);
        }
        rememberGuessedSystems();
        ColumnChoices chosen = ColumnChoices.of(selection());
        ColumnChoices stated = ColumnChoices.of(with(choices));
        aboutColumns = new ArrayList<>();
        SetupQuestions.aboutNames(tables, isNew, stated.mappingsOfNames())
                .filter(unused -> !stated.isOff(Column.Other.NAME))
                .ifPresent(aboutColumns::add);
        aboutColumns.addAll(SetupQuestions.aboutValues(columns));
        if (isNew && !columns.isEmpty()) {
            aboutColumns.addAll(
                    SetupQuestions.aboutColumns(tables, columns, chosen, readsGroups.apply(columns.getFirst())));
            aboutColumns.addAll(UnknownColumns.questions(columns, chosen, selection()));
        }
        return columns;
    }

    /// A fleet remembers the column that its cells have shown to be the systems, so that later tables need no check.
    private void rememberGuessedSystems() {
        List<String> guessed = tables.stream()
                .flatMap(table -> table.mapping().columns().stream())
                .filter(column -> column.meanings().contains(new MappedColumn.Assigned(Column.PRODUCT, Origin.GUESS)))
                .map(MappedColumn::heading)
                .filter(heading -> !heading.isEmpty())
                .distinct()
                .toList();
        if (guessed.size() == 1 && !ColumnChoices.of(selection()).isChosen(Column.PRODUCT)) {
            choices.add(TableAnswers.column(guessed.getFirst(), Column.PRODUCT.label()));
        }
    }

    private void surveyAgain() {
        TableSurvey survey = TableSurvey.of(files, selection(), authors);
        tables = survey.tables();
        unreadSheets = survey.unreadSheets();
        columns = survey.columns();
    }

    /// Takes a column such as "Patch group", or else the environments that the user has mapped.
    private void chooseGroups(Function<TableSurvey.Found, Boolean> readsGroups, boolean isNew) {
        List<TableSurvey.Found> unread = columns.stream()
                .filter(column -> List.of("", ColumnUse.CONFIRM.label()).contains(column.meaning()))
                .toList();
        Optional<TableSurvey.Found> groups = unread.stream()
                .filter(column -> !column.ofExport() && ColumnChoices.namesPatchGroups(column.heading()))
                .findFirst()
                .or(() -> unread.stream()
                        .filter(column -> isNew && isEnvironment(column) && readsGroups.apply(column))
                        .findFirst());
        groups.ifPresent(column -> {
            String mapping = RING + "=" + (readsGroups.apply(column) ? column.heading() : "");
            choices.add(mapping);
            authors.putIfAbsent(TableEdit.parse(mapping), Origin.KNOWN);

            surveyAgain();
        });
    }

    private boolean isEnvironment(TableSurvey.Found column) {
        return ColumnChoices.of(with(choices)).description(column.heading()).equals(Optional.of(ColumnUse.ENVIRONMENT));
    }

    /// The mapping that makes rings of the environments, if all servers that remain have the same one.
    Optional<String> ringsOfOneEnvironment(Fleet fleet) {
        long filled = fleet.policy().rings().stream()
                .filter(ring -> ring.assigned() != null && !ring.assigned().isEmpty())
                .count();
        boolean ofEnvironments =
                columns.stream().anyMatch(column -> column.meaning().equals(RING) && isEnvironment(column));
        return !ofEnvironments
                        || filled > 1
                        || SHARED_RING.equals(fleet.policy().rings().getFirst().name())
                ? Optional.empty()
                : choices.stream()
                        .filter(choice -> choice.startsWith(NO_RINGS) && !choice.equals(NO_RINGS))
                        .findFirst();
    }

    /// @param fleet null if the tables cannot be read
    /// @param result the same with its fleet file; null while points are open
    TableMapping mapping(@Nullable Fleet fleet, @Nullable Fleet result) {

        Map<String, RowOutcomes> outcomes =
                fleet == null ? Map.of() : fleet.provenance().rows();
        Map<String, Message> doubted = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        doubted.putAll(doubts);
        List<TableMapping.Table> shown = new ArrayList<>();
        for (SurveyedTable table : tables) {
            MappedTable mapped = new MappedTable(table, outcomes.getOrDefault(table.name(), RowOutcomes.NONE), doubted);
            if (mapped.needsAllRows()) {
                table.eachRow(mapped::add);
            } else {
                table.firstRows().forEach(mapped::add);
            }
            shown.add(mapped.build());
        }
        List<TableMapping.Server> first = fleet == null ? List.of() : FirstServers.of(fleet, result);
        return new TableMapping(shown, first, guesses, unreadSheets);
    }

    /// The patch groups that are not left out, each with the number of its rows.
    List<PatchGroup> groups(List<TableSurvey.Found> columns) {
        TableSelection selection = selection();
        Map<String, Integer> cells = new LinkedHashMap<>();
        columns.stream().filter(column -> column.meaning().equals(RING)).forEach(column -> column.values()
                .forEach((cell, rows) -> cells.merge(cell, rows, Integer::sum)));
        cells.keySet().removeIf(cell -> selection.group(cell).isPresent());
        return PatchGroups.of(
                cells, columns.stream().anyMatch(column -> column.meaning().equals(RING) && isEnvironment(column)));
    }

    /// The most frequent cell of each group, unless that is the name of its ring.
    Map<String, String> spellings(List<String> groups) {
        Map<String, String> spellings = new TreeMap<>();
        columns.stream()
                .filter(column -> column.meaning().equals(RING))
                .flatMap(column -> column.values().entrySet().stream())
                .sorted(Map.Entry.comparingByValue())
                .forEach(cell ->
                        RingCells.rings(groups, cell.getKey()).forEach(group -> spellings.put(group, cell.getKey())));
        spellings.entrySet().removeIf(entry -> entry.getKey().equals(entry.getValue()));
        return spellings;
    }

    /// A word such as "anytime" in place of a window is the name of a schedule, which a new fleet then gets.
    private Map<String, String> schedules() {
        Map<String, String> schedules = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        columns.stream()
                .filter(column -> column.meaning().equals(Column.Other.WINDOW.label()))
                .flatMap(column -> column.values().keySet().stream())
                .filter(ANY_TIME.asMatchPredicate().and(Window.NAME.asMatchPredicate()))
                .forEach(word -> schedules.put(word, "daily 00:00-23:59"));
        return schedules;
    }

    /// A fleet file with a ring for each group, whose members are then the machines of that group.
    String withRingsFor(List<PatchGroup> groups, @Nullable String zone) {
        FleetText text = new FleetText();
        text.section("fleet", "tables");
        text.section("zone", zone);
        text.section("schedules", schedules());
        if (groups.size() > Policy.RINGS_MAX) {
            // They share one ring, and the fleet's findings name each machine's group.
            List<TableChoices.OtherRing> shared = groups.stream()
                    .map(group -> new TableChoices.OtherRing(group.name(), null, SHARED_RING))
                    .toList();
            text.policy(Policy.DEFAULT
                    .with(PolicySetting.RINGS, List.of(new Policy.Ring(SHARED_RING, 100, 0)))
                    .with(PolicySetting.TABLES, TableChoices.NONE.with(shared)));
        } else if (!groups.isEmpty()) {
            text.policy(Policy.DEFAULT.with(
                    PolicySetting.RINGS,
                    IntStream.range(0, groups.size())
                            .mapToObj(i -> new Policy.Ring(groups.get(i).name(), 101 + i - groups.size(), 0))
                            .toList()));
        }
        return text.toString();
    }

    /// Reads until no further row is refused, because leaving out one row can leave a cluster with a single node.
    ///
    /// @param fleetFile to read beside the files
    /// @return the fleet without the doubtful rows; null if nothing can be read without them
    /// @throws FleetInvalid if the files cannot be read for another reason than their rows
    @Nullable
    Fleet withoutDoubts(@Nullable String fleetFile) {
        Fleet fleet = null;
        int known;
        do {
            known = doubts.size();
            try {
                fleet = read(fleetFile);
                ask(TableFindings.of(fleet.statedPolicy().tables()).questions());
                if (aboutProducts.isEmpty()) {
                    List<String> open = withOpenProduct(fleet);
                    aboutProducts.addAll(SetupQuestions.aboutProducts(
                            columns, open, answers -> stillOpen(fleetFile, answers, open)));
                }
                fleet.machines().stream()
                        .filter(machine -> machine.facts().lacksProduct())
                        .forEach(machine -> doubts.put(
                                MACHINE + machine.name(),
                                Product.SERVER_2022.is(machine.facts().shownProduct())
                                        ? SetupText.EDITION_2022_OPEN.of()
                                        : SetupText.PRODUCT_OPEN.of(machine.name())));
            } catch (FleetInvalid e) {
                ask(e.questions());
                if (doubts.isEmpty() && e.doubts().isEmpty()) {
                    throw e;
                }
                e.doubts().forEach(doubts::putIfAbsent);
            }
        } while (known < doubts.size()
                && !hasTooManyDoubts()
                && doubts.keySet().stream().allMatch(TableChoices.ENTRY.asMatchPredicate()));
        return fleet;
    }

    private boolean hasTooManyDoubts() {
        long leftOut = choices.stream()
                .filter(choice -> choice.startsWith(LEAVE_OUT + MACHINE))
                .count();
        return !doubts.isEmpty() && doubts.size() + leftOut > LEFT_OUT_ROWS_MAX;
    }

    /// Why the doubtful rows cannot be left out; null if they can.
    @Nullable
    Message tooManyDoubts() {
        return hasTooManyDoubts()
                ? SetupText.TOO_MANY_DOUBTS.of(
                        doubts.size(),
                        LEFT_OUT_ROWS_MAX,
                        doubts.values().iterator().next())
                : null;
    }

    private List<String> stillOpen(@Nullable String fleetFile, List<String> answers, List<String> open) {
        try {
            return withOpenProduct(read(fleetFile, answers));
        } catch (FleetInvalid noRemedy) {
            return open;
        }
    }

    private static List<String> withOpenProduct(Fleet fleet) {
        return fleet.machines().stream()
                .filter(machine -> machine.facts().lacksProduct())
                .map(Machine::name)
                .toList();
    }

    /// Only the first reading has all rows, and only one that succeeds knows which services a placement could affect.
    private void ask(List<ColumnQuestion> found) {
        Stream<ColumnQuestion> aboutPlaces = found.stream().filter(question -> OF_PLACES.contains(question.topic()));
        questions = doubts.isEmpty()
                ? found
                : Stream.concat(questions.stream(), aboutPlaces).toList();
    }

    /// A column has one question at a time. Names and values come first, because the other questions depend on them,
    /// and patch groups, because their numbers also look like an order.
    List<ColumnQuestion> questions() {
        Map<List<String>, ColumnQuestion> byColumn = new LinkedHashMap<>();
        aboutColumns.stream()
                .filter(question -> ASKED_FIRST.contains(question.topic()))
                .forEach(question -> byColumn.putIfAbsent(question.headings(), question));
        Stream.concat(questions.stream(), aboutColumns.stream())
                .forEach(question -> byColumn.merge(question.headings(), question, TableReading::askedFirst));
        return Stream.concat(byColumn.values().stream(), aboutProducts.stream()).toList();
    }

    /// Roles also identify the domain controllers, and a column of roles is still asked about other partners.
    private static ColumnQuestion askedFirst(ColumnQuestion earlier, ColumnQuestion later) {
        boolean rolesMaySettle =
                earlier.topic() == ColumnQuestion.Topic.PARTNERS && later.topic() == ColumnQuestion.Topic.ROLES;
        return rolesMaySettle ? later : earlier;
    }

    Fleet read(@Nullable String fleetFile) {
        return read(fleetFile, List.of());
    }

    private Fleet read(@Nullable String fleetFile, List<String> answers) {
        List<String> all = new ArrayList<>(choices);
        all.addAll(answers);
        doubts.keySet().forEach(choice -> all.add(LEAVE_OUT + choice));
        Stream<Source> beside = Optional.ofNullable(fleetFile).stream()
                .map(text -> new Source(
                        "fleet.yaml", () -> new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8))));
        Fleet fleet = FleetReader.withAllQuestions(
                Stream.concat(beside, with(all).stream()).toList(), vendor, live);
        if (fleet.scenario() != null) {
            throw fleet.scenario().refusal();
        }
        return fleet;
    }

    List<String> choices() {
        return choices.stream().distinct().toList();
    }

    /// Null if there are no doubts.
    @Nullable
    String problem() {
        return doubts.isEmpty() ? null : FleetInvalid.ofRows(doubts, List.of()).getMessage();
    }

    /// The doubtful rows, what is left out, and what is kept although it seems exempt.
    List<Omission> omissions(@Nullable Fleet fleet) {
        if (hasTooManyDoubts()) {
            return List.of();
        }
        Map<String, List<String>> doubtedByStem = doubts.keySet().stream()
                .filter(doubt -> doubt.startsWith(MACHINE))
                .map(doubt -> doubt.substring(MACHINE.length()))
                .collect(Collectors.groupingBy(HostName::stem));
        Map<String, Omission> all = new LinkedHashMap<>();
        doubts.forEach((choice, doubt) -> all.put(choice, new Omission(choice, false, doubt, List.of())));
        for (Diagnostic warning : fleet == null ? List.<Diagnostic>of() : fleet.diagnostics()) {
            if (warning.code() == DiagnosticCode.ROWS_LEFT_OUT) {
                omitted(warning)
                        .filter(one -> !all.containsKey(one.choice()) && !isDoubted(one, doubtedByStem))
                        .forEach(one -> all.putIfAbsent(one.choice(), one));
            }
        }
        (fleet == null ? List.<TableSubject>of() : selection().lastingKept())
                .stream()
                        .filter(kept -> !kept.isReading())
                        .map(TableSubject::text)
                        .forEach(kept -> all.putIfAbsent(kept, new Omission(kept, false, null, List.of())));
        return List.copyOf(all.values());
    }

    /// The doubt about a repeated row also covers the first row, which may spell the name differently.
    private static boolean isDoubted(Omission omission, Map<String, List<String>> doubtedByStem) {
        return omission.choice().startsWith(MACHINE)
                && doubtedByStem.getOrDefault(HostName.stem(omission.subject()), List.of()).stream()
                        .anyMatch(doubted -> HostName.mayBeOne(doubted, omission.subject()));
    }

    private static Stream<Omission> omitted(Diagnostic warning) {
        Message reason = Objects.requireNonNull(warning.messages().get("reason"));
        if (reason.arguments().isEmpty()) {
            return (warning.machines().isEmpty() ? Stream.of("") : warning.machines().stream())
                    .map(name -> new Omission(MACHINE + name, true, null, List.of()));
        }
        String kind =
                Map.of(SetupText.GROUP_LEFT_OUT, GROUP, SetupText.CELL_LEFT_OUT, TableChoices.CELL).entrySet().stream()
                        .filter(entry -> reason.is(entry.getKey()))
                        .map(Map.Entry::getValue)
                        .findAny()
                        .orElse(SHEET);
        return Stream.of(new Omission(kind + reason.arguments().getFirst(), true, null, warning.machines()));
    }

    /// Whether one of the cells names a ring of the policy.
    static boolean namesRingOf(Policy policy, TableSurvey.Found column) {
        List<String> rings = policy.rings().stream()
                .map(Policy.Ring::name)
                .filter(Objects::nonNull)
                .toList();
        return column.values().keySet().stream()
                .anyMatch(cell -> !RingCells.rings(rings, cell).isEmpty());
    }

    private TableSelection selection() {
        return FleetReader.selection(with(choices), vendor, live);
    }

    private List<Source> with(List<String> columns) {
        List<String> copy = List.copyOf(columns);
        return files.stream()
                .map(file -> new Source(file.name(), file.opener(), copy))
                .toList();
    }
}
