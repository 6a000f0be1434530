package io.hotfleet.domain.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.PatchNight;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.SetupText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What uploaded tables contain, and the fleet file to apply beside them.
///
/// @param columns those of the tables of machines, without the facts that a known export supplies
/// @param meanings what a column can be read as
/// @param mappings what to pass to `apply` as `columns`
/// @param problem why the files cannot be read with these columns; absent if they can
/// @param namedFleet the fleet's name if a fleet file is among the files, which then needs no other
/// @param groups the patch groups, in the order of their rings
/// @param windows the distinct maintenance windows of the tables, up to 20
/// @param controllers the domain controllers that are kept apart
/// @param fleetFile absent until a zone is given
/// @param omissions the doubtful rows, and the sheets, patch groups and machines that are left out or seem exempt
/// @param notes how the plan of the fleet file compares with the windows of the tables
/// @param diagnostics the warnings about the tables and the rings; empty without a fleet file
/// @param paces what each would mean; empty unless the request has a pace, and in a large fleet
/// @param questions about the columns that may change when, whether or with what a server restarts
/// @param nights of the next month, if every server has to restart; empty without a fleet file, and in a large fleet
/// @param hotpatchingUnknown the servers of the tables that need an answer about hotpatching
/// @param withoutWitness the clusters whose witness is unknown
/// @param problemMessage the code of `problem`, unless that lists doubtful rows
/// @param spellings by the name in `groups`, how the tables write a patch group, if that differs
/// @param mapping how the tables were understood
/// @param serversWithoutWindow the first of those that `withoutWindow` counts
/// @param proposedGroups with their answers; empty without a fleet file
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SetupProposal(
        List<TableColumn> columns,
        List<String> meanings,
        List<String> mappings,
        @Nullable String problem,
        @Nullable String namedFleet,
        int machines,
        int withoutWindow,
        List<PatchGroup> groups,
        List<String> windows,
        List<String> controllers,
        @Nullable String fleetFile,
        List<Omission> omissions,
        List<Message> notes,
        List<Diagnostic> diagnostics,
        List<PaceOption> paces,
        List<ColumnQuestion> questions,
        List<PatchNight> nights,
        long hotpatchingUnknown,
        List<String> withoutWitness,
        @Nullable Message problemMessage,
        Map<String, String> spellings,
        TableMapping mapping,
        List<String> serversWithoutWindow,
        List<GroupProposal> proposedGroups) {
    public SetupProposal {
        proposedGroups = Objects.requireNonNullElse(proposedGroups, List.of());
        mapping = Objects.requireNonNullElse(mapping, TableMapping.NONE);
        serversWithoutWindow = Objects.requireNonNullElse(serversWithoutWindow, List.of());
        withoutWitness = Objects.requireNonNullElse(withoutWitness, List.of());
        spellings = Objects.requireNonNullElse(spellings, Map.of());
        nights = Objects.requireNonNullElse(nights, List.of());
        questions = Objects.requireNonNullElse(questions, List.of());
        omissions = Objects.requireNonNullElse(omissions, List.of());
        paces = Objects.requireNonNullElse(paces, List.of());
        notes = Objects.requireNonNullElse(notes, List.of());
        diagnostics = Objects.requireNonNullElse(diagnostics, List.of());
    }

    /// Whether the notes name servers that miss their first window.
    public boolean hasLateServers() {
        return notes.stream().anyMatch(note -> note.is(SetupText.LATER_THAN_FIRST_WINDOW));
    }

    /// Whether a plan was omitted, so that the notes may lack servers that are late.
    public boolean lacksPlans() {
        return diagnostics.stream().anyMatch(warning -> warning.code() == DiagnosticCode.PLAN_OMITTED);
    }

    /// Something that can be left out of the fleet. To change that, add its `choice` to the request's `columns`,
    /// after `leaveOut=` or `keep=`.
    ///
    /// @param choice `machine=NAME`, `group=NAME`, `sheet=NAME` or `cell=TEXT`
    /// @param doubt why `apply` refuses its rows unless they are left out
    /// @param machines those of a group that is left out
    public record Omission(
            String choice, boolean leftOut, @Nullable Message doubt, List<String> machines) {
        public boolean lacksEdition() {
            return doubt != null && doubt.is(SetupText.EDITION_2022_OPEN);
        }

        public boolean lacksProduct() {
            return lacksEdition() || (doubt != null && doubt.is(SetupText.PRODUCT_OPEN));
        }

        public String kind() {
            return choice.substring(0, choice.indexOf('='));
        }

        public String subject() {
            return choice.substring(choice.indexOf('=') + 1);
        }
    }

    /// @param meaning empty if the column is not read
    /// @param mayRestrictWindow whether it must be mapped or ignored, because it may be part of a window
    public record TableColumn(String heading, String meaning, List<String> examples, boolean mayRestrictWindow) {}

    public record PatchGroup(String name, int machines) {
        private static final Pattern EXEMPT = Pattern.compile(
                "(?iu).*(?<!\\p{L})(manu[ae]l|by.?hand|handmatig|ręczn|вручную|ручн|exclu|esclus|exempt|exent|uitgesloten"
                        + "|исключ|ausgeschlossen|ausgenommen|ausnahme|decom|retired|stillgelegt|out.?of.?scope"
                        + "|unmanaged|fremdverwaltet|(vendor|supplier|(third|3rd).?party|externally).?(manag|patch|maint)"
                        + "|(managed|patched).?by.?(the.)?(vendor|supplier)"
                        + "|(no|not|don.?t|never|nicht|nie|kein\\p{L}*|pas|non|não|niet|не)"
                        + ".?(auto\\p{L}*.?)?(patch|update|reboot|restart|neustart|parche|actuali|atuali|aggiorn"
                        + "|mettre|mise|red[ée]marr|reinici|обнов)).*"
                        + "|.*(手動|手动|除外|対象外|不更新|수동|제외).*"
                        + "|vendor|none|never|no|keine?|nie|nein|aucune?|jamais|nunca|skip|ignored?");

        public static final Pattern TEST = Pattern.compile("(?<![a-z])(test|tst|dev(?!ice)|entw|lab(?![a-z])|sandbox)");
        public static final Pattern TRIAL =
                Pattern.compile("(?<![a-z])(qa|qs|uat|stag(ing|e$)|abnahme|(pre|non|vor).?prod)");

        /// Whether the name of a patch group or an environment says that its servers do not serve production.
        public static boolean namesTests(String name) {
            String lower = name.toLowerCase(Locale.ROOT);
            return TEST.matcher(lower).find() || TRIAL.matcher(lower).find();
        }

        /// Whether its name says that its servers are not to be patched automatically.
        public boolean seemsExempt() {
            return EXEMPT.matcher(name).matches();
        }
    }

    /// The doubtful rows that [io.hotfleet.domain.fleet.TableSubject#PLAIN_2022] would settle.
    public List<String> withoutEdition() {
        return omissions.stream()
                .filter(Omission::lacksEdition)
                .map(Omission::subject)
                .toList();
    }

    public @Nullable Message problemWords() {
        return Message.besideOptional(problem, problemMessage);
    }

    /// The rows that must be corrected or left out.
    public List<Omission> doubts() {
        return omissions.stream().filter(one -> one.doubt() != null).toList();
    }
}
