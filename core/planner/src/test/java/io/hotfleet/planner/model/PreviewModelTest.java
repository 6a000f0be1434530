package io.hotfleet.planner.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.message.ChangeText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.RolloutAction;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.ahead.ChangeTrial;
import io.hotfleet.planner.ahead.FleetChange;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.model.PlanModelTest.Trial;
import io.hotfleet.planner.model.PlanModelTest.Work;
import io.hotfleet.planner.registry.MachineRemoval;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.registry.RingMove;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.unit.Unit;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Two random fleets have the same history, until a change is made in one of them. The commands that they then issue
/// differ exactly as the preview said. A third fleet gets only the preview, and must behave like the unchanged one.
@Tag("seeds")
@Tag("thorough")
class PreviewModelTest {
    private static final int SEEDS = Seeds.count(63);

    @Test
    void aChangeDoesWhatItsPreviewShowed() {
        assertThat(IntStream.range(0, SEEDS).filter(this::movesMachines).count())
                .isGreaterThan(SEEDS / 4);
    }

    private boolean movesMachines(int seed) {
        Trial unchanged = begin(seed);
        Trial previewed = begin(seed);
        Trial changed = begin(seed);
        long now = changed.world.now;
        FleetChange change = change(changed, seed);
        if (seed % 9 == 5 && hasUnnoticedWork(changed)) {
            return false;
        }
        InMemoryLiveFleet original = fleet(previewed);
        ChangePreview preview;
        try {
            preview = ChangeTrial.of(original, original.context(), change)
                    .preview(
                            new PlanScope.Through(
                                    YearMonth.from(Minutes.instant(now).atZone(ZoneOffset.UTC))
                                            .minusMonths(1)),
                            () -> false);
        } catch (ActionRefused | InvalidInput refused) {
            assertThatThrownBy(() -> change.applyTo(fleet(changed))).hasMessage(refused.getMessage());
            return false;
        }
        change.applyTo(fleet(changed));
        changed.world.machines.removeIf(
                machine -> fleet(changed).model().topology().find(machine.name).isEmpty());

        long end = Stream.of(unchanged, previewed, changed)
                .flatMap(trial -> trial.plan().stream())
                .mapToLong(Work::end)
                .max()
                .orElse(now);
        Stream.of(unchanged, previewed, changed).forEach(trial -> trial.liveUntil(Math.max(now, end) + 8 * World.DAY));

        String which = "seed %d, %s".formatted(seed, change);
        assertThat(previewed.done).as("%s: nothing was stored", which).isEqualTo(unchanged.done);
        assertThat(moved(preview)).as(which).isEqualTo(differing(unchanged.done, changed.done));
        for (ChangePreview.Move move : preview.moves()) {
            assertThat(move.start() == null
                            || changed.done.stream()
                                    .anyMatch(work -> move.machines().contains(work.machine())
                                            && work.restart() == move.restart()
                                            && work.start() == Minutes.of(move.start())))
                    .as("%s: %s", which, move)
                    .isTrue();
            move.machines().forEach(machine -> {
                // A move names the new update, which may replace another one of its month.
                assertWorks(
                        unchanged, machine, kb -> isRegular(move) || move.kbs().contains(kb), move.from(), which);
                assertWorks(changed, machine, move.kbs()::contains, move.to(), which);
            });
        }
        assertThat(named(preview, ChangeText.EFFECT_DROPPED, ChangeText.EFFECT_WAITING))
                .as("%s: machines that are said to have no work", which)
                .noneMatch(machine ->
                        changed.done.stream().anyMatch(work -> work.machine().equals(machine) && work.start() > now))
                .noneMatch(
                        named(preview, ChangeText.EFFECT_ADDED, ChangeText.EFFECT_MOVED, ChangeText.EFFECT_SAME_NIGHT)
                                ::contains);
        assertThat(preview.lastEndBefore()).as(which).isEqualTo(lastEnd(unchanged, now));
        assertThat(preview.lastEnd()).as(which).isEqualTo(lastEnd(changed, now));
        assertThat(preview.restartsSoon())
                .as(which)
                .hasSameElementsAs(changed.done.stream()
                        .filter(work -> work.restart() && work.start() >= now && work.start() < now + World.DAY)
                        .map(Work::machine)
                        .toList());
        return !preview.moves().isEmpty();
    }

    /// A new window withdraws a command that nobody knows to have begun, so the preview expects it to be done later.
    private static boolean hasUnnoticedWork(Trial trial) {
        return trial.world.machines.stream()
                .filter(machine -> machine.agent == Machine.Agent.SILENT)
                .anyMatch(machine -> trial.done.stream()
                        .anyMatch(work -> work.machine().equals(machine.name) && work.end() > trial.world.now));
    }

    private static boolean isRegular(ChangePreview.Move move) {
        return move.month() != null && move.to() != null;
    }

    /// The machines in the brackets of some sentences.
    private static List<String> named(ChangePreview preview, ChangeText... codes) {
        return preview.summary().stream()
                .filter(line -> Stream.of(codes).anyMatch(line.message()::is))
                .map(line -> line.text().replaceFirst("^.*?\\(([^)]*?)( and \\d+ more)?\\).*", "$1"))
                .flatMap(names -> Stream.of(names.split(", ")))
                .toList();
    }

