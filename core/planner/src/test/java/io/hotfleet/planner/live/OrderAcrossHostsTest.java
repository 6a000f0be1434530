package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.planner.problem.Problems;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A database that comes first in an order, and its application, as guests of two hosts that lack the baseline.
class OrderAcrossHostsTest extends HostStory {

    @BeforeEach
    void createOrder() {
        inJanuary();
        create("'order': [{'first': ['db-1'], 'then': ['app-1']}]");
        roles = List.of("hyper-v");
        servers("hv", 2);
        roles = List.of();
        installed = BASELINE;
        register(null, List.of("db-1", "app-1"));
    }

    @Test
    void theHostOfTheApplicationWaitsUntilTheDatabaseIsBackWithItsHost() {
        lists("hv-1", "db-1");
        lists("hv-2", "app-1");
        settle();
        assertThat(open()).containsExactly(FIRST_HOST);
        assertThat(refusal("hv-2")).contains("both sides of an order");

        silent.add("db-1");
        settle(Duration.ofMinutes(12));
        finish("hv-1");
        settle();
        assertThat(open()).isEmpty();

        silent.remove("db-1");
        settle();
        assertThat(open()).containsExactly(SECOND_HOST);
    }

    @Test
    void theHostOfTheApplicationWaitsWhileAPhysicalDatabaseRestarts() {
        lists("hv-2", "app-1");
        assertThat(slot("db-1", "cau")).isEqualTo("GRANTED");
        settle();

        assertThat(open()).containsExactly(FIRST_HOST);
    }

    @Test
    void aDatabaseThatIsDownHoldsNoHost() {
        lists("hv-2", "app-1");
        switchOff("db-1");
        settle();

        assertThat(open()).containsExactlyInAnyOrder(FIRST_HOST, SECOND_HOST);
    }

    @Test
    void aHostWithBothSidesIsNotHeld() {
        lists("hv-1", "db-1", "app-1");
        settle();

        assertThat(open()).containsExactlyInAnyOrder(FIRST_HOST, SECOND_HOST);
        assertThat(Problems.of(fleet.context())).isEmpty();
    }
}
