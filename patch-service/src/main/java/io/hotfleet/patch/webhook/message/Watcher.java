package io.hotfleet.patch.webhook.message;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.api.MessageTarget;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.application.LiveApplications;
import io.hotfleet.patch.fleet.FleetNotFound;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.problem.FleetRevisions;
import io.hotfleet.patch.problem.FleetRevisions.Revision;
import io.hotfleet.patch.problem.ProblemLists;
import io.hotfleet.patch.webhook.message.TargetTables.StoredTarget;
import io.hotfleet.planner.problem.Announcements;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.TaskFailures;
import io.quarkus.logging.Log;
import io.vertx.sqlclient.Row;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Puts messages into the outbox. A fleet without targets is not read, and the others only when their revision has
/// changed ([FleetRevisions]). Whether a message is due is decided in every pass, because that depends on real time.
@Singleton
public final class Watcher {
    private static final String WATCHED = """
            select f.id, l.simulated, f.fleet, exists (select from message_target t where t.fleet = f.fleet and error = $1)
            from fleet f join live_fleet l using (fleet)
            where exists (select from message_target t where t.fleet = f.fleet)""";

    private static final String FAULT = "the fleet's messages could not be prepared; see the log of patch-service";
    private static final String SHOW_FAULT =
            "update message_target set error = $2, failing_since = now() where fleet = $1 and error is null";
    private static final String CLEAR_FAULT =
            "update message_target set error = null, failing_since = null where fleet = $1 and error = $2";

    private final LiveFleets fleets;
    private final Composer composer;
    private final Restarts restarts;
    private final DeadlineTopics deadlines;
    private final ProblemLists problems;
    private final FleetRevisions revisions;
    private final MessageConfig config;
    private final ObjectMapper json;
    private final LiveApplications applications;
    private final Map<FleetId, Reading> readings = new ConcurrentHashMap<>();

    Watcher(
            LiveFleets fleets,
            Composer composer,
            Restarts restarts,
            DeadlineTopics deadlines,
            ProblemLists problems,
            FleetRevisions revisions,
            MessageConfig config,
            ObjectMapper json,
            LiveApplications applications) {
        this.applications = applications;
        this.fleets = fleets;
        this.composer = composer;
        this.restarts = restarts;
        this.deadlines = deadlines;
        this.problems = problems;
        this.revisions = revisions;
        this.config = config;
        this.json = json;
    }

    /// A fleet as of one moment.
    ///
    /// @param applications by the name that a target has
    private record Reading(
            int fleet,
            Revision revision,
            Instant fleetTime,
            Situation situation,
            DeadlineTopics.Basis deadlines,
            Map<StoredTarget, Announcements> targets,
            Map<String, ApplicationNews> applications) {}

    /// Looks at each fleet once, on the caller's thread.
    public void watch() {
        watch((_, work) -> work.run());
    }

    void watch(BiConsumer<FleetId, Runnable> runner) {
        Map<FleetId, Row> watched = new HashMap<>();
        fleets.database()
                .byKeys(sql -> sql.rows(WATCHED, FAULT))
                .forEach(row -> watched.put(new FleetId(row.getString(0)), row));
        readings.keySet().retainAll(watched.keySet());
        Map<FleetId, Revision> current = revisions.of(watched.keySet());
        watched.forEach((id, row) -> {
            Revision revision = current.get(id);
            if (revision != null) {
                runner.accept(id, () -> attempt(row, revision));
            }
        });
    }

    /// A fault in one fleet shows on its targets, and does not keep the others from their messages.
    private void attempt(Row row, Revision revision) {
        try {
            watch(new FleetId(row.getString(0)), row.getBoolean(1), revision);
            if (row.getBoolean(3)) {
                fleets.database().byKeys(sql -> sql.rows(CLEAR_FAULT, row.getInteger(2), FAULT));
            }
        } catch (FleetNotFound deleted) {
            Log.debugf("Fleet %s was deleted while its messages were prepared", row.getString(0));
        } catch (RuntimeException e) {
            TaskFailures.add();
            Log.warnf(e, "The messages of fleet %s could not be prepared; this will be retried", row.getString(0));
            fleets.database().byKeys(sql -> sql.rows(SHOW_FAULT, row.getInteger(2), FAULT));
        }
    }

