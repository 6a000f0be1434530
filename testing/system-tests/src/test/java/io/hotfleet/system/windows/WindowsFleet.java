package io.hotfleet.system.windows;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.system.access.Api;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.OwnStack;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// A live fleet for one test, on the evening of a Patch Tuesday. One machine stands alone, several are a cluster.
final class WindowsFleet implements AfterEachCallback {
    static final String BASELINE = "KB5050009";
    static final String HOTPATCH = "KB5052105";
    static final String DECEMBER = "KB5048667";
    static final String FEBRUARY = "/rollouts/2025-02-windows-server-2025";

    /// A machine as licensing-service has it before its agent reports.
    static final String UNLICENSED = """
            {"machine": "%s", "facts": {"product": "windows-server-2025", "licence": "disabled", "optIn": false}}""";

    private static final Map<Cli, Apis> APIS = new ConcurrentHashMap<>();

    private final String path = "fleets/windows-" + UUID.randomUUID();
    private final PowerShell shell;
    private final Cli stack;
    private Api licensing;
    private Api patch;
    private Relay network;
    private Instant start;
    private String kb;
    private List<String> names;

    private record Apis(Api licensing, Api patch) {
        static Apis of(Cli stack) {
            String token = SharedStack.token(stack);
            OwnStack members = new OwnStack(stack);
            return new Apis(
                    new Api(members.member("licensing-service").address(), token, null),
                    new Api(members.member("patch-service").address(), token, null));
        }
    }

    WindowsFleet(PowerShell shell) {
        this(shell, AgentStack.CLI);
    }

    WindowsFleet(PowerShell shell, Cli stack) {
        this.shell = shell;
        this.stack = stack;
    }

    /// For a stack that has stopped, and may start again on other ports.
    static void forget(Cli stack) {
        APIS.remove(stack);
    }

    /// Returns the first machine, without an agent.
    ///
    /// @param due [#BASELINE] or [#HOTPATCH]
    Server enter(String due, String policy, String... machines) throws IOException {
        create(due, policy, machines);
        return register(machines);
    }

    /// The same for machines that all stand alone.
    Server enterApart(String due, String policy, String... machines) throws IOException {
        create(due, policy, machines);
        patch(
                "PUT",
                "/machines",
                each("{\"machine\": \"%s\", \"product\": \"windows-server-2025\", \"kb\": \"" + kb + "\"}"));
        Server first = server(machines[0]);
        first.change(windows -> windows.withObjectProperty("nodes").removeAll());
        return first;
    }

    /// Lists the nodes of a cluster as plain servers in a table, in a paused fleet. They lack the baseline.
    void enterByTable(String... machines) throws IOException {
        // Without pilots, whose soak would have to pass in real time.
        create(
                BASELINE,
                "{\"rings\": [{\"name\": \"all\", \"sharePercent\": 100}], \"clusterSoakMinutes\": 0}",
                machines);
        patch("POST", "/pause", "{}");
        Path table = Files.writeString(
                Files.createDirectories(shell.machines()).resolve("servers.csv"),
                names.stream()
                        .map("%s,windows-server-2025,daily 18:00-17:00 UTC\n"::formatted)
                        .collect(Collectors.joining("", "name,product,window\n", "")));
        Cli.Result result = stack.run("apply", table.toString(), "--fleet", name());
        assertThat(result.exitCode()).as("%s", result.err()).isZero();
    }

    /// Registers stand-alone servers that lack the baseline, in a paused fleet that expects heartbeats.
    void enterServers(String... machines) throws IOException {
        enterServersFor(BASELINE, "{}", machines);
    }

    /// The same with a policy, for [#BASELINE] or [#HOTPATCH].
    void enterServersFor(String due, String policy, String... machines) throws IOException {
        create(due, policy + ", \"heartbeatSeconds\": 3600", machines);
        patch("POST", "/pause", "{}");
        patch(
                "PUT",
                "/machines",
                each("{\"machine\": \"%s\", \"product\": \"windows-server-2025\", \"kb\": \"" + kb + "\"}"));
    }

    private void create(String due, String policy, String... machines) throws IOException {
        Apis apis = APIS.computeIfAbsent(stack, Apis::of);
        licensing = apis.licensing();
        patch = apis.patch();
        network = new Relay(patch.url());
        names = List.of(machines);
        start = Instant.parse(due.equals(BASELINE) ? "2025-01-14T19:00:00Z" : "2025-02-11T19:00:00Z");
        kb = due.equals(BASELINE) ? DECEMBER : BASELINE;
        String clock = "{\"clock\": {\"at\": \"%s\", \"factor\": 60}".formatted(start);
        patch("PUT", "", clock + ", \"policy\": " + policy + "}");
        licensing("PUT", "", clock + "}");
    }

    private Server register(String... machines) throws IOException {
        if (names.size() > 1) {
            patch(
                    "PUT",
                    "/clusters",
                    "[{\"cluster\": \"sql\", \"witness\": \"cloud\", \"nodes\": %s}]".formatted(each("\"%s\"")));
        }
        String cluster = names.size() > 1 ? ", \"cluster\": \"sql\"}" : "}";
        patch(
                "PUT",
                "/machines",
                each("{\"machine\": \"%s\", \"product\": \"windows-server-2025\", \"kb\": \"" + kb + "\"" + cluster));
        return server(machines[0]);
    }

