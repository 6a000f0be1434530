package io.hotfleet.licensing.entitlement;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.eligibility.Clearance;
import io.hotfleet.domain.eligibility.Gate;
import io.hotfleet.domain.eligibility.Timeline;
import io.hotfleet.licensing.fleet.MachineId;
import io.hotfleet.licensing.machine.Machine;
import io.hotfleet.rest.FleetId;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What is signed: of each machine whether it may hotpatch, and since when.
@RegisterForReflection(registerFullHierarchy = true)
record Claims(String iss, FleetId fleet, Instant issuedAt, Instant validUntil, List<Entry> entitlements) {
    static final String ISSUER = "hotfleet-licensing";

    /// `gates`: those that do not pass, the deciding one first; `from`: the minute since which they are these.
    /// `unknown`: no gate fails, but the facts for these are unknown; omitted when false.
    /// `extendedSecurityUpdates`: that fact; omitted while it is unknown.
    record Entry(
            MachineId machine,
            boolean hotpatch,
            List<Gate> gates,
            Instant from,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean unknown,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Boolean extendedSecurityUpdates) {
        static Entry of(MachineId machine, Clearance clearance) {
            return new Entry(
                    machine,
                    clearance.hotpatch(),
                    clearance.gates(),
                    clearance.since(),
                    clearance.unknown(),
                    clearance.extendedUpdates());
        }
    }

    static List<Entry> entries(List<Machine> machines, Instant present) {
        Map<Timeline, Clearance> standings = new HashMap<>();
        return machines.stream()
                .map(machine -> Entry.of(
                        machine.id(),
                        standings.computeIfAbsent(machine.timeline(), timeline -> Clearance.of(timeline, present))))
                .toList();
    }
}
