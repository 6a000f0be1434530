package io.hotfleet.patch.planner.store;

import io.hotfleet.planner.machine.OpenRequest;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.rollout.MachineRequest;
import io.hotfleet.planner.rollout.MachineRequest.Part;
import io.hotfleet.planner.rollout.MachineRequest.RequestState;
import io.hotfleet.planner.rollout.MachineRequest.Scope;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.state.RequestStore;
import io.hotfleet.postgres.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The requests of one fleet in PostgreSQL. Whoever changes them holds the fleet's lock.
@NullMarked
public record RequestTables(Transaction transaction, int fleet) implements RequestStore {
    /// For this long, a retry with the same id changes nothing.
    private static final int KEPT_DAYS = 90;

    private static final String FIND = """
            select action, targets, rollout, requested_by, reason, created, expires, cancelled_by, pass_freeze
            from machine_request where fleet = $1 and id = $2""";
    private static final String PARTS =
            "select machine, steps, state from requested_machine where fleet = $1 and request = $2 order by machine";
    private static final String NEWEST =
            "select number, id from machine_request where fleet = $1 and number < $2 order by number desc limit $3";
    private static final String ADD = """
            insert into machine_request (fleet, id, number, action, targets, rollout, requested_by, reason, created, expires, pass_freeze)
            values ($1, $2, (select coalesce(max(number), 0) + 1 from machine_request where fleet = $1),
              $3, $4, $5, $6, $7, $8, $9, $10)""";
    private static final String ADD_PARTS = """
            insert into requested_machine (fleet, request, machine, steps, state)
            select $1, $2, n.* from unnest($3::text[], $4::text[], $5::text[]) n""";
    private static final String FORGET = """
            with old as (
              delete from machine_request where fleet = $1 and stored < now() - make_interval(days => $2) returning id)
            delete from requested_machine where fleet = $1 and request = any (array(select id from old))""";
    private static final String CANCELLED = "update machine_request set cancelled_by = $3 where fleet = $1 and id = $2";
    private static final String END =
            "update requested_machine set state = $3 where fleet = $1 and request = $2 and machine = any($4)";
    private static final String REQUESTED = " where fleet = $1 and " + NodeSql.HAS_REQUEST;
    private static final String CANCEL_ALL = "update node n set marks = " + NodeSql.REQUESTS_CANCELLED + REQUESTED;
    private static final String MARKS = "select marks from node n" + REQUESTED;

    private static final String HAVING = """
            select m.name from node n
            cross join lateral (select name, product from machine where fleet = $1 and machine = n.machine offset 0) m
            where n.fleet = $1 and m.product = $2 and n.kb = $3 order by m.name""";

    public record Listed(long number, String id) {}

    public List<Integer> requested() {
        return transaction.list(
                "select machine from node n" + REQUESTED + " order by machine", row -> row.getInteger(0), fleet);
    }

    public List<Listed> newest(long below, int limit) {
        return transaction.list(NEWEST, row -> new Listed(row.getLong(0), row.getString(1)), fleet, below, limit);
    }

    @Override
    public Optional<MachineRequest> find(String id) {
        List<Part> parts = transaction.list(
                PARTS,
                row -> new Part(
                        row.getString(0),
                        NodeCodec.steps(row.getString(1)),
                        RequestState.valueOf(row.getString(2)),
                        null),
                fleet,
                id);
        return transaction
                .list(
                        FIND,
                        row -> new MachineRequest(
                                id,
                                new Scope(
                                        RequestAction.valueOf(row.getString(0)),
                                        List.of(row.getArrayOfStrings(1)),
                                        row.getString(2),
                                        row.getBoolean(8)),
                                new Remark(row.getString(3), row.getString(4)),
                                row.getInteger(5),
                                row.getInteger(6),
                                row.getString(7),
                                parts),
                        fleet,
                        id)
                .stream()
                .findAny();
    }

    @Override
    public void add(MachineRequest request) {
        Scope scope = request.scope();
        transaction.write(FORGET, fleet, KEPT_DAYS);
        transaction.write(
                ADD,
                fleet,
                request.id(),
                scope.action().name(),
                scope.targets().toArray(String[]::new),
                scope.rollout(),
                request.remark().by(),
                request.remark().note(),
                (int) request.created(),
                (int) request.expires(),
                scope.passFreeze());
        StateWriter.Columns<Part> parts = new StateWriter.Columns<>(request.parts());
        transaction.write(
                ADD_PARTS,
                fleet,
                request.id(),
                parts.of(Part::machine, String[]::new),
                parts.of(part -> NodeCodec.text(part.steps()), String[]::new),
                parts.of(part -> part.state().name(), String[]::new));
        new FleetRecords(transaction, fleet).requested(request);
    }

    @Override
    public void cancelled(String id, String by) {
        transaction.write(CANCELLED, fleet, id, by);
    }

    @Override
    public void end(List<RequestStore.Ending> endings) {
        endings.stream()
                .collect(Collectors.groupingBy(one -> Map.entry(one.request(), one.state())))
                .forEach((key, same) -> {
                    String[] machines =
                            same.stream().map(RequestStore.Ending::machine).toArray(String[]::new);
                    transaction.write(END, fleet, key.getKey(), key.getValue().name(), machines);
                    if (key.getValue() != RequestState.EXPIRED) {
                        new FleetRecords(transaction, fleet).requestEnded(key.getKey(), machines);
                    }
                });
    }

    /// The first minute after this one in which an open request expires; empty if there is none.
    public OptionalLong nextExpiry(long minute) {
        return transaction.list(MARKS, row -> NodeCodec.marks(row.getString(0)).entries(), fleet).stream()
                .flatMap(List::stream)
                .mapToLong(mark -> mark instanceof OpenRequest.Granted request ? request.until() : minute)
                .filter(until -> until > minute)
                .min();
    }

    /// The names of the machines that have an update.
    public List<String> having(String product, String kb) {
        return transaction.list(HAVING, row -> row.getString(0), fleet, product, kb);
    }

    /// After a restore: the requests that were open in the backup may have been carried out since.
    void cancelAll() {
        transaction.write(CANCEL_ALL, fleet);
    }
}
