package io.hotfleet.licensing.onboarding;

import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Timeline;
import io.hotfleet.licensing.fleet.MachineId;
import io.hotfleet.licensing.machine.Machine;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.windows.HostName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Who a connecting machine is. Pure: the machines that share its name or hardware in, the machine to write out.
///
/// Known hardware under a name that may be its own stays the machine it is, under the name it has. A name that an
/// inventory lists without hardware is this machine's, also if it is a clone, which shares the hardware id of another.
/// Known hardware under a name that the fleet lacks is a conflict, and so is a name that belongs to other hardware.
record Admission(Machine machine, boolean isNew) {
    /// A machine that nobody told of before has neither taken a licence nor opted in.
    private static final Map<Fact, String> FRESH = Map.of(Fact.LICENCE, "disabled", Fact.OPT_IN, "false");

    static Admission of(Connection connection, List<Machine> known, Instant now) {
        List<Machine> withHardware =
                known.stream().filter(connection.hardware()::isOf).toList();
        Optional<Machine> same = namesake(connection, withHardware, machine -> true);
        if (same.isPresent()) {
            return new Admission(told(same.get(), connection, now), false);
        }
        Optional<Machine> namesake = namesake(
                connection, known, machine -> machine.hardwareId() == null || Hardware.isName(machine.hardwareId()));
        if (namesake.isEmpty() && !withHardware.isEmpty()) {
            throw shared(connection, withHardware.getFirst().id());
        }
        if (namesake.isEmpty()) {
            Timeline timeline = Timeline.from(now, new Facts(FRESH).with(connection.facts()));
            return new Admission(
                    new Machine(
                            connection.machine(),
                            connection.cluster(),
                            connection.hardware().stored(),
                            timeline),
                    true);
        }
        String hardwareId = namesake.get().hardwareId();
        boolean connectedByName = Hardware.isName(hardwareId);
        if (hardwareId != null && !connectedByName) {
            throw nameTaken(connection.machine());
        }
        return new Admission(told(namesake.get(), connection, now), !connectedByName);
    }

    /// Whether the fleet lacks the admitted machine.
    ///
    /// @throws ProblemException if the fleet has its name in another spelling, with other hardware
    boolean isStrangerAmong(List<Machine> known) {
        if (known.stream().anyMatch(member -> member.id().equals(machine.id()))) {
            return false;
        }
        for (Machine member : known) {
            if (HostName.mayBeOne(member.id().value(), machine.id().value())) {
                throw nameTaken(member.id());
            }
        }
        return true;
    }

    private static ProblemException nameTaken(MachineId name) {
        return new ProblemException(
                ProblemType.MACHINE_NAME_TAKEN,
                "A machine named '%s' is already registered in this fleet with a different hardware ID. If it was rebuilt, use 'hotfleet machine reset'."
                        .formatted(name));
    }

    /// The machine of this very name, else the one that the name may mean.
    ///
    /// @param mayBeMeant which machines another spelling can mean, because other hardware is another machine
    private static Optional<Machine> namesake(
            Connection connection, List<Machine> known, Predicate<Machine> mayBeMeant) {
        Optional<Machine> exact = known.stream()
                .filter(machine -> machine.id().equals(connection.machine()))
                .findFirst();
        List<Machine> alike = known.stream()
                .filter(mayBeMeant)
                .filter(machine -> HostName.mayBeOne(
                        machine.id().value(), connection.machine().value()))
                .toList();
        if (exact.isEmpty() && alike.size() > 1) {
            throw new ProblemException(
                    ProblemType.MACHINE_NAME_TAKEN,
                    "The name '%s' matches several machines: %s. Connect with the full name."
                            .formatted(
                                    connection.machine(),
                                    alike.stream()
                                            .map(one -> "'" + one.id() + "'")
                                            .sorted()
                                            .collect(Collectors.joining(", "))));
        }
        return exact.or(() -> alike.stream().findFirst());
    }

    private static Machine told(Machine known, Connection connection, Instant now) {
        String cluster = connection.cluster() == null ? known.cluster() : connection.cluster();
        Timeline timeline = known.timeline().with(now, connection.facts());
        boolean isUnconfirmed = cluster != null && connection.cluster() == null && !known.hasReportedCluster();
        return new Machine(known.id(), cluster, connection.hardware().stored(), timeline, isUnconfirmed);
    }

    /// Two names with one hardware id: nobody but a person knows whether they are one machine.
    private static ProblemException shared(Connection connection, MachineId known) {
        return new ProblemException(
                ProblemType.HARDWARE_KNOWN,
                ("'%s' has the hardware ID '%s', which is already registered for '%s'. If it is a clone,"
                                + " add it to the fleet under its own name, and connect again. If '%3$s' was renamed,"
                                + " also run 'hotfleet machine reset' for that name.")
                        .formatted(connection.machine(), connection.hardware().stored(), known));
    }
}
