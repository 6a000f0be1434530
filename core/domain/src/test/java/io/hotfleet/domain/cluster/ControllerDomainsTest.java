package io.hotfleet.domain.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ControllerDomainsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a b                                  | ?:2                        |
            a                                    | ?:1                        | a
            a.corp.example b                     | corp.example:2             |
            a.corp.example b.CORP.example        | corp.example:2             |
            a.corp.example b=shop.example        | corp.example:1 shop.example:1 | a.corp.example b
            a=corp.example b=shop.example c      | ?:1 corp.example:1 shop.example:1 |
            a=CORP b.corp.example                | corp.example:2             |
            a=CONTOSO b.ad.example               | ad.example:2               |
            a=CORP b=corp c=SHOP                 | corp:2 shop:1              | c
            a.ny.example=ad.example b=ad.example | ad.example:2               |
            a.london b.paris                     | ?:2                        |
            10.0.1.5 10.0.2.5                    | ?:2                        |
            """)
    void onlyWhatIsKnownToDifferDividesTheControllers(String controllers, String expected, String certainlySole) {
        ControllerDomains domains = of(controllers);

        assertThat(domains.all().stream()
                        .map(one -> (one.name() == null ? "?" : one.name()) + ":"
                                + one.controllers().size())
                        .collect(Collectors.joining(" ")))
                .isEqualTo(expected);
        assertThat(domains.sole().stream().filter(domains::isCertainlySole).collect(Collectors.joining(" ")))
                .isEqualTo(certainlySole == null ? "" : certainlySole);
    }

    @Test
    void aGroupNamesTheDomainOfMembersThatShowNoOtherAndAreInNoOther() {
        MachineGroup.Kind kind = MachineGroup.Kind.DOMAIN_CONTROLLERS;
        ControllerDomains domains = ControllerDomains.of(
                List.of(),
                List.of(
                        new MachineGroup("domain-controllers.corp.example", kind, List.of("a", "b.lab.example", "new")),
                        new MachineGroup("domain-controllers.shop.example", kind, List.of("c", "new"))),
                machine -> null);

        assertThat(List.of("a", "b.lab.example", "c", "new"))
                .extracting(machine -> domains.domainOf(machine).orElse("?"))
                .containsExactly("corp.example", "lab.example", "shop.example", "?");
    }

    @ParameterizedTest
    @CsvSource({"a3, a1, a2, true", "b1, a1, a2, false", "u, a1, a2, false", "b1, u, a1, false", "a2, a1, b1, true"})
    void aThirdControllerStandsInOnlyWithinItsDomain(String third, String one, String other, boolean expected) {
        assertThat(of("a1=a.example a2=a.example a3=a.example b1=b.example u").standsIn(third, one, other))
                .isEqualTo(expected);
    }

    private static ControllerDomains of(String controllers) {
        Map<String, String> facts = new LinkedHashMap<>();
        for (String entry : controllers.split(" +", -1)) {
            String[] parts = entry.split("=", -1);
            facts.put(parts[0], parts.length > 1 ? parts[1] : null);
        }
        return ControllerDomains.of(facts.keySet(), List.of(), facts::get);
    }
}
