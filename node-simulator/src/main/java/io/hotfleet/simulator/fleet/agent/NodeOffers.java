package io.hotfleet.simulator.fleet.agent;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.OtherUpdate;
import io.hotfleet.postgres.Statements;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.simulator.client.AttachedFeed;
import io.hotfleet.simulator.fleet.FleetService.Present;
import io.hotfleet.simulator.fleet.SimulatedFleet.Place;
import io.hotfleet.simulator.fleet.node.NodeCache;
import io.hotfleet.simulator.fleet.sharding.Shard;
import io.hotfleet.simulator.vendor.ServedVendorData;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reports what the nodes of an attached fleet are offered, as agents do: the catalogue's newest security update of
/// .NET, unless they have it. A node begins with those that are no newer than its Windows update.
@NullMarked
@ApplicationScoped
class NodeOffers {

    private static final String LAST_WITH_OTHERS =
            "select node, max(at_seconds) from live_input where fleet = $1 and input like '%\"others\"%' group by node";

    private static final int UNKNOWN_MACHINE = 404;

    private final Statements sql;
    private final NodeCache nodes;
    private final NodePresence presence;
    private final ServedVendorData vendor;
    private final AttachedFeed feed;

    NodeOffers(
            Statements sql,
            NodeCache nodes,
            NodePresence presence,
            ServedVendorData vendor,
            @RestClient AttachedFeed feed) {
        this.sql = sql;
        this.nodes = nodes;
        this.presence = presence;
        this.vendor = vendor;
        this.feed = feed;
    }

    /// A node's last search.
    ///
    /// @param newest the release that was current then
    record Sent(@Nullable OtherUpdate newest, boolean missing) {}

    /// Sends the lists that have changed.
    ///
    /// @param sent by node; it is brought up to date
    void send(Present present, Shard share, Map<String, Sent> sent) {
        Map<String, Long> commanded = new HashMap<>();
        sql.query(LAST_WITH_OTHERS, present.fleet().number())
                .forEach(row -> commanded.put(row.getString(0), row.getLong(1)));
        Catalogue catalogue = vendor.catalogue();
        Map<String, Optional<OtherUpdate>> current = new HashMap<>();
        presence.reachable(present, share).forEach(name -> {
            Place place = present.fleet().find(name).orElseThrow();
            OtherUpdate newest = current.computeIfAbsent(
                            place.product(), product -> newest(catalogue, product, present))
                    .orElse(null);
            Sent last = sent.get(name);
            boolean same = last != null && Objects.equals(last.newest, newest);
            boolean missing = newest != null
                    && (last == null || !same || last.missing)
                    && lacks(present, place, newest, commanded.getOrDefault(name, 0L));
            if (last == null || !same || last.missing != missing) {
                put(present, name, missing ? newest : null);
                sent.put(name, new Sent(newest, missing));
            }
        });
    }

    private static Optional<OtherUpdate> newest(Catalogue catalogue, String product, Present present) {
        return catalogue.dotNetUpdates(product).reversed().stream()
                .filter(update -> update.appears().getEpochSecond() <= present.nowSeconds())
                .findFirst();
    }

    /// Replays only a node that has had a command for other updates since the release. An installation that ends just
    /// now does not count, because the agent may still return its command.
    private boolean lacks(Present present, Place place, OtherUpdate update, long commandedSeconds) {
        return update.appears()
                        .isAfter(present.fleet()
                                .releases()
                                .require(place.product(), place.kb())
                                .appears())
                && (commandedSeconds < update.appears().getEpochSecond()
                        || nodes.now(
                                present, place, node -> !node.journal().hasOther(update.kb(), present.nowSeconds())));
    }

    private void put(Present present, String node, @Nullable OtherUpdate missing) {
        List<AttachedFeed.Found> found = missing == null
                ? List.of()
                : List.of(new AttachedFeed.Found(
                        missing.kb(), "Security update for .NET Framework", "SECURITY", "DOTNET", true));
        try {
            feed.offered(present.fleet().id(), node, new AttachedFeed.Search(false, found));
        } catch (CallRefused refused) {
            if (refused.status() != UNKNOWN_MACHINE) {
                throw refused;
            }
        }
    }
}
