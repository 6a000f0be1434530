package io.hotfleet.simulator.fleet.agent;

import io.hotfleet.planner.simulation.Hosting;
import io.hotfleet.simulator.fleet.FleetService.Present;
import io.hotfleet.simulator.fleet.node.InputLog;
import io.hotfleet.simulator.fleet.node.LogCopy;
import io.hotfleet.simulator.fleet.sharding.FleetShares.Held;
import io.hotfleet.simulator.fleet.sharding.FleetShares.Progress;
import io.hotfleet.simulator.fleet.sharding.Shard;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The turns of the nodes that this simulator holds in attached fleets.
@NullMarked
@ApplicationScoped
class ShareTurns {

    private final UpdateAgent agent;
    private final NodeWatch watch;
    private final ScriptedEvents events;
    private final NodePresence presence;
    private final NodeSignals signals;
    private final NodeOffers offers;
    private final GuestPower guests;
    private final InputLog log;

    ShareTurns(
            UpdateAgent agent,
            NodeWatch watch,
            ScriptedEvents events,
            NodePresence presence,
            NodeSignals signals,
            NodeOffers offers,
            GuestPower guests,
            InputLog log) {
        this.agent = agent;
        this.watch = watch;
        this.events = events;
        this.presence = presence;
        this.signals = signals;
        this.offers = offers;
        this.guests = guests;
        this.log = log;
    }

    /// What a simulator remembers of one definition of a fleet. It only saves work.
    static final class Memory {

        /// The shares whose nodes have all sent their first report.
        private final Set<Shard> introduced = new HashSet<>();

        private final Map<String, NodeOffers.Sent> searches = new HashMap<>();
        private GuestPower.Outlook guests = GuestPower.Outlook.UNKNOWN;
        private @Nullable LogCopy logs;

        private LogCopy logs(long fleet) {
            if (logs == null) {
                logs = new LogCopy(fleet);
            }
            return logs;
        }
    }

    /// Has a share's nodes report everything up to the present.
    ///
    /// @param withOthers whether the nodes are offered .NET, as those of a simulated fleet are
    Progress take(Present present, Held held, Memory memory, boolean withOthers, List<Hosting> hosts) {
        // Any other fleet lives for ever, and most of its turns concern few nodes.
        if (present.fleet().script().isEmpty()) {
            return turn(present, held, memory, withOthers, hosts);
        }
        return log.withCopy(
                memory.logs(present.fleet().number()), () -> turn(present, held, memory, withOthers, hosts));
    }

    private Progress turn(Present present, Held held, Memory memory, boolean withOthers, List<Hosting> hosts) {
        Shard share = held.share();
        boolean isNew = !memory.introduced.contains(share);
        if (isNew && presence.sendFirstReports(present, share)) {
            return new Progress(held.reportedSeconds(), present.nowSeconds());
        }
        // Nodes that were added send their past week too. A scenario's nodes are all there from its beginning.
        boolean added = isNew && present.fleet().script().isEmpty();
        signals.send(present, share, added ? Instant.EPOCH : Instant.ofEpochSecond(held.reportedSeconds()));
        memory.introduced.add(share);
        if (withOthers || !memory.searches.isEmpty()) {
            offers.send(present, share, memory.searches);
        }
        NodeWatch.Turn turn = watch.turn(present, share);
        agent.exchange(present, share, turn, () -> {
            events.carryOut(present, share, held.reportedSeconds());
            if (!hosts.isEmpty() || memory.guests.isAnyOff()) {
                memory.guests = guests.follow(present, share, held.reportedSeconds(), hosts);
                events.reportHostedWitnesses(present, share, held.reportedSeconds());
            }
        });
        long next = hosts.isEmpty() ? turn.end() : Math.min(turn.end(), memory.guests.nextSeconds());
        // The turn may have begun a restart that an event waits for.
        return new Progress(present.nowSeconds(), Math.min(next, events.next(present)));
    }
}
