package io.hotfleet.patch.rollout;

import io.hotfleet.api.RequestView;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.fleet.Refusals;
import io.hotfleet.patch.planner.store.RequestTables;
import io.hotfleet.planner.action.MachineRequests;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.RequestStep;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.rollout.MachineRequest;
import io.hotfleet.planner.rollout.MachineRequest.Part;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutEvent;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.hotfleet.rest.ProblemException;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Runs the engine's [MachineRequests] in transactions. Any instance may, under the fleet's lock.
@NullMarked
@ApplicationScoped
class RequestService {
    /// Each request may list 10,000 machines.
    private static final int PAGE_MAX = 20;

    private static final int NAMES_MAX = 20;

    private final LiveFleets fleets;
    private final RolloutEvents publisher;

    RequestService(LiveFleets fleets, RolloutEvents publisher) {
        this.fleets = fleets;
        this.publisher = publisher;
    }

    private record Changed(RequestView view, List<RolloutEvent> events) {}

    Page<RequestView> page(FleetId fleet, PageRequest page) {
        int limit = Math.min(page.limit(), PAGE_MAX);
        return fleets.read(fleet, in -> {
            LiveContext context = PostgresLiveState.context(in, in.known());
            Page<RequestTables.Listed> listed = Page.of(
                    new RequestTables(in.sql(), in.fleet()).newest(page.below(), limit + 1),
                    limit,
                    one -> Long.toString(one.number()));
            return listed.map(one -> run(in, context, requests -> requests.find(one.id())));
        });
    }

    RequestView read(FleetId fleet, Function<MachineRequests, MachineRequest> query) {
        return fleets.read(fleet, in -> run(in, PostgresLiveState.context(in, in.known()), query));
    }

    RequestView change(FleetId fleet, Function<MachineRequests, MachineRequest> action) {
        Changed changed = fleets.change(fleet, in -> {
            LiveContext context = PostgresLiveState.context(in, in.known());
            Map<Rollout.Key, RolloutState> before = context.state().rollouts().all().get().stream()
                    .collect(Collectors.toMap(Rollout::key, Rollout::state));
            RequestView view = run(in, context, action);
            return new Changed(
                    view,
                    context.state().rollouts().all().get().stream()
                            .filter(rollout -> !rollout.state().equals(before.get(rollout.key())))
                            .map(rollout -> RolloutEvent.changed(fleet.value(), rollout))
                            .toList());
        });
        publisher.publish(changed.events());
        return changed.view();
    }

    private static RequestView run(
            LiveTransaction stored, LiveContext in, Function<MachineRequests, MachineRequest> action) {
        try {
            MachineRequest request = action.apply(new MachineRequests(in));
            return view(in, request, others(stored, in, request));
        } catch (ActionRefused refused) {
            throw new ProblemException(Refusals.type(refused), refused.getMessage());
        }
    }

    /// The machines that an undo restarts in their windows, because the request does not cover them or no longer does.
    private static List<String> others(LiveTransaction stored, LiveContext in, MachineRequest request) {
        if (request.scope().rollout() == null) {
            return List.of();
        }
        boolean preview = request.id().isEmpty();
        Set<String> covered = request.parts().stream()
                .filter(part -> part.state().isOpen())
                .map(Part::machine)
                .collect(Collectors.toSet());
        RequestTables tables = new RequestTables(stored.sql(), stored.fleet());
        return in.state().rollouts().all().get().stream()
                .filter(rollout ->
                        rollout.key().id().value().equals(request.scope().rollout()))
                .filter(rollout -> preview || rollout.state() instanceof RolloutState.Undoing)
                .flatMap(rollout -> rollout.undoneKb(in.plan()).stream()
                        .flatMap(kb -> tables.having(rollout.key().product(), kb).stream()))
                .filter(name -> !covered.contains(name))
                .toList();
    }

    private static RequestView view(LiveContext in, MachineRequest request, List<String> others) {
        List<Part> parts = request.parts();
        Map<String, String> patchGroups = TableFindings.of(in.policy().tables()).groupByMachine();
        List<String> again = request.id().isEmpty() ? new MachineRequests(in).restartedAgain(request) : List.of();
        return new RequestView(
                request.id(),
                request.scope().action().name(),
                request.scope().targets(),
                request.scope().rollout(),
                request.remark().by(),
                request.remark().note(),
                Minutes.instant(request.created()),
                Minutes.instant(request.expires()),
                request.cancelledBy(),
                request.fingerprint(),
                (int) parts.stream().filter(part -> part.state().isOpen()).count(),
                (int) parts.stream()
                        .flatMap(part -> part.steps().stream())
                        .filter(RequestStep::restart)
                        .count(),
                parts.stream()
                        .map(part -> view(in, part, patchGroups.get(part.machine())))
                        .toList(),
                others.size(),
                others.stream().limit(NAMES_MAX).toList(),
                request.scope().passFreeze(),
                again.isEmpty() ? null : again.stream().limit(NAMES_MAX).toList());
    }

    private static RequestView.RequestedMachine view(LiveContext in, Part part, @Nullable String patchGroup) {
        Obstacle obstacle = part.obstacle();
        String ring = in.topology()
                .find(part.machine())
                .map(member -> in.policy()
                        .ringName(in.topology().unitOf(member.number()).ring()))
                .orElse(null);
        Optional<Member> restarting = in.topology().find(part.machine()).filter(member -> part.steps().stream()
                .anyMatch(RequestStep::restart));
        List<String> interrupted = restarting
                .map(member -> in.topology().interruptedBy(member.number()))
                .filter(names -> !names.isEmpty())
                .orElse(null);
        List<String> guests = restarting
                .map(member -> in.topology().guestsOf(member.number()))
                .filter(names -> !names.isEmpty())
                .orElse(null);
        return new RequestView.RequestedMachine(
                part.machine(),
                ring,
                part.steps(),
                part.state().name(),
                obstacle == null ? null : obstacle.code().name(),
                obstacle == null ? null : obstacle.reason(),
                obstacle == null ? null : obstacle.message(),
                patchGroup,
                guests,
                interrupted);
    }
}
