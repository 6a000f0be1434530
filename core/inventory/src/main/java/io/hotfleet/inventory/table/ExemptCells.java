package io.hotfleet.inventory.table;

import io.hotfleet.domain.apply.SetupProposal.PatchGroup;
import io.hotfleet.inventory.document.Cells.Line;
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
import org.jspecify.annotations.NullMarked;

/// Finds unread cells which say that a machine gets no automatic updates, such as `Decommissioned`
/// under "Status" or `No` under "Auto patch". A condition such as "Do not reboot before 22:00" is none.
@NullMarked
final class ExemptCells {
    private static final int SHOWN_CHARS_MAX = 200;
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

    private record Rule(int index, Predicate<String> exempts) {}

    private final List<String> header;
    private final List<Rule> rules;

    /// @param groupIndex the column of patch groups, whose names are judged elsewhere
    ExemptCells(Layout layout, int groupIndex) {
        header = layout.header();
        rules = layout.unread()
                .filter(index -> index != groupIndex)
                .mapToObj(index -> new Rule(index, exempts(Headings.key(header.get(index)))))
                .toList();
    }

    @SuppressWarnings("JdkObsolete") // Only hitEnd says whether a longer text could match.
    private static Predicate<String> exempts(String heading) {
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

    boolean exempts(int index, String cell) {
        return rules.stream()
                .anyMatch(rule -> rule.index() == index && rule.exempts().test(cell));
    }

    /// A cell as `--keep` and `--leave-out` name it.
    static String shown(String heading, String cell) {
        String shown = PlainText.of(heading + ": " + cell).replaceAll("\\p{Cc}", " ");
        return shown.substring(0, Math.min(shown.length(), SHOWN_CHARS_MAX));
    }

    /// The first such cell of the row after its heading, as in `Status: Decommissioned`, or
    /// `strikethrough`.
    Optional<String> in(Line line) {
        if (line.struck()) {
            return Optional.of("strikethrough");
        }
        for (Rule rule : rules) {
            String cell = line.cell(rule.index());
            if (!cell.isEmpty() && rule.exempts().test(cell)) {
                return Optional.of(shown(header.get(rule.index()), cell));
            }
        }
        return Optional.empty();
    }
}
