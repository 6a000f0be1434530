package io.hotfleet.inventory.propose;

import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Proposal;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.TableEdit;
import io.hotfleet.domain.fleet.TableSubject;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.fact.ValueSpellings;
import io.hotfleet.inventory.mapping.CellAnswers;
import io.hotfleet.inventory.mapping.Notation;
import io.hotfleet.inventory.mapping.StateCells;
import io.hotfleet.inventory.read.OtherRows;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Finds the columns that say whether their servers are in service, and asks about their doubtful states.
final class StateColumns {
    private static final Pattern HEADING = HeadingWords.beginning(
            ".*status statut .*state$ .*zustand estado stato$ [ée]tat$ lifecycle life$ lebenszyklus disposition");
    private static final Pattern FLAG_HEADING = Pattern.compile(
            "^(is )?(a[ck]tive?|enabled|live|in (service|use|betrieb)|operational|managed|patchable|rebootable)$"
                    + "|^(can|may|darf|ok to|safe to|included? in) (be )?(auto )?(patch|reboot|restart|neu ?start)\\w*$"
                    + "|^(patch|reboot|restart|neustart)\\w* (ok|permitted|möglich|zulässig)$");
    private static final Pattern OF_OTHER_STATES = HeadingWords.beginning(
            "patch update hotpatch complian konform reboot restart approv health protect secur tpm$ smb rdp$ onboard"
                    + " provinc ticket change config consolid heartbeat replic migrat upgrad join");

    private static final Pattern NEVER = Pattern.compile("never|nie(mals)?|suppress(ed)?");
    private static final Pattern RESTARTS_IF_NEEDED =
            Pattern.compile("(reboot|restart)?(if|when|as)(required|needed)|beibedarf");
    private static final Pattern OF_RESTARTS = HeadingWords.beginning("reboots?$ restarts?$ .*neustart patching$");
    private static final Pattern OF_SETTINGS = HeadingWords.beginning("allow permit auto setting option policy erlaub");
    private static final Pattern EXEMPT =
            Pattern.compile("manu[ae]ll?|excluded?|exempt|skip|frozen|onhold|(no|never)(auto)?(reboot|restart|patch)");
    private static final Pattern OF_PATCHERS = Pattern.compile("(patch|updat)\\w* (by|durch|von|owner)");
    private static final Pattern OUTSIDER =
            Pattern.compile("vendor|supplier|(third|3rd)party|extern(al)?|hersteller|lieferant");
    private static final Pattern OF_ORIGINS = HeadingWords.beginning("source discover start dhcp ip$");

    private static final Pattern ALLOWING_HEADING =
            Pattern.compile("(auto(matic|matisch(e[rs]?)?)?)?(patch(ing|en)?|reboot|restart|neustart)"
                    + "(allowed|enabled|erlaubt|method|type|policy|behaviou?r)?"
                    + "|auto(matic|matische)?updates?|allow(reboot|restart|patching)|inscope");
    private static final Pattern EXCLUDING_HEADING = Pattern.compile(
            "(patch(ing)?)?(excluded?|exclusion|exempt)(frompatching)?|(donot|no)(patch|reboot)|decommissioned|retired");

    private static final int PROSE_WORDS_MIN = 3;

    private StateColumns() {}

    /// Which cells under this heading exempt their row.
    static Notation exemptions(String heading) {
        String key = Headings.key(heading);
        if (ALLOWING_HEADING.matcher(key).matches()) {
            return Notation.PERMISSIONS;
        }
        return EXCLUDING_HEADING.matcher(key).matches() ? Notation.EXCLUSIONS : Notation.VERDICTS;
    }

    /// The cells that forbid restarts, if the column is a setting for them: by its heading, or by a cell such as
    /// `IfRequired`.
    private static Predicate<String> forbidsRestarts(ColumnCells column) {
        boolean headed = column.isHeaded(OF_RESTARTS) && !column.any(OtherRows::isDate);
        boolean isSetting =
                (headed && column.isHeaded(OF_SETTINGS)) || column.any(cell -> StateCells.is(cell, RESTARTS_IF_NEEDED));
        return cell -> ((headed || isSetting) && StateCells.is(cell, NEVER))
                || (isSetting && Boolean.FALSE.equals(ValueSpellings.flag(cell)));
    }

    /// Asks whether to leave out the rows with these cells, and no others.
    static Optional<ColumnQuestion> aboutCells(ColumnCells column, Predicate<String> exempting) {
        List<String> yes = column.values().stream()
                .filter(exempting)
                .map(cell -> entry(column, cell).leftOut().text())
                .toList();
        return yes.isEmpty()
                ? Optional.empty()
                : Optional.of(new ColumnQuestion(
                        Topic.STATE,
                        List.of(column.heading()),
                        column.examples(exempting),
                        yes,
                        List.of(column.declined()),
                        Proposal.YES));
    }

