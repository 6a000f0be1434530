package io.hotfleet.console.chore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.cluster.MachineGroup;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ControllerGroupsTest {
    private static final List<String> CONTROLLERS = List.of("c1", "c2", "s1", "s2");
    private static final Map<String, String> FACTS =
            Map.of("c1", "corp.example", "c2", "corp.example", "s1", "shop.example", "s2", "shop.example");
    private static final ControllerGroups BY_DOMAIN = new ControllerGroups(
            CONTROLLERS,
            List.of(
                    group("domain-controllers.corp.example", "c1", "c2"),
                    group("domain-controllers.shop.example", "s1", "s2")),
            Map.of());

    @Test
    void aControllerJoinsOnlyTheGroupOfItsDomain() {
        assertThat(joined(BY_DOMAIN, "s3", "SHOP")).containsExactly("domain-controllers.shop.example [s1, s2, s3]");
        assertThat(joined(BY_DOMAIN, "c3.corp.example", null))
                .containsExactly("domain-controllers.corp.example [c1, c2, c3.corp.example]");
        assertThat(joined(BY_DOMAIN, "l1", "lab.example")).isEmpty();
    }

    @Test
    void withSeveralDomainsItsOwnIsRequired() {
        assertThatThrownBy(() -> BY_DOMAIN.joinedBy("dc", null)).hasMessageContaining("corp.example, shop.example");
    }

    @Test
    void itJoinsEveryGroupThatMayHaveAPartner() {
        List<MachineGroup> sites = List.of(
                group("north", "c1", "s1"),
                group("south", "c2", "c4"),
                group("east", "s2", "x"),
                group("shop", "s1", "s2"));

        assertThat(new ControllerGroups(CONTROLLERS, sites, FACTS).joinedBy("c3", "corp.example"))
                .map(Edits.Group::group)
                .containsExactly("north", "south", "east");
    }

    @Test
    void ungroupedPartnersGetAGroup() {
        assertThat(joined(new ControllerGroups(List.of("a"), List.of(), Map.of()), "b", null))
                .containsExactly("domain-controllers [a, b]");
        assertThat(joined(new ControllerGroups(CONTROLLERS, List.of(), FACTS), "s3", "shop.example"))
                .containsExactly("domain-controllers.shop.example [s1, s2, s3]");
        assertThat(joined(new ControllerGroups(List.of(), List.of(), Map.of()), "a", null))
                .isEmpty();
    }

    private static List<String> joined(ControllerGroups fleet, String name, String domain) {
        return fleet.joinedBy(name, domain).stream()
                .map(group -> group.group() + " " + group.machines())
                .toList();
    }

    private static MachineGroup group(String name, String... machines) {
        return new MachineGroup(name, MachineGroup.Kind.DOMAIN_CONTROLLERS, List.of(machines));
    }
}
