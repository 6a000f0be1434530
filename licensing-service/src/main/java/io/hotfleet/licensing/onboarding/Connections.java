package io.hotfleet.licensing.onboarding;

import io.hotfleet.domain.eligibility.Verdict;
import io.hotfleet.licensing.fleet.Fleet;
import io.hotfleet.licensing.fleet.FleetStore;
import io.hotfleet.licensing.fleet.MachineId;
import io.hotfleet.licensing.licence.Enrolment;
import io.hotfleet.licensing.licence.LicenceStore;
import io.hotfleet.licensing.machine.Machine;
import io.hotfleet.licensing.machine.MachineStore;
import io.hotfleet.postgres.Sql;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.windows.HostName;
import io.quarkus.logging.Log;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.SqlClient;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/// Lets machines in: token and machine are read, decided and written in one transaction.
@ApplicationScoped
class Connections {
    /// The token's row is locked, so that two machines cannot share its last use.
    private static final String ADMIT = """
            select id, fleet, uses < uses_max, members_only from onboarding_token
            where hash = $1 and revoked_at is null and expires_at > $2 for update""";

    private static final String COUNT = "update onboarding_token set uses = uses + 1 where id = $1";

    /// Once the machine has a key again, only that key can connect anyway.
    private static final String RESET_SINCE = """
            select from machine m join onboarding_token t using (fleet)
            where t.id = $1 and m.name = $2 and m.reset_at >= t.created_at
              and not exists (select from machine_key k where k.fleet = m.fleet and k.machine = m.name)""";

    private record Admitting(UUID id, FleetId fleet, boolean hasUses, boolean membersOnly) {
        static Admitting read(Row row) {
            return new Admitting(row.getUUID(0), new FleetId(row.getString(1)), row.getBoolean(2), row.getBoolean(3));
        }
    }

    /// A connected machine, under the name that it has in the fleet it is in.
    record Connected(FleetId fleet, MachineId machine, Verdict eligibility, boolean isNew) {}

    private final FleetStore fleets;
    private final MachineStore machines;
    private final LicenceStore licences;
    private final Registration registration;
    private final UnverifiedMachines unverified;
    private final Clock clock;

    Connections(
            FleetStore fleets,
            MachineStore machines,
            LicenceStore licences,
            Registration registration,
            UnverifiedMachines unverified,
            Clock clock) {
        this.unverified = unverified;
        this.registration = registration;
        this.fleets = fleets;
        this.machines = machines;
        this.licences = licences;
        this.clock = clock;
    }

    /// A stranger is refused after the commit, which keeps its entry in the list.
    Uni<Connected> connect(Secret secret, Applicant applicant) {
        return machines.inTransaction(client -> token(client, secret).flatMap(token -> admit(client, token, applicant)))
                .map(admitted -> admitted.orElseThrow(() -> new ProblemException(
                        ProblemType.UNKNOWN_MACHINE,
                        ("The fleet has no machine '%s', so it is listed by 'hotfleet agent unverified'. If it belongs"
                                        + " to the fleet, add it and install the agent again.")
                                .formatted(applicant.connection().machine()))));
    }

    /// @return nothing for a stranger
    private Uni<Optional<Connected>> admit(SqlClient client, Admitting token, Applicant applicant) {
        Connection connection = applicant.connection();
        return fleets.require(client, token.fleet())
                .flatMap(fleet -> known(client, fleet.id(), connection).flatMap(known -> {
                    Admission admission = Admission.of(connection, known, fleet.start(clock));
                    if (token.membersOnly() && admission.isStrangerAmong(known)) {
                        return unverified
                                .note(client, fleet.id(), token.id(), connection)
                                .replaceWith(Optional.<Connected>empty());
                    }
                    return requireNewerThanReset(
                                    client, token, admission.machine().id())
                            .flatMap(_ -> unverified.forget(client, fleet.id(), token.id(), connection))
                            .flatMap(wasAdded -> let(client, token, fleet, admission, applicant, wasAdded))
                            .map(Optional::of);
                }));
    }

    private static Uni<?> requireNewerThanReset(SqlClient client, Admitting token, MachineId machine) {
        return Sql.run(client, RESET_SINCE, token.id(), machine.value()).invoke(found -> {
            if (found.size() > 0) {
                throw new ProblemException(
                        ProblemType.CONFLICT,
                        "'%s' was reset after this onboarding token was created. Use a new token or agent package."
                                .formatted(machine));
            }
        });
    }

    private Uni<Admitting> token(SqlClient client, Secret secret) {
        return Sql.list(client, Admitting::read, ADMIT, secret.hash(), Sql.time(clock.instant()))
                .map(found -> found.stream().findFirst().orElseThrow(NotAdmitted::new));
    }

    /// Only of a stranger it is asked which names may be its own, since that looks at all of them.
    private Uni<List<Machine>> known(SqlClient client, FleetId fleet, Connection connection) {
        return machines.lockHardware(client, fleet, connection.hardware().stored())
                .flatMap(hardware -> machines.lock(client, fleet, List.of(connection.machine()))
                        .map(named -> union(hardware, named)))
                .flatMap(known -> known.stream().anyMatch(machine -> mayBeNamed(machine, connection))
                        ? Uni.createFrom().item(known)
                        : machines.lockAlike(client, fleet, connection.machine())
                                .map(alike -> union(known, alike)));
    }

    private static boolean mayBeNamed(Machine machine, Connection connection) {
        return HostName.mayBeOne(machine.id().value(), connection.machine().value());
    }

    private static List<Machine> union(List<Machine> some, List<Machine> others) {
        return Stream.concat(some.stream(), others.stream()).distinct().toList();
    }

    /// @param wasAdded whether an operator has added the machine since this token refused it. It then costs no use,
    ///     because the uses were counted without it.
    private Uni<Connected> let(
            SqlClient client,
            Admitting token,
            Fleet fleet,
            Admission admission,
            Applicant applicant,
            boolean wasAdded) {
        if (fleet.simulated()) {
            throw new ProblemException(
                    ProblemType.FLEET_DIFFERS,
                    "Fleet '%s' is simulated, so no real machine can join it.".formatted(fleet.id()));
        }
        if (admission.isNew() && !wasAdded && !token.hasUses()) {
            throw new NotAdmitted();
        }
        Machine machine = admission.machine();
        return registration
                .write(client, token.id(), fleet.id(), machine, applicant)
                .flatMap(hasNewKey -> (admission.isNew() || hasNewKey) && !wasAdded
                        ? counted(client, token, machine)
                        : Uni.createFrom().voidItem())
                .flatMap(_ -> licences.find(client, fleet.id(), List.of(machine.id())))
                .map(states -> Enrolment.of(
                        Optional.ofNullable(states.get(machine.id())), machine.timeline(), fleet.present(clock)))
                .map(enrolment -> new Connected(fleet.id(), machine.id(), enrolment.verdict(), admission.isNew()));
    }

    /// A new key costs a use as a new machine does: it is the right to speak for one.
    private static Uni<Void> counted(SqlClient client, Admitting token, Machine machine) {
        if (!token.hasUses()) {
            throw new NotAdmitted();
        }
        Log.infof("Machine %s joined fleet %s", machine.id(), token.fleet());
        return Sql.run(client, COUNT, token.id()).replaceWithVoid();
    }
}
