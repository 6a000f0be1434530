package io.hotfleet.patch.fleet.declaration;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.apply.ApplyText;
import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.domain.apply.GroupProposal;
import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.MemberCount;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.planner.registry.Membership;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The groups that tables propose for a live fleet, in the engine's in-memory store.
class LaterProposalsTest {
    private static final String SHOP = "app.Shop.web";
    private static final String HR = "app.HR.web";
    private static final String FILE = "tables: {leaveOut: [auto], proposals: {accepted: [" + SHOP + "]}}";
    private static final String TABLE = "name,product,roles,Application\ns1,Win2019,web,Shop\ns2,Win2019,web,Shop\n";
    private static final String LATER = TABLE + "h1,Win2019,web,HR\nh2,Win2019,web,HR\n";

    private FilesInMemory live = new FilesInMemory();

    @BeforeEach
    void createFleet() {
        live.apply(false, FILE, TABLE);
    }

    @Test
    void aLaterTableAddsFurtherGroupsUnlessTheyAreDeclined() {
        ApplyResult proposed = live.apply(false, LATER);

        assertThat(new ApplyText(null).render(proposed))
                .contains("proposed group " + HR + ": h1, h2", "--decline-group");
        assertThat(groups().get(HR).limits()).isEqualTo(GroupLimits.PROPOSAL);
        assertThat(live.apply(false, LATER).changed()).isFalse();
        assertThat(live.apply(false, LATER).proposedGroups()).isEmpty();

        answering("declineGroup=" + HR, LATER);

        assertThat(groups()).containsOnlyKeys(SHOP);
        assertThat(live.apply(false, LATER).proposedGroups()).noneMatch(GroupProposal::lacksAnswer);
    }

    @Test
    void aLaterColumnOfPartnersNeedsNoAnswer() {
        live.apply(false, "name,product,Pair\nx,Win2019,mail\ny,Win2019,mail\n");

        assertThat(groups()).containsKey("partners.mail");
    }

    @Test
    void anotherQuestionHoldsOnlyItsMachinesUntilItIsAnswered() {
        live = new FilesInMemory();
        live.apply(false, TABLE);
        String table = "name,product,Reboot setting\ns1,Win2019,IfRequired\ns2,Win2019,Never\n";

        live.apply(false, table);
        live.apply(false, table);
        assertThat(held()).containsOnlyKeys("s2");

        answering("ignore=Reboot setting", table);
        assertThat(held()).isEmpty();
    }

    private Map<String, String> held() {
        return TableFindings.of(live.fleet.model().plan().definition().policy().tables())
                .held();
    }

    @Test
    void aRemovedGroupStaysAwayUntilItIsAcceptedAgain() {
        edit(members -> members.removeGroup(SHOP));

        assertThat(live.apply(false, TABLE).changed()).isFalse();
        assertThat(live.apply(false, FILE, TABLE).changed()).isFalse();
        assertThat(answering("acceptGroup=" + HR, LATER).review().conflicts()).isEmpty();
        assertThat(groups()).containsOnlyKeys(HR);
        assertThat(new FleetExport(live.fleet, live.facts).text()).containsPattern("declined:.*" + SHOP);

        answering("acceptGroup=" + SHOP, TABLE);
        assertThat(groups()).containsOnlyKeys(HR, SHOP);
    }

    @Test
    void theSameHoldsForAColumnOfPartners() {
        String table = "name,product,Pair\nx,Win2019,mail\ny,Win2019,mail\n";
        answering("neverTogether=Pair", table);
        assertThat(groups()).containsKey("partners.mail");

        edit(members -> members.removeGroup("partners.mail"));
        live.apply(false, table);

        assertThat(groups()).containsOnlyKeys(SHOP);
    }

    @Test
    void aTableAddsMembersToAConfirmedGroupButLeavesItsLimits() {
        GroupLimits confirmed = new GroupLimits(null, MemberCount.ONE, null);
        edit(members -> members.change(groups().get(SHOP).stating(confirmed)));

        live.apply(false, TABLE + "s3,Win2019,web,Shop\n");

        assertThat(groups().get(SHOP).machines()).containsExactlyInAnyOrder("s1", "s2", "s3");
        assertThat(groups().get(SHOP).limits()).isEqualTo(confirmed);
    }

    @Test
    void serversThatTheFleetAlreadyKeepsApartAreNotProposed() {
        live.apply(false, "name,product\nh1,Win2019\n");
        live.apply(false, "name,product\nh2,Win2019\n");
        edit(members -> members.change(new MachineGroup("mine", MachineGroup.Kind.GENERAL, List.of("h1", "h2"))));
        live.apply(false, "name,product,cluster\nn1,Win2019,sql\nn2,Win2019,sql\n");

        assertThat(live.apply(false, LATER + "n1,Win2019,,\nn2,Win2019,,\n").proposedGroups())
                .isEmpty();
        assertThat(groups()).containsOnlyKeys(SHOP, "mine");
    }

    private ApplyResult answering(String choice, String table) {
        live.choices = List.of(choice);
        ApplyResult result = live.apply(false, table);
        live.choices = List.of();
        return result;
    }

    private Map<String, MachineGroup> groups() {
        return live.fleet.members().roster().groups;
    }

    private void edit(Consumer<Membership> work) {
        Membership membership =
                new Membership(live.fleet.model().plan(), live.fleet.members().extent(), List.of());
        work.accept(membership);
        membership.save(live.fleet.members(), live.fleet.holds());
    }
}
