package io.hotfleet.domain.eligibility;

import static io.hotfleet.domain.eligibility.Samples.azureEdition2022;
import static io.hotfleet.domain.eligibility.Samples.azureEdition2025;
import static io.hotfleet.domain.eligibility.Samples.client;
import static io.hotfleet.domain.eligibility.Samples.server2025;
import static io.hotfleet.domain.eligibility.Samples.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.hotfleet.domain.Product;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Every gate of every way to hotpatches, with its fact passing, known to fail, and unknown.
class RemedyTest {
    /// The facts for which not every value other than the passing one fails.
    private static final Map<Fact, List<String>> FAILING = Map.ofEntries(
            Map.entry(Fact.EDITION, List.of("essentials")),
            Map.entry(Fact.INSTALL_OPTION, List.of()),
            Map.entry(Fact.PLATFORM, List.of()));

    /// What a command must not say that changes nothing.
    private static final Pattern CHANGES = Pattern.compile(
            "reg add|restart|shutdown|\\b(Set|New|Remove|Start|Stop|Enable|Add|Install|Invoke)-|--set|--method (put|patch|post)"
                    + "|az vm (update|assess)|delete|azcmagent connect|subscription enable",
            Pattern.CASE_INSENSITIVE);

    static Stream<Arguments> gates() {
        return Stream.of(server2025(), azureEdition2025(), azureEdition2022(), client())
                .flatMap(
                        facts -> Route.of(facts).gates().stream().map(gate -> arguments(Route.of(facts), gate, facts)));
    }

    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("gates")
    void anUnknownFactIsReadAndAFailingOneMayBeChanged(Route route, Gate gate, Facts passing) {
        Verdict unknown = Eligibility.decide(with(passing, gate.fact(), Facts.UNKNOWN));
        List<Verdict> failing = failingValues(gate.fact())
                .map(value -> Eligibility.decide(with(passing, gate.fact(), value)))
                .toList();

        assertThat(Eligibility.decide(passing).gates()).isEmpty();
        if (!unknown.gates().isEmpty()) {
            assertReads(gate, finding(unknown, gate));
            assertThat(unknown.status()).isEqualTo(Status.UNKNOWN);
            assertThat(unknown.fixable()).isFalse();
            assertThat(unknown.restart()).isFalse();
        } else {
            assertThat(gate).isEqualTo(Gate.INSTALL_OPTION);
        }
        assertThat(failing).allSatisfy(verdict -> {
            Finding finding = finding(verdict, gate);
            assertThat(finding.answer()).isEqualTo(Answer.FAIL);
            assertThat(finding.remedy().name()).doesNotStartWith("FIND_OUT");
            assertThat(CHANGES.matcher(finding.command()).find()).isEqualTo(finding.fixable());
            assertThat(verdict.fixable()).isEqualTo(finding.fixable());
        });
    }

    @Test
    void whereNothingIsKnownNothingIsChanged() {
        for (String product : Fact.PRODUCT.accepted()) {
            Verdict verdict = Eligibility.decide(new Facts(Map.of(Fact.PRODUCT, product)));

            assertThat(verdict.fixable()).isFalse();
            assertThat(verdict.restart()).isFalse();
            assertThat(verdict.gates())
                    .filteredOn(finding -> finding.gate() != Gate.EDITION || !Product.predatesHotpatching(product))
                    .isNotEmpty()
                    .allSatisfy(finding -> assertReads(finding.gate(), finding));
        }
    }

    /// What Azure Resource Graph tells of an Arc machine, and no more.
    @Test
    void factsOfAzureAloneGiveCommandsThatRead() {
        Facts told = new Facts(Map.of(
                Fact.PRODUCT, Product.SERVER_2025.id(),
                Fact.EDITION, "datacenter",
                Fact.PLATFORM, "on-premises",
                Fact.OS_BUILD, "released",
                Fact.ARC, "connected",
                Fact.SUBSCRIPTION, "active",
                Fact.LICENCE, "enabled",
                Fact.OPT_IN, "true"));

        Verdict verdict = Eligibility.decide(told);

        assertThat(verdict.gates())
                .extracting(Finding::gate, Finding::remedy)
                .containsExactly(
                        tuple(Gate.FIRMWARE, Remedy.FIND_OUT_FIRMWARE),
                        tuple(Gate.VBS_NOT_RUNNING, Remedy.FIND_OUT_VBS),
                        tuple(Gate.TABLE_SIZE, Remedy.FIND_OUT_TABLE_SIZE),
                        tuple(Gate.UPDATE_SOURCE, Remedy.FIND_OUT_UPDATE_SOURCE));
        assertThat(verdict.gates()).allSatisfy(finding -> assertReads(finding.gate(), finding));
    }

    /// A switch that is known to be off is one to turn, whatever else is unknown; the machine is no candidate by it.
    @Test
    void oneUnknownFactKeepsAMachineFromCountingAsFixable() {
        Facts facts = with(with(server2025(), Fact.VBS, "off"), Fact.UPDATE_SOURCE, Facts.UNKNOWN);

        Verdict verdict = Eligibility.decide(facts);

        assertThat(finding(verdict, Gate.VBS_NOT_RUNNING).remedy()).isEqualTo(Remedy.ENABLE_VBS);
        assertThat(verdict.fixable()).isFalse();
    }

    /// Azure Edition on Azure Local needs no Arc licence: until the edition is known, no licence is missing.
    @Test
    void aLicenceThatMayNotBeNeededBlocksNobody() {
        for (String platform : List.of(Facts.UNKNOWN, "azure-local")) {
            Facts facts = Samples.with(
                    with(with(server2025(), Fact.EDITION, Facts.UNKNOWN), Fact.PLATFORM, platform), Fact.ARC, "none");

            Verdict verdict = Eligibility.decide(facts);

            assertThat(verdict.status()).isEqualTo(Status.UNKNOWN);
            assertReads(Gate.ARC, finding(verdict, Gate.ARC));
        }
    }

    @Test
    void everyRemedyThatReadsIsSomeGatesAnswer() {
        assertThat(Arrays.stream(Remedy.values()).filter(remedy -> remedy.name().startsWith("FIND_OUT")))
                .hasSize(Gate.values().length);
    }

    private static Stream<String> failingValues(Fact fact) {
        return FAILING.getOrDefault(fact, fact.accepted()).stream().filter(value -> !value.equals(fact.passing()));
    }

    private static Finding finding(Verdict verdict, Gate gate) {
        return verdict.gates().stream()
                .filter(found -> found.gate() == gate)
                .findFirst()
                .orElseThrow();
    }

    private static void assertReads(Gate gate, Finding finding) {
        assertThat(finding.answer()).as(gate.name()).isNotEqualTo(Answer.PASS);
        assertThat(finding.remedy().name()).as(gate.name()).startsWith("FIND_OUT");
        assertThat(finding.command()).as(gate.name()).isNotBlank().doesNotContainPattern(CHANGES);
        assertThat(finding.fixable()).as(gate.name()).isFalse();
        assertThat(finding.restart()).as(gate.name()).isFalse();
    }
}
