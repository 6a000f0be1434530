package io.hotfleet.patch.inventory;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.api.AgentStatus;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.planner.store.NodeCodec;
import io.hotfleet.patch.rollout.PostgresLiveState;
import io.hotfleet.planner.action.AgentModes;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.postgres.StoredJson;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import jakarta.inject.Singleton;

/// Stores what agents report about themselves. Only a change of the mode or of the reconnect script concerns the
/// engine, and takes the fleet's lock.
@Singleton
public record AgentStatuses(LiveFleets fleets) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /// The lock keeps a machine that is being removed from leaving a row behind.
    private static final String STORE = """
            insert into agent_status (fleet, machine, status)
            select fleet, machine, $3 from machine where fleet = $1 and name = $2 for key share
            on conflict (fleet, machine) do update set status = excluded.status""";

    private static final String MARKS = """
            select n.marks from machine m cross join lateral (
                select marks from node where fleet = $1 and machine = m.machine offset 0) n
            where m.fleet = $1 and m.name = $2""";

    void store(FleetId fleet, String machine, AgentStatus status) {
        int number = fleets.read(fleet, LiveTransaction::fleet);
        if (fleets.database()
                        .byKeys(sql -> sql.rows(
                                STORE, number, machine, JSON.valueToTree(status).toString()))
                        .rowCount()
                == 0) {
            throw new ProblemException(
                    ProblemType.MACHINE_NOT_FOUND, "Fleet '%s' has no machine '%s'.".formatted(fleet, machine));
        }
        Marks marks = fleets.database()
                .byKeys(sql -> sql.first(MARKS, row -> NodeCodec.marks(row.getString(0)), number, machine))
                .orElse(Marks.NONE);
        boolean hadScript = marks.first(Mark.ReconnectScript.class) != null;
        if (marks.isReportOnly() != status.reportsOnly() || hadScript != status.reconnectScript()) {
            fleets.run(fleet, in -> {
                LiveContext context = PostgresLiveState.context(in, in.known());
                context.topology().find(machine).ifPresent(member -> {
                    AgentModes modes = new AgentModes(context);
                    modes.record(member.number(), status.reportsOnly());
                    modes.recordReconnectScript(member.number(), status.reconnectScript());
                });
            });
        }
    }

    public static AgentStatus parse(String stored) {
        return StoredJson.read(JSON, stored, AgentStatus.class);
    }
}
