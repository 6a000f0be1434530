package io.hotfleet.inventory.table;

import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Proposal;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.fact.ValueSpellings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
/// A column that says whether its servers are in service. Only the states that are known to mean so pass.

final class StateCells {
    private static final Pattern HEADING = HeadingWords.beginning(
            ".*status statut .*state$ .*zustand estado stato$ [ée]tat$ lifecycle life$ lebenszyklus disposition");
    private static final Pattern FLAG_HEADING =
            Pattern.compile("^(is )?(a[ck]tive?|enabled|live|in (service|use|betrieb)|operational)$");
    private static final Pattern OF_OTHER_STATES = HeadingWords.beginning(
            "patch update hotpatch complian konform reboot restart approv health protect secur tpm$ smb rdp$ onboard"
                    + " provinc ticket change config consolid heartbeat replic migrat upgrad join");

    // These match a Headings.key.
    private static final Pattern IN_SERVICE = Pattern.compile(
            "a[ck]ti(ve?|f|v[oa]|ef)|attivo|operational|operativ[eo]|(in|en|im|em)(service|servicio|use|uso|betrieb|einsatz|gebruik|operation|produ.*)"
                    + "|idrift|installed|deployed|commissioned|live|online|up|(vm)?running|started|poweredon|connected");
    private static final Pattern ALSO_PASSING = Pattern.compile(
            "pro?d(u[ck]ti(on|ve?))?|(pre|non)prod(uction)?|test(ing)?|dev(elopment)?|qa|uat|dr|passive?|ok|normal|healthy|managed|monitored");
    private static final Pattern NOT_IN_SERVICE = Pattern.compile(
            "(non|not|nicht)(operational|in(service|use|betrieb))|outof(service|order)|horsservice|ausserbetrieb|planned|geplant|staged"
                    + "|(pending|being|tobe)?(decom|retir|dispos)[a-z]{0,11}|stillgelegt|ausgemustert|archived|obsolete|deleted|terminated"
                    + "|(in|en)stock|onorder|in(repair|maintenance|build)|repairinprogress|mothballed");
    private static final Pattern SWITCHED_OFF = Pattern.compile(
            "ina[ck]ti(ve?|f|vo)|offline|down|shutdown|poweredoff|suspended|(vm)?(stopped|(stopped)?deallocated)|abgeschaltet");

    private static final Pattern EXEMPT =
            Pattern.compile("manu[ae]ll?|excluded?|exempt|onhold|no(auto)?(reboot|restart|patch)");
    private static final Pattern OF_ORIGINS = HeadingWords.beginning("source discover start dhcp ip$");

    private StateCells() {}

    static boolean passes(String cell) {
        return cell.isEmpty()
                || MachineRows.isDash(cell)
                || is(cell, IN_SERVICE)
                || is(cell, ALSO_PASSING)
                || Boolean.TRUE.equals(ValueSpellings.flag(cell));
    }

    /// Unlike the state of its power or its agent, which management tools export too.
    static boolean showsLifeCycle(ColumnCells column) {
        return column.any(cell -> is(cell, NOT_IN_SERVICE));
    }

    /// @param settled whether the user has decided about a cell, or is warned of it elsewhere
    static Optional<ColumnQuestion> question(ColumnCells column, Predicate<String> settled) {
        boolean ofServer = !column.isHeaded(OF_OTHER_STATES);
        if (column.isHeaded(HeadingWords.OF_OTHER_WORK)
                || column.isHeaded(OF_ORIGINS)
                || ColumnChoices.namesPatchGroups(column.heading())) {
            return Optional.empty();
        }
        Predicate<String> stopped = cell -> ofServer && (is(cell, NOT_IN_SERVICE) || is(cell, SWITCHED_OFF));
        Predicate<String> out = stopped.or(cell -> is(cell, EXEMPT));
        Predicate<String> open = cell -> !passes(cell) && !settled.test(cell);
        // "State" is also part of an address.
        boolean headed = column.isHeaded(FLAG_HEADING)
                || (ofServer && column.isHeaded(HEADING) && !column.all(cell -> cell.matches("[A-Z]{2}")));
        boolean byCells = ofServer && column.most(stopped.or(cell -> is(cell, IN_SERVICE)));
        if (!(headed || byCells || column.any(out)) || !column.any(headed || byCells ? open : open.and(out))) {
            return Optional.empty();
        }
        List<String> yes = new ArrayList<>(List.of(ColumnUse.STATE.of(column.heading())));
        if (!headed && !(byCells && column.any(cell -> is(cell, IN_SERVICE)))) {
            // Among other remarks, a state concerns only its own rows.
            yes.clear();
            open = open.and(out);
            column.values().stream()
                    .filter(open)
                    .forEach(cell -> yes.add(TableChoices.LEAVE_OUT + entry(column, cell)));
        }
        if (yes.isEmpty()) {
            return Optional.empty();
        }
        // Where no state is understood, yes would leave out every server.
        boolean understood = column.any(out.or(StateCells::passes));
        if (!understood) {
            yes.add(TableChoices.KEEP
                    + entry(column, Collections.max(column.values(), Comparator.comparingInt(column::rows))));
        }
        return Optional.of(new ColumnQuestion(
                Topic.STATE,
                List.of(column.heading()),
                column.examples(open),
                yes,
                List.of(column.declined()),
                understood ? Proposal.YES : Proposal.NONE));
    }

    static String entry(ColumnCells column, String cell) {
        return TableChoices.CELL + ExemptCells.shown(column.heading(), cell);
    }

    private static boolean is(String cell, Pattern state) {
        return state.matcher(Headings.key(cell)).matches();
    }
}
