package io.hotfleet.planner.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/// How often the oracles have judged the rules that excuses or rare events could make idle.
final class Coverage {
    /// Fewer histories say too little.
    private static final int HISTORIES_MIN = 30;
    /// With fewer, chance has so much influence that half of each limit is enough.
    private static final int HISTORIES_FOR_FULL_LIMITS = 1_000;

    enum Rule {
        /// Of the Windows updates that are commanded in a later ring.
        RING_ORDER(23, 1),
        PILOTS_FIRST(25, 1),
        /// Of those that are commanded in a later batch.
        BATCH_ORDER(8, 10),
        /// Of the other updates that are commanded in a later ring.
        OTHER_UPDATE_ORDER(10, 100),
        /// A pilot lacks the update that a later ring gets.
        PASSED_PILOT(0, 200),
        SUSPICION(0, 100),
        /// A restart of a node whose cluster was pruned.
        CLAIM_AFTER_PRUNE(0, 30),
        FARM_RESTARTS_TOGETHER(0, 50),
        FARM_SPARES_DEAD_MEMBER(0, 100),
        FARM_WAIT(0, 50),
        LATE_RING(0, 500),
        LATE_MONTH(0, 200),
        /// A controller restarts while another one is down, in a fleet with several domains.
        LOST_CONTROLLER(0, 500),
        SLOT_AFTER_LOST_CONTACT(0, 500),
        DECISION(0, 200),
        WITHDRAWAL(0, 30),
        // In histories with hosts, the restarts that take guests down.
        HOST_UPDATE(0, 3),
        HOST_IN_HOTPATCH_MONTH(0, 30),
        HOST_UNDO(0, 50),
        HOST_REQUEST(0, 50),
        HOST_IN_FREEZE(0, 200),
        // Other rules for hosts.
        HOST_WITHDRAWAL(0, 200),
        HOLD_ON_GUEST(0, 200),
        SLOW_GUEST(0, 50),
        IGNORED_COPY(0, 50),
        GUESTS_STAY_OFF(0, 50),
        RING_AWAITS_GUESTS(0, 200),
        GUESTS_OFF_FOR_OTHER_REASONS(0, 20),
        HOST_OF_FARM(0, 50),
        HOST_OF_DOMAINS(0, 50),
        NO_ALARM(0, 1),

        // In histories with applications.
        INTERRUPTED(0, 1),
        INTERRUPTED_BY_HOST(0, 10),
        RECONNECTION(0, 2),
        RECONNECTION_IN_TURN(0, 5),
        FAILED_RECONNECTION(0, 50),

        // In histories with steps.
        STEP_BEFORE_DELIVERY(0, 1),
        STEP_KEPT(0, 1),
        STEP_REFUSED(0, 2),
        STEP_LATE(0, 10),
        STEP_OF_UNDO_UNANSWERED(0, 30);

        static final Set<Rule> GENERAL = EnumSet.range(RING_ORDER, WITHDRAWAL);
        static final Set<Rule> OF_HOSTS = EnumSet.range(HOST_UPDATE, NO_ALARM);
        static final Set<Rule> OF_APPLICATIONS = EnumSet.range(INTERRUPTED, FAILED_RECONNECTION);
        static final Set<Rule> OF_STEPS = EnumSet.range(STEP_BEFORE_DELIVERY, STEP_OF_UNDO_UNANSWERED);

        private final int percentMin;
        private final int historiesPerJudgementMax;

        Rule(int percentMin, int historiesPerJudgementMax) {
            this.percentMin = percentMin;
            this.historiesPerJudgementMax = historiesPerJudgementMax;
        }
    }

    private final Map<Rule, Long> cases = new EnumMap<>(Rule.class);
    private final Map<Rule, Long> judgements = new EnumMap<>(Rule.class);
    private long histories;

    /// Counts a case to which the rule applies.
    void count(Rule rule) {
        cases.merge(rule, 1L, Long::sum);
    }

    /// Counts a case that nothing has excused.
    void judged(Rule rule) {
        judgements.merge(rule, 1L, Long::sum);
    }

    synchronized void add(Coverage history) {
        histories++;
        history.cases.forEach((rule, count) -> cases.merge(rule, count, Long::sum));
        history.judgements.forEach((rule, count) -> judgements.merge(rule, count, Long::sum));
    }

    void check(Set<Rule> rules) {
        if (histories < HISTORIES_MIN) {
            return;
        }
        for (Rule rule : rules) {
            long least = Math.max(
                    cases.getOrDefault(rule, 0L) * rule.percentMin / 100, histories / rule.historiesPerJudgementMax);
            assertThat(judgements.getOrDefault(rule, 0L))
                    .as("%s is judged too rarely: %s", rule, this)
                    .isGreaterThanOrEqualTo(histories < HISTORIES_FOR_FULL_LIMITS ? least / 2 : least);
        }
    }

    @Override
    public String toString() {
        return "%d histories with the judgements %s of the cases %s".formatted(histories, judgements, cases);
    }
}
