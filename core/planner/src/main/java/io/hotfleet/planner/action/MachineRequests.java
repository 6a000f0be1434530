package io.hotfleet.planner.action;

import io.hotfleet.domain.Spelling;
import io.hotfleet.domain.fleet.NamePatterns;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.HoldText;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.OpenRequest;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.rollout.ActionRefused.Why;
import io.hotfleet.planner.rollout.MachineRequest;
import io.hotfleet.planner.rollout.MachineRequest.Part;
import io.hotfleet.planner.rollout.MachineRequest.RequestState;
import io.hotfleet.planner.rollout.MachineRequest.Scope;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.RequestStore;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// An operator's requests to act now. Each method can be retried, and throws [ActionRefused] if it does not apply.
@NullMarked
public record MachineRequests(LiveContext in) {
    private static final int MACHINES_MAX = 10_000;
    private static final int WORK_MINUTES_MAX = 1_440;

    /// What [#submit] would do. Stores nothing.
    public MachineRequest preview(String id, Scope scope, int minutes, Remark remark) {
        if (in.policy().installer() == Policy.Installer.EXTERNAL) {
            throw new ActionRefused(
                    Why.REQUEST_REFUSED,
                    "Fleet '%s' has policy.installer: external, so Hotfleet sends its machines no commands."
                            .formatted(in.name()));
        }
        List<Member> machines = matching(scope.targets());
        List<Rollout> rollouts = new ArrayList<>(in.state().rollouts().all().get());
        LiveContext then = in;
        String undone = null;
        if (scope.action() == RequestAction.UNDO) {
            Steering steering = steering(scope, remark);
            Rollout.Key key = steering.before().key();
            undone = steering.removable();
            machines = having(machines, key.product(), undone);
            rollouts.replaceAll(one -> one.key().equals(key)
                    ? one.with(new RolloutState.Undoing(HoldText.NO_REASON_GIVEN.of()), in.minute())
                            .waitingFor(null)
                    : one);
            then = undoing(steering);
        }
        if (machines.size() > MACHINES_MAX) {
            throw new ActionRefused(
                    Why.REQUEST_REFUSED,
                    "A request can cover %,d machines, but %,d match. Use narrower patterns."
                            .formatted(MACHINES_MAX, machines.size()));
        }
        RequestReader reader = new RequestReader(then, rollouts, machines);
        List<Part> parts = new ArrayList<>();
        for (Member member : machines) {
            parts.add(reader.planned(scope, member, undone));
        }
        return new MachineRequest(id, scope, remark, in.minute(), in.minute() + minutes, null, parts);
    }

    /// With an id that is stored already, it only returns that request.
    ///
    /// @param confirmed the fingerprint of a preview, which must still be right; null for no such condition
    public MachineRequest submit(String id, Scope scope, int minutes, @Nullable String confirmed, Remark remark) {
        MachineRequest earlier = in.state().requests().find(id).orElse(null);
        if (earlier != null) {
            if (!earlier.scope().equals(scope)) {
                throw new ActionRefused(
                        Why.ID_REUSED,
                        "Fleet '%s' has a different request '%s'. Choose another id.".formatted(in.name(), id));
            }
            return current(earlier);
        }
        MachineRequest request = preview(id, scope, minutes, remark);
        if (confirmed != null && !confirmed.equals(request.fingerprint())) {
            throw new ActionRefused(
                    Why.PREVIEW_OUTDATED,
                    "The machines or their updates have changed since the preview. Nothing was requested; try again.");
        }
        if (confirmed == null && scope.action() == RequestAction.UNDO) {
            requireNoOthers(request);
        }
        in.state().requests().add(request);
        mark(request);
        if (scope.action() == RequestAction.UNDO) {
            steering(scope, remark).undo();
        }
        return request;
    }

    /// Withdraws at once the commands that have not been started. An undo goes on in the maintenance windows.
    public MachineRequest cancel(String id, String by) {
        MachineRequest request = stored(id);
        List<Integer> machines = members(request, part -> part.state().isOpen()).stream()
                .map(Member::number)
                .toList();
        List<Integer> cancelled = new ArrayList<>();
        List<Integer> commanded = new ArrayList<>();
        change(machines, (unit, node) -> {
            OpenRequest open =
                    RequestEndings.recorded(node.marks(), request.scope().action());
            if (!(open instanceof OpenRequest.Granted) || !open.id().equals(id)) {
                return node.marks();
            }
            cancelled.add(node.machine());
            if (open.isCommanded(unit.state().open(), node.machine())) {
                commanded.add(unit.unit().number());
            }
            return node.marks().with(open.cancelled());
        });
        if (!cancelled.isEmpty()) {
            BlockedCommands.withdraw(in, commanded);
            in.state().requests().cancelled(id, by);
        }
        return find(id);
    }

