package io.hotfleet.licensing.machine;

import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.licensing.fleet.Fleet;
import io.hotfleet.licensing.fleet.FleetStore;
import io.hotfleet.licensing.fleet.MachineId;
import io.hotfleet.licensing.fleet.Minute;
import io.hotfleet.licensing.machine.DeclarationMerge.DeclarationResult;
import io.hotfleet.postgres.Sql;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.smallrye.mutiny.Uni;
import io.vertx.core.json.JsonObject;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.SqlClient;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.NullMarked;

/// Makes the machines of a live fleet match a declaration, in one transaction that also creates the fleet.
@NullMarked
@ApplicationScoped
class Declarations {

    private static final String READ = "select facts, machines from declared_facts where fleet = $1";
    private static final String WRITE = """
            with gone as (delete from declared_facts where fleet = $1)
            insert into declared_facts (fleet, facts, machines) select $1, u.* from unnest($2::text[], $3::text[]) u""";

    private final FleetStore fleets;
    private final MachineStore machines;
    private final Clock clock;

    Declarations(FleetStore fleets, MachineStore machines, Clock clock) {
        this.fleets = fleets;
        this.machines = machines;
        this.clock = clock;
    }

    Uni<DeclarationResult> preview(FleetId id, DeclarationBody body, boolean prune) {
        return machines.snapshot(client -> fleets.find(client, id)
                        .flatMap(found -> found.filter(fleet -> !(body.restart() && fleet.simulated()))
                                .map(fleet -> merge(client, fleet, body, prune, false))
                                .orElseGet(() -> Uni.createFrom()
                                        .item(new DeclarationMerge(
                                                List.of(),
                                                Map.of(),
                                                body.declared(),
                                                body.partial(),
                                                prune,
                                                clock.instant())))))
                .map(DeclarationMerge::result);
    }

    Uni<DeclarationResult> apply(FleetId id, DeclarationBody body, boolean prune) {
        return machines.inTransaction(client -> create(client, id, body)
                        .flatMap(_ -> fleets.lock(client, id))
                        .flatMap(fleet -> merge(client, fleet, body, prune, true))
                        .call(merge -> write(client, id, merge)))
                .map(DeclarationMerge::result);
    }

    private Uni<Void> create(SqlClient client, FleetId id, DeclarationBody body) {
        Minute from = body.simulatedFrom();
        Uni<Void> cleared = body.restart()
                ? fleets.removeIfSimulated(client, id)
                : Uni.createFrom().voidItem();
        return cleared.flatMap(_ -> from == null
                ? fleets.createLive(client, id)
                : fleets.createSimulated(client, id, from.instant(), clock.instant()));
    }

    private Uni<DeclarationMerge> merge(
            SqlClient client, Fleet fleet, DeclarationBody body, boolean prune, boolean lock) {
        if (fleet.simulated() != (body.simulatedFrom() != null)) {
            throw new ProblemException(
                    ProblemType.FLEET_DIFFERS,
                    "Fleet '%s' exists in licensing-service with %s machines. Delete it, or choose another name with --fleet."
                            .formatted(fleet.id(), fleet.simulated() ? "simulated" : "real"));
        }
        return previous(client, fleet.id()).flatMap(previous -> machines.all(client, fleet.id(), lock)
                .map(live -> new DeclarationMerge(
                        live, previous, body.declared(), body.partial(), prune, fleet.start(clock))));
    }

    private static Uni<Map<MachineId, Facts>> previous(SqlClient client, FleetId id) {
        return Sql.run(client, READ, id.value()).map(rows -> {
            Map<MachineId, Facts> previous = new HashMap<>();
            for (Row row : rows) {
                Facts facts = Facts.fromJson(new JsonObject(row.getString(0)).getMap());
                Arrays.stream(row.getString(1).split(",")).forEach(name -> previous.put(new MachineId(name), facts));
            }
            return previous;
        });
    }

    private Uni<Void> write(SqlClient client, FleetId id, DeclarationMerge merge) {
        Map<Facts, StringJoiner> groups = new LinkedHashMap<>();
        merge.declaredFacts.forEach((name, facts) ->
                groups.computeIfAbsent(facts, _ -> new StringJoiner(",")).add(name.value()));
        String[] facts = groups.keySet().stream()
                .map(one -> new JsonObject(one.json()).encode())
                .toArray(String[]::new);
        String[] names = groups.values().stream().map(StringJoiner::toString).toArray(String[]::new);
        return machines.save(client, id, merge.written)
                .flatMap(_ -> machines.remove(client, id, merge.removed))
                .flatMap(_ -> Sql.run(client, WRITE, id.value(), facts, names))
                .replaceWithVoid();
    }
}
