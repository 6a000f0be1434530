package io.hotfleet.inventory.propose;

import io.hotfleet.domain.apply.SetupProposal.PatchGroup;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Proposal;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.TableAnswers;
import io.hotfleet.domain.fleet.TableSubject;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.mapping.CellAnswers;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.read.OrderCells;
import io.hotfleet.inventory.read.SystemCells;
import io.hotfleet.inventory.read.WindowCells;
import io.hotfleet.windows.HostName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The questions that only the set-up asks. A live fleet does not keep them: without its name and product a machine is
/// refused, and the other columns are useful, but restrict no server.
public final class SetupQuestions {

    private static final Pattern OF_ROLES =
            Pattern.compile("(server)?(function|funktion|purpose.*|zweck|aufgabe)|rôles?");
    private static final Pattern OF_CORES = Pattern.compile("vcpus?|vcores?");
    private static final int ENVIRONMENTS_MAX = 4;

    /// More distinct cells than these are groups only if they repeat.
    private static final int FEW_GROUPS_MAX = 20;

    private static final int EXAMPLES = 5;

    private SetupQuestions() {}

    /// Each answer is tried, and offered for the machines whose product it settles.
    ///
    /// @param open the machines whose product is open
    /// @param openWith returns those that remain with further choices
    public static List<ColumnQuestion> aboutProducts(
            List<TableSurvey.Found> columns, List<String> open, UnaryOperator<List<String>> openWith) {
        String heading = columns.stream()
                .filter(column -> column.meaning().equals(Fact.PRODUCT.json()))
                .map(TableSurvey.Found::heading)
                .findFirst()
                .orElse("OS");
        List<ColumnQuestion> questions = new ArrayList<>();
        List<String> tried = new ArrayList<>();
        List<String> remaining = open;
        for (Topic topic : List.of(Topic.EDITION, Topic.SUGGESTED_SYSTEM)) {
            String yes = (topic == Topic.EDITION ? TableSubject.PLAIN_2022 : TableSubject.SUGGESTED_PRODUCTS)
                    .kept()
                    .text();
            tried.add(yes);
            Set<String> settled = new LinkedHashSet<>(remaining);
            remaining = remaining.isEmpty() ? remaining : openWith.apply(tried);
            remaining.forEach(settled::remove);
            if (!settled.isEmpty()) {
                questions.add(new ColumnQuestion(
                        topic, List.of(heading), examples(settled), List.of(yes), List.of(), Proposal.YES));
            }
        }
        return questions;
    }

    /// @param wantsGroups false if the user has named test servers instead
    public static List<ColumnQuestion> aboutColumns(
            List<SurveyedTable> tables, List<TableSurvey.Found> columns, ColumnChoices choices, boolean wantsGroups) {
        Set<String> taken =
                columns.stream().map(TableSurvey.Found::meaning).collect(Collectors.toCollection(HashSet::new));
        if (!taken.contains(Column.Other.NAME.label())) {
            return List.of();
        }
        boolean hasGroups = wantsGroups && columns.stream().anyMatch(SetupQuestions::hasPatchGroups);
        List<ColumnQuestion> questions = new ArrayList<>();
        String ring = Column.Other.RING.label();
        List<TableSurvey.Found> environments = columns.stream()
                .filter(column -> column.meaning().isEmpty() && hasEnvironments(column))
                .toList();
        if (taken.contains(ring)) {
            environments.stream()
                    .filter(column -> column.rows(SetupQuestions::isUnknownEnvironment) == 0)
                    .findFirst()
                    .filter(unused ->
                            tables.stream().allMatch(table -> table.mapping().index(ColumnUse.ENVIRONMENT) < 0))
                    .ifPresent(column -> questions.add(aboutEnvironments(column)));
        } else if (wantsGroups && !hasGroups && !choices.isChosen(Column.Other.RING)) {
            FinerGroups.question(tables, environments, columns).ifPresent(question -> {
                questions.add(question);
                taken.add(ring);
            });
        }
        for (TableSurvey.Found column : columns) {
            Topic topic = column.meaning().isEmpty() && !column.values().isEmpty() ? topic(column, wantsGroups) : null;
            if (topic == null || (topic == Topic.ENVIRONMENT && hasGroups)) {
                continue;
            }
            Column meaning =
                    switch (topic) {
                        case ROLES -> new Column.OfFact(Fact.ROLES);
                        case CORES -> new Column.OfFact(Fact.CORES);
                        default -> Column.Other.RING;
                    };
            if (!choices.isChosen(meaning) && taken.add(meaning.label())) {
                questions.add(question(topic, column, meaning));
            }
        }
        return questions;
    }

