package io.hotfleet.patch.problem;

import io.hotfleet.api.AgentCondition;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.inventory.AgentConditions;
import io.hotfleet.patch.inventory.AgentStatuses;
import io.hotfleet.patch.inventory.UnattendedUpdates;
import io.hotfleet.patch.offered.OfferTables;
import io.hotfleet.planner.problem.MissingOffers;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.postgres.Sql;
import io.vertx.sqlclient.Row;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The problems of single machines that the engine cannot see, because they do not affect its decisions.
public final class AgentProblems {
    /// The condition is that of the index `agent_status_failing`.
    private static final String SELF_TEST_FAILED =
            "select machine, status from agent_status where fleet = $1 and machine = any($2) and status ~ '\"failed\":[1-9]'";

    private static final String TROUBLED = """
            select machine, condition, case when cloned_at > $3 then cloned end from agent_status
            where fleet = $1 and machine = any($2) and (troubled or cloned_at > $3)""";
    private static final String OTHER_ERRORS = """
            select m.name, r.detail from machine m cross join lateral (
              select detail from other_result where fleet = $1 and machine = m.machine and kb = $3 order by seq desc limit 1) r
            where m.fleet = $1 and m.name = any($2) and r.detail is not null""";

    /// A clone reports hourly.
    static final Duration CLONE_GONE = Duration.ofHours(3);

    private static final Problem SELF_TEST =
            Problem.of(ProblemKind.SELF_TEST, "", ProblemText.CAUSE_SELF_TEST.of(), ProblemText.DO_READ_SELF_TEST.of());
    private static final Problem UNATTENDED = Problem.of(
            ProblemKind.UNATTENDED, "", ProblemText.CAUSE_UNATTENDED.of(), ProblemText.DO_INSTALL_OTHERWISE.of());

    private AgentProblems() {}

    /// @param machines those that the list has just read
    public static void addTo(Problems list, LiveTransaction in, LiveContext context, List<Integer> machines) {
        if (machines.isEmpty()) {
            return;
        }
        for (Row row : in.sql().rows(SELF_TEST_FAILED, in.fleet(), machines.toArray(Integer[]::new))) {
            int machine = row.getInteger(0);
            String failure = AgentStatuses.parse(row.getString(1)).firstFailure();
            Problem.Affected affected = new Problem.Affected(
                    context.topology().machine(machine).name(), failure == null ? null : Message.english(failure), 0);
            list.add(machine, SELF_TEST.on(1, List.of(affected)));
        }
        addConditions(list, in, context, machines);

        if (!isExternal(context)) {
            MissingOffers.addTo(list, context, new OfferTables(in.sql(), in.fleet()).searches(machines));
        }
        // Under many policies this happens every month, so only the weekly summary mentions it.
        for (int machine : UnattendedUpdates.among(in, context, machines)) {
            list.add(machine, UNATTENDED.on(context.topology().machine(machine).name(), Minutes.NEVER));
        }
    }

    private static boolean isExternal(LiveContext context) {
        return context.policy().installer() == Policy.Installer.EXTERNAL;
    }

    /// The engine does not keep the error of an update that shared another's command, such as one of .NET.
    static Problem withOtherErrors(Problem problem, LiveTransaction in) {
        if (problem.kind() != ProblemKind.FAILED || problem.machines().stream().allMatch(one -> one.detail() != null)) {
            return problem;
        }
        Map<String, Message> errors = new HashMap<>();
        in.sql()
                .rows(OTHER_ERRORS, in.fleet(), problem.names().toArray(String[]::new), problem.id())
                .forEach(row -> errors.put(row.getString(0), Message.english(row.getString(1))));
        return problem.on(
                problem.count(),
                problem.machines().stream()
                        .map(one -> new Problem.Affected(
                                one.name(), errors.getOrDefault(one.name(), one.detail()), one.quietUntil()))
                        .toList());
    }

    private static void addConditions(Problems list, LiveTransaction in, LiveContext context, List<Integer> machines) {
        for (Row row : in.sql()
                .rows(
                        TROUBLED,
                        in.fleet(),
                        machines.toArray(Integer[]::new),
                        Sql.time(in.real().minus(CLONE_GONE)))) {
            int machine = row.getInteger(0);
            ConditionProblems own =
                    new ConditionProblems(context.topology().machine(machine).name(), in.real());
            AgentCondition condition = AgentConditions.current(row.getString(1), in.real());
            if (condition != null) {
                for (Problem problem : own.of(condition)) {
                    if (!(isExternal(context) && problem.id().equals(ConditionProblems.AUTOMATIC_UPDATES))) {
                        list.add(machine, context.topology().unitOf(machine), problem);
                    }
                }
            }
            if (row.getString(2) != null) {
                list.add(machine, own.cloned(row.getString(2)));
            }
        }
    }
}
