package io.hotfleet.cli.audit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.cli.connection.CaCertOption;
import io.hotfleet.cli.connection.SharedAddress;
import io.hotfleet.cli.output.DetailsOption;
import io.hotfleet.domain.audit.AuditHead;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.client.Http;
import io.hotfleet.stack.client.ServiceClient;
import io.hotfleet.stack.supervisor.RunningStack;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Who changed what.
@Command(
        name = "audit",
        mixinStandardHelpOptions = true,
        description = "Show who changed what, and verify the audit trail.",
        footer = {
            "",
            "verify exits with 1 if an entry was changed, removed or moved. Keep the heads that it prints"
                    + " in a safe place.",
            "Given one of them with --head, it also detects a trail that was rewritten."
        })
public final class AuditCommand implements Callable<Integer> {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String ROW = "%-17s %6s  %-24s  %-9s  %-16s %-15s %7s  %s";

    enum Action {
        LIST,
        EXPORT,
        VERIFY
    }

    @Parameters(
            paramLabel = "ACTION",
            arity = "0..1",
            defaultValue = "list",
            description = "list (default), export (NDJSON, with the states before and after) or verify")
    private Action action;

    @Option(
            names = "--service",
            paramLabel = "NAME",
            description = "licensing-service, patch-service or node-simulator (default: all)")
    private String service;

    @Option(
            names = "--server",
            paramLabel = "URL",
            description =
                    "a deployment or one of its services, with an admin token in HOTFLEET_TOKEN (default: the local stack)")
    private String server;

    @Mixin
    private CaCertOption caCert = new CaCertOption();

    @Option(names = "--fleet", paramLabel = "FLEET", description = "only entries of this fleet")
    private String fleet;

    @Option(names = "--caller", paramLabel = "NAME", description = "only entries of this caller")
    private String caller;

    @Option(names = "--from", paramLabel = "TIME", description = "from this time on, such as 2026-01-13T18:00:00Z")
    private Instant from;

    @Option(names = "--until", paramLabel = "TIME", description = "before this time")
    private Instant until;

    @Option(
            names = "--head",
            paramLabel = "NUMBER:HASH",
            description = "the head that an earlier verify printed for this service")
    private String head;

    @Override
    public Integer call() {
        check();
        AuditHead kept = head == null ? AuditHead.START : parseHead(head);
        caCert.apply(server != null);
        Optional<SharedAddress> shared = Optional.ofNullable(server).flatMap(SharedAddress::detect);
        if (shared.isPresent()) {
            if (head != null && service == null) {
                throw Failure.badInput("--head requires --service, because each service has its own trail");
            }
            return run(
                    services()
                            .map(each -> new Trail(
                                    each.module(),
                                    ServiceClient.deployed(
                                            each.module(), shared.get().of(each), PATIENCE)))
                            .toList(),
                    kept);
        }
        if (server != null) {
            ServiceClient client = ServiceClient.deployed(server, server.replaceAll("/+$", ""), PATIENCE);
            return run(List.of(new Trail(server, client)), kept);
        }
        return RunningStack.use(
                !DetailsOption.isTerminal(),
                lease -> run(
                        services()
                                .map(each -> new Trail(each.module(), lease.client(each)))
                                .toList(),
                        kept));
    }

    private static AuditHead parseHead(String text) {
        if (!text.matches("0:|[1-9][0-9]{0,17}:[0-9a-f]{64}")) {
            throw Failure.badInput("--head must be NUMBER:HASH, as printed by verify, not '%s'".formatted(text));
        }
        String[] parts = text.split(":", -1);
        return new AuditHead(Long.parseLong(parts[0]), parts[1]);
    }

    private void check() {
        if (services().findAny().isEmpty()) {
            throw Failure.badInput("--service must be licensing-service, patch-service or node-simulator, not '%s'"
                    .formatted(service));
        }
        if (server != null) {
            Http.requireServer(server);
        }
        if (head != null && (action != Action.VERIFY || service == null && server == null)) {
            throw Failure.badInput("--head applies only to verify, and requires --service or --server");
        }
        if (action == Action.VERIFY && !filters().isEmpty()) {
            throw Failure.badInput(
                    "verify checks the whole trail, so it cannot be combined with --fleet, --caller, --from or --until");
        }
    }

    private Stream<Service> services() {
        return Service.keepingData().stream()
                .filter(each -> service == null || each.module().equals(service));
    }

    private int run(List<Trail> trails, AuditHead kept) {
        if (action == Action.LIST) {
            System.out.println(
                    ROW.formatted("service", "entry", "at", "stage", "caller", "from", "changes", "operation"));
        }
        boolean intact = true;
        for (Trail trail : trails) {
            switch (action) {
                case LIST -> trail.read(filters(), entry -> System.out.println(row(trail, entry)));
                case EXPORT -> trail.read(filters(), entry -> export(trail, entry));
                case VERIFY -> intact &= verify(trail, kept);
            }
        }
        return intact ? 0 : 1;
    }

    /// In UTF-8 whatever the terminal's encoding is, or the hashes would not fit.
    private static void export(Trail trail, JsonNode entry) {
        String line = ((ObjectNode) entry).put("service", trail.service()) + "\n";
        System.out.writeBytes(line.getBytes(StandardCharsets.UTF_8));
    }

    private static boolean verify(Trail trail, AuditHead kept) {
        HashChain chain = new HashChain(List.of(kept, trail.head()));
        trail.read("", chain::add);
        System.out.println(trail.service() + ": " + chain.fault().orElse("intact, head " + chain.last()));
        return chain.fault().isEmpty();
    }

    /// A caller's name must not forge a line, or steer the terminal.
    private static String row(Trail trail, JsonNode entry) {
        JsonNode event = entry.path("event");
        return ROW.formatted(
                        trail.service(),
                        entry.path("number").asText(),
                        event.path("at").asText(),
                        event.path("stage").asText(),
                        event.path("caller").asText(),
                        event.path("address").asText(),
                        event.has("changes")
                                ? event.path(event.has("difference") ? "difference" : "changes")
                                        .size()
                                : "",
                        event.path("operation").asText())
                .replaceAll("\\p{C}", "?");
    }

    private String filters() {
        return filter("fleet", fleet) + filter("caller", caller) + filter("from", from) + filter("until", until);
    }

    private static String filter(String name, Object value) {
        return value == null ? "" : "&" + name + "=" + URLEncoder.encode(value.toString(), StandardCharsets.UTF_8);
    }
}
