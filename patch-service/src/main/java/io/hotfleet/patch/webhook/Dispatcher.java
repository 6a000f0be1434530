package io.hotfleet.patch.webhook;

import static java.net.HttpURLConnection.HTTP_GONE;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.api.DeliveryState;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.leadership.Leadership;
import io.hotfleet.patch.leadership.UnscheduledFleets;
import io.hotfleet.patch.plan.LivePlans;
import io.hotfleet.postgres.Database;
import io.hotfleet.postgres.Sql;
import io.hotfleet.postgres.StoredJson;
import io.quarkus.logging.Log;
import io.quarkus.runtime.StartupEvent;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Works off the outbox while this instance leads: at least once, and in order for each webhook and subject.
@Singleton
public record Dispatcher(
        Database database,
        LiveFleets fleets,
        LivePlans plans,
        Endpoints endpoints,
        Messenger messenger,
        ObjectMapper json,
        Clock clock) {

    static final int ATTEMPTS_MAX = 14;
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(5);
    private static final Duration LONGEST_PAUSE = Duration.ofHours(4);
    private static final Duration IDLE = Duration.ofSeconds(1);
    private static final Duration KEPT = Duration.ofDays(90);

    /// After it another leader may try.
    private static final Duration LEASE = Duration.ofMinutes(2);

    /// The last call of an attempt, with the request for its token, still ends within the lease.
    private static final Duration ATTEMPT_TIME_MAX = LEASE.minus(Transport.RESPONSE_TIME_MAX.multipliedBy(2));

    private static final String REVIVE = "store the webhook again or retry a delivery to resume";

    private static final int OF_A_WEBHOOK_MAX = 8;
    private static final int AT_ONCE_MAX = 64;
    private static final int FORGOTTEN_AT_ONCE_MAX = 1_000;

    private static final String CLAIM = """
            with claimed as (
              select d.fleet, d.delivery, w.target, w.gone from receiver w cross join lateral (
                select fleet, delivery, due from delivery d
                where fleet = w.fleet and webhook = w.name and state = 'PENDING' and due <= $1 and not exists (
                  select from delivery e where (e.fleet, e.webhook, e.subject) = (d.fleet, d.webhook, d.subject)
                    and e.delivery < d.delivery and e.state = 'PENDING' offset 0)
                order by due, delivery limit $3 for update skip locked) d
              where w.paused_until <= $1
              order by d.due, d.delivery limit $4)
            update delivery d set attempts = attempts + 1, due = $2 from claimed c
            where (d.fleet, d.delivery) = (c.fleet, c.delivery)
            returning d.event::text, (select id from fleet where fleet = d.fleet), d.type, d.subject, d.at, d.data,
              (select reference from delivery e where (e.fleet, e.webhook, e.subject) = (d.fleet, d.webhook, d.subject)
                and reference is not null order by e.delivery desc limit 1),
              c.target, d.fleet, d.delivery, d.attempts, d.webhook, c.gone""";
    private static final String SETTLE =
            "update delivery set state = $3, due = $4, reference = coalesce($5, reference), error = $6 where fleet = $1 and delivery = $2";
    private static final String PAUSE =
            "update webhook set paused_until = greatest(paused_until, $3) where fleet = $1 and name = $2";
    private static final String RETIRE =
            "update webhook set gone = true where fleet = $1 and name = $2 and target = $3";
    private static final String FORGET =
            "delete from delivery where ctid = any (array(select ctid from delivery where at < now() - $1 * interval '1 day' limit $2))";

    void start(@Observes StartupEvent event, Leadership leadership, UnscheduledFleets unscheduled) {
        // The message that a fleet is not scheduled must also leave when there is no leader.
        leadership.repeatOrStandIn("webhooks", IDLE, () -> !unscheduled.latest().isEmpty(), this::dispatch);
    }

    /// One attempt for some of what is due. Returns whether anything was.
    public boolean dispatch() {
        Instant now = clock.instant();
        RowSet<Row> claimed = database.byKeys(transaction -> {
            transaction.write(FORGET, KEPT.toDays(), FORGOTTEN_AT_ONCE_MAX);
            return transaction.rows(CLAIM, Sql.time(now), Sql.time(now.plus(LEASE)), OF_A_WEBHOOK_MAX, AT_ONCE_MAX);
        });
        List<CompletableFuture<Void>> attempts = new ArrayList<>();
        claimed.forEach(
                row -> attempts.add(CompletableFuture.runAsync(() -> attempt(row, now), Thread::startVirtualThread)));
        attempts.forEach(CompletableFuture::join);
        return !attempts.isEmpty();
    }

    private void attempt(Row row, Instant now) {
        if (row.getBoolean("gone")) {
            settle(
                    row,
                    DeliveryState.DEAD,
                    now,
                    null,
                    "not sent, because the receiver returned status 410 earlier; " + REVIVE);
            return;
        }
        try {
            settle(row, DeliveryState.DELIVERED, now, tell(row, now), null);
        } catch (DeliveryFailed e) {
            fail(row, now, e);
        } catch (JsonProcessingException | RuntimeException e) {
            Log.errorf(e, "Delivery %d of fleet %s failed unexpectedly", row.getLong("delivery"), row.getString(1));
            fail(
                    row,
                    now,
                    new DeliveryFailed("internal error (%s); see the log"
                            .formatted(e.getClass().getSimpleName())));
        }
    }

    /// `Retry-After` and 410 concern the receiver, not one event (CloudEvents, "HTTP 1.1 Web Hooks", section 2.2). A
    /// ticket system's 410 concerns one path only.
    private void fail(Row row, Instant now, DeliveryFailed failure) {
        int fleet = row.getInteger("fleet");
        String webhook = row.getString("webhook");
        int attempts = row.getInteger("attempts");
        String error = failure.getMessage();
        if (failure.retryAfter().isPositive()) {
            Instant until = clock.instant().plus(failure.retryAfter());
            database.byKeys(sql -> sql.rows(PAUSE, fleet, webhook, Sql.time(until)));
        }
        boolean gone = failure.status() == HTTP_GONE;
        if (gone && !isMessage(row) && target(row).kind() == Target.ReceiverKind.CLOUDEVENTS) {
            database.byKeys(sql -> sql.rows(RETIRE, fleet, webhook, row.getString("target")));
            error += "; no further events are sent; " + REVIVE;
        }
        if (gone || attempts >= ATTEMPTS_MAX) {
            Log.errorf(
                    "Delivery %d of fleet %s to webhook %s failed and will not be retried: %s",
                    row.getLong("delivery"), row.getString(1), webhook, error);
            settle(row, DeliveryState.DEAD, now, null, error);
        } else {
            Log.warnf(
                    "Delivery %d of fleet %s to webhook %s failed and will be retried: %s",
                    row.getLong("delivery"), row.getString(1), webhook, error);
            Duration pause = Collections.min(List.of(FIRST_PAUSE.multipliedBy(1L << (attempts - 1)), LONGEST_PAUSE));
            settle(
                    row,
                    DeliveryState.PENDING,
                    now.plus(Collections.max(List.of(pause, failure.retryAfter()))),
                    null,
                    error);
        }
    }

    private String tell(Row row, Instant now) throws JsonProcessingException {
        Notice notice = new Notice(
                row.getString(0),
                row.getString(1),
                row.getString(2),
                row.getString(3),
                Sql.instant(row, 4),
                json.readTree(row.getString(5)),
                row.getString(6));
        TicketContext context =
                new StoredTicketContext(fleets, plans, row.getInteger("fleet"), row.getLong("delivery"), notice);
        if (isMessage(row)) {
            messenger
                    .deliver(row.getInteger("fleet"), row.getString("webhook"), notice)
                    .ifPresent(context::recordWarning);
            return notice.id();
        }
        Endpoint endpoint = endpoints.open(target(row), ATTEMPT_TIME_MAX);
        return switch (endpoint.target().kind()) {
            case CLOUDEVENTS ->
                notice.concernsRestart()
                        ? new CloudEvents(endpoint).tell(notice, restart(row, notice), now)
                        : new CloudEvents(endpoint).tell(notice, now);
            case SERVICENOW -> new ServiceNow(endpoint).tell(notice, context);
            case JIRA -> new Jira(endpoint).tell(notice, context);
            case ALERTMANAGER -> new Silences(endpoint).tell(notice, restart(row, notice), now);
        };
    }

    private Restart restart(Row row, Notice notice) {
        return new StoredRestarts(fleets, json).of(row.getInteger("fleet"), row.getLong("delivery"), notice);
    }

    private static boolean isMessage(Row row) {
        return row.getString("target") == null;
    }

    private Target target(Row row) {
        return StoredJson.read(json, row.getString("target"), Target.class);
    }

    private void settle(Row row, DeliveryState state, Instant due, String reference, String error) {
        database.byKeys(transaction -> transaction.rows(
                SETTLE,
                row.getInteger("fleet"),
                row.getLong("delivery"),
                state.name(),
                Sql.time(due),
                reference,
                error));
    }
}
