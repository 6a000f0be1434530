package io.hotfleet.planner.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.outage.ApplicationLayout.Part;
import io.hotfleet.planner.outage.ApplicationLayout.Server;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ApplicationOutagesTest {

    private static final int END = 2_000;

    /// web needs the group of app-1 and app-2, which both need db. The database belongs to no application.
    private static final ApplicationLayout SHOP = new ApplicationLayout(
            List.of(
                    new Part(null, List.of("db"), 1),
                    new Part(null, List.of("app-1", "app-2"), 1),
                    new Part(null, List.of("web"), 1)),
            List.of(
                    new Server("app-1", "shop", List.of(1), List.of(0)),
                    new Server("app-2", "shop", List.of(1), List.of(0)),
                    new Server("web", "shop", List.of(2), List.of(1))));

    private final ServerHistory history = new ServerHistory();

    @Test
    void aGroupThatKeepsServingIsNoOutageButASingleServerIs() {
        history.addDowntime("app-1", 10, 20);
        history.addDowntime("app-2", 20, 30);
        history.addDowntime("web", 50, 58);

        assertThat(outages(SHOP, Recovery.NEVER_BY_ITSELF)).containsExactly("50-58 [web] []");
    }

    @Test
    void aGroupIsDownWhileItsMembersDowntimesOverlap() {
        history.addDowntime("app-1", 10, 25);
        history.addDowntime("app-2", 20, 30);

        assertThat(outages(SHOP, Recovery.BY_ITSELF)).containsExactly("20-25 [app-1, app-2] [web]");
    }

    @Test
    void anInterruptionPassesThroughAGroupWhoseMembersAllLackTheirNeed() {
        history.addDowntime("db", 10, 18);

        assertThat(outages(SHOP, Recovery.BY_ITSELF)).containsExactly("10-18 [db] [app-1, app-2, web]");
        assertThat(outages(SHOP, Recovery.WITH_SCRIPT)).containsExactly("10-18 [db] [app-1, app-2, web]");
        assertThat(outages(SHOP, Recovery.NEVER_BY_ITSELF)).containsExactly("10-2000 [db] [app-1, app-2, web]");
    }

    @Test
    void scriptsEndAnOutageOnlyFromTheBottomTierUp() {
        history.addDowntime("db", 10, 18);
        history.addReconnection("web", 19);
        history.addReconnection("app-2", 20);
        assertThat(outages(SHOP, Recovery.NEVER_BY_ITSELF)).containsExactly("10-2000 [db] [app-1, app-2, web]");

        history.addReconnection("web", 21);
        assertThat(outages(SHOP, Recovery.NEVER_BY_ITSELF)).containsExactly("10-21 [db] [app-1, app-2, web]");
    }

    @Test
    void anObservedOutageHasEndedForCertainOnlyOnceEveryTierHasRestartedOrReconnected() {
        history.addDowntime("db", 10, 18);
        assertThat(confirmedEnds()).containsExactly("18 unknown");

        history.addReconnection("app-2", 20);
        assertThat(confirmedEnds()).containsExactly("18 unknown");

        history.addDowntime("web", 50, 58);
        history.addDowntime("db", 100, 108);
        assertThat(confirmedEnds()).containsExactly("18 58", "58 58", "108 unknown");
    }

    @Test
    void anObservedOutageThatGoesOnHasNoEnd() {
        history.addDowntime("web", END - 8, END);
        assertThat(confirmedEnds()).containsExactly("2000 2000");

        history.addDowntime("web", END, END + 8);
        assertThat(confirmedEnds()).containsExactly("2000 unknown");
    }

    /// The earliest and the latest end of each outage.
    private List<String> confirmedEnds() {
        ObservedOutages observed = new ObservedOutages(SHOP, history, 0, END);
        return observed.atLeast().stream()
                .map(outage -> Minutes.of(outage.to()) + " "
                        + observed.confirmedEnd(outage)
                                .map(end -> Long.toString(Minutes.of(end)))
                                .orElse("unknown"))
                .toList();
    }

    @Test
    void aServerThatStartsBeforeItsNeedHasNotReconnected() {
        history.addDowntime("db", 10, 30);
        history.addDowntime("app-1", 12, 20);
        history.addDowntime("app-2", 10, 30);

        assertThat(counted(SHOP, Recovery.BY_ITSELF).interruptions())
                .extracting(one -> one.server() + " " + one.isRenewedThatNight())
                .containsExactly("app-1 false", "web false");
    }

    @Test
    void aClusterStopsWithItsQuorumAlthoughANodeIsUp() {
        ApplicationLayout layout = new ApplicationLayout(
                List.of(new Part("sql", List.of("sql-1", "sql-2"), 1), new Part(null, List.of("app"), 1)),
                List.of(new Server("app", "crm", List.of(1), List.of(0))));
        history.addDowntime("sql-1", 10, 20);
        assertThat(outages(layout, Recovery.BY_ITSELF)).isEmpty();

        history.addLoss("sql", 10, 20, List.of("sql-1"));
        assertThat(outages(layout, Recovery.BY_ITSELF)).containsExactly("10-20 [sql-1] [app]");
    }

    @Test
    void aCycleOfNeedsEnds() {
        ApplicationLayout layout = new ApplicationLayout(
                List.of(new Part(null, List.of("a"), 1), new Part(null, List.of("b"), 1)),
                List.of(new Server("a", "x", List.of(0), List.of(1)), new Server("b", "x", List.of(1), List.of(0))));
        history.addDowntime("a", 10, 20);

        assertThat(outages(layout, Recovery.BY_ITSELF)).containsExactly("10-20 [a] [b]");
    }

    /// The reference goes through every minute, and through the servers from the bottom tier up.
    @Test
    void randomHistoriesAgreeWithACountOfEveryMinute() {
        List<String> names = List.of("db", "app-1", "app-2", "web");
        for (int seed = 0; seed < 500; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            ServerHistory events = new ServerHistory();
            List<BitSet> down = new ArrayList<>();
            List<BitSet> scripts = new ArrayList<>();
            for (String name : names) {
                down.add(new BitSet());
                scripts.add(new BitSet());
                for (int i = random.nextInt(4); i > 0; i--) {
                    int from = random.nextInt(1, 60);
                    int to = from + random.nextInt(1, 10);
                    events.addDowntime(name, from, to);
                    down.getLast().set(from, to);
                }
                random.ints(random.nextInt(6), 1, 80).forEach(minute -> {
                    events.addReconnection(name, minute);
                    scripts.getLast().set(minute);
                });
            }
            boolean isFragile = random.nextBoolean();

            BitSet actual = new BitSet();
            Recovery recovery = isFragile ? Recovery.NEVER_BY_ITSELF : Recovery.BY_ITSELF;
            new ApplicationOutages(SHOP, events, server -> recovery, 0, 100)
                    .outages()
                    .forEach(one -> actual.set((int) Minutes.of(one.from()), (int) Minutes.of(one.to())));

            assertThat(actual).as("seed %d", seed).isEqualTo(minutesWithoutShop(down, scripts, isFragile));
        }
    }

    private static BitSet minutesWithoutShop(List<BitSet> down, List<BitSet> scripts, boolean isFragile) {
        BitSet out = new BitSet();
        boolean[] disconnected = new boolean[4];
        boolean[] serves = new boolean[4];
        IntStream.range(1, 100).forEach(minute -> {
            for (int server = 0; server < 4; server++) {
                boolean hasNeeds = server == 0 || (server == 3 ? serves[1] || serves[2] : serves[0]);
                boolean renews =
                        scripts.get(server).get(minute) || down.get(server).get(minute - 1);
                disconnected[server] = !hasNeeds || (disconnected[server] && isFragile && !renews);
                serves[server] = !disconnected[server] && !down.get(server).get(minute);
            }
            out.set(minute, !serves[3]);
        });
        return out;
    }

    private ApplicationOutages counted(ApplicationLayout layout, Recovery recovery) {
        return new ApplicationOutages(layout, history, server -> recovery, 0, END);
    }

    private List<String> outages(ApplicationLayout layout, Recovery recovery) {
        return counted(layout, recovery).outages().stream()
                .map(one -> "%d-%d %s %s"
                        .formatted(Minutes.of(one.from()), Minutes.of(one.to()), one.causes(), one.interrupted()))
                .toList();
    }
}
