package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.planner.action.MachineRequests;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.machine.RequestStep;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.rollout.MachineRequest;
import io.hotfleet.planner.rollout.MachineRequest.Part;
import io.hotfleet.planner.rollout.MachineRequest.RequestState;
import io.hotfleet.planner.rollout.MachineRequest.Scope;
import io.hotfleet.planner.rollout.Remark;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What operators have confirmed in their requests to act now, and the rules that follow from it. It keeps its own
/// account of what is still wanted, and takes only the preview from the engine.
final class Requests {
    private static final Remark REMARK = new Remark("operator", null);

    private final World world;
    private final List<MachineRequest> made = new ArrayList<>();
    private final List<Wish> wishes = new ArrayList<>();

    private final Map<String, Schedules.Consent> consents = new HashMap<>();

    private record Wish(MachineRequest request, Machine machine, List<RequestStep> steps) {
        boolean is(RequestAction action) {
            return request.scope().action() == action;
        }
    }

    Requests(World world) {
        this.world = world;
    }

    /// For the machine, its unit or all machines.
    ///
    /// @param update whose rollout an undo concerns
    void submit(RequestAction action, Machine one, Update update, Dice dice) {
        submit(action, dice.pick(List.of(one.name, one.unit(), "*")), update, dice);
    }

    void submit(RequestAction action, String target, Update update, Dice dice) {
        int minutes = dice.of(5, 240, 240, 3 * World.DAY);
        Scope scope = new Scope(
                action,
                List.of(target),
                action == RequestAction.UNDO ? update.rollout : null,
                world.schedules.wantsException(dice));
        String id = "r" + made.size();
        MachineRequest preview;
        try {
            preview = call(all -> all.preview(id, scope, minutes, REMARK));
        } catch (ActionRefused e) {
            world.log(scope, "is refused");
            return;
        }
        made.add(call(all -> all.submit(id, scope, minutes, preview.fingerprint(), REMARK)));
        consents.put(id, world.schedules.consent());
        world.log("request", id, scope, "for", minutes, "minutes");
        for (Part part : preview.parts()) {
            Machine machine = named(part);
            check(
                    List.of(machine.name, machine.unit(), "*").contains(target),
                    "a request covers only its targets",
                    machine);
            if (!part.steps().isEmpty()) {
                world.log(
                        " ",
                        machine,
                        part.steps().stream()
                                .map(step ->
                                        step.action() + ":" + Objects.toString(step.kb(), "") + ":" + step.restart())
                                .collect(Collectors.joining(",")));
                wishes.removeIf(wish -> wish.machine().equals(machine) && wish.is(action));
                wishes.add(new Wish(preview, machine, part.steps()));
            }
        }
        if (action == RequestAction.UNDO) {
            new Operator(world).undone(update.rollout);
        }
    }

    /// Adds no wish, so any command that follows from it breaks a rule.
    void retry(Dice dice) {
        dice.find(made, any -> true).ifPresent(request -> {
            world.log("retry", request.id());
            call(all -> all.submit(request.id(), request.scope(), 240, null, REMARK));
        });
    }

    void cancel(Dice dice) {
        dice.find(wishes, any -> true).map(Wish::request).ifPresent(request -> {
            world.log("cancel", request.id());
            call(all -> all.cancel(request.id(), "operator"));
            wishes.removeIf(wish -> wish.request().equals(request));
        });
    }

    void cancelAll() {
        wishes.clear();
    }

    /// The machine has restarted, or may have.
    void restarted(Machine machine) {
        wishes.removeIf(wish -> wish.machine().equals(machine) && wish.is(RequestAction.RESTART));
    }

    /// Whether a current request for one of these actions has confirmed the command.
    boolean covers(Command command, RequestAction... actions) {
        return covers(command, wish -> Stream.of(actions).anyMatch(wish::is));
    }

    boolean passesFreeze(Command command, Freeze freeze) {
        return covers(
                command,
                wish -> wish.request().scope().passFreeze()
                        && consents.get(wish.request().id()).covers(freeze));
    }

    private boolean covers(Command command, Predicate<Wish> which) {
        return command != null
                && wishes.stream()
                        .anyMatch(wish -> wish.machine().number == command.machine()
                                && world.now < wish.request().expires()
                                && which.test(wish)
                                && wish.steps()
                                        .contains(new RequestStep(command.action(), command.kb(), command.restart()))
                                && (!command.isForOthers()
                                        || wish.steps().stream()
                                                .map(RequestStep::kb)
                                                .toList()
                                                .containsAll(command.others())));
    }

    /// For a fleet that has come to rest: a request has ended, has a command, or says what it waits for.
    void checkShown() {
        for (MachineRequest request : made) {
            for (Part part : call(all -> all.find(request.id())).parts()) {
                if (part.state() == RequestState.WAITING) {
                    Machine machine = named(part);
                    check(world.now < request.expires(), "a request expires", request.id(), machine);
                    check(part.obstacle() != null, "a request waits only for a reason", request.id(), machine);
                } else if (part.state() == RequestState.DONE) {
                    check(
                            wishes.stream()
                                    .noneMatch(wish -> wish.is(RequestAction.RESTART)
                                            && wish.request().id().equals(request.id())
                                            && wish.machine().name.equals(part.machine())),
                            "a restart is shown as done only if it happened",
                            request.id(),
                            part.machine());
                }
            }
        }
    }

    private Machine named(Part part) {
        return world.machines.stream()
                .filter(machine -> machine.name.equals(part.machine()))
                .findAny()
                .orElseThrow();
    }

    private MachineRequest call(Function<MachineRequests, MachineRequest> action) {
        return world.fleet.with(in -> action.apply(new MachineRequests(in)));
    }
}
