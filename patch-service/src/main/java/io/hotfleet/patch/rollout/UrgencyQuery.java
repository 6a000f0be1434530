package io.hotfleet.patch.rollout;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.rest.ParameterBean;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.ws.rs.DefaultValue;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;

/// The options of both routes that expedite. Each declares `passFreeze` itself, because generated clients take that in
/// different positions.
@NullMarked
public final class UrgencyQuery implements ParameterBean {

    @RestQuery
    @DefaultValue("" + Expedite.SOAK_MINUTES)
    @Min(0)
    @Max(Policy.MINUTES_MAX)
    public int soakMinutes;

    @RestQuery
    @DefaultValue("0")
    @Min(0)
    @Max(Expedite.RESTART_MINUTES_MAX)
    public int restartMinutes;

    Urgency urgency(boolean passFreeze) {
        return new Urgency(soakMinutes, restartMinutes, passFreeze);
    }
}
