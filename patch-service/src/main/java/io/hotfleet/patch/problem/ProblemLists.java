package io.hotfleet.patch.problem;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.leadership.UnscheduledFleets;
import io.hotfleet.patch.rollout.PostgresLiveState;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.postgres.Sql;
import io.hotfleet.postgres.StoredJson;
import io.hotfleet.postgres.Transaction;
import io.quarkus.arc.All;
import io.quarkus.logging.Log;
import io.quarkus.runtime.annotations.RegisterForReflection;
import io.vertx.sqlclient.Row;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Gives every reader the same list. The leader stores it with each fleet's census. A small fleet's list can also be
/// derived on request, so that it shows an operator's action at once.
@Singleton
@RegisterForReflection(targets = Problem.class, registerFullHierarchy = true)
public final class ProblemLists {
    static final int DERIVED_MACHINES_MAX = 500;

    static final Duration CONFIRMED_EVERY = Duration.ofMinutes(5);
    private static final Duration STALE_AFTER = Duration.ofMinutes(15);
    private static final String READ =
            "select problems, problems_at from census where fleet = $1 and problems is not null";
    private static final String WRITE = "update census set problems = $2, problems_at = $3 where fleet = $1";

    private final List<ProblemSource> sources;
    private final ObjectMapper json;

    ProblemLists(@All List<ProblemSource> sources, ObjectMapper json) {
        this.sources = sources;
        this.json = json;
    }

    private record Stored(List<Problem> problems, Instant at) {
        static final Stored NONE = new Stored(List.of(), Instant.EPOCH);
    }

    /// The most urgent comes first.
    public List<Problem> current(LiveTransaction in) {
        // The engine may be the reason why the fleet is not scheduled.
        if (in.row().machines() > DERIVED_MACHINES_MAX
                || unscheduled(in.sql(), in.fleet()).isPresent()) {
            return stored(in);
        }
        LiveContext context = PostgresLiveState.context(in, in.known());
        List<Rollout> rollouts = context.state().rollouts().all().get();
        Problems problems = Problems.readAll(context, rollouts);
        AgentProblems.addTo(
                problems,
                in,
                context,
                context.topology().machines().map(Member::number).toList());
        return complete(in, context, rollouts, problems.list(context, rollouts));
    }

    /// One query at any size of fleet. A list that is missing or old says so, because it would otherwise look healthy.
    public List<Problem> stored(LiveTransaction in) {
        Stored stored = read(in);
        List<Problem> all = new ArrayList<>(stored.problems());
        unscheduled(in.sql(), in.fleet()).ifPresent(all::addFirst);
        Instant stale = stored.at().plus(STALE_AFTER);
        if (stale.isBefore(in.real())) {
            all.add(Problem.of(
                            ProblemKind.LIST_STALE,
                            "",
                            ProblemText.CAUSE_LIST_STALE.of(),
                            ProblemText.DO_READ_SERVICE_LOG.of())
                    .from(
                            stored.equals(Stored.NONE)
                                    ? Minutes.NEVER
                                    : in.live().clock().minute(stale)));
        }
        return all;
    }

    /// It is never stored, because the leader that stores the lists may be what has failed.
    public static Optional<Problem> unscheduled(Transaction sql, int fleet) {
        return UnscheduledFleets.since(sql, fleet).map(minute -> Problem.of(
                        ProblemKind.NOT_SCHEDULED,
                        "",
                        ProblemText.CAUSE_NOT_SCHEDULED.of(),
                        ProblemText.DO_FIND_CAUSE_IN_LOG.of())
                .from(minute));
    }

    /// Adds the problems of all sources to the engine's, and dates those without a start.
    public List<Problem> complete(
            LiveTransaction in, LiveContext context, List<Rollout> rollouts, List<Problem> derived) {
        List<Problem> all = new ArrayList<>(derived);
        all.replaceAll(one -> AgentProblems.withOtherErrors(one, in).diagnosed());
        for (ProblemSource source : sources) {
            for (Problem found : source.of(in, context, rollouts)) {
                // The engine also notices an unknown release, but only a search prefills its entry.
                all.removeIf(one ->
                        one.kind() == ProblemKind.UNKNOWN_RELEASE && one.key().equals(found.key()));
                all.add(found);
            }
        }
        all.removeIf(one -> ExploitedProblems.isAcknowledged(one, in));
        all.replaceAll(
                one -> ExploitedProblems.withExpedites(one, rollouts, in.known().topology(), in.minute()));
        all.removeIf(one -> one.kind() == ProblemKind.NO_AGENT && LiveFleetTables.isSimulated(in.sql(), in.fleet()));
        if (all.stream().anyMatch(one -> one.since() == Minutes.NEVER)) {
            Map<String, Long> noticed =
                    read(in).problems().stream().collect(Collectors.toMap(Problem::key, Problem::since, Math::min));
            all.replaceAll(
                    one -> one.since() == Minutes.NEVER ? one.from(noticed.getOrDefault(one.key(), in.minute())) : one);
        }
        all.sort(Problem.BY_URGENCY);
        return all;
    }

    /// Whether this list has been stored recently.
    public boolean isStored(LiveTransaction in, List<Problem> problems) {
        Stored stored = read(in);
        return stored.problems().equals(problems)
                && stored.at().plus(CONFIRMED_EVERY).isAfter(in.real());
    }

    /// The fleet's census must have been written.
    public void store(LiveTransaction in, List<Problem> problems) {
        in.sql().write(WRITE, in.fleet(), StoredJson.write(json, problems), Sql.time(in.real()));
    }

    private Stored read(LiveTransaction in) {
        return in.sql().first(READ, this::parse, in.fleet()).orElse(Stored.NONE);
    }

    /// The list of another version may be unreadable, and the leader then replaces it.
    private Stored parse(Row row) {
        try {
            return new Stored(
                    json.readValue(row.getString(0), new TypeReference<List<Problem>>() {}),
                    row.getOffsetDateTime(1).toInstant());
        } catch (JsonProcessingException e) {
            Log.warnf("A stored list of problems cannot be read: %s", e.getOriginalMessage());
            return Stored.NONE;
        }
    }
}
