package io.hotfleet.console.ready;

import io.hotfleet.api.FleetView;
import io.hotfleet.api.MachineRow;
import io.hotfleet.api.RequestView;
import io.hotfleet.api.RolloutView;
import io.hotfleet.console.fleet.Rollouts;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.wait.WaitCode;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.Nullable;

/// Updates one server while the others get nothing. No request passes the pause of a new fleet, so a hold on all other
/// servers takes its place. The hold also covers servers that are added later, and it remembers which one was chosen.
@ApplicationScoped
class FirstUpdate {
    private final FirstUpdates patch;
    private final Rollouts rollouts;

    FirstUpdate(@RestClient FirstUpdates patch, @RestClient Rollouts rollouts) {
        this.patch = patch;
        this.rollouts = rollouts;
    }

    /// @param requested whether `request` is an open request, and not the preview of one
    /// @param id for a new request. It is part of the form, so that sending it twice makes one request
    /// @param unapproved the id of the rollout whose approval it waits for
    public record Outlook(
            RequestView request,
            boolean requested,
            String id,
            @Nullable String unapproved) {
        public RequestView.RequestedMachine work() {
            return request.machines().getFirst();
        }
    }

    /// The server that the hold on the others leaves out.
    Optional<String> exception(String fleet) {
        return hold(fleet).map(FleetHold::exceptMachine);
    }

    /// Resumes the fleet only once the hold is stored.
    ///
    /// @param resume whether the user has seen the pause, and agreed to end it
    void holdOthers(String fleet, String server, String reason, boolean resume) {
        if (hold(fleet).filter(other -> other.exceptMachine() == null).isPresent()) {
            // Replacing it could release the server.
            throw new ProblemException(
                    ProblemType.CONFLICT, "A hold named '%s' already exists.".formatted(FirstUpdates.HOLD));
        }
        if (hasOthers(rollouts.fleet(fleet))) {
            patch.hold(fleet, new FirstUpdates.HoldOnOthers(server, reason));
        }
        if (resume) {
            rollouts.resume(fleet);
        }
    }

    static boolean hasOthers(FleetView fleet) {
        return fleet.machines() > 1;
    }

    Outlook outlook(String fleet, MachineRow server) {
        Optional<RequestView> open = patch.latestRequests(fleet).items().stream()
                .filter(request -> request.open() > 0 && request.action().equals("UPDATE"))
                .filter(request -> request.targets().equals(List.of(server.machine())))
                .findFirst();
        RequestView request = open.orElseGet(() -> patch.preview(fleet, server.machine()));
        String id = open.map(RequestView::id)
                .orElseGet(() -> UUID.randomUUID().toString().substring(24));
        return new Outlook(
                request,
                open.isPresent(),
                id,
                unapproved(fleet, server.product(), request.machines().getFirst()));
    }

    private @Nullable String unapproved(String fleet, String product, RequestView.RequestedMachine work) {
        if (!WaitCode.APPROVAL.name().equals(work.code()) || work.steps().isEmpty()) {
            return null;
        }
        String kb = work.steps().getFirst().kb();
        return rollouts.rollouts(fleet).items().stream()
                .filter(rollout -> rollout.product().equals(product))
                .filter(rollout -> rollout.updates().stream()
                        .anyMatch(update -> update.kb().equals(kb)))
                .map(RolloutView::id)
                .findFirst()
                .orElse(null);
    }

    /// @param fingerprint of the preview that the user has seen
    void request(String fleet, String server, String id, String fingerprint) {
        patch.request(fleet, id, new FirstUpdates.UpdateRequest("UPDATE", List.of(server), fingerprint));
    }

    void lift(String fleet) {
        if (exception(fleet).isPresent()) {
            patch.lift(fleet);
        }
    }

    private Optional<FleetHold> hold(String fleet) {
        return patch.holds(fleet).items().stream()
                .filter(hold -> hold.hold().equals(FirstUpdates.HOLD))
                .findFirst();
    }
}
