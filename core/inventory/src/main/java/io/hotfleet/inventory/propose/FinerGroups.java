package io.hotfleet.inventory.propose;

import io.hotfleet.domain.Names;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Proposal;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.TableAnswers;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.mapping.MappedColumn;
import io.hotfleet.inventory.propose.TableSurvey.Found;
import io.hotfleet.inventory.read.OrderCells;
import io.hotfleet.inventory.read.SystemCells;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Finds the column that divides a table's environments further, as a team's own patch groups do.
///
/// It is proposed as the patch groups if most of its cells are words for test and production, such as `Prod2`.
/// Otherwise it is the other answer to the question about the environments.
final class FinerGroups {
    /// The share of the rows that must be in the usual environment of their group.
    private static final double AGREEING_SHARE_MIN = 0.9;

    private static final Pattern NUMBER = Pattern.compile("[-_ .]*[0-9].*");

    private FinerGroups() {}

    static Optional<ColumnQuestion> question(
            List<SurveyedTable> tables, List<Found> environments, List<Found> columns) {
        Optional<Found> coarsest = environments.stream().min(Comparator.comparingLong(FinerGroups::distinct));
        return coarsest.flatMap(environment -> columns.stream()
                .filter(column -> mayHaveGroups(column, environment))
                .filter(column -> tables.stream().anyMatch(table -> divides(table, column, environment)))
                .max(Comparator.comparing(FinerGroups::namesStages))
                .map(groups -> question(groups, environment)));
    }

    private static boolean mayHaveGroups(Found column, Found environment) {
        int rows = column.rows(cell -> true);
        long distinct = distinct(column);
        boolean repeats = distinct < rows && column.values().size() < SurveyedTable.VALUES_MAX;
        boolean numbered = column.rows(cell -> OrderCells.number(cell) >= 0) * 2 > rows;
        return column.meaning().isEmpty()
                && column.mayGroupServers()
                && distinct > distinct(environment)
                && rows * 2 > environment.rows(cell -> true)
                && repeats
                && numbered
                && column.rows(cell -> !Character.isLetter(cell.charAt(0)) || SystemCells.namesSystem(cell)) * 2 < rows;
    }

    private static long distinct(Found column) {
        return column.values().keySet().stream()
                .map(FinerGroups::spelling)
                .distinct()
                .count();
    }

    /// Equal for the ways in which people type one word, so that "PROD." is no further environment beside "Prod".
    private static String spelling(String cell) {
        String key = Names.key(cell);
        return key.endsWith(".") ? key.substring(0, key.length() - 1) : key;
    }

    private static boolean namesStages(Found column) {
        Predicate<String> isStage = cell -> PatchGroups.isPilot(cell)
                || PatchGroups.isProduction(NUMBER.matcher(cell).replaceFirst(""));
        return column.rows(isStage) * 2 > column.rows(cell -> true);
    }

    private static boolean divides(SurveyedTable table, Found groups, Found environments) {
        List<String> header =
                table.mapping().columns().stream().map(MappedColumn::heading).toList();
        int group = header.indexOf(groups.heading());
        int environment = header.indexOf(environments.heading());
        Map<String, Map<String, Integer>> rows = new HashMap<>();
        for (SurveyedTable.Row row : table.firstRows()) {
            if (!row.line().cell(group).isEmpty()
                    && !row.line().cell(environment).isEmpty()) {
                rows.computeIfAbsent(Names.key(row.line().cell(group)), unused -> new HashMap<>())
                        .merge(spelling(row.line().cell(environment)), 1, Integer::sum);
            }
        }
        int all = 0;
        int agreeing = 0;
        for (Map<String, Integer> byEnvironment : rows.values()) {
            all += byEnvironment.values().stream().mapToInt(Integer::intValue).sum();
            agreeing += Collections.max(byEnvironment.values());
        }
        return all > 0 && agreeing >= all * AGREEING_SHARE_MIN;
    }

    private static ColumnQuestion question(Found groups, Found environments) {
        String environment = ColumnUse.ENVIRONMENT.of(environments.heading());
        List<String> byGroups = List.of(environment, asRings(groups));
        List<String> byEnvironments = List.of(environment, asRings(environments));
        boolean proposesGroups = namesStages(groups);
        Found asked = proposesGroups ? groups : environments;
        return new ColumnQuestion(
                proposesGroups ? Topic.PATCH_GROUPS : Topic.ENVIRONMENT,
                List.of(asked.heading()),
                SetupQuestions.examples(asked.values().keySet()),
                proposesGroups ? byGroups : byEnvironments,
                proposesGroups ? byEnvironments : byGroups,
                Proposal.YES);
    }

    private static String asRings(Found column) {
        return TableAnswers.column(column.heading(), Column.Other.RING.label());
    }
}
