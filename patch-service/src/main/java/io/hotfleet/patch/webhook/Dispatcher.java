package io.hotfleet.patch.webhook;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.patch.leadership.Leadership;
import io.hotfleet.postgres.Database;
import io.hotfleet.postgres.Sql;
import io.hotfleet.rest.Periodic;
import io.quarkus.logging.Log;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.net.http.HttpClient;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Works off the outbox while this instance leads: at least once, and in order for each webhook and subject.
@Singleton
public final class Dispatcher {

    static final int ATTEMPTS_MAX = 14;
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(5);
    private static final Duration LONGEST_PAUSE = Duration.ofHours(4);
    private static final Duration IDLE = Duration.ofSeconds(1);
    private static final Duration KEPT = Duration.ofDays(90);

    /// Longer than all calls of one delivery: after it another leader may try.
    private static final Duration LEASE = Duration.ofMinutes(2);

    private static final int OF_A_WEBHOOK_MAX = 8;
    private static final int AT_ONCE_MAX = 64;
    private static final int FORGOTTEN_AT_ONCE_MAX = 1_000;

    private static final String CLAIM = """
            with claimed as (
              select d.fleet, d.delivery, w.target from webhook w cross join lateral (
                select fleet, delivery, due from delivery d
                where fleet = w.fleet and webhook = w.name and state = 'PENDING' and due <= $1 and not exists (
                  select from delivery e where (e.fleet, e.webhook, e.subject) = (d.fleet, d.webhook, d.subject)
                    and e.delivery < d.delivery and e.state = 'PENDING' offset 0)
                order by due, delivery limit $3 for update skip locked) d
              order by d.due, d.delivery limit $4)
            update delivery d set attempts = attempts + 1, due = $2 from claimed c
            where (d.fleet, d.delivery) = (c.fleet, c.delivery)
            returning d.event::text, (select id from fleet where fleet = d.fleet), d.type, d.subject, d.at, d.data,
              (select reference from delivery e where (e.fleet, e.webhook, e.subject) = (d.fleet, d.webhook, d.subject)
                and reference is not null order by e.delivery desc limit 1),
              c.target, d.fleet, d.delivery, d.attempts""";
    private static final String SETTLE =
            "update delivery set state = $3, due = $4, reference = coalesce($5, reference), error = $6 where fleet = $1 and delivery = $2";
    private static final String REFER = "update delivery set reference = $3 where fleet = $1 and delivery = $2";
    private static final String FORGET =
            "delete from delivery where ctid = any (array(select ctid from delivery where at < now() - $1 * interval '1 day' limit $2))";

    private final Database database;
    private final Secrets secrets;
    private final ObjectMapper json;
    private final Clock clock;
    private HttpClient http;
    private final Periodic loop = new Periodic("webhooks", IDLE);

    Dispatcher(Database database, Secrets secrets, ObjectMapper json, Clock clock) {
        this.database = database;
        this.secrets = secrets;
        this.json = json;
        this.clock = clock;
    }

    void start(@Observes StartupEvent event, Leadership leadership) {
        loop.start(() -> leadership.term().isPresent() && dispatch());
    }

    void stop(@Observes ShutdownEvent event) {
        loop.stop();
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
        try {
            settle(row, DeliveryState.DELIVERED, now, tell(row, now), null);
        } catch (JsonProcessingException | RuntimeException e) {
            int attempts = row.getInteger("attempts");
            String error =
                    e instanceof DeliveryFailed ? e.getMessage() : e.getClass().getSimpleName();
            if (attempts >= ATTEMPTS_MAX) {
                Log.errorf("delivery %d of fleet %s is given up: %s", row.getLong("delivery"), row.getString(1), error);
                settle(row, DeliveryState.DEAD, now, null, error);
            } else {
                Duration pause =
                        Collections.min(List.of(FIRST_PAUSE.multipliedBy(1L << (attempts - 1)), LONGEST_PAUSE));
                settle(row, DeliveryState.PENDING, now.plus(pause), null, error);
            }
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
        Endpoint endpoint = new Endpoint(json.readValue(row.getString("target"), Target.class), http(), secrets, json);
        return switch (endpoint.target().kind()) {
            case CLOUDEVENTS -> new CloudEvents(endpoint).tell(notice, now);
            case SERVICENOW -> ticket(new ServiceNow(endpoint), notice, row);
            case JIRA -> ticket(new Jira(endpoint), notice, row);
            case ALERTMANAGER -> new Silences(endpoint).tell(notice, now);
        };
    }

    private String ticket(Tickets tickets, Notice notice, Row row) {
        int fleet = row.getInteger("fleet");
        return tickets.tell(
                notice,
                new Attachments(database, fleet),
                ticket -> database.byKeys(sql -> sql.rows(REFER, fleet, row.getLong("delivery"), ticket)));
    }

    /// Made late: it loads all of TLS, which most instances never need.
    private synchronized HttpClient http() {
        if (http == null) {
            http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        }
        return http;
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
