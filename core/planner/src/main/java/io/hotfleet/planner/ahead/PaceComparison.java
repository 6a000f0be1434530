package io.hotfleet.planner.ahead;

import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.apply.PaceOption;
import io.hotfleet.domain.fleet.ExtraWindows;
import io.hotfleet.domain.fleet.FleetProblem.Text;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Pace;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.ProtectionDays;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.PaceText;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.ring.PromptPace;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// Plans a fleet at both paces, for `init`, the guided setup and the policy page alike.
///
/// @param topology with its pilots chosen
/// @param month that of the next Patch Tuesday
public record PaceComparison(Policy policy, Topology topology, YearMonth month) {
    /// Enough to contain a baseline and a hotpatch.
    private static final int MONTHS = 3;

    /// Nobody should restart on a weeknight unseen; the policy lists any further ones.
    private static final int NAMES_MAX = 100;

    public Policy policy(Pace pace) {
        return switch (pace) {
            case CAREFUL -> policy.with(PolicySetting.HOTPATCH_SCHEDULE, null).with(PolicySetting.EXTRA_WINDOWS, null);
            case PROMPT -> PromptPace.of(policy, topology, month);
        };
    }

    public PlanScope scope() {
        return new PlanScope.Through(month.plusMonths(MONTHS - 1));
    }

    /// @param copy of the fleet, which is used up
    public PaceOption option(
            Pace pace, InMemoryLiveFleet copy, BiFunction<InMemoryLiveFleet, PlanScope, UpdatePlan> planner) {
        Policy paced = policy(pace);
        copy.setPolicy(paced);
        List<Message> windows = windows(paced, copy.context().topology());
        UpdatePlan plan = planner.apply(copy, scope());
        List<ProtectionDays> planned = plan.endedEarly() ? List.of() : plan.days();
        List<ProtectionDays> days = Stream.of(true, false)
                .flatMap(hotpatches -> planned.stream()
                        .filter(one -> one.hotpatches() == hotpatches)
                        .limit(1))
                .toList();
        boolean givesUp = pace == Pace.PROMPT && !paced.equals(policy(Pace.CAREFUL));
        List<Message> summary =
                new ArrayList<>(days.stream().map(PaceComparison::words).toList());
        if (plan.endedEarly()) {
            summary.add(PaceText.PACE_NOT_PLANNED.of());
        }
        summary.addAll(windows);
        if (givesUp) {
            summary.add(PaceText.PACE_GIVES_UP.of());
        } else if (!paced.hotpatchesAtAnyTime()) {
            summary.add(PaceText.PACE_OWN_WINDOWS.of());
        }
        return new PaceOption(pace, paced, days, summary.stream().map(Text::of).toList());
    }

    private static Message words(ProtectionDays days) {
        return CommonText.EXPLAINED.of(
                (days.hotpatches() ? PaceText.PACE_HOTPATCH_MONTH : PaceText.PACE_RESTART_MONTH).of(days.month()),
                days.pilotLead() == null
                        ? days.words()
                        : CommonText.SPACED.of(days.words(), PaceText.PACE_PILOTS_AHEAD.of(days.pilotLead())));
    }

    private static List<Message> windows(Policy paced, Topology topology) {
        List<Message> lines = new ArrayList<>();
        Stream.ofNullable(ExtraWindows.forHotpatches(paced))
                .forEach(window -> lines.add(
                        PaceText.PACE_HOTPATCH_WINDOW.of(Window.of(window).words())));
        for (int ring = 0; ring < paced.rings().size(); ring++) {
            int number = ring;
            MaintenanceWindow extra = ExtraWindows.ofRing(paced, ring);
            List<String> names = topology.units()
                    .filter(unit -> unit.ring() == number && topology.isNamedByItsRing(unit.number()))
                    .map(Unit::name)
                    .sorted()
                    .toList();
            if (extra != null && !names.isEmpty()) {
                lines.add(PaceText.PACE_EXTRA_WINDOW.of(
                        paced.ringName(ring), Window.of(extra).words(), ChangeWords.names(names, NAMES_MAX)));
                List<String> whole = wholeRoles(topology, ring);
                if (!whole.isEmpty()) {
                    lines.add(PaceText.PACE_WHOLE_ROLES.of(ChangeWords.names(whole)));
                }
            }
        }
        return lines;
    }

    /// The roles that only the machines which a ring names have. The pace keeps the members that a user has chosen.
    private static List<String> wholeRoles(Topology topology, int ring) {
        Set<String> named = new TreeSet<>();
        Set<String> others = new HashSet<>();
        topology.units().forEach(unit -> {
            Set<String> roles = unit.ring() == ring && topology.isNamedByItsRing(unit.number()) ? named : others;
            unit.members().forEach(member -> roles.addAll(member.roles()));
        });
        return named.stream().filter(role -> !others.contains(role)).toList();
    }
}
