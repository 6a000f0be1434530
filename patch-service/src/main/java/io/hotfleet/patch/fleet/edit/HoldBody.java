package io.hotfleet.patch.fleet.edit;

import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.patch.fleet.Freezes;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.rest.JsonBody;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.windows.MachineRole;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Objects;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A hold or a freeze. Without ring, cluster, role, application and machine it is for the whole fleet.
///
/// @param until on the fleet's clock; null for until it is lifted
@NullMarked
@JsonBody
public record HoldBody(
        @Nullable String ring,
        @Nullable String cluster,
        @Nullable String role,

        @NotNull @Size(min = 1, max = Holds.REASON_CHARACTERS_MAX)
        String reason,

        @Nullable Instant until,
        @Nullable String machine,

        @Schema(description = "The first day of a freeze, by the fleet's zone and clock") @Nullable
        LocalDate from,

        @Schema(description = "The last day of a freeze") @Nullable
        LocalDate to,

        @Schema(description = "Whether later rings may open without its machines, unless those are pilots") @Nullable
        Boolean letRingsContinue,

        @Schema(description = "A machine that the hold does not cover") @Nullable
        String exceptMachine,

        @Schema(description = "Hold only the machines of this application. What would interrupt them waits too")
        @Nullable
        String application) {

    /// Places it in a fleet, or in a preview's copy.
    public FleetHold place(FleetTransaction in, FleetDefinition definition, String name, String by) {
        if (!Freeze.REASON.matcher(reason).matches()) {
            throw ProblemException.invalid("/reason", "must be one line, without control characters");
        }
        Holds holds = new Holds(in);
        Freezes freezes = new Freezes(in, definition);
        boolean isFreeze = from != null || to != null;
        if (isFreeze ? holds.find(name).isPresent() : freezes.has(name)) {
            throw new ProblemException(
                    ProblemType.CONFLICT,
                    "A %s named '%s' already exists.".formatted(isFreeze ? "hold" : "freeze", name));
        }
        if (isFreeze) {
            return freeze(freezes, name);
        }
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,79}")) {
            throw ProblemException.invalid("hold", "must have 1 to 80 letters from A to Z, digits, dots and hyphens");
        }
        FleetHold hold = new FleetHold(
                        name,
                        ring,
                        cluster,
                        role == null ? null : MachineRole.named(role),
                        reason,
                        holds.find(name).map(FleetHold::since).orElse(in.real()),
                        until,
                        machine)
                .lettingRingsContinue(Boolean.TRUE.equals(letRingsContinue))
                .except(exceptMachine)
                .ofApplication(
                        application == null
                                ? null
                                : in.model()
                                        .topology()
                                        .applications()
                                        .find(application)
                                        .orElse(application));
        if (exceptMachine != null) {
            HoldErrors.checkException(hold, in.model());
        }
        if (until != null && !until.isAfter(in.fleetTime())) {
            throw HoldErrors.inThePast(until, in);
        }
        if (!holds.coversSomething(hold)) {
            throw HoldErrors.coversNothing(hold, in.model());
        }
        if (!holds.hasRoomFor(name)) {
            throw new ProblemException(
                    ProblemType.LIMIT_REACHED,
                    "A fleet can have at most %,d holds. Remove one first.".formatted(Holds.HOLDS_MAX));
        }
        holds.place(hold, by);
        return hold;
    }

    private FleetHold freeze(Freezes freezes, String name) {
        if (Stream.of(cluster, role, application, machine, until).anyMatch(Objects::nonNull)) {
            throw ProblemException.invalid(
                    "/from", "makes a freeze, which cannot have cluster, role, application, machine or until");
        }
        if (Boolean.TRUE.equals(letRingsContinue)) {
            throw ProblemException.invalid("/letRingsContinue", "does not apply to a freeze");
        }
        if (exceptMachine != null) {
            throw ProblemException.invalid("/exceptMachine", "does not apply to a freeze");
        }
        if (from == null || to == null) {
            throw ProblemException.invalid(from == null ? "/from" : "/to", "is required for a freeze");
        }
        return FleetHold.of(freezes.add(new Freeze(name, from, to, ring, reason)));
    }
}
