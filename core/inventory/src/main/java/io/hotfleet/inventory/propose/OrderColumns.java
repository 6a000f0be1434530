package io.hotfleet.inventory.propose;

import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.inventory.read.GroupWindow;
import io.hotfleet.inventory.read.NeedCells;
import io.hotfleet.inventory.read.OrderCells;
import io.hotfleet.inventory.read.PartnerCells;
import io.hotfleet.inventory.read.RestartOrder;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Finds the columns that may give an order of restarts, as numbers or as the servers to wait for, or the servers that
/// a row needs.
final class OrderColumns {
    /// Small numbers that count or identify something.
    static final Pattern OF_QUANTITIES = HeadingWords.beginning(
            ".*cpu .*core .*kerne proc prozess socket sockel thread ram$ mem .*speicher disk drive volume nic [gmt]i?b$ size"
                    + " count anzahl qty quantity total num id$ no$ nr$ lfd row$ index vlan port ip$ version gen$ generation rev sp$"
                    + " pack unit u$ he$ floor room bay zone tier critical kritik class severity risk impact level score cost age$"
                    + " year missing pending failed needed installed updates patches alert error user session instances type since");

    private static final Pattern HEADING = Pattern.compile(
            "(^| )(ord(er|re|en|ine|em)|seq(uence)?|step|schritt|batch|\\S*(reihenfolge|volgorde))( |$)"
                    + "|(boot|restart|neustart|start ?up|patch(ing)?) ?(order|seq|prio|gr|wave|phase|stage|tier|slot|rank)");
    private static final Pattern OF_PURCHASES = HeadingWords.beginning("purchase work sales sort");
    private static final int TURNS_MAX = 12;
    static final Pattern OF_DEPENDENCIES = HeadingWords.beginning(
            "wait warte depend abh(ä|ae)ngig needs$ requires$ (needed|required).by$ prerequi predecessor vorgänger after$ nach$ before$ vor$");
    private static final Pattern REVERSED =
            Pattern.compile("(?<!not |nicht )\\b(before|vor)$|depend[ae]nts|depend[ae]nt (?!on|upon)|abhängige| by$");

    /// Those of [#OF_DEPENDENCIES] that speak of a need, and not only of a sequence.
    private static final Pattern OF_NEEDS =
            HeadingWords.beginning("depend abh(ä|ae)ngig needs$ requires$ (needed|required).by$ prerequi");

    private OrderColumns() {}

    /// The other answer is the order. The topic is the same, so that a stored question about the column keeps its key.
    static Optional<ColumnQuestion> aboutNeeds(ColumnCells column, Supplier<NeedCells> cells) {
        if (!column.isHeaded(OF_NEEDS) || column.isHeaded(HeadingWords.OF_OTHER_WORK)) {
            return Optional.empty();
        }
        NeedCells needs = cells.get();
        boolean reversed = isReversed(column);
        String example = ColumnCells.listed(
                column.values().stream()
                        .flatMap(cell -> needs.knownIn(cell).stream().flatMap(named -> column.machines(cell).stream()
                                .map(own -> reversed ? named + " → " + own : own + " → " + named))),
                "; ");
        return example.isEmpty()
                ? Optional.empty()
                : Optional.of(new ColumnQuestion(
                        Topic.ORDER,
                        List.of(column.heading()),
                        example,
                        List.of(ColumnUse.NEEDS.of(column.heading())),
                        List.of(ColumnUse.ORDER.of(column.heading())),
                        ColumnQuestion.Proposal.YES));
    }

    static Optional<ColumnQuestion> question(ColumnCells column, PartnerCells names, RestartOrder order) {
        if (!column.isHeaded(OF_DEPENDENCIES)
                || column.isHeaded(HeadingWords.OF_OTHER_WORK)
                || !column.any(names::namesServer)) {
            return aboutNumbers(column);
        }
        String example = ColumnCells.listed(
                order.waits(column, isReversed(column)).map(wait -> wait.first() + " → " + wait.then()), "; ");
        return Optional.of(column.question(Topic.ORDER, example, ColumnUse.ORDER.label(), true));
    }

    /// Whether an order names servers in place of numbers.
    static boolean namesServers(ColumnCells column, PartnerCells names) {
        boolean isOfDependencies = column.isHeaded(OF_DEPENDENCIES);
        // Servers may have names such as step1.
        return column.most(OrderCells::isStep)
                ? isOfDependencies && column.most(names::namesServer)
                : isOfDependencies || column.most(names::namesServer);
    }

    static boolean isReversed(ColumnCells column) {
        return column.isHeaded(REVERSED);
    }

    static boolean isHeaded(ColumnCells column) {
        return isHeaded(column.heading());
    }

    public static boolean isHeaded(String heading) {
        String words = HeadingWords.of(ColumnCells.shortened(heading));
        return (HEADING.matcher(words).find() && !OF_PURCHASES.matcher(words).find())
                || ColumnChoices.namesPatchGroups(heading);
    }

    /// Asks only if the order would separate servers that otherwise restart together.
    private static Optional<ColumnQuestion> aboutNumbers(ColumnCells column) {
        boolean headed = isHeaded(column);
        if (column.isHeaded(HeadingWords.OF_OTHER_WORK)
                || !(headed ? column.most(cell -> OrderCells.position(cell) >= 0) : isNumbering(column))) {
            return Optional.empty();
        }
        List<String> turns = column.values().stream()
                .filter(cell -> OrderCells.position(cell) >= 0)
                .sorted(Comparator.comparingInt(OrderCells::position))
                .toList();
        boolean separates = turns.stream().anyMatch(early -> turns.stream()
                .anyMatch(late -> OrderCells.position(early) < OrderCells.position(late)
                        && meet(column.slots(early), column.slots(late))));
        boolean likely = headed || column.all(cell -> cell.length() > 1 && Character.isLetter(cell.charAt(0)));
        return !separates
                ? Optional.empty()
                : Optional.of(column.question(
                        Topic.ORDER, ColumnCells.listed(turns.stream(), " → "), ColumnUse.ORDER.label(), likely));
    }

    private static boolean meet(Set<GroupWindow> some, Set<GroupWindow> others) {
        return some.stream().anyMatch(slot -> others.stream().anyMatch(slot::meets));
    }

    /// Such as 1, 2, 3 or 10, 20, 30, but not the numbers of the rows.
    static boolean isNumbering(ColumnCells column) {
        boolean numbersRows = column.index() == 0 && column.all(cell -> column.rows(cell) == 1);
        if (numbersRows
                || column.values().size() > TURNS_MAX
                || column.isHeaded(OF_QUANTITIES)
                || column.isHeaded(HeadingWords.OF_PLACES)
                || !column.most(OrderCells::isStep)) {
            return false;
        }
        int[] numbers = column.values().stream()
                .mapToInt(OrderCells::position)
                .filter(number -> number > 0)
                .distinct()
                .sorted()
                .toArray();
        return numbers.length > 1 && (numbers[0] == 1 || numbers[0] == 10) && numbers[1] <= numbers[0] * 3;
    }
}
