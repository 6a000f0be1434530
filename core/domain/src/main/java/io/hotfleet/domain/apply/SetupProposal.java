package io.hotfleet.domain.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What uploaded tables contain, and the fleet file to apply beside them.
///
/// @param columns those of the tables that a person keeps
/// @param meanings what a column can be read as
/// @param mappings what to pass to `apply` as `columns`
/// @param problem why the files cannot be read with these columns; absent if they can
/// @param namedFleet the fleet's name if a fleet file is among the files, which then needs no other
/// @param groups the patch groups, in the order of their rings
/// @param windows the distinct maintenance windows of the tables, up to 20
/// @param controllers the domain controllers that are kept apart
/// @param fleetFile absent until a zone is given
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
        @Nullable String fleetFile) {
    /// @param meaning empty if the column is not read
    public record TableColumn(String heading, String meaning, List<String> examples) {}

    public record PatchGroup(String name, int machines) {
        private static final Pattern EXEMPT = Pattern.compile(
                "(?i).*(?<!\\p{L})(manual|manuell|by.?hand|exclu|exempt|ausgeschlossen|ausgenommen|ausnahme"
                        + "|(no|not|don.?t|never|nicht|nie|kein\\p{L}*).?(auto\\p{L}*.?)?(patch|update|reboot|restart|neustart)).*"
                        + "|none|never|no|keine?|nie|nein");

        /// Whether its name says that its servers are not to be patched automatically.
        public boolean seemsExempt() {
            return EXEMPT.matcher(name).matches();
        }
    }

    /// Every machine of a fleet gets updates, so these groups become rings only if the user confirms it.
    public List<String> exemptGroups() {
        return groups.stream()
                .filter(group -> group.machines() > 0 && group.seemsExempt())
                .map(PatchGroup::name)
                .toList();
    }
}
