package io.hotfleet.cli.command;

import io.hotfleet.domain.apply.TableMapping;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.TableAnswers;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.inventory.fact.SystemName;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Says what `init` has assumed, and which options say otherwise.
@NullMarked
final class GuessLines {
    private GuessLines() {}

    static String of(ColumnQuestion question) {
        String choices = TableAnswers.options(question.proposed());
        List<String> other = question.proposed().equals(question.yes()) ? question.no() : question.yes();
        String otherwise = other.isEmpty() ? "" : "; otherwise " + TableAnswers.options(other);
        String heading = question.headings().getFirst();
        return switch (question.topic()) {
            case EDITION -> "Server 2022 is not Azure Edition on " + question.example();
            case SUGGESTED_SYSTEM -> "the table shows the installed system of " + question.example();
            case VALUES -> question.example() + otherwise;
            case WINDOW, OTHER_HOURS, ZONE -> choices + ", for example " + question.example() + otherwise;
            case NAME ->
                "the names are under \"%s\"".formatted(heading)
                        + (other.contains(ColumnUse.IGNORE.of(heading))
                                ? "; otherwise --column name=HEADING"
                                : otherwise);
            case DOUBTFUL_CLUSTER ->
                "these only restart one at a time: %s; for failover clusters, add %s; for those of a hypervisor, %s"
                        .formatted(
                                question.example(),
                                TableAnswers.option(TableAnswers.column(heading, "cluster")),
                                TableAnswers.option(ColumnUse.HYPERVISOR.of(heading)));
            case STATE -> keptStates(question).orElse(choices + otherwise);
            default -> choices + otherwise;
        };
    }

    private static Optional<String> keptStates(ColumnQuestion question) {
        List<String> leavingOut = question.proposed().stream()
                .filter(choice -> choice.startsWith(TableChoices.KEEP))
                .map(choice -> TableChoices.LEAVE_OUT + choice.substring(TableChoices.KEEP.length()))
                .toList();
        return leavingOut.isEmpty()
                ? Optional.empty()
                : Optional.of("these are in service: %s; for those that are not, add %s"
                        .formatted(question.example(), TableAnswers.options(leavingOut)));
    }

    static List<String> aboutClients(TableMapping mapping) {
        return mapping.tables().stream()
                .flatMap(table -> table.columns().stream())
                .flatMap(column -> column.values().stream()
                        .filter(value -> value.origin() == TableMapping.Origin.GUESS
                                && SystemName.isClientWithoutVersion(value.meaning()))
                        .map(value ->
                                "guess: \"%s\" is version 24H2 or later; for older ones, or to plan only servers, add %s"
                                        .formatted(
                                                value.text(),
                                                TableAnswers.option(TableAnswers.value(
                                                        column.heading(), value.text(), TableAnswers.LEAVE_OUT)))))
                .toList();
    }

    static Optional<String> aboutOpenVersions(TableMapping mapping) {
        boolean guessed = mapping.tables().stream()
                .flatMap(table -> table.columns().stream())
                .flatMap(column -> column.values().stream())
                .anyMatch(value -> SystemName.isServer2016OrLater(value.meaning()));
        return guessed
                ? Optional.of(
                        "guess: \"2016 or later\" is planned as Server 2016, unless another column, a file or the agent names the version")
                : Optional.empty();
    }
}
