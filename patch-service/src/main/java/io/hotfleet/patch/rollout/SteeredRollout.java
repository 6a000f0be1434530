package io.hotfleet.patch.rollout;

import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.postgres.audit.AuditTarget;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ParameterBean;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.HttpHeaders;
import java.util.List;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The parameters that all actions on a rollout share.
@NullMarked
@SuppressWarnings("NullAway.Init") // Quarkus REST sets the fields.
public final class SteeredRollout implements ParameterBean, AuditTarget.PathBean {

    @PathParam("fleet")
    public FleetId fleet;

    @PathParam("rollout")
    public RolloutId rollout;

    /// The version that the caller wants to change; null for any.
    @HeaderParam(HttpHeaders.IF_MATCH)
    public @Nullable String ifMatch;

    @RestQuery
    @Size(max = Remark.NOTE_CHARACTERS_MAX)
    @Pattern(regexp = Remark.NOTE_SYNTAX)
    public @Nullable String reason;

    @Override
    public List<String> fleetAndStep() {
        return List.of(fleet.toString(), rollout.toString());
    }
}
