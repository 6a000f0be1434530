package io.hotfleet.inventory.imported;

import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.Row;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// An entry of the Windows Update history, from `Get-WUHistory` or from the Windows Update Agent's `QueryHistory`,
/// or the state of one update on one machine, as WSUS and Update Manager report it.
///
/// @param kb such as `KB5066835`; empty if the update has none
/// @param date as written; empty if the row has none
@NullMarked
public record WindowsUpdateRow(String title, String kb, Outcome outcome, String date) {
    private static final Pattern KB = Pattern.compile("(?i)(?:^|KB ?)([0-9]{6,8})(?![0-9])");

    // The headings of update results for every command, as Headings.key returns them, in order of preference.
    public static final List<String> TITLES = words("title titel updatetitle patchname updatename");
    public static final List<String> OPERATIONS = words("operation operationname vorgang");
    private static final List<String> TOOL_ARTICLES =
            words("kbid knowledgebasearticles kbarticle kbarticleids articleid");
    public static final List<String> ARTICLES = Stream.of(
                    words("kb hotfixid"), TOOL_ARTICLES, words("kbnumber update patch"))
            .flatMap(List::stream)
            .toList();
    /// Only these have the numbers of Windows Update.
    private static final List<String> RESULT_CODES = words("resultcode result ergebnis");

    private static final List<String> TOOL_STATES = words("updateinstallationstate installationstate updatestate");
    public static final List<String> RESULTS = Stream.of(
                    RESULT_CODES,
                    TOOL_STATES,
                    words("installationstatus installstatus updatestatus patchstatus outcome status state"))
            .flatMap(List::stream)
            .toList();

    private static final Pattern DONE =
            Pattern.compile("succeeded(witherrors)?|success(ful)?|installed|installiert|erfolgreich"
                    + "|ok|done|completed?|yes|ja|true|compliant|patched|updated");

    public enum Outcome {
        INSTALLED,
        AWAITS_RESTART,
        FAILED,
        REMOVED,
        /// Not started, still running, or a removal that failed.
        NO_CHANGE
    }

    /// @param fields in lower case
    public static boolean hasFields(Set<String> fields) {
        return hasStates(fields) || isHistory(fields);
    }

    private static boolean isHistory(Set<String> fields) {
        return (fields.contains("title") || fields.contains("titel")) && hasAny(fields, RESULT_CODES);
    }

    /// Whether the rows are current states. Unlike in a history, an installed update needs no date there.
    public static boolean hasStates(Set<String> fields) {
        boolean title = hasAny(fields, TITLES);
        if (hasAny(fields, TOOL_STATES)) {
            return title || hasAny(fields, TOOL_ARTICLES) || isLog(fields);
        }
        return !isHistory(fields) && (isLog(fields) || (hasAny(fields, TOOL_ARTICLES) && hasAny(fields, RESULTS)));
    }

    /// A heading such as "KB" or "Patch" is also found in lists of machines, but rarely with a time and a result.
    /// `Get-HotFix` has all three, and its own reader.
    private static boolean isLog(Set<String> fields) {
        return !fields.contains("hotfixid")
                && hasAny(fields, ARTICLES)
                && hasAny(fields, Headings.TIME)
                && hasAny(fields, RESULTS);
    }

    public static WindowsUpdateRow of(Row row) {
        String title = text(row, TITLES);
        String kb = Stream.concat(Stream.of(title), texts(row, ARTICLES))
                .map(WindowsUpdateRow::kb)
                .filter(one -> !one.isEmpty())
                .findFirst()
                .orElse("");
        // A column of its own may hold only the time of day.
        String date = texts(row, Headings.TIME)
                .filter(text -> !text.matches("[0-9]{1,2}:.*"))
                .findFirst()
                .orElse("");
        return new WindowsUpdateRow(title, kb, outcome(row), date);
    }

    /// Whether the row has a result, and it is not that the update is installed.
    public static boolean deniesInstallation(Row row) {
        return !text(row, RESULTS).isEmpty() && outcome(row) != Outcome.INSTALLED;
    }

    /// Whether the headings are those of a tool's export, and not also usual in a list of machines.
    public static boolean isOfTool(Set<String> fields) {
        boolean titled = hasAny(fields, TITLES) && hasAny(fields, TOOL_ARTICLES);
        return hasFields(fields) && (titled || isHistory(fields) || hasAny(fields, TOOL_STATES));
    }

    /// The KB that a cell or a title names; empty if it names none.
    public static String kb(String text) {
        Matcher kb = KB.matcher(text);
        return kb.find() ? "KB" + kb.group(1) : "";
    }

    /// The numbers are those of `OperationResultCode`, and of WSUS's `UpdateInstallationState`.
    private static Outcome outcome(Row row) {
        String result =
                switch (text(row, RESULT_CODES)) {
                    case "2", "3" -> "installed";
                    case "4", "5" -> "failed";
                    case "" ->
                        text(row, List.of("UpdateInstallationState")).equals("4") ? "installed" : text(row, RESULTS);
                    case String word -> word;
                };
        Outcome outcome =
                switch (Headings.key(result)) {
                    case "installedpendingreboot", "pendingreboot" -> Outcome.AWAITS_RESTART;
                    case "failed", "aborted", "fehlgeschlagen", "abgebrochen" -> Outcome.FAILED;
                    case String word -> DONE.matcher(word).matches() ? Outcome.INSTALLED : Outcome.NO_CHANGE;
                };
        // 2 is the removal in `UpdateOperation`.
        if (Headings.key(text(row, OPERATIONS)).matches("2|.*(un|de)install(ation)?")) {
            return outcome == Outcome.INSTALLED ? Outcome.REMOVED : Outcome.NO_CHANGE;
        }
        return outcome;
    }

    private static String text(Row row, List<String> fields) {
        return texts(row, fields).findFirst().orElse("");
    }

    private static Stream<String> texts(Row row, List<String> fields) {
        return fields.stream().flatMap(field -> row.texts(field).stream());
    }

    private static boolean hasAny(Set<String> fields, List<String> headings) {
        return !Collections.disjoint(fields, headings);
    }

    private static List<String> words(String text) {
        return List.of(text.split(" ", -1));
    }
}
