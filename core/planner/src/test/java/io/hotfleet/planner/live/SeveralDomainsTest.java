package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.registry.AppliedValues;
import io.hotfleet.planner.registry.EditChoices;
import io.hotfleet.planner.registry.FleetDeclaration;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.registry.Reconciliation;
import io.hotfleet.planner.topology.MachineSpec;
import io.hotfleet.planner.topology.ServingGroups;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The controllers `dc-1` and `dc-2` are of corp.example, and `shop-1` is of shop.example, once that is known.
class SeveralDomainsTest extends HostStory {
    private static final MachineGroup.Kind KIND = MachineGroup.Kind.DOMAIN_CONTROLLERS;

    @Test
    void aHostIsHeldOnceTheAgentsShowThatItCarriesAWholeDomain() {
        createWithShop();
        place("hv-1", "dc-1", "dc-2");
        assertThat(isHeld("hv-1")).isFalse();

        reportDomains();

        assertThat(work()).containsExactly(SECOND_HOST);
        assertThat(problems(ProblemKind.HOST_HELD)).contains("hv-1");
        assertThat(refusal("hv-1")).contains("domain-controllers.corp.example");
    }

    @Test
    void thePreviewOfDeclaredDomainsShowsTheHostThatTheyHold() {
        createWithShop();
        place("hv-1", "dc-1", "dc-2");
        Map<String, String> domains = Map.of("dc-1", "corp.example", "dc-2", "corp.example", "shop-1", "shop.example");

        Reconciliation difference = declare(domains);

        assertThat(difference.result(false, null).changes())
                .filteredOn(change -> "domain".equals(change.field()))
                .map(change -> change.to() + " " + change.count())
                .containsExactlyInAnyOrder("corp.example 2", "shop.example 1");
        assertThat(difference
                        .afterwards()
                        .model()
                        .topology()
                        .dependencies()
                        .hosts()
                        .isHeld(number("hv-1")))
                .isTrue();
        assertThat(isHeld("hv-1")).isFalse();

        difference.apply(fleet);

        assertThat(isHeld("hv-1")).isTrue();
        assertThat(declare(domains).result(false, null).changes()).noneMatch(change -> "domain".equals(change.field()));
    }

    @Test
    void theFilesDoNotReplaceTheDomainThatAnAgentHasReported() {
        createWithShop();
        fleet.reportFacts(number("dc-1"), new Membership.Reported(List.of(), null, null, "id-1", "corp.example"));

        declare(Map.of("dc-1", "shop.example")).apply(fleet);

        assertThat(fleet.members().roster().machines.get("dc-1").domain()).isEqualTo("corp.example");
    }

    @ParameterizedTest
    @CsvSource({
        "domain-controllers, false",
        "domain-controllers.corp.example, false",
        "dcs, false",
        "domain-controllers.shop.example, true"
    })
    void anOutageIsAllowedForOneDomainForAllOrForTheGroupThatSpansThem(String allowed, boolean held) {
        createWithShop("'allowOutages': ['%s']".formatted(allowed));
        fleet.register(new MachineGroup("dcs", KIND, List.of("dc-1", "dc-2", "shop-1")));
        reportDomains();
        place("hv-1", "dc-1", "dc-2");

        assertThat(isHeld("hv-1")).isEqualTo(held);
    }

    @Test
    void anOnlyControllerHoldsItsHostOnlyTogetherWithThoseThatMayBeItsPartners() {
        createWithShop();
        reportDomains();
        place("hv-1", "shop-1");
        assertThat(isHeld("hv-1")).isFalse();

        register(null, List.of("unknown"));
        assertThat(isHeld("hv-1")).isFalse();
        place("hv-1", "shop-1", "unknown");
        assertThat(isHeld("hv-1")).isTrue();
    }

    @Test
    void aGroupThatSpansDomainsTakesTurnsButIsNoService() {
        List<String> all = List.of("dc-1.corp.example", "dc-2.corp.example", "dc-3.shop.example");
        createControllers(all);
        fleet.register(new MachineGroup("domain-controllers", KIND, all));
        settle();

        assertThat(open()).hasSize(1);
        assertThat(ServingGroups.of(fleet.model().topology()))
                .extracting(Dependencies.Group::spec)
                .containsExactly(new MachineGroup("domain-controllers.corp.example", KIND, all.subList(0, 2)));
    }

    @Test
    void controllersWhoseDomainsOnlyTheirNamesShowTakeTurnsWithAllOthers() {
        createControllers(List.of("dc-1.corp.example", "dc-2.shop.example"));
        settle();

        assertThat(open()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"shop.example, 2", "corp, 1"})
    void aGroupOfOneFreesAControllerUnlessAnotherIsOfItsDomain(String domain, int atOnce) {
        createControllers(List.of("a", "b"));
        fleet.register(new MachineGroup("domain-controllers.corp.example", KIND, List.of("a")));
        fleet.register(new MachineGroup("domain-controllers." + domain, KIND, List.of("b")));
        settle();

        assertThat(open()).hasSize(atOnce);
    }

    @Test
    void anOnlyControllerIsNoPilot() {
        create("'rings': [{'name': 'pilot', 'sharePercent': 99}, {'name': 'broad', 'sharePercent': 100}]");
        roles = List.of("domain-controller");
        register(null, List.of("dc-1.corp.example", "dc-2.corp.example", "dc-3.shop.example"));
        settle();

        assertThat(ring(0)).containsExactlyInAnyOrder("dc-1.corp.example", "dc-2.corp.example");
    }

    private void createControllers(List<String> names) {
        inJanuary();
        create(AUTO);
        roles = List.of("domain-controller");
        register(null, names);
    }

    private void createWithShop(String... settings) {
        createHosts(settings);
        roles = List.of("domain-controller");
        servers("shop", 1);
    }

    private Reconciliation declare(Map<String, String> domains) {
        Standing.Told told = new Standing.Told(PRODUCT, installed, null, true);
        List<FleetDeclaration.Machine> machines = domains.keySet().stream()
                .map(name -> new MachineSpec(name, told, roles, null, null, null).withDomain(domains.get(name)))
                .map(spec -> new FleetDeclaration.Machine(spec, false, false, spec::name))
                .toList();
        return Reconciliation.of(
                fleet,
                new FleetDeclaration(
                        DeclaredPolicy.NONE,
                        null,
                        Map.of(),
                        machines,
                        List.of(),
                        Map.of(),
                        false,
                        false,
                        true,
                        EditChoices.NONE,
                        null,
                        Set.of()),
                AppliedValues.NONE);
    }

    private void reportDomains() {
        reportDomain("corp.example", "dc-1", "dc-2");
        reportDomain("shop.example", "shop-1");
    }

    private boolean isHeld(String host) {
        return fleet.model().topology().dependencies().hosts().isHeld(number(host));
    }
}