    /// The requests whose work may last beyond a minute no longer pass any freeze.
    void endExceptions(long minute) {
        change(in.state().requested(), (unit, node) -> {
            Marks marks = node.marks();
            for (RequestAction action : RequestAction.values()) {
                if (RequestEndings.recorded(marks, action) instanceof OpenRequest.Granted open
                        && open.passesFreeze()
                        && open.until() + WORK_MINUTES_MAX > minute) {
                    marks = marks.with(new OpenRequest.Granted(action, open.id(), open.steps(), open.until()));
                }
            }
            return marks;
        });
    }

    public MachineRequest find(String id) {
        return current(stored(id));
    }

    /// The machines of a preview that an earlier request to restart, which is still running, has already restarted.
    public List<String> restartedAgain(MachineRequest preview) {
        if (preview.scope().action() != RequestAction.RESTART) {
            return List.of();
        }
        List<Integer> requested = in.state().requested();
        WorkingSet units = load(requested.stream());
        Set<String> running = new TreeSet<>();
        for (int machine : requested) {
            Marks marks = units.ofMachine(machine).node(machine).marks();
            if (RequestEndings.recorded(marks, RequestAction.RESTART) instanceof OpenRequest.Granted open) {
                running.add(open.id());
            }
        }
        Set<String> restarted = running.stream()
                .flatMap(id -> in.state().requests().find(id).stream())
                .map(this::current)
                .filter(earlier ->
                        earlier.parts().stream().anyMatch(part -> part.state().isOpen()))
                .flatMap(earlier -> earlier.parts().stream())
                .filter(part -> part.state() == RequestState.DONE || part.state() == RequestState.RUNNING)
                .map(Part::machine)
                .collect(Collectors.toSet());
        return preview.parts().stream()
                .map(Part::machine)
                .filter(restarted::contains)
                .toList();
    }

    /// An undo restarts every machine that has the hotpatch, which somebody who names only some may not expect.
    private void requireNoOthers(MachineRequest request) {
        Steering steering = steering(request.scope(), request.remark());
        String product = steering.before().key().product();
        String kb = steering.removable();
        if (in.plan().removes(product, kb)) {
            return;
        }
        Set<String> named = request.parts().stream().map(Part::machine).collect(Collectors.toSet());
        List<Member> others = having(
                in.topology()
                        .machines()
                        .filter(member -> !named.contains(member.name()))
                        .toList(),
                product,
                kb);
        if (!others.isEmpty()) {
            throw new ActionRefused(
                    Why.REQUEST_REFUSED,
                    ("An undo applies to the whole fleet, so it would also restart %s%s in the maintenance window. Nothing was changed."
                                    + " To go ahead, confirm the preview, or undo the rollout first and then repeat this request.")
                            .formatted(
                                    others.getFirst().name(),
                                    others.size() > 1 ? " and %,d more".formatted(others.size() - 1) : ""));
        }
    }

    private MachineRequest stored(String id) {
        return in.state()
                .requests()
                .find(id)
                .orElseThrow(() -> new ActionRefused(
                        Why.REQUEST_NOT_FOUND, "Fleet '%s' has no request '%s'.".formatted(in.name(), id)));
    }

    private MachineRequest current(MachineRequest request) {
        if (request.parts().stream().noneMatch(RequestReader::mayChange)) {
            return request;
        }
        RequestReader reader =
                new RequestReader(in, in.state().rollouts().all().get(), members(request, RequestReader::mayChange));
        return request.with(request.parts().stream()
                .map(part -> reader.current(request, part))
                .toList());
    }

    private List<Member> members(MachineRequest request, Predicate<Part> which) {
        return request.parts().stream()
                .filter(which)
                .flatMap(part -> in.topology().find(part.machine()).stream())
                .toList();
    }

    private void mark(MachineRequest request) {
        RequestAction action = request.scope().action();
        Map<Integer, Part> parts = request.parts().stream()
                .filter(part -> part.state().isOpen())
                .collect(Collectors.toMap(
                        part -> in.topology().find(part.machine()).orElseThrow().number(), part -> part));
        List<RequestStore.Ending> replaced = new ArrayList<>();
        change(List.copyOf(parts.keySet()), (unit, node) -> {
            Part part = Objects.requireNonNull(parts.get(node.machine()));
            OpenRequest earlier = RequestEndings.recorded(node.marks(), action);
            if (earlier != null) {
                replaced.add(new RequestStore.Ending(earlier.id(), part.machine(), RequestState.REPLACED));
            }
            return node.marks()
                    .with(new OpenRequest.Granted(
                            action,
                            request.id(),
                            part.steps(),
                            request.expires(),
                            request.scope().passFreeze()));
        });
        in.state().requests().end(replaced);
    }