    /// About the first table whose headings give no usable names.
    ///
    /// @param isNew false for a live fleet, whose machines a guess must not rename
    /// @param given the mappings of names so far; a further answer repeats them, or it would replace them
    public static Optional<ColumnQuestion> aboutNames(List<SurveyedTable> tables, boolean isNew, List<String> given) {
        boolean someHaveNames = tables.stream().anyMatch(SurveyedTable::hasNames);
        for (SurveyedTable table : tables) {
            boolean mayAsk = table.hasNames() ? isNew && given.isEmpty() : given.isEmpty() || someHaveNames;
            Optional<Integer> names =
                    mayAsk ? table.proposedNames().or(() -> knownNames(table, tables)) : Optional.empty();
            if (names.isPresent() && !given.contains(namesUnder(table, names.get()))) {
                return Optional.of(aboutNames(table, names.get(), given));
            }
        }
        return Optional.empty();
    }

    private static ColumnQuestion aboutNames(SurveyedTable table, int names, List<String> given) {
        Optional<Integer> rival = table.rivalNames(names);
        boolean tied = rival.filter(other -> table.areNamesTied(names, other)).isPresent();
        return new ColumnQuestion(
                Topic.NAME,
                List.of(table.heading(names)),
                examples(table.values(names).keySet()),
                asNames(table, names, given),
                rival.map(other -> asNames(table, other, given))
                        .orElse(List.of(ColumnUse.IGNORE.of(table.heading(names)))),
                tied ? Proposal.NONE : Proposal.YES);
    }

    /// In a table without names, the column whose cells are mostly the names of another table.
    private static Optional<Integer> knownNames(SurveyedTable table, List<SurveyedTable> tables) {
        if (table.hasNames()) {
            return Optional.empty();
        }
        Set<String> known = new HashSet<>();
        tables.forEach(other -> other.names()
                .ifPresent(index -> known.addAll(other.values(index).keySet())));
        return IntStream.range(0, table.width())
                .boxed()
                .filter(index -> table.values(index).keySet().stream()
                                        .filter(known::contains)
                                        .count()
                                * 2
                        > table.values(index).size())
                .findFirst();
    }

    private static List<String> asNames(SurveyedTable table, int column, List<String> given) {
        List<String> answers = new ArrayList<>(given);
        answers.add(namesUnder(table, column));
        if (table.headerRow() == 0) {
            answers.add(TableAnswers.header(0));
        }
        return List.copyOf(answers);
    }

    private static String namesUnder(SurveyedTable table, int column) {
        return TableAnswers.column(table.heading(column), Column.Other.NAME.label());
    }

    /// About the systems and weekdays that are written in another language.
    public static List<ColumnQuestion> aboutValues(List<TableSurvey.Found> columns) {
        List<ColumnQuestion> questions = new ArrayList<>();
        for (TableSurvey.Found column : columns) {
            Map<String, String> meanings = new LinkedHashMap<>();
            column.values().keySet().forEach(cell -> translated(column, cell)
                    .ifPresent(text -> meanings.put(cell, text)));
            boolean ofSystems = column.meaning().equals(Fact.PRODUCT.json());
            // Among remarks, a day may as well be forbidden.
            if (!meanings.isEmpty()
                    && (ofSystems || meanings.size() * 2 >= column.values().size())) {
                questions.add(new ColumnQuestion(
                        Topic.VALUES,
                        List.of(column.heading()),
                        examples(meanings.keySet().stream()
                                .map(cell -> cell + " = " + meanings.get(cell))
                                .toList()),
                        meanings.entrySet().stream()
                                .map(value -> TableAnswers.VALUE
                                        + CellAnswers.named(PlainText.unwrapped(column.heading()), value.getKey()) + "="
                                        + value.getValue())
                                .toList(),
                        List.of(ColumnUse.IGNORE.of(column.heading())),
                        Proposal.YES));
            }
        }
        return questions;
    }

    private static Optional<String> translated(TableSurvey.Found column, String cell) {
        if (column.meaning().equals(Fact.PRODUCT.json())) {
            return SystemCells.windowsIn(cell);
        }
        boolean mayBeSchedule = column.meaning().isEmpty() || column.meaning().startsWith(Column.Other.WINDOW.label());
        return mayBeSchedule ? ForeignDays.inEnglish(cell) : Optional.empty();
    }

    private static ColumnQuestion question(Topic topic, TableSurvey.Found column, Column meaning) {
        String mapping = meaning.label() + "=" + column.heading();
        return new ColumnQuestion(
                topic,
                List.of(column.heading()),
                examples(column.values().keySet()),
                topic == Topic.ENVIRONMENT
                        ? List.of(ColumnUse.ENVIRONMENT.of(column.heading()), mapping)
                        : List.of(mapping),
                List.of(ColumnUse.CONFIRM.of(column.heading())),
                Proposal.YES);
    }

