package io.hotfleet.licensing.onboarding;

import io.hotfleet.licensing.machine.Machine;
import io.hotfleet.licensing.machine.MachineStore;
import io.hotfleet.postgres.audit.AuditTarget;
import io.hotfleet.postgres.audit.AuditTrail;
import io.hotfleet.postgres.audit.AuditedRequest;
import io.hotfleet.rest.FleetId;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.SqlClient;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.UUID;

/// Writes what is kept of a machine that was let in: itself, its key, and the entry of the audit trail.
@ApplicationScoped
class Registration {
    private final MachineStore machines;
    private final MachineKeys keys;
    private final AuditTrail trail;

    Registration(MachineStore machines, MachineKeys keys, AuditTrail trail) {
        this.machines = machines;
        this.keys = keys;
        this.trail = trail;
    }

    /// @param token the id of the onboarding token that let it in
    /// @return whether the machine has got its key just now
    Uni<Boolean> write(SqlClient client, UUID token, FleetId fleet, Machine machine, Applicant applicant) {
        AuditedRequest request = applicant.request().by("onboarding-token:" + token);
        AuditTarget target =
                new AuditTarget("machine", fleet.value(), List.of(machine.id().value()));
        return trail.within(client, request, target, () -> save(client, fleet, machine, applicant.thumbprint()));
    }

    private Uni<Boolean> save(SqlClient client, FleetId fleet, Machine machine, String thumbprint) {
        return machines.save(client, fleet, List.of(machine))
                .flatMap(_ -> keys.bind(client, fleet, machine.id(), thumbprint));
    }
}