    /// Records the requests that have ended, changes the machines' marks, and wakes their units.
    private void change(List<Integer> machines, BiFunction<UnitSnapshot, Node, Marks> change) {
        // Reports lock nodes in order of number, so all are locked at once.
        in.state().lockNodes(machines);
        WorkingSet units = load(machines.stream());
        RequestEndings endings = new RequestEndings(in, units);
        endings.settle();
        endings.change(machines, node -> change.apply(units.ofMachine(node.machine()), node));
        units.snapshots().forEach(unit -> units.put(unit.due(in.minute())));
        units.save();
    }

    private WorkingSet load(Stream<Integer> machines) {
        WorkingSet units = new WorkingSet(in.state(), in.topology());
        units.prefetch(machines.map(in.topology()::unitNumberOf).distinct().toList());
        return units;
    }

    /// Every target has to match, because a misspelt one would go unnoticed.
    private List<Member> matching(List<String> targets) {
        SortedMap<String, Member> found = new TreeMap<>();
        for (String target : targets) {
            NamePatterns pattern = NamePatterns.of(List.of(target));
            List<Member> matches = in.topology()
                    .units()
                    .flatMap(unit -> unit.members().stream()
                            .filter(member -> pattern.matches(member.name()) || pattern.matches(unit.name())))
                    .toList();
            if (matches.isEmpty()) {
                String hint = Spelling.nearest(
                                target,
                                in.topology()
                                        .machines()
                                        .limit(MACHINES_MAX)
                                        .map(Member::name)
                                        .toList())
                        .map(" Did you mean '%s'?"::formatted)
                        .orElse("");
                throw new ActionRefused(
                        Why.MACHINE_NOT_FOUND,
                        "No machine or cluster of fleet '%s' matches '%s'.%s".formatted(in.name(), target, hint));
            }
            (NamePatterns.isPattern(target) ? matches : named(target, matches))
                    .forEach(member -> found.put(member.name(), member));
        }
        return List.copyOf(found.values());
    }

    /// A name without its domain must not restart its namesakes in several domains.
    private List<Member> named(String name, List<Member> matches) {
        List<Member> exact = matches.stream()
                .filter(member -> name.equalsIgnoreCase(member.name())
                        || name.equalsIgnoreCase(
                                in.topology().unitOf(member.number()).name()))
                .toList();
        if (exact.isEmpty()
                && matches.stream()
                                .map(member -> in.topology().unitNumberOf(member.number()))
                                .distinct()
                                .count()
                        > 1) {
            throw new ActionRefused(
                    Why.MACHINE_NOT_FOUND,
                    "'%s' may mean %s or %s. Add the domain."
                            .formatted(
                                    name,
                                    matches.getFirst().name(),
                                    matches.getLast().name()));
        }
        return exact.isEmpty() ? matches : exact;
    }

    private List<Member> having(List<Member> machines, String product, String kb) {
        List<Member> found = new ArrayList<>();
        for (int from = 0; from < machines.size(); from += WorkingSet.UNITS_MAX) {
            List<Member> some = machines.subList(from, Math.min(machines.size(), from + WorkingSet.UNITS_MAX));
            WorkingSet units = load(some.stream().map(Member::number));
            for (Member member : some) {
                UnitSnapshot unit = units.ofMachine(member.number());
                if (member.product().equals(product)
                        && RequestEndings.hasOrInstalls(unit, unit.node(member.number()), kb)) {
                    found.add(member);
                }
            }
        }
        return found;
    }

    private Steering steering(Scope scope, Remark remark) {
        return Steering.of(in, new RolloutId(Objects.requireNonNull(scope.rollout())), remark);
    }

    /// The fleet with the block that the undo will make.
    private LiveContext undoing(Steering steering) {
        Map<String, Blocks.Block> blocked = new HashMap<>(in.plan().blocks().byKb());
        blocked.putIfAbsent(steering.removable(), new Blocks.Block("this request", "it is undone"));
        Map<String, String> undone = new HashMap<>(in.plan().blocks().undone());
        undone.put(steering.before().key().id().value(), steering.removable());
        FleetModel model = new FleetModel(
                in.plan().with(new Blocks(blocked, undone)),
                in.topology(),
                in.model().entitlements());
        return new LiveContext(in.name(), in.state(), model, in.live(), in.real(), in.minute());
    }
}