    /// A heading such as "Patch group" needs no question in a plain table. Without patch groups, environments can
    /// serve.
    private static @Nullable Topic topic(TableSurvey.Found column, boolean wantsGroups) {
        if (wantsGroups && hasPatchGroups(column)) {
            return Topic.PATCH_GROUPS;
        }
        if (wantsGroups && hasEnvironments(column)) {
            return Topic.ENVIRONMENT;
        }
        if (column.ofExport()) {
            return null;
        }
        String key = Headings.key(column.heading());
        if (OF_ROLES.matcher(key).matches() && column.canBeReadAs(Fact.ROLES)) {
            return Topic.ROLES;
        }
        return OF_CORES.matcher(key).matches() && column.canBeReadAs(Fact.CORES) ? Topic.CORES : null;
    }

    /// A numbered word beside Pilot or Test, or a word such as "Wave" alone.
    private static boolean hasPatchGroups(TableSurvey.Found column) {
        Set<String> cells = column.values().keySet();
        if (!column.meaning().isEmpty() || cells.isEmpty()) {
            return false;
        }
        if (ColumnChoices.namesPatchGroups(column.heading())) {
            return column.ofExport();
        }
        if (cells.size() >= SurveyedTable.VALUES_MAX
                || (cells.size() > FEW_GROUPS_MAX && column.rows(cell -> true) < 2 * cells.size())) {
            return false;
        }
        Predicate<String> ordinary = cell -> !PatchGroups.isPilot(cell) && !new PatchGroup(cell, 0).seemsExempt();
        Predicate<String> hasNumber = ordinary.and(cell -> OrderCells.number(cell) >= 0);
        List<String> others = cells.stream().filter(hasNumber).toList();
        Set<String> words = others.stream()
                .map(cell -> Headings.key(cell).replaceAll("[0-9].*", ""))
                .collect(Collectors.toSet());
        boolean numbered = PatchGroups.areNumbered(others)
                && words.size() == 1
                && column.rows(hasNumber) * 2 > column.rows(ordinary);
        if (!numbered || !column.mayGroupServers()) {
            return false;
        }
        // Names of servers and hosts, such as test01 beside app01, have no space before their number.
        boolean besidePilot = cells.stream().anyMatch(cell -> PatchGroups.isPilot(cell) && !HostName.isValid(cell))
                || cells.stream().anyMatch(cell -> PatchGroups.isPilot(cell) && OrderCells.number(cell) < 0);
        boolean ofPatching = ColumnChoices.namesPatchGroups(words.iterator().next())
                || (Headings.key(column.heading()).contains("patch")
                        && others.stream().allMatch(SetupQuestions::isNumberedWord));
        return besidePilot || (ofPatching && !OrderColumns.isHeaded(column.heading()));
    }

    /// Such as "Round 2", but not "Week 2", which is part of a schedule.
    private static boolean isNumberedWord(String cell) {
        return Character.isLetter(cell.charAt(0))
                && !WindowCells.SOME_WEEKS.matcher(cell).find()
                && !WindowCells.DAY.matcher(cell).find();
    }

    /// Words for test and production. Where the others are not understood, most servers must be in production.
    private static boolean hasEnvironments(TableSurvey.Found column) {
        Map<String, Integer> cells = column.values();
        if (cells.size() > FEW_GROUPS_MAX || cells.size() < 2 || !column.mayGroupServers()) {
            return false;
        }
        int production = column.rows(PatchGroups::isProduction);
        int test = column.rows(PatchGroups::isPilot);
        int all = column.rows(cell -> true);
        if (Headings.key(column.heading()).startsWith("env") && test > 0) {
            return test < all;
        }
        boolean understood = test > 0 && (production + test) * 2 >= all;
        return production > 0 && (understood || (production * 2 >= all && cells.size() <= ENVIRONMENTS_MAX));
    }

    static String examples(Collection<String> all) {
        return all.stream()
                .limit(EXAMPLES)
                .map(PlainText::unwrapped)
                .collect(Collectors.joining(", ", "", all.size() > EXAMPLES ? ", …" : ""));
    }

    /// Beside patch groups, the environments only keep test servers out of the groups that are proposed. That is
    /// not worth further questions, so it needs cells that are all understood.
    private static ColumnQuestion aboutEnvironments(TableSurvey.Found column) {
        return new ColumnQuestion(
                Topic.ENVIRONMENT,
                List.of(column.heading()),
                examples(column.values().keySet()),
                List.of(ColumnUse.ENVIRONMENT.of(column.heading())),
                List.of(ColumnUse.CONFIRM.of(column.heading())),
                Proposal.YES);
    }

    private static boolean isUnknownEnvironment(String cell) {
        return !PatchGroups.isPilot(cell) && !PatchGroups.isProduction(cell);
    }
}
