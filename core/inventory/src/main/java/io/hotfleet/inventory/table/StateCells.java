package io.hotfleet.inventory.table;

import io.hotfleet.domain.apply.SetupProposal.PatchGroup;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Proposal;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.TableAnswers;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.fact.ValueSpellings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A column that says whether its servers are in service. Only the states that are known to mean so pass.
public final class StateCells {
    private static final Pattern HEADING = HeadingWords.beginning(
            ".*status statut .*state$ .*zustand estado stato$ [ée]tat$ lifecycle life$ lebenszyklus disposition");
    private static final Pattern FLAG_HEADING = Pattern.compile(
            "^(is )?(a[ck]tive?|enabled|live|in (service|use|betrieb)|operational|managed|patchable|rebootable)$"
                    + "|^(can|may|darf|ok to|safe to|included? in) (be )?(auto )?(patch|reboot|restart|neu ?start)\\w*$"
                    + "|^(patch|reboot|restart|neustart)\\w* (ok|permitted|möglich|zulässig)$");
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
                    + "|(pending|being|tobe)?(decom|retir|dispos(?!it))[a-z]{0,11}|stillgelegt|ausgemustert|archived|obsolete|deleted|terminated"
                    + "|(in|en)stock|onorder|in(repair|maintenance|build)|repairinprogress|mothballed");
    private static final Pattern SWITCHED_OFF = Pattern.compile(
            "ina[ck]ti(ve?|f|vo)|offline|down|shutdown|poweredoff|suspended|(vm)?(stopped|(stopped)?deallocated)|abgeschaltet");

    private static final Pattern WITHOUT_POWER = Pattern.compile(
            "off(line|critical)?|aus|down|shutdown|poweredoff|notrunning|suspended|saved|paused|(vm)?(stopped|(stopped)?deallocated)|a(b|us)geschaltet");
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

    private static final int BEGINNING_CHARS = 3;
    private static final Pattern ALLOWING_HEADING =
            Pattern.compile("(auto(matic|matisch(e[rs]?)?)?)?(patch(ing|en)?|reboot|restart|neustart)"
                    + "(allowed|enabled|erlaubt|method|type|policy|behaviou?r)?"
                    + "|auto(matic|matische)?updates?|allow(reboot|restart|patching)|inscope");
    private static final Pattern EXCLUDING_HEADING = Pattern.compile(
            "(patch(ing)?)?(excluded?|exclusion|exempt)(frompatching)?|(donot|no)(patch|reboot)|decommissioned|retired");
    private static final Pattern VERDICT = Pattern.compile(
            "(?iu)(decom(med|missioned)?|retired|disposed|out of scope|stillgelegt|ausgemustert|außer betrieb"
                    + "|vendor.(managed|patched)|no patching|manual patching|patch(ed)? manually|manuell patchen"
                    + "|(do not|don.?t|never|nicht|nie) (auto.?)?(patch(en)?|update|reboot|restart|neu ?starten))"
                    + "\\s*($|[-–,.;:!(])");

    private StateCells() {}

    /// The cells that need no question, because they say that a machine gets no automatic updates: `Decommissioned`, or
    /// `No` under "Auto patch". A condition such as "Do not reboot before 22:00" is none.
    ///
    /// @param heading a [Headings#key]
    @SuppressWarnings("JdkObsolete") // Only hitEnd says whether a longer text could match.
    public static Predicate<String> exempts(String heading) {
        Matcher verdict = VERDICT.matcher("");
        // The beginning of most cells rules a verdict out, which then need not be tried again.
        Map<String, Boolean> possible = new HashMap<>();
        Predicate<String> anywhere = cell -> cell.length() > BEGINNING_CHARS
                && possible.computeIfAbsent(
                        cell.substring(0, BEGINNING_CHARS),
                        beginning -> verdict.reset(beginning).lookingAt() || verdict.hitEnd())
                && verdict.reset(cell).lookingAt();
        if (ALLOWING_HEADING.matcher(heading).matches()) {
            return cell -> Boolean.FALSE.equals(ValueSpellings.flag(cell)) || new PatchGroup(cell, 0).seemsExempt();
        }
        return EXCLUDING_HEADING.matcher(heading).matches()
                ? anywhere.or(cell -> Boolean.TRUE.equals(ValueSpellings.flag(cell)))
                : anywhere;
    }

    /// A cell as answers name it.
    public static String shown(String heading, String cell) {
        return TableAnswers.cell(PlainText.of(heading), PlainText.of(cell));
    }

    /// Whether the cell is known to mean that its server is in service.
    public static boolean passes(String cell) {
        return cell.isEmpty()
                || MachineRows.isDash(cell)
                || is(cell, IN_SERVICE)
                || is(cell, ALSO_PASSING)
                || Boolean.TRUE.equals(ValueSpellings.flag(cell));
    }

    /// Whether the cell is known to mean the opposite, under any heading.
    public static boolean isOutOfService(String cell) {
        return is(cell, NOT_IN_SERVICE)
                || is(cell, SWITCHED_OFF)
                || isWithoutPower(cell)
                || VERDICT.matcher(cell).lookingAt();
    }

    /// Such a server may be running again tomorrow.
    static boolean isWithoutPower(String cell) {
        return is(cell, WITHOUT_POWER);
    }

    /// The cells that forbid restarts, if the column is a setting for them: by its heading, or by a cell such as
    /// `IfRequired`.
    private static Predicate<String> forbidsRestarts(ColumnCells column) {
        boolean headed = column.isHeaded(OF_RESTARTS) && !column.any(OtherRows::isDate);
        boolean isSetting =
                (headed && column.isHeaded(OF_SETTINGS)) || column.any(cell -> is(cell, RESTARTS_IF_NEEDED));
        return cell -> ((headed || isSetting) && is(cell, NEVER))
                || (isSetting && Boolean.FALSE.equals(ValueSpellings.flag(cell)));
    }

    /// Asks whether to leave out the rows with these cells, and no others.
    static Optional<ColumnQuestion> aboutCells(ColumnCells column, Predicate<String> exempting) {
        List<String> yes = column.values().stream()
                .filter(exempting)
                .map(cell -> TableChoices.LEAVE_OUT + entry(column, cell))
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
        return column.any(cell -> is(cell, NOT_IN_SERVICE));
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
        Predicate<String> stopped = cell -> ofServer && (is(cell, NOT_IN_SERVICE) || is(cell, SWITCHED_OFF));
        Predicate<String> out = stopped.or(forbidsRestarts(column))
                .or(cell -> is(cell, EXEMPT) || (column.isHeaded(OF_PATCHERS) && is(cell, OUTSIDER)));
        Predicate<String> open = cell -> !passes(cell) && !kept.test(cell) && !reported.test(cell);
        // "State" is also part of an address.
        boolean headed = column.isHeaded(FLAG_HEADING)
                || (ofServer && column.isHeaded(HEADING) && !column.all(ColumnCells.PLACE_CODE));
        boolean byCells = ofServer && column.most(stopped.or(cell -> is(cell, IN_SERVICE)));
        if (!(headed || byCells || column.any(out)) || !column.any(headed || byCells ? open : open.and(out))) {
            return Optional.empty();
        }
        if (!headed && !(byCells && column.any(cell -> is(cell, IN_SERVICE)))) {
            // Among other remarks, a state concerns only its own rows.
            return aboutCells(column, open.and(out));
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
                .map(cell -> (known.test(cell) ? TableChoices.LEAVE_OUT : TableChoices.KEEP) + entry(column, cell))
                .toList();
        return new ColumnQuestion(
                Topic.STATE,
                List.of(column.heading()),
                column.examples(asked),
                yes,
                List.of(column.declined()),
                Proposal.YES);
    }

    static String entry(ColumnCells column, String cell) {
        return TableChoices.CELL + shown(column.heading(), cell);
    }

    private static boolean is(String cell, Pattern state) {
        return state.matcher(Headings.key(cell)).matches();
    }
}
