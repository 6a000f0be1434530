package io.hotfleet.patch.inventory;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.hotfleet.api.AgentCondition;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.planner.store.SlotTables;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.postgres.Sql;
import io.hotfleet.postgres.StoredJson;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.quarkus.runtime.annotations.RegisterForReflection;
import io.vertx.sqlclient.Row;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Stores what agents say about their work. This is not part of the heartbeat, and only the extension of a slot takes
/// the fleet's lock.
@Singleton
@RegisterForReflection(targets = AgentCondition.class, registerFullHierarchy = true)
public record AgentConditions(LiveFleets fleets) {
    private static final ObjectMapper JSON = new ObjectMapper()
            .registerModule(new JavaTimeModule())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /// An agent sends its condition at least daily, unless it is down or was replaced by an older version.
    private static final Duration VALID = Duration.ofDays(3);

    private static final Duration LONG_STEP = Duration.ofMinutes(30);

    private static final String LOCK = """
            insert into agent_status as a (fleet, machine)
            select fleet, machine from machine where fleet = $1 and name = $2 for key share
            on conflict (fleet, machine) do update set troubled = a.troubled returning machine, condition""";
    private static final String STORE =
            "update agent_status set condition = $3, troubled = $4 where fleet = $1 and machine = $2";
    private static final String CLONED =
            "update agent_status set cloned = $3, cloned_at = $4, cloned_key = $5 where fleet = $1 and machine = $2";
    private static final String CLONE_LOCKED_OUT = """
            update agent_status set cloned = null, cloned_at = null, cloned_key = null
            where fleet = $1 and machine = $2 and cloned_key <> $3""";
    private static final String SLOT_ENDING =
            "select from slot where fleet = $1 and machine = $2 and holder = 'agent' and until < $3";

    private record Target(FleetId id, int fleet, String machine, Instant now) {
        Row lock(Transaction sql) {
            return sql.first(LOCK, row -> row, fleet, machine)
                    .orElseThrow(() -> new ProblemException(
                            ProblemType.MACHINE_NOT_FOUND, "Fleet '%s' has no machine '%s'.".formatted(id, machine)));
        }
    }

    /// Null if there is none, or it is too old to say anything about the present.
    public static @Nullable AgentCondition current(@Nullable String stored, Instant now) {
        AgentCondition condition = stored == null ? null : StoredJson.read(JSON, stored, AgentCondition.class);
        return condition == null || condition.at().plus(VALID).isBefore(now) ? null : condition;
    }

    /// Returns the accepted roles.
    ///
    /// @param key the thumbprint of the sender's key; null for a bearer token
    List<String> store(FleetId fleet, String machine, @Nullable String key, AgentConditionBody body) {
        Target target = target(fleet, machine);
        String cloned = body.cloned();
        if (cloned != null) {
            fleets.database()
                    .byKeys(sql -> sql.rows(
                            CLONED,
                            target.fleet(),
                            target.lock(sql).getInteger(0),
                            AgentConditionBody.cut(cloned),
                            Sql.time(target.now()),
                            key));
            return List.of();
        }
        AgentCondition stored = change(target, key, last -> body.after(last, target.now()));
        if (stored.drainedSince() != null
                || (stored.step() != null
                        && stored.step().since().plus(LONG_STEP).isBefore(target.now()))) {
            keepSlot(target);
        }
        return stored.acceptedRoles();
    }

    /// Only a role that is offline can be accepted, so that no acceptance waits for a later failure.
    List<String> accept(FleetId fleet, String machine, List<String> roles) {
        return change(target(fleet, machine), null, last -> {
                    if (last == null || !last.offlineRoles().containsAll(roles)) {
                        throw new ProblemException(
                                ProblemType.CONFLICT,
                                "The agent of '%s' does not report all of these roles as offline.".formatted(machine));
                    }
                    return last.accepting(roles);
                })
                .acceptedRoles();
    }

    private Target target(FleetId fleet, String machine) {
        return fleets.read(fleet, in -> new Target(fleet, in.fleet(), machine, in.real()));
    }

    private AgentCondition change(
            Target target, @Nullable String key, Function<@Nullable AgentCondition, AgentCondition> change) {
        return fleets.database().byKeys(sql -> {
            Row row = target.lock(sql);
            AgentCondition next = change.apply(current(row.getString(1), target.now()));
            boolean troubled = (next.step() != null && next.step().overdue())
                    || next.failingSince() != null
                    || next.drainedSince() != null
                    || !next.offlineRoles().isEmpty()
                    || !next.checks().isEmpty();
            sql.write(STORE, target.fleet(), row.getInteger(0), StoredJson.write(JSON, next), troubled);
            if (key != null) {
                sql.write(CLONE_LOCKED_OUT, target.fleet(), row.getInteger(0), key);
            }
            return next;
        });
    }

    /// The run that is waiting for Windows cannot renew its slot.
    private void keepSlot(Target target) {
        Instant soon = target.now().plus(RestartSlot.EXTENSION.dividedBy(2));
        if (fleets.database()
                        .byKeys(sql -> sql.rows(SLOT_ENDING, target.fleet(), target.machine(), Sql.time(soon)))
                        .size()
                > 0) {
            fleets.run(target.id(), in -> new SlotTables(in.sql(), in.fleet())
                    .extend(List.of(target.machine()), in.real().plus(RestartSlot.EXTENSION)));
        }
    }
}
