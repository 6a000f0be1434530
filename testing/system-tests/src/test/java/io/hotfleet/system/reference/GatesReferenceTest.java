package io.hotfleet.system.reference;

import static io.hotfleet.fixtures.ReferencePage.code;
import static io.hotfleet.fixtures.ReferencePage.plain;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.eligibility.Answer;
import io.hotfleet.domain.eligibility.Eligibility;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Finding;
import io.hotfleet.domain.eligibility.Gate;
import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.domain.eligibility.Route;
import io.hotfleet.domain.eligibility.Step;
import io.hotfleet.fixtures.ReferencePage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The page records what `Eligibility` decides when each fact of a typical machine takes each of its values.
@Tag("unit")
class GatesReferenceTest {
    private static final String AZURE_EDITION = "datacenter-azure-edition";
    private static final List<Machine> MACHINES = List.of(
            new Machine("Server 2025 outside Azure", "windows-server-2025", "datacenter", "on-premises", "x64"),
            new Machine("Server 2025 Azure Edition in Azure", "windows-server-2025", AZURE_EDITION, "azure", "x64"),
            new Machine(
                    "Server 2022 Azure Edition in Azure",
                    "windows-server-2022-azure-edition",
                    AZURE_EDITION,
                    "azure",
                    "x64"),
            new Machine("Azure Edition on Azure Local", "windows-server-2025", AZURE_EDITION, "azure-local", "x64"),
            new Machine("Windows 11", "windows-11-24h2", "enterprise", "on-premises", "x64"),
            new Machine("Windows 11 on Arm64", "windows-11-24h2", "enterprise", "on-premises", "arm64"));

    private final ReferencePage page = ReferencePage.of("docs/gates.md", "Gate, Route, Remedy and RemedySteps");
    private final List<Failure> failures =
            MACHINES.stream().flatMap(GatesReferenceTest::failures).toList();

    private record Machine(String name, String product, String edition, String platform, String architecture) {
        Facts facts() {
            return Facts.passing()
                    .with(Map.of(
                            Fact.PRODUCT,
                            product,
                            Fact.EDITION,
                            edition,
                            Fact.PLATFORM,
                            platform,
                            Fact.ARCHITECTURE,
                            architecture));
        }

        Route route() {
            return Route.of(facts());
        }
    }

    /// @param typical whether the changed facts still describe the same product
    private record Failure(Machine machine, boolean typical, Finding finding) {}

    @Test
    void pageIsUpToDate() {
        page.add("""
                        # Gates

                        A machine can be hotpatched when all gates that apply to it pass. `hotfleet check` evaluates them for a fleet and prints a
                        [work list](getting-started.md#the-work-list); `hotfleet explain` does so for one machine. Each gate checks one [fact](inputs.md).

                        ## Checks, causes and fixes
                        """)
                .table(
                        List.of("Gate", "Fact", "Fails when", "Fix"),
                        Stream.of(Gate.values()).map(this::summary).toList())
                .add("The strategy *After fixes* leaves out manual fixes, and a machine that needs one does not count"
                        + " as fixable.")
                .add("## Which gates apply")
                .table(
                        List.of("Machine", "Gates, in addition to `BASELINE`"),
                        MACHINES.stream()
                                .map(machine -> List.of(
                                        machine.name(), codes(machine.route().gates())))
                                .toList())
                .add("""
                        A server on the wrong platform for its edition fails `PLATFORM`, and its Arc and image gates are not evaluated. On Azure Local,
                        an unlisted image only causes a warning, because Microsoft's pages disagree about installations from ISO.

                        ## Unknown facts

                        An unknown fact makes its gate unknown. Its remedy only reads the fact, so the machine does not count as eligible after fixes.
                        A machine with both failing and unknown gates is counted under its first failing gate. If the edition or platform is unknown,
                        Hotfleet evaluates the most likely set of gates, and a gate that may not apply is unknown instead of failing.
                        Contradictory facts, such as a client with a server edition, also make a gate unknown.
                        """);
        Stream.of(Gate.values()).forEach(this::describe);
        page.requireUpToDate();
    }

    @Test
    void typicalMachinesAreEligibleAndEveryFixIsReached() {
        assertThat(MACHINES)
                .allMatch(machine -> Eligibility.decide(machine.facts()).isEligible());
        assertThat(Stream.of(Gate.values()).flatMap(gate -> fixes(gate).stream()))
                .containsAll(Stream.of(Remedy.values())
                        .filter(remedy -> !remedy.onlyReads())
                        .toList());
    }

