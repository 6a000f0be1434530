package io.hotfleet.patch.rollout;

import io.hotfleet.api.UnitView;
import io.hotfleet.api.UnitView.IncidentView;
import io.hotfleet.api.UnitView.Occurrence;
import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.progress.UnitProgress;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Describes the progress of units for the API.
@NullMarked
final class UnitViews {
    /// From one Patch Tuesday to the next at most.
    private static final long AHEAD_MINUTES = Duration.ofDays(35).toMinutes();

    private UnitViews() {}

    /// @param started the units whose command has been started
    static UnitView of(UnitProgress progress, Set<Integer> started, Map<String, String> patchGroups) {
        UnitSnapshot snapshot = progress.facts().snapshot();
        Unit unit = snapshot.unit();
        RolloutProgress.Ring tally = progress.tally();
        Command open = snapshot.state().open();
        Optional<Obstacle> held = progress.held();
        String installing = progress.members().stream()
                .filter(member -> open != null && open.machine() == member.number())
                .map(Member::name)
                .findAny()
                .orElse(null);
        return new UnitView(
                unit.name(),
                unit.cluster(),
                unit.ring(),
                tally.machines(),
                tally.done(),
                tally.failed(),
                tally.givenUp(),
                (int) progress.members().stream()
                        .filter(member -> !snapshot.node(member.number()).online())
                        .count(),
                installing,
                installing != null && started.contains(unit.number()),
                held.map(Obstacle::reason).orElse(null),
                held.map(Obstacle::code).map(WaitCode::name).orElse(null),
                held.map(Obstacle::message).orElse(null),
                progress.incidents().stream()
                        .map(one -> new IncidentView(
                                unit.member(one.machine()).name(),
                                Minutes.instant(one.at()),
                                one.kind().name(),
                                one.kb(),
                                one.detail()))
                        .toList(),
                unit.window() == null
                        ? null
                        : ahead(
                                unit,
                                FreezeCalendar.of(progress.reader().in().policy()),
                                progress.reader().minute()),
                patchGroups.get(unit.members().getFirst().name()));
    }

    private static List<Occurrence> ahead(Unit unit, FreezeCalendar freezes, long minute) {
        MaintenanceWindow window = unit.window();
        return Stream.iterate(
                        freezes.open(window, unit.ring(), window.at(minute).start()),
                        span -> span.start() < minute + AHEAD_MINUTES,
                        span -> freezes.open(window, unit.ring(), span.end()))
                .filter(span -> span.end() > minute)
                .map(span -> new Occurrence(Minutes.instant(span.start()), Minutes.instant(span.end())))
                .toList();
    }
}
