package io.hotfleet.planner.entitlement;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// A condition of licensing-service, by name, that a machine has to fulfil before it may hotpatch. There are more of
/// them than are named here, and may be others tomorrow: each is passed on as it came.
@Schema(type = SchemaType.STRING)
public record Gate(@JsonValue String name) {
    public static final Gate LICENCE = of(io.hotfleet.domain.eligibility.Gate.LICENCE);
    public static final Gate VBS_NOT_RUNNING = of(io.hotfleet.domain.eligibility.Gate.VBS_NOT_RUNNING);
    /// The one gate that comes after that of the baseline in their order.
    public static final Gate UPDATE_SOURCE = of(io.hotfleet.domain.eligibility.Gate.UPDATE_SOURCE);

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public Gate {}

    /// The name under which an entitlement carries a gate of this version.
    public static Gate of(io.hotfleet.domain.eligibility.Gate gate) {
        return new Gate(gate.name());
    }

    @Override
    public String toString() {
        return name;
    }
}
