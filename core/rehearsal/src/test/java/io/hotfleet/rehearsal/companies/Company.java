package io.hotfleet.rehearsal.companies;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A company's servers as its spreadsheet lists them, and the services that the spreadsheet does not label.
record Company(Schedule schedule, List<Server> servers, List<Service> services) {

    enum Schedule {
        /// Test on Wednesday, and all production servers on Saturday.
        ONE_NIGHT,
        /// Test on Wednesday, and each application on Saturday or Sunday.
        WEEKLY,
        /// The same, but the members of each farm and pair alternate between the two nights.
        SPLIT,
        /// Test after Patch Tuesday, and each application on the third or fourth Saturday.
        MONTHLY
    }

    /// An empty text is an empty cell.
    ///
    /// @param waitsFor the servers of the tier below it
    record Server(
            String name,
            String system,
            String role,
            String application,
            String host,
            String cluster,
            String pool,
            List<String> waitsFor,
            String patchGroup,
            String window) {}

    /// It is down while all its members are.
    record Service(Kind kind, List<String> members) {
        enum Kind {
            CLUSTER,
            CONTROLLERS,
            FARM
        }
    }

    enum Column {
        ROLE("Role", Server::role),
        APPLICATION("Application", Server::application),
        POOL("Load balancer pool", Server::pool),
        WAIT_FOR("Wait for", server -> String.join(" ", server.waitsFor()));

        private final String heading;

        @SuppressWarnings("ImmutableEnumChecker") // Each only reads a field.
        private final Function<Server, String> cell;

        Column(String heading, Function<Server, String> cell) {
            this.heading = heading;
            this.cell = cell;
        }
    }

    /// The spreadsheet as CSV. It always has names, systems, hosts, clusters, patch groups and windows.
    String sheet(Set<Column> further) {
        List<Column> columns = further.stream().sorted().toList();
        String header = "Server,Operating system,Host,Failover cluster,Patch group,Maintenance window"
                + columns.stream().map(column -> "," + column.heading).collect(Collectors.joining());
        Stream<String> rows = servers.stream()
                .map(one -> String.join(",", one.name, one.system, one.host, one.cluster, one.patchGroup, one.window)
                        + columns.stream()
                                .map(column -> "," + column.cell.apply(one))
                                .collect(Collectors.joining()));
        return Stream.concat(Stream.of(header), rows).collect(Collectors.joining("\n", "", "\n"));
    }

    List<Service> services(Service.Kind kind) {
        return services.stream().filter(service -> service.kind() == kind).toList();
    }
}
