package io.hotfleet.patch.slot;

import io.hotfleet.api.SlotOutlook;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.rollout.PostgresLiveState;
import io.hotfleet.planner.machine.AgentStep;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.planner.slot.SlotCandidate;
import io.hotfleet.planner.slot.SlotGrants;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.vertx.sqlclient.Row;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/// Asks the engine for slots under the fleet's lock, and turns a refusal into a problem.
///
/// @param span the fleet's minutes that have to lie in the windows
/// @param until real time
public record SlotRequest(LiveTransaction in, String holder, MaintenanceWindow.Span span, Instant until) {

    private static final String CLUSTER = "select unit, window_text from cluster where fleet = $1 and name = $2";

    /// For who begins now: the lease is a bound, and may reach beyond the window.
    static SlotRequest now(LiveTransaction in, String holder, Duration lease) {
        return new SlotRequest(
                in,
                holder,
                new MaintenanceWindow.Span(in.minute(), in.minute()),
                in.real().plus(lease));
    }

    /// @throws SlotRefused with nothing written
    public List<RestartSlot> forMachines(KnownFleet known, List<Member> machines) {
        return grant(
                known,
                machines.stream()
                        .map(member -> SlotCandidate.of(known.topology(), member))
                        .toList());
    }

    /// The caller commits the result before it passes it to [#slots], because a withdrawal is written too.
    ///
    /// @param step null if the holder states none
    SlotGrants.Result forMachine(KnownFleet known, Member machine, AgentStep step) {
        return grants(known)
                .grant(List.of(SlotCandidate.of(known.topology(), machine).at(step)));
    }

    /// For a machine that is not of the fleet, and takes turns with the nodes of a cluster.
    RestartSlot forNeighbour(String name, String cluster) {
        KnownFleet known = in.known();
        if (known.topology().find(name).isPresent()) {
            throw new SlotRefused(name, "this name belongs to a Windows machine of the fleet");
        }
        Unit unit = in.sql()
                .first(CLUSTER, row -> unit(known, cluster, row), in.fleet(), cluster)
                .orElseThrow(() -> new SlotRefused(name, "the fleet has no cluster '%s'".formatted(cluster)));
        return grant(known, List.of(new SlotCandidate(name, unit, null))).getFirst();
    }

    /// A cluster of neighbours alone has no unit in the topology.
    private static Unit unit(KnownFleet known, String cluster, Row row) {
        MaintenanceWindow window = row.getString(1) == null ? null : MaintenanceWindow.parse(row.getString(1));
        return Objects.requireNonNullElse(
                known.topology().unit(row.getInteger(0)),
                new Unit(row.getInteger(0), cluster, true, window, 0, List.of()));
    }

    /// What a machine would be answered, as the holder of its slot if it has one; writes nothing.
    static SlotOutlook outlook(LiveTransaction in, KnownFleet known, Member member) {
        SlotGrants.Outlook outlook =
                now(in, "", Duration.ZERO).grants(known).outlook(SlotCandidate.of(known.topology(), member));
        RestartSlot own = outlook.held();
        return outlook.result() instanceof SlotGrants.Refused(String machine, Obstacle why)
                ? new SlotOutlook(
                        new SlotRefused(machine, why).getMessage(),
                        own,
                        why.code().name(),
                        WaitText.MAY_NOT_RESTART.of(machine, why.message()))
                : new SlotOutlook(null, own, null, null);
    }

    private List<RestartSlot> grant(KnownFleet known, List<SlotCandidate> candidates) {
        return slots(grants(known).grant(candidates));
    }

    /// Throws unless they were granted.
    static List<RestartSlot> slots(SlotGrants.Result result) {
        return switch (result) {
            case SlotGrants.Granted granted -> List.copyOf(granted.byUnit().values());
            case SlotGrants.Refused(String machine, Obstacle why) -> throw new SlotRefused(machine, why);
            case SlotGrants.Withdrawn(String machine, Obstacle why) ->
                throw new ProblemException(
                        ProblemType.COMMAND_WITHDRAWN, why.message().toString());
        };
    }

    private SlotGrants grants(KnownFleet known) {
        return new SlotGrants(PostgresLiveState.context(in, known), holder, span, until);
    }
}
