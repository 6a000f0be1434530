package io.hotfleet.rehearsal.setup;

import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Proposal;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.reader.TableSurvey;
import io.hotfleet.inventory.table.Column;
import io.hotfleet.inventory.table.ColumnChoices;
import io.hotfleet.windows.HostName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The questions that only the set-up asks. A live fleet does not keep them: without its name and product a machine is
/// refused, and the other columns are useful, but restrict no server.
final class SetupQuestions {

    private static final Pattern OF_ROLES =
            Pattern.compile("(server)?(function|funktion|purpose.*|zweck|aufgabe)|rôles?");
    private static final Pattern OF_CORES = Pattern.compile("vcpus?|vcores?");
    private static final Pattern OF_ENVIRONMENTS = Pattern.compile("env|environment|umgebung");
    private static final int EXAMPLES = 5;

    private SetupQuestions() {}

    /// Each answer is tried, and offered for the machines whose product it settles.
    ///
    /// @param open the machines whose product is open
    /// @param openWith returns those that remain with further choices
    static List<ColumnQuestion> aboutProducts(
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
            String yes = TableChoices.KEEP
                    + (topic == Topic.EDITION ? TableChoices.PLAIN_2022 : TableChoices.SUGGESTED_PRODUCTS);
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
    static List<ColumnQuestion> aboutColumns(
            List<TableSurvey.Found> columns, ColumnChoices choices, boolean wantsGroups) {
        Set<String> taken =
                columns.stream().map(TableSurvey.Found::meaning).collect(Collectors.toCollection(HashSet::new));
        if (!taken.contains(Column.Other.NAME.label())) {
            // Without an operating system, the table may list anything.
            return taken.contains(Fact.PRODUCT.json())
                    ? aboutNames(columns).stream().toList()
                    : List.of();
        }
        List<ColumnQuestion> questions = new ArrayList<>();
        for (TableSurvey.Found column : columns) {
            Topic topic = column.meaning().isEmpty() && !column.values().isEmpty() ? topic(column, wantsGroups) : null;
            if (topic == null) {
                continue;
            }
            Column meaning =
                    switch (topic) {
                        case ROLES -> new Column.OfFact(Fact.ROLES);
                        case CORES -> new Column.OfFact(Fact.CORES);
                        default -> Column.Other.RING;
                    };
            if (!choices.isChosen(meaning) && taken.add(meaning.label())) {
                ColumnQuestion question = question(topic, column, meaning);
                questions.add(column.ofExport() ? question.forExport() : question);
            }
        }
        return questions;
    }

    /// The first column in which each row has another valid name.
    private static Optional<ColumnQuestion> aboutNames(List<TableSurvey.Found> columns) {
        return columns.stream()
                .filter(column -> column.meaning().isEmpty()
                        && Set.copyOf(column.values().values()).equals(Set.of(1)))
                .filter(column -> column.values().keySet().stream()
                        .allMatch(cell -> HostName.isValid(cell) && Character.isLetter(cell.charAt(0))))
                .findFirst()
                .map(column -> question(Topic.NAME, column, Column.Other.NAME));
    }

    private static ColumnQuestion question(Topic topic, TableSurvey.Found column, Column meaning) {
        return new ColumnQuestion(
                topic,
                List.of(column.heading()),
                examples(column.values().keySet()),
                List.of(meaning.label() + "=" + column.heading()),
                List.of(ColumnUse.CONFIRM.of(column.heading())),
                Proposal.YES);
    }

    /// The patch groups of a plain table are read without a question. Without any, its environments can serve.
    private static @Nullable Topic topic(TableSurvey.Found column, boolean wantsGroups) {
        if (column.ofExport()) {
            boolean groups = ColumnChoices.namesPatchGroups(column.heading())
                    && column.values().size() <= PatchGroups.GROUPS_MAX;
            return groups && wantsGroups ? Topic.PATCH_GROUPS : null;
        }
        String key = Headings.key(column.heading());
        if (wantsGroups && OF_ENVIRONMENTS.matcher(key).matches() && separatesTestServers(column)) {
            return Topic.PATCH_GROUPS;
        }
        if (OF_ROLES.matcher(key).matches() && column.canBeReadAs(Fact.ROLES)) {
            return Topic.ROLES;
        }
        return OF_CORES.matcher(key).matches() && column.canBeReadAs(Fact.CORES) ? Topic.CORES : null;
    }

    private static boolean separatesTestServers(TableSurvey.Found column) {
        Set<String> cells = column.values().keySet();
        return cells.size() <= PatchGroups.GROUPS_MAX
                && cells.stream().anyMatch(PatchGroups::isPilot)
                && !cells.stream().allMatch(PatchGroups::isPilot);
    }

    private static String examples(Collection<String> all) {
        return all.stream()
                .limit(EXAMPLES)
                .map(PlainText::unwrapped)
                .collect(Collectors.joining(", ", "", all.size() > EXAMPLES ? ", …" : ""));
    }
}
