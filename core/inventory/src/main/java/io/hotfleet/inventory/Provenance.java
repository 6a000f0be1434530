package io.hotfleet.inventory;

import io.hotfleet.domain.apply.GroupProposal;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Target;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// What the files of a fleet show beyond its facts: which facts were assumed, and where the machines are.
///
/// @param machinesWithAssumptions machines whose verdict rests on at least one fact that no file specifies
/// @param assumed the number of such machines by fact, in the order of [Fact]
/// @param inAzure by machine name, for the machines that exactly one Azure resource describes
/// @param inVSphere by machine name, for the machines of an RVTools export
/// @param withoutUpdates the machines of tables and exports for which no file has a build or an update
/// @param stated what a live fleet may take from the files
/// @param proposedGroups with their answers; complete only in a reading for a live fleet
/// @param rows by the name of a table; absent if each of its rows has become a machine
@NullMarked
public record Provenance(
        int machinesWithAssumptions,
        Map<Fact, Integer> assumed,
        Map<String, Target> inAzure,
        Map<String, VSphereGuest> inVSphere,
        Set<String> withoutUpdates,
        Stated stated,
        List<GroupProposal> proposedGroups,
        Map<String, RowOutcomes> rows) {
    public static final Provenance NONE = new Provenance(
            0,
            Map.of(),
            Map.of(),
            Map.of(),
            Set.of(),
            new Stated(true, Set.of(), Set.of(), Set.of(), Map.of(), Map.of()),
            List.of(),
            Map.of());

    /// The sets name the clusters for which a file states that setting. The others have its default.
    ///
    /// @param fleetFile false if all files are tables or exports
    /// @param outsideShares by cluster, the server of its file-share witness if that is not in the fleet
    /// @param lines by field, the members for which a fleet file states it; `*` stands for all
    public record Stated(
            boolean fleetFile,
            Set<String> witnesses,
            Set<String> roles,
            Set<String> votes,
            Map<String, String> outsideShares,
            Map<String, Set<String>> lines) {}

    public Target target(String machine) {
        Target known = inAzure.get(machine);
        return known == null ? Target.of(machine, null) : known;
    }
}
