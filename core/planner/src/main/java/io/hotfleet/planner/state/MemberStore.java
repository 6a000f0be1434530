package io.hotfleet.planner.state;

import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.planner.topology.RegisteredCluster;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.topology.Registration;
import io.hotfleet.planner.topology.Roster;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// The definition and the members of a fleet. [#save] and [#define] raise the revision of its topology.
@NullMarked
public interface MemberStore {
    /// @param clock the minute before which everything is decided
    /// @param units the highest unit number so far, and `machines` the highest machine number
    record Extent(long clock, int units, int machines) {}

    Extent extent();

    /// A copy.
    Roster roster();

    /// Those that exist.
    List<RegisteredCluster> clusters(Collection<String> names);

    /// Those that exist, by name.
    Map<String, RegisteredMachine> machines(List<String> names);

    List<RegisteredCluster> clustersListing(String node);

    /// Ignores case.
    boolean hasCluster(String name);

    Map<Integer, Node> nodes(Collection<Integer> machines);

    /// The same, and keeps their reports out until the transaction ends.
    Map<Integer, Node> lockNodes(Collection<Integer> machines);

    void save(Roster.Edit edit);

    /// Stores only what the machines have reported. It raises [Topology#reports] by one, and keeps the revision.
    ///
    /// @param next the topology afterwards
    void saveReports(List<RegisteredMachine> machines, Topology next);

    /// Whether a round has stored the rings of the present revision.
    boolean hasStoredRings();

    /// Replaces the installed update with which a machine was registered.
    record Correction(RegisteredMachine machine, Node locked, Registration.Start start) {}

    void correct(List<Correction> corrections);

    /// With a single ring, all units move to it, because no round assigns it.
    void define(FleetDefinition definition);

    /// The settings that return to their defaults if the next declaration omits them; empty before the first one.
    Optional<DeclaredPolicy> declared();

    void declare(DeclaredPolicy policy);

    /// Those of some machines that have started a command.
    Set<String> updating(Collection<String> machines);

    /// Removes and returns the reports of a machine that its unit has yet to learn of.
    List<NodeReport> takeReports(int machine);

    /// It need not have the nodes.
    UnitSnapshot unit(Unit unit);

    void saveUnit(UnitSnapshot unit);

    /// Deletes a machine with its commands, and a unit with its last machine. The machine's history stays.
    void remove(Member member, UnitSnapshot unit, FleetModel model, long minute);
}
