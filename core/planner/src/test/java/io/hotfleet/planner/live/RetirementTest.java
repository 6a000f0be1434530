package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.restart.FleetHold;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A machine that is retired while it may be restarting still keeps its partners from restarting.
class RetirementTest extends FleetStory {
    enum Partners {
        CLUSTER,
        GROUP,
        CONTROLLERS
    }

    @BeforeEach
    void needRestarts() {
        inJanuary();
    }

    @ParameterizedTest
    @EnumSource
    void thePartnerWaitsUntilTheLeaseOfTheSlotEnds(Partners partners) {
        pair(partners, EXTERNAL);
        servers("other", 1);
        settle();
        assertThat(slot("a-1", "sccm")).isEqualTo("GRANTED");

        fleet.remove(number("a-1"));
        settle(Duration.ofMinutes(59));
        assertThat(refusal("a-2")).contains("a-1 was retired while it could be restarting");
        assertThat(slot("other-1", "sccm")).isEqualTo("GRANTED");

        settle(Duration.ofMinutes(1));
        assertThat(slot("a-2", "sccm")).isEqualTo("GRANTED");
    }

    @ParameterizedTest
    @EnumSource
    void thePartnerWaitsUntilAStartedRestartIsOverdue(Partners partners) {
        pair(partners);
        answer("a-1", Outcome.PROGRESS, "loading");

        fleet.remove(number("a-1"));
        settle(Duration.ofMinutes(30));
        assertThat(open()).isEmpty();

        settle(Duration.ofHours(3));
        assertThat(open()).containsExactly("a-2 " + BASELINE + " restart");
    }

    @Test
    void thePartnerWaitsForAMachineThatHasJustGoneDownButNotForLong() {
        pair(Partners.GROUP, EXTERNAL);
        slot("a-1", "sccm");
        switchOff("a-1");

        fleet.remove(number("a-1"));
        assertThat(slot("a-2", "sccm")).isEqualTo("HOLD");

        settle(Duration.ofMinutes(15));
        assertThat(slot("a-2", "sccm")).isEqualTo("GRANTED");
    }

    @Test
    void anOperatorCanLiftTheHold() {
        pair(Partners.GROUP, EXTERNAL);
        slot("a-1", "sccm");
        fleet.remove(number("a-1"));

        holds().forEach(fleet::lift);

        assertThat(slot("a-2", "sccm")).isEqualTo("GRANTED");
    }

    @Test
    void retiringAMachineThatHasNotComeBackEndsTheWaitAtOnce() {
        pair(Partners.CLUSTER);
        slot("a-1", "agent");
        switchOff("a-1");
        settle(Duration.ofMinutes(20));

        fleet.remove(number("a-1"));

        assertThat(holds()).isEmpty();
    }

    @Test
    void aCommandThatHasNotStartedHoldsNobody() {
        pair(Partners.GROUP);

        fleet.remove(number("a-1"));
        settle();

        assertThat(open()).containsExactly("a-2 " + BASELINE + " restart");
    }

    @Test
    void aStartedHotpatchHoldsNobody() {
        installed = BASELINE;
        now = now.plus(Duration.ofDays(28));
        pair(Partners.CLUSTER);
        assertThat(open()).containsExactly("a-1 " + HOTPATCH);
        slot("a-1", "agent");

        fleet.remove(number("a-1"));

        assertThat(holds()).isEmpty();
    }

    private void pair(Partners partners, String... settings) {
        create(partners == Partners.CONTROLLERS ? with(AUTO, settings) : settings);
        switch (partners) {
            case CLUSTER -> cluster("a", 2);
            case GROUP -> group("a", 2);
            case CONTROLLERS -> {
                roles = List.of("domain-controller");
                servers("a", 2);
                roles = List.of();
            }
        }
        settle();
    }

    private static String[] with(String first, String[] others) {
        return Stream.concat(Stream.of(first), Stream.of(others)).toArray(String[]::new);
    }

    private List<String> holds() {
        return fleet.holds().all().stream().map(FleetHold::hold).toList();
    }
}
