package io.hotfleet.patch.fleet.registry;

import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import java.util.List;
import java.util.Optional;

/// A fleet's own row, and its end.
public final class FleetTables {
    private static final String CREATE = """
            insert into fleet (id, definition, started, clock) values ($1, $2, $3, $3)
            on conflict (id) do nothing returning fleet""";
    /// Nodes first: reports are taken under the lock of their node's row, and leave nothing behind once it is gone.
    private static final List<String> TABLES = List.of(
            "node",
            "history",
            "pending_report",
            "report_tally",
            "node_tally",
            "census",
            "unit",
            "unit_due",
            "machine",
            "cluster",
            "cluster_state",
            "machine_group",
            "inferred_group",
            "entitlement",
            "entitlement_renewal",
            "open_command",
            "live_fleet",
            "heartbeat",
            "departed_machine",
            "unit_hold",
            "restored_machine",
            "incident",
            "other_result",
            "signal_backlog",
            "signal_day",
            "rollout_health",
            "dismissal",
            "rollout",
            "rollout_decision",
            "webhook",
            "message_target",
            "agent_status",
            "update_search",
            "offered_update",
            "unknown_release",
            "acknowledged_month",
            "delivery",
            "attachment",
            "hold",
            "fleet_block",
            "machine_request",
            "requested_machine",
            "slot",
            "step_run",
            "step_script",
            "approval",
            "fleet_record",
            "monthly_report",
            "month_exposure",
            "maintenance_run",
            "fleet");

    private static final int ATTEMPTS_MAX = 5;

    private FleetTables() {}

    /// What a fleet is made of, in the form in which it is stored.
    public record Told(FleetId id, String definition, long started) {}

    /// The fleet's number if it is new; a known one has to be the same.
    static Optional<Integer> create(Transaction transaction, Told told) {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            Optional<Integer> created = createIfAbsent(transaction, told);
            if (created.isPresent()) {
                return created;
            }
            Optional<String> known = definition(transaction, told.id());
            if (known.isPresent()) {
                requireSame(told, known.get());
                return Optional.empty();
            }
            // it was removed in between
        }
        throw new ProblemException(
                ProblemType.EDITED_AT_ONCE,
                "Other requests are creating and deleting this fleet at the same time. Retry later.");
    }

    /// The fleet's number, or empty if the name is taken.
    public static Optional<Integer> createIfAbsent(Transaction transaction, Told told) {
        return transaction.first(
                CREATE, row -> row.getInteger(0), told.id().value(), told.definition(), (int) told.started());
    }

    private static void requireSame(Told told, String known) {
        if (!FleetDefinitions.equivalent(known, told.definition())) {
            throw new ProblemException(
                    ProblemType.FLEET_DIFFERS,
                    "Fleet '%s' already exists with a different definition.".formatted(told.id()));
        }
    }

    private static Optional<String> definition(Transaction transaction, FleetId id) {
        return transaction.first("select definition from fleet where id = $1", row -> row.getString(0), id.value());
    }

    static Optional<Integer> lockIfThere(Transaction transaction, FleetId id) {
        return transaction.first(
                "select fleet from fleet where id = $1 for update", row -> row.getInteger(0), id.value());
    }

    static void delete(Transaction transaction, int fleet) {
        // Otherwise a trigger deletes from unit_due row by row, with a plan that may date from when it was empty.
        transaction.write("update unit set live = false where fleet = $1 and live", fleet);
        TABLES.forEach(table -> transaction.write("delete from %s where fleet = $1".formatted(table), fleet));
    }
}
