package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which servers count as domain controllers, and which are only kept apart from them.
class ControllersTest {

    private static final FleetSetup ANSWERS =
            new FleetSetup("f", "UTC", List.of(), List.of(), "saturday 22:00-04:00", null, false);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Role    | dc1=Domain Controller~dc2=~vdi-dc1=Citrix Delivery Controller~w1=    | dc1 dc2 | vdi-dc1
            Purpose | dc1=~dc2=~vdi-dc1=Citrix infrastructure~vdi-dc2=                     | dc1 dc2 | vdi-dc1 vdi-dc2
            Role    | dc1=DNS~dc2=Infrastructure~dc3=File server and DHCP                  | dc1 dc2 dc3 |
            Role    | dc1=File server~dc2=Print server                                     |         | dc1 dc2
            Role    | dc01-prod=~dc02-prod=~dc1-web=~dc01-sql01=                           | dc01-prod dc02-prod |
            Role    | dc01-lon=~dc01-par=                                                  |         | dc01-lon dc01-par
            Role    | ad1=Oslo Domain Controller~ad2=dc~dc7=~web-dc1=web                   | ad1 ad2 | dc7
            Subtype | ad1=Domain Controller~ad2=Oslo domain controller~w1=Shop             | ad1 ad2 |
            Subtype | dc1=Domain Controller~dc2=~vdi-dc1=Citrix                            | dc1 dc2 | vdi-dc1
            Notes   | ad1=Domain Controller~ad2=Domain Controller~w1=Partner of w2~w2=     | ad1 ad2 |
            Notes   | a1=Former domain controller~a2=Domain controller backup~a3=Needs a domain controller | |
            Depends on | a1=Domain Controller~a2=Domain Controller                         |         |
            """)
    void onlyLikelyControllersAreStandIns(String heading, String rows, String controllers, String onlyApart) {
        Source table = table(heading, Stream.of(rows.split("~", -1)));

        SetupProposal proposal = Setups.accepting(ANSWERS, table);
        Fleet fleet = Setups.fleet(proposal, table);

        assertThat(proposal.questions()).isEmpty();
        assertThat(proposal.controllers()).containsExactlyInAnyOrderElementsOf(names(controllers));
        assertThat(fleet.groups())
                .filteredOn(group -> group.kind() == MachineGroup.Kind.DOMAIN_CONTROLLERS)
                .flatMap(MachineGroup::machines)
                .containsExactlyInAnyOrderElementsOf(names(controllers));
        assertThat(fleet.groups())
                .filteredOn(group -> group.name().equals("named-like-controllers"))
                .flatMap(MachineGroup::machines)
                .containsExactlyInAnyOrderElementsOf(
                        onlyApart == null ? List.of() : names(onlyApart + " " + String.join(" ", names(controllers))));
        assertThat(proposal.notes().stream().anyMatch(note -> note.is(SetupText.NAMED_LIKE_CONTROLLERS)))
                .isEqualTo(onlyApart != null);
    }

    @Test
    void labelsUnderAnUnknownHeadingCountUnlessTheyAreDeclined() {
        Source table = table(
                "Kind",
                IntStream.rangeClosed(1, 300).mapToObj(i -> "s" + i + (i > 280 ? "=Domain Controller" : "=App " + i)));

        assertThat(FleetReader.read(List.of(table.with(List.of("ignore=Kind")))).groups())
                .isEmpty();
        assertThat(ANSWERS.propose(List.of(table), Setups.context(Optional.empty()))
                        .mapping()
                        .guesses())
                .flatMap(ColumnQuestion::proposed)
                .containsExactly("partnerNotes=Kind");
        assertThat(FleetReader.read(List.of(table)).related()).hasSize(20);
    }

    @Test
    void questionAboutOtherPartnersShowsTheControllersToo() {
        Source table = table("Notes", Stream.of("ad1=Domain Controller", "w1=Partner of w2", "w2="));

        assertThat(ANSWERS.propose(List.of(table), Setups.context(Optional.empty()))
                        .mapping()
                        .guesses())
                .singleElement()
                .satisfies(question -> assertThat(question.example()).contains("w2", "ad1"));
    }

    private static Source table(String heading, Stream<String> rows) {
        return Setups.source(
                "servers.csv",
                rows.map(row -> row.replace("=", ",Windows Server 2019,"))
                        .collect(Collectors.joining("\n", "Name,OS," + heading + "\n", "\n")));
    }

    private static List<String> names(String names) {
        return names == null ? List.of() : List.of(names.strip().split(" ", -1));
    }
}