    /// Unlike the state of its power.
    static boolean showsLifeCycle(ColumnCells column) {
        return column.any(cell -> StateCells.is(cell, StateCells.NOT_IN_SERVICE));
    }

    /// @param kept whether the user has decided to keep the rows with a cell
    /// @param reported whether the user is warned of a cell elsewhere
    static Optional<ColumnQuestion> question(ColumnCells column, Predicate<String> kept, Predicate<String> reported) {
        boolean ofServer = !column.isHeaded(OF_OTHER_STATES);
        if (column.isHeaded(HeadingWords.OF_OTHER_WORK)
                || column.isHeaded(OF_ORIGINS)
                || ColumnChoices.namesPatchGroups(column.heading())) {
            return Optional.empty();
        }
        Predicate<String> stopped = cell -> ofServer
                && (StateCells.is(cell, StateCells.NOT_IN_SERVICE) || StateCells.is(cell, StateCells.SWITCHED_OFF));
        Predicate<String> out = stopped.or(forbidsRestarts(column))
                .or(cell ->
                        StateCells.is(cell, EXEMPT) || (column.isHeaded(OF_PATCHERS) && StateCells.is(cell, OUTSIDER)));
        Predicate<String> open = cell -> !StateCells.passes(cell) && !kept.test(cell) && !reported.test(cell);
        // "State" is also part of an address.
        boolean headed = column.isHeaded(FLAG_HEADING)
                || (ofServer && column.isHeaded(HEADING) && !column.all(ColumnCells.PLACE_CODE));
        boolean byCells = ofServer && column.most(stopped.or(cell -> StateCells.is(cell, StateCells.IN_SERVICE)));
        if (!(headed || byCells || column.any(out)) || !column.any(headed || byCells ? open : open.and(out))) {
            return Optional.empty();
        }
        if (!headed && !(byCells && column.any(cell -> StateCells.is(cell, StateCells.IN_SERVICE)))) {
            // Among other remarks, a state concerns only its own rows.
            if (!column.isHeaded(ColumnReview.FILLED_BY_PEOPLE) && !column.any(cell -> isProse(cell, out))) {
                return aboutCells(column, open.and(out));
            }
            return aboutCells(column, open.and(out).and(stopped.negate()))
                    .or(() -> aboutRemarks(column, open.and(stopped)));
        }
        Predicate<String> known = out.or(StateCells::isWithoutPower).or(cell -> isNo(column, cell));
        Predicate<String> retired = kept.negate().and(reported).and(known);
        return Optional.of(aboutStates(column, open, known, retired));
    }

    /// Under "Status", 0 may as well be the code for success.
    private static boolean isNo(ColumnCells column, String cell) {
        return Boolean.FALSE.equals(ValueSpellings.flag(cell)) && (!cell.equals("0") || column.isHeaded(FLAG_HEADING));
    }

    /// Proposes to leave out only the states that are known to mean out of service. A server with an unknown one, such
    /// as "Warning", may be running, and would otherwise get no updates.
    ///
    /// @param retired the cells that raise no question by themselves, but which the answer should cover
    private static ColumnQuestion aboutStates(
            ColumnCells column, Predicate<String> open, Predicate<String> known, Predicate<String> retired) {
        Predicate<String> asked = column.any(open.and(known)) ? open.and(known) : open;
        List<String> yes = column.values().stream()
                .filter(asked.or(retired))
                .map(cell -> new TableEdit.OfRows(entry(column, cell), known.test(cell)).text())
                .toList();
        return new ColumnQuestion(
                Topic.STATE,
                List.of(column.heading()),
                column.examples(asked),
                yes,
                List.of(column.declined()),
                Proposal.YES);
    }

    static TableSubject entry(ColumnCells column, String cell) {
        return CellAnswers.subject(column.heading(), cell);
    }

    private static boolean isProse(String cell, Predicate<String> isState) {
        return cell.split(" ", -1).length >= PROSE_WORDS_MIN && !isState.test(cell) && !StateCells.passes(cell);
    }

    /// A remark such as "to be retired" does not prove that its server has stopped, so the proposal keeps it.
    private static Optional<ColumnQuestion> aboutRemarks(ColumnCells column, Predicate<String> doubtful) {
        return aboutCells(column, doubtful)
                .map(question -> new ColumnQuestion(
                        Topic.STATE,
                        question.headings(),
                        question.example(),
                        column.values().stream()
                                .filter(doubtful)
                                .map(cell -> entry(column, cell).kept().text())
                                .toList(),
                        question.yes(),
                        Proposal.YES));
    }
}