    private void watch(FleetId fleet, boolean simulated, Revision revision) {
        Reading last = readings.get(fleet);
        Reading reading =
                last != null && last.revision().equals(revision) ? last : fleets.read(fleet, in -> read(in, revision));
        readings.put(fleet, reading);
        Instant real = fleets.clock().instant().truncatedTo(ChronoUnit.MILLIS);
        reading.targets().forEach((target, memory) -> {
            MessageTarget view = target.view();
            ApplicationNews application =
                    reading.applications().get(view.settings().application());
            Stream<Topic> ofRollouts = reading.situation().topics(target.since());
            List<Topic> topics =
                    new ArrayList<>(application == null ? ofRollouts.toList() : application.among(ofRollouts));
            Predicate<String> isConcerned = application == null ? _ -> true : application.names()::contains;
            List<String> events = view.settings().events();
            reading.situation().problems().forEach((problem, topic) -> {
                boolean ownFailure = problem.kind() == ProblemKind.TARGET_FAILING
                        && problem.id().equals(view.target());
                if (application == null && !ownFailure && !topic.event().equals(Topic.Kind.LATE.event)) {
                    topics.add(topic);
                }
            });
            if (events.contains(Topic.Kind.SUMMARY.event)) {
                topics.add(reading.situation()
                        .summary(real.atZone(ZoneId.of(view.settings().zone()))));
            }
            restarts.topic(
                            fleet,
                            reading.situation().running(),
                            view.settings(),
                            isConcerned,
                            real,
                            reading.fleetTime())
                    .ifPresent(topics::add);
            if (events.contains(Topic.Kind.LATE.event)) {
                topics.addAll(deadlines.of(
                        fleet, reading.deadlines(), reading.situation().problems(), real, reading.fleetTime()));
            }
            Announcements.Step<Topic> step = memory.next(
                    topics,
                    topic -> events.contains(topic.event())
                            ? topic.subject()
                            : topic.subject().once(),
                    real,
                    config.gather(),
                    config.followUp());
            // Unwanted news is remembered too, so that choosing more events later does not replay the past.
            List<Announcements.News<Topic>> wanted = step.news().stream()
                    .filter(news -> events.contains(news.topic().event()))
                    .toList();
            Optional<Message> message = wanted.isEmpty()
                    ? Optional.empty()
                    : Optional.of(composer.of(
                            fleet, simulated, view, wanted, reading.situation().updates(), real));
            if (!step.memory().equals(memory)) {
                fleets.database().byKeys(sql -> new TargetTables(sql, reading.fleet(), json)
                        .remember(target, step.memory(), message));
            }
        });
    }

    private Reading read(LiveTransaction in, Revision revision) {
        TargetTables tables = new TargetTables(in.sql(), in.fleet(), json);
        List<StoredTarget> targets = tables.all();
        Map<String, ApplicationNews> news = new HashMap<>();
        targets.stream()
                .flatMap(target -> Stream.ofNullable(target.view().settings().application()))
                .forEach(name -> news.computeIfAbsent(name, _ -> applications
                        .of(in.known().topology())
                        .find(name)
                        .map(structure -> ApplicationNews.of(in, structure))
                        .orElseGet(() -> ApplicationNews.ofMissing(name))));
        return new Reading(
                in.fleet(),
                revision,
                Minutes.instant(in.minute()),
                Situation.of(in, problems.current(in)),
                DeadlineTopics.Basis.of(in),
                targets.stream().collect(Collectors.toMap(target -> target, tables::memory)),
                news);
    }
}
