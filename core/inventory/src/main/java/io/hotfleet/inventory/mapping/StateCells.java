package io.hotfleet.inventory.mapping;

import io.hotfleet.domain.apply.SetupProposal.PatchGroup;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.fact.ValueSpellings;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The cells that say whether a server is in service. Only the states that are known to mean so pass.
public final class StateCells {
    // These match a Headings.key.
    public static final Pattern IN_SERVICE = Pattern.compile(
            "a[ck]ti(ve?|f|v[oa]|ef)|attivo|operational|operativ[eo]|(in|en|im|em)(service|servicio|use|uso|betrieb|einsatz|gebruik|operation|produ.*)"
                    + "|idrift|installed|deployed|commissioned|live|online|up|(vm)?running|started|poweredon|connected");
    private static final Pattern ALSO_PASSING = Pattern.compile(
            "pro?d(u[ck]ti(on|ve?))?|(pre|non)prod(uction)?|test(ing)?|dev(elopment)?|qa|uat|dr|passive?|ok|normal|healthy|managed|monitored");
    public static final Pattern NOT_IN_SERVICE = Pattern.compile(
            "(non|not|nicht)(operational|in(service|use|betrieb))|outof(service|order)|horsservice|ausserbetrieb|planned|geplant|staged"
                    + "|(pending|being|tobe)?(decom|retir|dispos(?!it))[a-z]{0,11}|stillgelegt|ausgemustert|archived|obsolete|deleted|terminated"
                    + "|(in|en)stock|onorder|in(repair|maintenance|build)|repairinprogress|mothballed");
    public static final Pattern SWITCHED_OFF = Pattern.compile(
            "ina[ck]ti(ve?|f|vo)|offline|down|shutdown|poweredoff|suspended|(vm)?(stopped|(stopped)?deallocated)|abgeschaltet");

    private static final Pattern WITHOUT_POWER = Pattern.compile(
            "off(line|critical)?|aus|down|shutdown|poweredoff|notrunning|suspended|saved|paused|(vm)?(stopped|(stopped)?deallocated)|a(b|us)geschaltet");
    private static final int BEGINNING_CHARS = 3;
    private static final Pattern VERDICT = Pattern.compile(
            "(?iu)(decom(med|missioned)?|retired|disposed|out of scope|stillgelegt|ausgemustert|außer betrieb"
                    + "|vendor.(managed|patched)|no patching|manual patching|patch(ed)? manually|manuell patchen"
                    + "|(do not|don.?t|never|nicht|nie) (auto.?)?(patch(en)?|update|reboot|restart|neu ?starten))"
                    + "\\s*($|[-–,.;:!(])");

    private StateCells() {}

    /// The cells that need no question, because they say that a machine gets no automatic updates: `Decommissioned`, or
    /// `No` under "Auto patch". A condition such as "Do not reboot before 22:00" is none.
    ///
    /// @param notation one of those that say which cells exempt a row
    @SuppressWarnings("JdkObsolete") // Only hitEnd says whether a longer text could match.
    public static Predicate<String> exempts(Notation notation) {
        Matcher verdict = VERDICT.matcher("");
        // The beginning of most cells rules a verdict out, which then need not be tried again.
        Map<String, Boolean> possible = new HashMap<>();
        Predicate<String> anywhere = cell -> cell.length() > BEGINNING_CHARS
                && possible.computeIfAbsent(
                        cell.substring(0, BEGINNING_CHARS),
                        beginning -> verdict.reset(beginning).lookingAt() || verdict.hitEnd())
                && verdict.reset(cell).lookingAt();
        if (notation == Notation.PERMISSIONS) {
            return cell -> Boolean.FALSE.equals(ValueSpellings.flag(cell)) || new PatchGroup(cell, 0).seemsExempt();
        }
        return notation == Notation.EXCLUSIONS
                ? anywhere.or(cell -> Boolean.TRUE.equals(ValueSpellings.flag(cell)))
                : anywhere;
    }

    /// Whether the cell is known to mean that its server is in service.
    public static boolean passes(String cell) {
        return cell.isEmpty()
                || PlainText.isDash(cell)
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
    public static boolean isWithoutPower(String cell) {
        return is(cell, WITHOUT_POWER);
    }

    public static boolean is(String cell, Pattern state) {
        return state.matcher(Headings.key(cell)).matches();
    }
}