    private static Stream<Failure> failures(Machine machine) {
        List<Facts> variants = new ArrayList<>();
        for (Facts base : List.of(machine.facts(), machine.facts().with(Fact.IMAGE, "other"))) {
            Fact.WRITTEN.forEach(fact -> fact.accepted().forEach(value -> variants.add(base.with(fact, value))));
        }
        variants.add(machine.facts().with(Fact.BUILD, "17763.1"));
        return variants.stream().flatMap(facts -> Eligibility.decide(facts).gates().stream()
                .filter(finding -> finding.answer() == Answer.FAIL)
                .map(finding -> new Failure(machine, isTypical(machine, facts, finding.gate()), finding)));
    }

    private static boolean isTypical(Machine machine, Facts facts, Gate gate) {
        return Stream.of(Fact.PRODUCT, Fact.EDITION, Fact.PLATFORM, Fact.ARCHITECTURE)
                .allMatch(fact ->
                        fact == gate.fact() || facts.is(fact, machine.facts().value(fact)));
    }

    private List<Remedy> fixes(Gate gate) {
        Stream<Remedy> remedies = gate == Gate.BASELINE
                ? Stream.of(Remedy.values()).filter(Remedy::isOfTheTrack)
                : failures(gate).map(failure -> failure.finding().remedy());
        return remedies.filter(remedy -> !remedy.onlyReads())
                .distinct()
                .sorted()
                .toList();
    }

    private Stream<Failure> failures(Gate gate) {
        return failures.stream().filter(failure -> failure.finding().gate() == gate);
    }

    private List<String> summary(Gate gate) {
        return List.of(
                code(gate),
                code(gate.fact().json()),
                sentence(gate.failure()),
                fixes(gate).stream()
                        .map(remedy -> "[%s](#%s)%s"
                                .formatted(remedy.description(), gate.name().toLowerCase(Locale.ROOT), effort(remedy)))
                        .collect(Collectors.joining("; ")));
    }

    private void describe(Gate gate) {
        page.add("## " + gate).add(sentence(gate.failure()));
        if (gate == Gate.INSTALL_OPTION) {
            page.add("Desktop Experience passes too, unless the image is not a listed one. Only then does this apply:");
        }
        if (gate == Gate.BUILD) {
            page.add(
                    "It also fails after the [end of servicing](vendor-data.md#end-of-servicing) of the build and edition.");
        }
        Map<String, List<String>> machinesByRequirement = failures(gate)
                .filter(Failure::typical)
                .collect(Collectors.groupingBy(
                        failure -> failure.finding().wanted(),
                        LinkedHashMap::new,
                        Collectors.mapping(failure -> failure.machine().name(), Collectors.toList())));
        if (!machinesByRequirement.isEmpty()) {
            page.table(
                    List.of("Machine", "Required"),
                    machinesByRequirement.entrySet().stream()
                            .map(entry -> List.of(
                                    entry.getValue().stream().distinct().collect(Collectors.joining("; ")),
                                    plain(entry.getKey())))
                            .toList());
        }
        fixes(gate).forEach(remedy -> describe(gate, remedy, remedy.description() + effort(remedy)));
        describe(gate, gate.reading(), "If the gate is unknown");
    }

    /// Lists the steps once for each group of machines that has its own.
    private void describe(Gate gate, Remedy remedy, String title) {
        Map<List<Step>, List<String>> machinesBySteps = MACHINES.stream()
                .filter(machine ->
                        gate == Gate.BASELINE || machine.route().gates().contains(gate))
                .collect(Collectors.groupingBy(
                        machine -> remedy.steps(machine.route()),
                        LinkedHashMap::new,
                        Collectors.mapping(Machine::name, Collectors.toList())));
        machinesBySteps.forEach((steps, machines) -> page.add("**%s**%s"
                        .formatted(title, machinesBySteps.size() == 1 ? "" : ": " + String.join("; ", machines)))
                .add(steps.stream().map(GatesReferenceTest::step).collect(Collectors.joining("\n"))));
    }

    private static String step(Step step) {
        String text = "1. " + plain(step.text());
        return step.command() == null
                ? text
                : "%s Run %s:\n   ```\n   %s\n   ```"
                        .formatted(
                                text, step.place().description(), step.command().replace("\n", "\n   "));
    }

    private static String effort(Remedy remedy) {
        return remedy.isByHand() ? " (manual)" : remedy.needsRestart() ? " (restart)" : "";
    }

    private static String sentence(String clause) {
        return plain(Character.toUpperCase(clause.charAt(0)) + clause.substring(1) + ".");
    }

    private static String codes(List<Gate> gates) {
        return gates.stream().map(ReferencePage::code).collect(Collectors.joining(", "));
    }
}
