package io.hotfleet.scenarios.command;

import io.hotfleet.scenarios.chaos.DisturbanceKind;
import io.hotfleet.scenarios.chaos.Failover;
import io.hotfleet.scenarios.kubernetes.FaultCommands;
import io.hotfleet.scenarios.kubernetes.KubernetesNamespace;
import io.hotfleet.scenarios.suite.Outcome;
import io.hotfleet.scenarios.suite.Suite;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.terminal.Messages;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Plays scenarios on a Kubernetes cluster.
@Command(
        name = "scenario",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Run resilience tests on a Kubernetes cluster, and report which guarantees held.",
        footer = {
            "",
            "year     Install the releases of 2025 on three clusters: uncoordinated, cluster-aware, and"
                    + " with hotpatches.",
            "         With --fail-node, a Kubernetes node then loses power before the next baseline.",
            "chaos    Install a baseline while a simulator or patch-service's leader is deleted every 20"
                    + " s, and the",
            "         database once a minute.",
            "scale    Install a baseline while the cluster and the simulators are scaled from 3 to 5 to 2.",
            "drain    Install a baseline while a Kubernetes node is drained.",
            "cut      Install a baseline while a Kubernetes node is disconnected. Requires --cut-node and"
                    + " --join-node.",
            "upgrade  Install a baseline and run rehearsals during a rolling restart of all three services.",
            "failover Install a month's updates on the overlay ha while the node of the primary database is",
            "         disconnected. Requires --cut-node, --join-node and the image from images --patroni.",
            "",
            "Requires kubectl and three Kubernetes nodes with the images (docs/kubernetes.md). The tests run in the"
                    + " namespace " + Suite.NAMESPACE + ", which is deleted at the end.",
            "Exits with 1 if a guarantee was violated or a test could not finish. NAME-evidence.txt then has the"
                    + " pods, events and logs, and the suite is redeployed for the next test.",
            "Example: ./hotfleet scenario chaos drain --kubectl \"kubectl --context test\""
        })
public final class ScenarioCommand implements Callable<Integer> {
    private static final int MONTH_SECONDS_MIN = 10;
    private static final int MONTH_SECONDS_MAX = 3_600;

    @Parameters(paramLabel = "NAME", arity = "1..*", description = "year, chaos, scale, drain, cut, upgrade, failover")
    private List<String> names;

    @Option(
            names = "--kubectl",
            defaultValue = "kubectl",
            description = "the kubectl command for the cluster (default: ${DEFAULT-VALUE})")
    private String command;

    @Option(
            names = "--month",
            paramLabel = "SECONDS",
            defaultValue = "45",
            description = "the real duration of a simulated month (default: ${DEFAULT-VALUE})")
    private int month;

    @Option(
            names = "--fail-node",
            paramLabel = "COMMAND",
            description = "a command that powers off a Kubernetes node; {node} is the node's name, and {number} the"
                    + " number that ends it")
    private String failNode;

    @Option(names = "--start-node", paramLabel = "COMMAND", description = "a command that powers the node on again")
    private String startNode;

    @Option(
            names = "--cut-node",
            paramLabel = "COMMAND",
            description = "a command that disconnects a Kubernetes node from the network")
    private String cutNode;

    @Option(names = "--join-node", paramLabel = "COMMAND", description = "a command that reconnects the node")
    private String joinNode;

    @Option(
            names = "--seed",
            defaultValue = "1",
            description = "the seed for choosing the pods to delete (default: ${DEFAULT-VALUE})")
    private long seed;

    @Option(
            names = "--out",
            paramLabel = "FOLDER",
            description = "the folder for tables, charts and JSON (default: target/scenarios)")
    private Path out;

    @Option(names = "--native", description = "for failover: the images are from images --native")
    private boolean executables;

    @Option(names = "--keep", description = "do not delete the namespace at the end")
    private boolean keep;

    @Override
    public Integer call() {
        FaultCommands machinery = new FaultCommands(failNode, startNode, cutNode, joinNode);
        check(machinery);
        Home home = Home.current();
        Path folder = out == null ? home.checkout().resolve("target/scenarios") : out.toAbsolutePath();
        KubernetesNamespace namespace = KubernetesNamespace.of(command, Suite.NAMESPACE);
        Suite suite = new Suite(namespace, machinery, home.checkout().resolve("k8s/scenarios"));
        Scenarios scenarios = new Scenarios(suite, month, seed, folder, executables);
        Thread whenEnded = new Thread(() -> {
            Messages.mute();
            scenarios.end(keep);
        });
        Runtime.getRuntime().addShutdownHook(whenEnded);
        List<Outcome> outcomes = scenarios.play(names);
        return outcomes.stream().allMatch(Outcome::isFine) ? 0 : 1;
    }

    private void check(FaultCommands machinery) {
        for (String name : names) {
            boolean isFailover = name.equals(Failover.NAME);
            if (!isFailover && !name.equals(Scenarios.YEAR) && DisturbanceKind.named(name) == null) {
                throw Failure.badInput(
                        "'%s' is not a scenario; choose from: year, chaos, scale, drain, cut, upgrade, failover"
                                .formatted(name));
            }
            if ((isFailover || DisturbanceKind.named(name) == DisturbanceKind.CUT) && !machinery.hasCable()) {
                throw Failure.badInput(name + " needs --cut-node and --join-node");
            }
            if (executables && !isFailover) {
                throw Failure.badInput("--native applies only to failover, not to " + name);
            }
        }
        if (month < MONTH_SECONDS_MIN || month > MONTH_SECONDS_MAX) {
            throw Failure.badInput(
                    "--month: %d is not between %d and %,d".formatted(month, MONTH_SECONDS_MIN, MONTH_SECONDS_MAX));
        }
    }
}
