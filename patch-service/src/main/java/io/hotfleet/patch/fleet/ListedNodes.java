package io.hotfleet.patch.fleet;

import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.windows.HostName;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Keeps a node that a live fleet's cluster lists from being there as another machine: stand-alone, in another
/// cluster, or in another case or domain. It would go down beside its partners, while its vote counts as up.
@NullMarked
record ListedNodes(Transaction transaction, FleetRow fleet) {
    // How a database folds letters outside ASCII depends on its locale, so all such names are compared in Java.
    private static final String LISTED = """
            select node, name from cluster, unnest(nodes) node
            where fleet = $1
              and (lower(split_part(node, '.', 1) collate "C") = any($2) or octet_length(node) > length(node))""";
    private static final String ENTERED = """
            select name, '' from machine
            where fleet = $1
              and (lower(split_part(name, '.', 1) collate "C") = any($2) or octet_length(name) > length(name))""";

    private record Host(String name, String cluster) {}

    /// @param machines new ones that their own cluster does not list, if they have one
    void requireNoneOf(Collection<String> machines) {
        find(LISTED, machines).ifPresent(twins -> {
            throw new ProblemException(
                    ProblemType.MACHINE_REFUSED,
                    "Machine '%s' seems to be node '%s' of cluster '%s'. Register it with that name and cluster."
                            .formatted(
                                    twins.getKey(),
                                    twins.getValue().name(),
                                    twins.getValue().cluster()));
        });
    }

    /// @param nodes of new clusters
    void requireNoMachineOf(Collection<String> nodes) {
        find(ENTERED, fleet.machines() == 0 ? List.of() : nodes).ifPresent(twins -> {
            throw new ProblemException(
                    ProblemType.MACHINE_REFUSED,
                    "Node '%s' seems to be machine '%s', which is registered without this cluster. Delete that machine first."
                            .formatted(twins.getKey(), twins.getValue().name()));
        });
    }

    /// One of the names, with the host that it may mean.
    private Optional<Map.Entry<String, Host>> find(String sql, Collection<String> names) {
        if (names.isEmpty()) {
            return Optional.empty();
        }
        Map<String, List<String>> byHost = names.stream().collect(Collectors.groupingBy(ListedNodes::host));
        return transaction
                .list(
                        sql,
                        row -> new Host(row.getString(0), row.getString(1)),
                        fleet.number(),
                        byHost.keySet().toArray(String[]::new))
                .stream()
                .flatMap(known -> byHost.getOrDefault(host(known.name()), List.of()).stream()
                        .filter(name -> HostName.mayBeOne(name, known.name()))
                        .map(name -> Map.entry(name, known)))
                .findFirst();
    }

    private static String host(String name) {
        return name.split("[.]", 2)[0].toLowerCase(Locale.ROOT);
    }
}
