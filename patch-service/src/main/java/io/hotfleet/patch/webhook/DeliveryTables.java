package io.hotfleet.patch.webhook;

import io.hotfleet.api.Delivery;
import io.hotfleet.api.DeliveryState;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.vertx.sqlclient.Row;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The outbox of one fleet, as an administrator sees it.
@NullMarked
record DeliveryTables(LiveTransaction in) {
    private static final String PAGE = """
            select delivery, webhook, type, subject, at, state, attempts, error, reference, warning from delivery
            where fleet = $1 and delivery < $2 and state = coalesce($3, state) order by delivery desc limit $4""";
    private static final String FAILING = """
            select d.* from webhook w cross join lateral (
              select delivery, webhook, type, subject, at, state, attempts, error, reference, warning from delivery
              where fleet = w.fleet and webhook = w.name and (state <> 'PENDING' or error is not null)
              order by delivery desc limit 1) d
            where w.fleet = $1 and d.state <> 'DELIVERED'""";
    private static final String RETRY =
            "update delivery set state = 'PENDING', attempts = 0, due = 'epoch' where fleet = $1 and delivery = $2 and state = 'DEAD'";
    private static final String REVIVE = """
            update webhook set gone = false where fleet = $1 and gone
              and name = (select webhook from delivery where fleet = $1 and delivery = $2 and state = 'DEAD')""";

    List<Delivery> page(long before, @Nullable DeliveryState state, int limit) {
        return in.sql()
                .list(PAGE, DeliveryTables::delivery, in.fleet(), before, state == null ? null : state.name(), limit);
    }

    /// By webhook, the delivery that was tried last, if it has failed.
    Map<String, Delivery> failing() {
        return in.sql().list(FAILING, DeliveryTables::delivery, in.fleet()).stream()
                .collect(Collectors.toMap(Delivery::webhook, delivery -> delivery));
    }

    /// Empty if there is no such delivery.
    Optional<Delivery> retry(long number) {
        in.sql().write(REVIVE, in.fleet(), number);
        in.sql().write(RETRY, in.fleet(), number);
        return page(number + 1, null, 1).stream().findFirst().filter(found -> found.delivery() == number);
    }

    private static Delivery delivery(Row row) {
        return new Delivery(
                row.getLong("delivery"),
                row.getString("webhook"),
                row.getString("type"),
                row.getString("subject"),
                row.getOffsetDateTime("at").toInstant(),
                row.getString("state"),
                row.getInteger("attempts"),
                row.getString("error"),
                row.getString("reference"),
                row.getString("warning"));
    }
}
