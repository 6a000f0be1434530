package io.hotfleet.licensing.onboarding;

import static io.hotfleet.domain.eligibility.Samples.server2025;
import static io.hotfleet.domain.eligibility.Samples.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.Product;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Timeline;
import io.hotfleet.licensing.fleet.MachineId;
import io.hotfleet.licensing.machine.Machine;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdmissionTest {
    private static final Instant START = Instant.parse("2025-07-01T08:00:00Z");
    private static final Instant NOW = Instant.parse("2025-07-01T09:00:00Z");
    private static final Connection CONNECTION = connection("hw-1", "web-1");
    private static final String PLACEHOLDER = "03000200-0400-0500-0006-000700080009";

    @Test
    void aStrangerStartsWithoutLicence() {
        Admission admission = Admission.of(CONNECTION, List.of(), NOW);

        assertThat(admission.isNew()).isTrue();
        assertThat(admission.machine().timeline().at(NOW).facts().values())
                .containsEntry(Fact.LICENCE, "disabled")
                .containsEntry(Fact.OPT_IN, "false")
                .containsEntry(Fact.VBS, "off");
    }

    @Test
    void knownHardwareKeepsItsNameAndItsLicence() {
        Machine known = machine("WEB-1.contoso.example", "hw-1");

        Admission admission = Admission.of(CONNECTION, List.of(known), NOW);

        assertThat(admission.isNew()).isFalse();
        assertThat(admission.machine().id()).isEqualTo(known.id());
        assertThat(admission.machine().cluster()).isEqualTo("sql");
        assertThat(admission.machine().timeline().at(NOW).facts()).isEqualTo(with(server2025(), Fact.VBS, "off"));
    }

    @Test
    void aCloneIsNeverTheMachineThatItWasMadeOf() {
        assertThatThrownBy(() -> Admission.of(CONNECTION, List.of(machine("web-2", "hw-1")), NOW))
                .satisfies(problem(ProblemType.HARDWARE_KNOWN))
                .hasMessageContaining("'web-1'")
                .hasMessageContaining("'web-2'")
                .hasMessageContaining("If it is a clone, add it");
    }

    @Test
    void aCloneThatTheFleetListsIsAdmittedAndThenKnownUnderItsOwnName() {
        Machine original = machine("web-2", "hw-1");

        Admission first = Admission.of(CONNECTION, List.of(original, machine("WEB-1.contoso.example", null)), NOW);
        Admission again = Admission.of(CONNECTION, List.of(original, first.machine()), NOW);

        assertThat(first.isNew()).isTrue();
        assertThat(first.machine().id()).isEqualTo(new MachineId("WEB-1.contoso.example"));
        assertThat(first.machine().hardwareId()).isEqualTo("hw-1");
        assertThat(again).isEqualTo(new Admission(first.machine(), false));
    }

    @Test
    void aCloneTakesNoNameFromOtherHardware() {
        List<Machine> known = List.of(machine("web-2", "hw-1"), machine("web-1", "hw-2"));

        assertThatThrownBy(() -> Admission.of(CONNECTION, known, NOW))
                .satisfies(problem(ProblemType.MACHINE_NAME_TAKEN));
    }

    @Test
    void aShortNameMeansNoneOfSeveralClones() {
        List<Machine> known = List.of(machine("web-1.a.example", "hw-1"), machine("web-1.b.example", "hw-1"));

        assertThatThrownBy(() -> Admission.of(CONNECTION, known, NOW))
                .satisfies(problem(ProblemType.MACHINE_NAME_TAKEN));
        assertThat(Admission.of(connection("hw-1", "web-1.b.example"), known, NOW)
                        .machine()
                        .id())
                .isEqualTo(new MachineId("web-1.b.example"));
    }

    @Test
    void aMachineThatAnInventoryNamedTakesItsPlace() {
        Admission admission = Admission.of(CONNECTION, List.of(machine("web-1", null)), NOW);

        assertThat(admission.isNew()).isTrue();
        assertThat(admission.machine().hardwareId()).isEqualTo("hw-1");
    }

    @Test
    void aNameOfOtherHardwareIsTaken() {
        assertThatThrownBy(() -> Admission.of(CONNECTION, List.of(machine("web-1", "hw-2")), NOW))
                .satisfies(problem(ProblemType.MACHINE_NAME_TAKEN));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                PLACEHOLDER,
                "00020003-0004-0005-0006-000700080009",
                "FFFFFFFF-FFFF-FFFF-FFFF-FFFFFFFFFFFF",
                "00000000-0000-0000-0000-000000000000"
            })
    void whatManyMachinesTellIdentifiesNone(String id) {
        Machine first = Admission.of(connection(id, "web-1"), List.of(), NOW).machine();

        Admission again = Admission.of(connection(id, "web-1"), List.of(first), NOW);
        Admission other = Admission.of(connection(id, "web-2"), List.of(), NOW);

        assertThat(again).isEqualTo(new Admission(first, false));
        assertThat(other.isNew()).isTrue();
        assertThat(other.machine().id()).isEqualTo(new MachineId("web-2"));
        assertThat(other.machine().hardwareId()).isNotEqualTo(first.hardwareId());
    }

    /// A firmware update may bring an id where there was none.
    @Test
    void anIdOfItsOwnTakesThePlaceOfTheName() {
        Machine first =
                Admission.of(connection(PLACEHOLDER, "web-1"), List.of(), NOW).machine();

        Admission admission = Admission.of(CONNECTION, List.of(first), NOW);

        assertThat(admission.isNew()).isFalse();
        assertThat(admission.machine().hardwareId()).isEqualTo("hw-1");
    }

    @Test
    void aPlaceholderTakesNoNameFromHardware() {
        assertThatThrownBy(() -> Admission.of(connection(PLACEHOLDER, "web-1"), List.of(machine("web-1", "hw-1")), NOW))
                .satisfies(problem(ProblemType.MACHINE_NAME_TAKEN));
    }

    @Test
    void aNameThatNetBiosCutOffMeansTheOneLongerName() {
        Connection cutOff = connection("hw-1", "FRANKFURT-SQL-C");

        Admission admission = Admission.of(cutOff, List.of(machine("frankfurt-sql-cluster-01", null)), NOW);

        assertThat(admission.machine().id()).isEqualTo(new MachineId("frankfurt-sql-cluster-01"));
    }

    @Test
    void aLongerNameWithHardwareOfItsOwnIsAnotherMachine() {
        Connection second = connection("hw-2", "frankfurt-sql-cluster-02");

        Admission admission = Admission.of(second, List.of(machine("FRANKFURT-SQL-C", "hw-1")), NOW);

        assertThat(admission.isNew()).isTrue();
        assertThat(admission.machine().id()).isEqualTo(second.machine());
    }

    @Test
    void ofSeveralLongerNamesItMeansNone() {
        List<Machine> known =
                List.of(machine("frankfurt-sql-cluster-01", null), machine("frankfurt-sql-cluster-02", null));

        assertThatThrownBy(() -> Admission.of(connection("hw-1", "FRANKFURT-SQL-C"), known, NOW))
                .satisfies(problem(ProblemType.MACHINE_NAME_TAKEN))
                .hasMessageContaining("'frankfurt-sql-cluster-01', 'frankfurt-sql-cluster-02'");
    }

    private static Consumer<Throwable> problem(ProblemType type) {
        return thrown -> assertThat(((ProblemException) thrown).type()).isEqualTo(type);
    }

    private static Connection connection(String hardwareId, String name) {
        MachineId machine = new MachineId(name);
        return new Connection(
                Hardware.of(hardwareId, machine),
                machine,
                null,
                Map.of(Fact.PRODUCT, Product.SERVER_2025.id(), Fact.VBS, "off"));
    }

    private static Machine machine(String name, String hardwareId) {
        return new Machine(new MachineId(name), "sql", hardwareId, Timeline.from(START, server2025()));
    }
}
