package io.hotfleet.planner.ahead;

import io.hotfleet.domain.catalog.OtherUpdate;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.OtherLedger;
import io.hotfleet.planner.machine.OtherOffer;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.state.LiveContext;
import java.time.YearMonth;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Offers the catalogue's .NET releases to the machines of a plan when they appear. A machine that has never reported
/// its offers is not expected to begin.
final class ComingOffers {

    private final InMemoryLiveFleet fleet;
    private final NavigableMap<Long, Map<String, String>> kbByProduct = new TreeMap<>();

    ComingOffers(InMemoryLiveFleet fleet) {
        this.fleet = fleet;
    }

    /// Adds the releases from the present minute to a month.
    void expect(YearMonth last) {
        LiveContext in = fleet.context();
        if (!in.policy().installsOtherUpdates()) {
            return;
        }
        for (String product : in.topology().products()) {
            for (OtherUpdate update : in.plan().catalogue().dotNetUpdates(product)) {
                long appears = Minutes.of(update.appears());
                if (appears >= in.minute() && appears < Minutes.firstOf(last.plusMonths(1))) {
                    kbByProduct
                            .computeIfAbsent(appears, absent -> new HashMap<>())
                            .put(product, update.kb());
                }
            }
        }
    }

    Set<Long> minutes() {
        return kbByProduct.keySet();
    }

    void publish(long minute) {
        while (kbByProduct.floorKey(minute) != null) {
            kbByProduct.pollFirstEntry().getValue().forEach(this::publish);
        }
    }

    /// A release supersedes the earlier ones.
    private void publish(String product, String kb) {
        LiveContext in = fleet.context();
        List<String> superseded = in.plan().catalogue().dotNetUpdates(product).stream()
                .map(OtherUpdate::kb)
                .toList();
        in.topology()
                .machines()
                .filter(member -> member.product().equals(product))
                .forEach(member -> {
                    OtherLedger ledger = fleet.node(member.number()).marks().others();
                    if (ledger.reported()) {
                        Stream<OtherOffer> staying = ledger.missing().stream()
                                .filter(entry -> !superseded.contains(entry.kb()))
                                .map(entry -> new OtherOffer(entry.kb(), entry.mayRestart()));
                        fleet.offer(
                                member.number(),
                                Stream.concat(staying, Stream.of(new OtherOffer(kb, true)))
                                        .toList());
                    }
                });
    }
}