    /// Somewhere in a rollout. Every ninth fleet is paused, and every ninth has a paused rollout.
    private static Trial begin(int seed) {
        Trial trial = new Trial(seed);
        trial.create();
        List<Work> planned = trial.plan();
        new Operator(trial.world).approveAll();
        trial.liveUntil(
                planned.isEmpty()
                        ? trial.world.now + 1
                        : planned.get(trial.dice.below(1 + planned.size() / 2)).end());
        if (seed % 9 == 0) {
            trial.world.fleet.setPaused(true);
        } else if (seed % 9 == 1) {
            trial.world.fleet.steer(trial.world.vendor.newest().rollout, FleetUnderTest.Action.PAUSE, List.of());
        }
        return trial;
    }

    private static FleetChange change(Trial trial, int seed) {
        Dice dice = trial.dice;
        RolloutId rollout = new RolloutId(trial.world.vendor.newest().rollout);
        Policy policy = fleet(trial).model().plan().definition().policy();
        Unit unit = dice.pick(fleet(trial).model().topology().units().toList());
        LocalDate today = LocalDate.ofInstant(Minutes.instant(trial.world.now), ZoneOffset.UTC);
        return switch (seed % 9) {
            case 0 -> new FleetChange.ResumeFleet(false);
            case 1 -> new FleetChange.Steer(rollout, new RolloutAction.Plain(ActionKind.RESUME));
            case 2 -> new FleetChange.Steer(rollout, new Urgency(dice.of(0, 60), dice.of(0, World.DAY), false));
            case 3 -> new FleetChange.Steer(rollout, new RolloutAction.Undo(null, false));
            case 4 ->
                policy(RingMove.of(
                        policy,
                        List.of(unit),
                        policy.ringName(dice.below(policy.rings().size()))));
            case 5 -> new FleetChange.Edit(fleet -> setWindow(fleet, unit));
            case 7 -> new FleetChange.Edit(members(trial, seed / 9, unit));
            case 6 ->
                policy(policy.with(
                        PolicySetting.FREEZES,
                        List.of(new Freeze("stocktaking", today, today.plusDays(dice.below(9)), null, null))));
            default ->
                policy(RandomFleet.policy(dice)
                        .with(PolicySetting.INSTALLER, Policy.Installer.HOTFLEET)
                        .with(PolicySetting.APPROVAL_REQUIRED, policy.needsApproval()));
        };
    }

    /// Retires a unit's first machine if it is idle, or groups all stand-alone machines.
    private static Consumer<InMemoryLiveFleet> members(Trial trial, int variant, Unit unit) {
        List<String> names = fleet(trial)
                .model()
                .topology()
                .units()
                .filter(one -> !one.cluster())
                .map(Unit::name)
                .toList();
        String first = unit.members().getFirst().name();
        boolean isBusy =
                trial.done.stream().anyMatch(work -> work.machine().equals(first) && work.end() > trial.world.now);
        if (variant % 2 == 1 && !isBusy) {
            return fleet -> new MachineRemoval(fleet).removeAll(List.of(first));
        }
        return fleet -> {
            if (names.size() > 1) {
                fleet.register(new MachineGroup("together", MachineGroup.Kind.GENERAL, names));
            }
        };
    }

    private static FleetChange policy(Policy policy) {
        return new FleetChange.Edit(fleet -> fleet.setPolicy(policy));
    }

    private static void setWindow(InMemoryLiveFleet fleet, Unit unit) {
        MaintenanceWindow window = MaintenanceWindow.parse("friday 22:00 6 UTC");
        Membership members = new Membership(
                fleet.model().plan(), fleet.members().extent(), fleet.members().clusters(List.of(unit.name())));
        if (unit.cluster()) {
            members.change(members.cluster(unit.name()).with(window));
        } else {
            RegisteredMachine machine = fleet.members().roster().machines.get(unit.name());
            members.change(machine.with(machine.roles(), window.text(), machine.source()));
        }
        members.save(fleet.members(), fleet.holds());
    }

    /// A night is a local date, so its work begins between the noon before it and two midnights after it in UTC.
    private static void assertWorks(
            Trial trial, String machine, Predicate<String> update, LocalDate night, String which) {
        if (night != null) {
            long midnight = Minutes.of(night.atStartOfDay(ZoneOffset.UTC).toInstant());
            assertThat(trial.done)
                    .as("%s: %s on %s", which, machine, night)
                    .anyMatch(work -> work.machine().equals(machine)
                            && update.test(work.kb())
                            && work.start() >= midnight - World.DAY / 2
                            && work.start() < midnight + 2 * World.DAY);
        }
    }

    private static Set<String> moved(ChangePreview preview) {
        return new TreeSet<>(preview.moves().stream()
                .flatMap(move -> move.machines().stream())
                .toList());
    }

    /// Only the beginning counts: a cluster's last node needs no time to hand over its roles, but has not moved.
    private static Set<String> differing(List<Work> before, List<Work> after) {
        List<Work> one = beginnings(before);
        List<Work> other = beginnings(after);
        return new TreeSet<>(Stream.concat(one.stream(), other.stream())
                .filter(work -> !one.contains(work) || !other.contains(work))
                .map(Work::machine)
                .toList());
    }

    private static List<Work> beginnings(List<Work> done) {
        return done.stream()
                .map(work -> new Work(work.machine(), work.kb(), work.restart(), work.start(), work.start()))
                .toList();
    }

    private static Instant lastEnd(Trial trial, long now) {
        return trial.done.stream()
                .map(Work::end)
                .filter(end -> end > now)
                .max(Long::compare)
                .map(Minutes::instant)
                .orElse(null);
    }

    private static InMemoryLiveFleet fleet(Trial trial) {
        return ((MemoryFleetUnderTest) trial.world.fleet).fleet();
    }
}
