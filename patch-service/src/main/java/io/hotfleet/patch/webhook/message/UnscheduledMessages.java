package io.hotfleet.patch.webhook.message;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.domain.fleet.Audience;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.leadership.UnscheduledFleets;
import io.hotfleet.patch.problem.ProblemLists;
import io.hotfleet.patch.webhook.message.TargetTables.StoredTarget;
import io.hotfleet.planner.problem.Announcements;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.postgres.Database;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.FleetId;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Announces that a fleet is no longer scheduled, on any instance and without the engine.
///
/// The [Watcher] needs both a leader and the engine. The two share each target's memory, so only one of them sends it.
@NullMarked
@Singleton
public record UnscheduledMessages(
        Database database,
        UnscheduledFleets unscheduled,
        Composer composer,
        MessageConfig config,
        ObjectMapper json,
        Clock clock) {

    public void announce() {
        for (FleetId fleet : unscheduled.latest()) {
            database.byKeys(sql -> {
                sql.first("select fleet from fleet where id = $1", row -> row.getInteger(0), fleet.value())
                        .ifPresent(number -> announce(sql, fleet, number));
                return fleet;
            });
        }
    }

    private void announce(Transaction sql, FleetId fleet, int number) {
        Optional<Problem> found = ProblemLists.unscheduled(sql, number);
        if (found.isEmpty()) {
            return;
        }
        Problem problem = found.get();
        Instant real = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        Topic topic = Topic.of(
                problem,
                Audience.anyone(fleet.value()),
                null,
                Minutes.of(real),
                words -> List.of(words.text(problem.cause())));
        TargetTables tables = new TargetTables(sql, number, json);
        for (StoredTarget target : tables.all()) {
            if (target.view().settings().events().contains(topic.event())) {
                announce(tables, fleet, target, topic, real);
            }
        }
    }

    /// Leaves the memory of the other topics alone, which would otherwise count as ended.
    private void announce(TargetTables tables, FleetId fleet, StoredTarget target, Topic topic, Instant real) {
        Announcements before = tables.memory(target);
        Map<String, Announcements.Entry> own = new HashMap<>(before.entries());
        own.keySet().retainAll(List.of(topic.subject().key()));
        Announcements.Step<Topic> step =
                new Announcements(own).next(List.of(topic), Topic::subject, real, config.gather(), config.followUp());
        Map<String, Announcements.Entry> all = new HashMap<>(before.entries());
        all.putAll(step.memory().entries());
        if (!all.equals(before.entries())) {
            Optional<Message> message = step.news().isEmpty()
                    ? Optional.empty()
                    : Optional.of(composer.of(fleet, false, target.view(), step.news(), Map.of(), real));
            tables.remember(target, new Announcements(all), message);
        }
    }
}
