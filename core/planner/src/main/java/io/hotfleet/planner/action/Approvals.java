package io.hotfleet.planner.action;

import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.topology.FleetModel;
import org.jspecify.annotations.NullMarked;

/// Approves rollouts, which need not have begun. An id that the catalogue lacks is refused, because a misspelt one
/// would seem to be approved or revoked.
@NullMarked
public record Approvals(FleetTransaction in) {
    public void approve(String rollout, Remark remark) {
        requireOffered(rollout);
        in.holds().addApproval(rollout, remark, in.real());
        Wakeups.of(in).rolloutChanged();
    }

    public void revoke(String rollout) {
        if (!in.holds().removeApproval(rollout)) {
            requireOffered(rollout);
        }
        Wakeups.of(in).rolloutChanged();
    }

    private void requireOffered(String rollout) {
        FleetModel model = in.model();
        boolean isOffered = model.topology().products().stream()
                .flatMap(model.plan()::rolloutOffers)
                .anyMatch(offer -> offer.rollout().equals(rollout));
        if (!isOffered && !hasBegun(rollout)) {
            throw new ActionRefused(
                    ActionRefused.Why.ROLLOUT_NOT_FOUND,
                    "The catalogue has no release for fleet '%s' with the rollout id '%s'. An id looks like 2025-01-windows-server-2025."
                            .formatted(in.name(), rollout));
        }
    }

    /// A rollout outlasts the last machine of its product.
    private boolean hasBegun(String rollout) {
        return in.context().state().rollouts().all().get().stream()
                .anyMatch(one -> one.key().id().value().equals(rollout));
    }
}
