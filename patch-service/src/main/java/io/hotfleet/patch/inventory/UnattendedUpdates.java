package io.hotfleet.patch.inventory;

import io.hotfleet.api.AgentStatus;
import io.hotfleet.domain.fleet.UpdateHandling;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.offered.OfferTables;
import io.hotfleet.patch.offered.OfferTables.StoredOffer;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.state.LiveContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Finds the machines that lack a security update which Hotfleet will not install.
public final class UnattendedUpdates {
    private static final String AGENTS =
            "select machine, status from agent_status where fleet = $1 and status is not null and machine = any($2)";

    private UnattendedUpdates() {}

    public static List<Integer> among(LiveTransaction in, LiveContext context, List<Integer> machines) {
        Map<Integer, List<StoredOffer>> offers =
                machines.isEmpty() ? Map.of() : new OfferTables(in.sql(), in.fleet()).security(machines);
        if (offers.isEmpty()) {
            return List.of();
        }
        Map<Integer, AgentStatus> agents = new HashMap<>();
        in.sql()
                .rows(AGENTS, in.fleet(), offers.keySet().toArray(Integer[]::new))
                .forEach(row -> agents.put(row.getInteger(0), AgentStatuses.parse(row.getString(1))));
        Map<Integer, Node> nodes = in.members().nodes(offers.keySet());
        SecurityReader reader = new SecurityReader(in, context.plan());
        return offers.entrySet().stream()
                .filter(own -> reader
                        .offered(
                                // An unknown release is a problem of its own.
                                own.getValue().stream()
                                        .filter(offer -> !offer.update()
                                                .isUnknownRelease(
                                                        context.plan().catalogue(),
                                                        context.topology().product(own.getKey()),
                                                        Objects.requireNonNull(nodes.get(own.getKey()))
                                                                .kb()))
                                        .toList(),
                                context.topology().product(own.getKey()),
                                agents.get(own.getKey()))
                        .stream()
                        .anyMatch(update ->
                                UpdateHandling.valueOf(update.handling()).isUnattended()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