    /// Lets the machines pass every gate.
    void entitle() throws IOException {
        entitle(names);
    }

    void entitle(List<String> machines) throws IOException {
        ObjectNode facts = Json.parse(
                        Files.readString(Cli.ROOT.resolve("testing/contract/licensing/put-machines.json")))
                .get(0)
                .withObjectProperty("facts");
        licensing("PUT", "/machines", each(machines, "{\"machine\": \"%s\", \"facts\": " + facts + "}"));
        OwnStack.await(() -> machines.stream()
                .allMatch(name ->
                        patch("GET", "/machines/" + name, null).path("gates").isEmpty()));
    }

    /// With the fleet's onboarding script in its folder.
    Server server(String name) throws IOException {
        Server server =
                new Server(shell, Files.createDirectories(shell.machines().resolve(name)), network.url());
        renewOnboardingScript(server);
        Files.copy(PowerShell.RESOURCES.resolve("windows.json"), server.folder().resolve("windows.json"));
        server.change(windows -> {
            windows.put("name", name).put("nowMs", start.toEpochMilli()).put("bootMs", 0);
            windows.withArrayProperty("hotfixes").add(kb);
            windows.withObjectProperty("offers").remove(kb);
            windows.findParent("UBR").put("UBR", kb.equals(DECEMBER) ? 2605 : 2894);
            if (names.size() > 1) {
                names.forEach(node -> windows.withObjectProperty("nodes").put(node, "Up"));
            }
        });
        return server;
    }

    void renewOnboardingScript(Server server) throws IOException {
        Files.writeString(
                server.folder().resolve("onboarding.ps1"),
                licensing
                        .ask("POST", path + "/onboarding-scripts", "{\"membersOnly\": false}")
                        .body());
    }

    /// Downloads the fleet's agent package into a new folder. It enrols only machines that licensing-service has.
    void unpack(Path folder, String... options) throws IOException {
        if (licensing("GET", "/machines", null).path("items").isEmpty()) {
            licensing("PUT", "/machines", each(UNLICENSED));
        }
        String zip = folder + ".zip";
        Cli.Result result =
                stack.run(Stream.concat(Stream.of("agent", "package", name(), "-o", zip), Stream.of(options))
                        .toArray(String[]::new));
        assertThat(result.exitCode()).as("%s", result.err()).isZero();
        shell.run(folder, "[IO.Compression.ZipFile]::ExtractToDirectory('%s', '%s')".formatted(zip, folder))
                .succeeded();
    }

    String name() {
        return path.substring("fleets/".length());
    }

    Relay network() {
        return network;
    }

    JsonNode patch(String method, String below, String body) {
        return patch.change(method, path + below, body);
    }

    JsonNode licensing(String method, String below, String body) {
        return licensing.change(method, path + below, body);
    }

    /// Installed KB, restarts and hotpatches, as patch-service knows them.
    List<Object> standing(String name) {
        JsonNode machine = patch("GET", "/machines/" + name, null);
        return List.of(
                machine.path("kb").asText(),
                machine.path("restarts").asInt(),
                machine.path("hotpatches").asInt());
    }

    int reports(String outcome) {
        return patch("GET", "/reports", null).path("outcomes").path(outcome).asInt();
    }

    /// The details of what `hotfleet machine show` and the console list for a machine, newest first.
    List<String> details(String name) {
        return patch("GET", "/machines/" + name + "/updates", null).findValuesAsText("detail");
    }

    List<String> slots() {
        return patch("GET", "/slots", null).findValuesAsText("machine");
    }

    /// The state of February's rollout, followed by the code of what it waits for.
    void awaitRollout(String expected) {
        OwnStack.await(() -> {
            JsonNode rollout = patch("GET", FEBRUARY, null);
            return (rollout.path("state").asText() + " "
                            + rollout.at("/waitingFor/code").asText())
                    .strip()
                    .equals(expected);
        });
    }

    /// Keeps a peer from taking its turn after a deferral.
    void skip(String peer) {
        String rollout = patch("GET", "/rollouts", null).at("/items/0/id").asText();
        patch("POST", "/rollouts/%s/skip?machine=%s".formatted(rollout, peer), null);
    }

    /// The actions of the commands that a machine's agent would get now.
    List<String> commands(String name) {
        return patch("GET", "/changes?machine=" + name, null).findValuesAsText("action");
    }

    void awaitCommand(String name) {
        OwnStack.await(() -> !commands(name).isEmpty());
    }

    /// The stack starts it again after some seconds.
    void killPatchService() {
        new OwnStack(stack).kill("patch-service");
    }

    void awaitPatchService() {
        OwnStack.await(() -> {
            try {
                return patch.ask("GET", path, null).status() == 200;
            } catch (UncheckedIOException stillDown) {
                return false;
            }
        });
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        if (Files.exists(shell.machines())) {
            // The agents' logs are kept under the fleet's name.
            Files.move(
                    shell.machines(),
                    Files.createDirectories(Path.of("target", "fleets")).resolve(name()));
        }
        if (network != null) {
            network.close();
            patch("DELETE", "", null);
            licensing("DELETE", "", null);
        }
    }

    private String each(String template) {
        return each(names, template);
    }

    private static String each(List<String> machines, String template) {
        return machines.stream().map(template::formatted).toList().toString();
    }
}
