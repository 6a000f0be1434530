package io.hotfleet.patch.fleet.edit;

import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.patch.fleet.Freezes;
import io.hotfleet.patch.fleet.body.GroupBody;
import io.hotfleet.patch.fleet.body.MachineBody;
import io.hotfleet.patch.fleet.body.WindowBody;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.action.MissingFix;
import io.hotfleet.planner.action.RolloutAction;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.ahead.FleetChange;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.registry.MachineRemoval;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.rest.BodyRules;
import io.hotfleet.rest.Faults;
import io.hotfleet.rest.JsonBody;
import io.hotfleet.rest.ProblemException;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.YearMonth;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A change to preview. Each action reads only the fields that it needs.
@NullMarked
@JsonBody
record ProposedChange(
        @NotNull ProposedAction action,
        @Schema(implementation = Policy.class) @Nullable StatedPolicy policy,
        ChoreResource.@Nullable MachineEdit edit,
        @Nullable String name,
        @Nullable Window window,
        @Valid ChoreResource.@Nullable WitnessEdit witness,
        @Nullable GroupBody group,

        @Size(min = 1, max = ChoreResource.MACHINES_MAX) @Nullable
        List<String> machines,

        @Nullable String rollout,
        @Nullable YearMonth month,
        @Nullable String kb,
        @Min(0) @Max(Policy.MINUTES_MAX) @Nullable Integer soakMinutes,
        @Min(0) @Max(Expedite.RESTART_MINUTES_MAX) @Nullable Integer restartMinutes,
        @Nullable Freeze freeze,
        @Nullable MachineBody machine,
        @Size(max = ChoreResource.MACHINES_MAX) @Nullable List<@NotNull GroupBody> groups,
        @Nullable Boolean trustBackup,
        @Pattern(regexp = MissingFix.SYNTAX) @Nullable String fix,
        @Nullable Boolean passFreeze,
        @Valid @Nullable HoldBody hold,
        @Size(max = FOLLOWING_MAX) @Nullable List<@NotNull @Valid FollowingChange> then,
        @Nullable List<@NotNull String> reset)
        implements BodyRules {

    private static final int FOLLOWING_MAX = 20;
    private static final Set<ProposedAction> LEADING =
            EnumSet.of(ProposedAction.UNDO, ProposedAction.INSTALL_CUMULATIVE, ProposedAction.RESUME);

    enum FollowingAction {
        INSTALL_CUMULATIVE,
        RESUME,
        END_PAUSE
    }

    record FollowingChange(
            @NotNull FollowingAction action, @NotNull String rollout) {
        FleetChange toChange() {
            RolloutId id = new RolloutId(rollout);
            return switch (action) {
                case INSTALL_CUMULATIVE -> new FleetChange.Steer(id, new RolloutAction.Cumulative(List.of(), null));
                case RESUME -> new FleetChange.Steer(id, new RolloutAction.Plain(ActionKind.RESUME));
                case END_PAUSE -> new FleetChange.EndPause(id);
            };
        }
    }

    enum ProposedAction {
        SET_POLICY,
        EDIT_MACHINES,
        SET_CLUSTER_WINDOW,
        SET_MACHINE_WINDOW,
        SET_WITNESS,
        SET_GROUP,
        REMOVE_GROUP,
        REMOVE_MACHINES,
        RESUME_FLEET,
        RESUME_MONTH,
        RESUME,
        EXPEDITE,
        CANCEL_EXPEDITE,
        UNDO,
        ADD_FREEZE,
        ADD_MACHINE,
        EXPEDITE_FIX,
        PLACE_HOLD,
        INSTALL_CUMULATIVE,
        LIFT_HOLD
    }

    @Override
    public void check(Faults faults) {
        WindowBody.check(faults, window, "/window");
        if (edit != null) {
            edit.check(faults.under("/edit"));
        }
        if (group != null) {
            group.check(faults.under("/group"));
        }
        if (machine != null) {
            machine.check(faults.under("/machine"));
        }
        if (groups != null) {
            groups.stream().filter(Objects::nonNull).forEach(one -> one.check(faults.under("/groups")));
        }
        requireAction(faults, hold, "/hold", ProposedAction.PLACE_HOLD);
        requireAction(faults, freeze, "/freeze", ProposedAction.ADD_FREEZE);
        requireAction(faults, policy, "/policy", ProposedAction.SET_POLICY);
        requireAction(faults, witness, "/witness", ProposedAction.SET_WITNESS);
        if (then != null && !LEADING.contains(action)) {
            faults.add("/then", "is only allowed for UNDO, INSTALL_CUMULATIVE and RESUME");
        }
        if (machines != null && machines.stream().anyMatch(Objects::isNull)) {
            faults.add("/machines", "must not contain null");
        }
    }

    /// For a field that only its own operation validates, so that any other action would accept an invalid one.
    private void requireAction(Faults faults, @Nullable Object value, String pointer, ProposedAction reader) {
        if (value != null && action != reader) {
            faults.add(pointer, "is only allowed for " + reader);
        }
    }

    /// @throws ProblemException if a field is missing. An edit finds that out when it is applied
    FleetChange toChange(String caller) {
        FleetChange first = firstChange(caller);
        return then == null
                ? first
                : new FleetChange.Sequence(
                        Stream.concat(Stream.of(first), then.stream().map(FollowingChange::toChange))
                                .toList());
    }

    private FleetChange firstChange(String caller) {
        return switch (action) {
            case SET_POLICY ->
                chore(chores ->
                        chores.setPolicy(needed(policy, "/policy"), Objects.requireNonNullElse(reset, List.of())));
            case EDIT_MACHINES -> chore(chores -> chores.edit(needed(edit, "/edit"), caller));
            case SET_CLUSTER_WINDOW -> chore(chores -> chores.setClusterWindow(needed(name, "/name"), window));
            case SET_MACHINE_WINDOW ->
                chore(chores -> chores.setMachineWindow(
                        chores.standAlone(
                                needed(name, "/name"), chores.in().members().roster().machines),
                        window));
            case SET_WITNESS -> chore(chores -> chores.setWitness(needed(name, "/name"), needed(witness, "/witness")));
            case SET_GROUP ->
                chore(chores -> chores.change(
                        List.of(),
                        members -> members.change(needed(group, "/group")
                                .replacing(chores.in().members().roster().groups))));
            case REMOVE_GROUP -> chore(chores -> chores.removeGroup(needed(name, "/name")));
            case REMOVE_MACHINES ->
                new FleetChange.Edit(copy -> new MachineRemoval(copy).removeAll(needed(machines, "/machines")));
            case ADD_FREEZE ->
                chore(chores -> new Freezes(chores.in(), chores.plan().definition()).add(needed(freeze, "/freeze")));
            case PLACE_HOLD -> {
                HoldBody body = needed(hold, "/hold");
                yield chore(
                        chores -> body.place(chores.in(), chores.plan().definition(), needed(name, "/name"), caller));
            }
            case LIFT_HOLD -> new FleetChange.Edit(copy -> new Holds(copy).lift(needed(name, "/name")));
            case INSTALL_CUMULATIVE ->
                steer(new RolloutAction.Cumulative(Objects.requireNonNullElse(machines, List.of()), null));
            case ADD_MACHINE -> new FleetChange.Edit(copy -> addMachine(copy, caller));
            case RESUME_FLEET -> new FleetChange.ResumeFleet(Boolean.TRUE.equals(trustBackup));
            case RESUME_MONTH -> new FleetChange.ResumeMonth(needed(month, "/month"));
            case RESUME, CANCEL_EXPEDITE -> steer(new RolloutAction.Plain(ActionKind.valueOf(action.name())));
            case EXPEDITE -> steer(urgency());
            case EXPEDITE_FIX -> new FleetChange.ExpediteFix(needed(fix, "/fix"), urgency());
            case UNDO -> steer(new RolloutAction.Undo(kb, Boolean.TRUE.equals(passFreeze)));
        };
    }

    private void addMachine(InMemoryLiveFleet copy, String caller) {
        MachineBody body = needed(machine, "/machine");
        FleetPlan plan = copy.model().plan();
        copy.register(List.of(
                body.spec(WindowBody.window(body.window(), plan.definition().policy()))));
        if (groups != null) {
            groups.forEach(one -> copy.register(one.spec()));
        }
        if (edit != null) {
            new Chores(copy, plan).edit(edit, caller);
        }
    }

    private Urgency urgency() {
        return new Urgency(
                Objects.requireNonNullElse(soakMinutes, Expedite.SOAK_MINUTES),
                Objects.requireNonNullElse(restartMinutes, 0),
                Boolean.TRUE.equals(passFreeze));
    }

    private FleetChange steer(RolloutAction steering) {
        return new FleetChange.Steer(new RolloutId(needed(rollout, "/rollout")), steering);
    }

    private <T> T needed(@Nullable T value, String pointer) {
        if (value == null) {
            throw ProblemException.invalid(pointer, "is required for " + action);
        }
        return value;
    }

    private static FleetChange chore(Consumer<Chores> work) {
        return new FleetChange.Edit(
                copy -> work.accept(new Chores(copy, copy.model().plan())));
    }
}
