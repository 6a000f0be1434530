package io.hotfleet.cli.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.api.ClusterView;
import io.hotfleet.api.FleetOverview;
import io.hotfleet.api.FleetView;
import io.hotfleet.api.GroupView;
import io.hotfleet.api.RolloutView;
import io.hotfleet.cli.connection.Connection;
import io.hotfleet.cli.connection.ConnectionOptions;
import io.hotfleet.cli.connection.JsonApi;
import io.hotfleet.cli.connection.Responses;
import io.hotfleet.cli.output.OutputFile;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.planner.action.PreviewRequest;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.stack.Service;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `hotfleet fleet`.
@Command(
        name = "fleet",
        mixinStandardHelpOptions = true,
        description = "List, show, export, pause, resume and delete live fleets.",
        subcommands = {
            FleetCommand.ListFleets.class,
            FleetCommand.Show.class,
            FleetCommand.Export.class,
            FleetCommand.Resume.class,
            FleetCommand.Pause.class,
            FleetCommand.Delete.class
        })
public final class FleetCommand {

    @Command(name = "list", description = "List the live fleets.")
    static final class ListFleets extends LiveCommand {

        @Override
        int run(Deployment deployment) {
            Listing<FleetView> fleets = deployment.fleets();
            Table table = new Table("FLEET", "STATE", "NODES", "STRATEGY", "MACHINES", "CLUSTERS", "FLEET TIME");
            fleets.items()
                    .forEach(fleet -> table.add(
                            fleet.fleet(),
                            fleet.paused() != null ? "paused" : "active",
                            fleet.simulated() ? "simulated" : "real",
                            Terminal.word(fleet.strategy()),
                            fleet.machines(),
                            fleet.clusters(),
                            Terminal.time(fleet.at())));
            return print(fleets, () -> table.print("No live fleets. Create one with 'hotfleet apply FLEET'."));
        }
    }

    @Command(
            name = "show",
            description =
                    "Show what needs you in a fleet, and then its counts, work list, clusters, groups, active rollouts and holds.")
    static final class Show extends LiveCommand {

        @Parameters(paramLabel = "FLEET", arity = "0..1", description = "the fleet (default: the only one)")
        private @Nullable String name;

        @Mixin
        private FleetOption option = new FleetOption();

        @Override
        int run(Deployment deployment) {
            FleetApi fleet = deployment.fleet(option.or(name));
            ObjectNode shown = (ObjectNode) fleet.get("");
            FleetView view = Responses.read(shown, FleetView.class);
            JsonNode counts = fleet.get("/overview");
            FleetOverview overview = Responses.read(counts, FleetOverview.class);
            Listing<RolloutView> rollouts = fleet.rollouts().filter(RolloutText::isActive);
            Listing<FleetHold> holds = fleet.list("/holds", FleetHold.class);
            Listing<ClusterView> clusters = fleet.list("/clusters", ClusterView.class);
            Listing<GroupView> groups = fleet.list("/groups", GroupView.class);
            Listing<FleetProblem> problems = problems(fleet);
            shown.set("overview", counts);
            shown.putArray("problems").addAll(problems.json());
            shown.putArray("clusterDetails").addAll(clusters.json());
            shown.putArray("groups").addAll(groups.json());
            shown.putArray("rollouts").addAll(rollouts.json());
            shown.putArray("holds").addAll(holds.json());
            print(shown, () -> {
                FleetText.printNeeds(view, problems.items());
                FleetText.print(view, overview);
                ClusterText.print(clusters.items(), groups.items());
                RolloutText.table(rollouts.items()).printIfAny();
                HoldCommand.table(holds.items()).printIfAny();
            });
            return fleet.checkFacts(overview.factsState());
        }

        private static Listing<FleetProblem> problems(FleetApi fleet) {
            return Listing.of(fleet.get("/problems").path("items").valueStream().toList(), FleetProblem.class);
        }
    }

    @Command(name = "resume", description = "Let a paused fleet install updates.")
    static final class Resume extends LiveCommand {

        @Parameters(paramLabel = "FLEET", arity = "0..1", description = "the fleet (default: the only one)")
        private @Nullable String name;

        @Mixin
        private FleetOption option = new FleetOption();

        @Option(
                names = "--trust-backup",
                description = "after a restore, assume that the machines that have not reported are as in the backup")
        private boolean trustBackup;

        @Option(names = "--dry-run", description = DryRun.DESCRIPTION)
        private boolean dryRun;

        @Override
        int run(Deployment deployment) {
            FleetApi fleet = deployment.fleet(option.or(name));

            if (dryRun) {
                return new DryRun(this, fleet, PreviewRequest.resumeFleet(trustBackup)).print();
            }
            String query = trustBackup ? "?trustBackup=true" : "";
            return print(fleet.patch().post(fleet.path("/resume") + query, null), () -> {
                FleetText.resumed(fleet.view());
            });
        }
    }

    @Command(name = "pause", description = "Pause a fleet. Only machines whose installer has begun finish.")
    static final class Pause extends LiveCommand {

        @Parameters(paramLabel = "FLEET", arity = "0..1", description = "the fleet (default: the only one)")
        private @Nullable String name;

        @Mixin
        private FleetOption option = new FleetOption();

        @Option(names = "--reason", paramLabel = "TEXT", description = "the reason, which is shown with the fleet")
        private @Nullable String reason;

        @Override
        int run(Deployment deployment) {
            FleetApi fleet = deployment.fleet(option.or(name));
            JsonNode paused = fleet.patch().post(fleet.path("/pause"), object().put("reason", reason));
            return print(
                    paused,
                    () -> Terminal.line("Fleet %s is %s"
                            .formatted(fleet.name(), FleetText.state(Responses.read(paused, FleetView.class)))));
        }
    }

    @Command(
            name = "delete",
            description =
                    "Delete a fleet with its history. The machines keep their updates. A real fleet needs an administrator.")
    static final class Delete extends LiveCommand {

        @Parameters(paramLabel = "FLEET", description = "the fleet; always required")
        private String name = "";

        @Option(
                names = {"-y", "--yes"},
                description = "do not ask for confirmation")
        private boolean yes;

        /// patch-service goes first, so that no machine gets a command without its facts. A fleet that only
        /// licensing-service has is what an interrupted deletion leaves.
        /// node-simulator drops its nodes by itself.
        @Override
        int run(Deployment deployment) {
            JsonApi licensing = deployment.connection().api(Service.LICENSING);
            boolean remains = !has(deployment.patch(), name) && has(licensing, name);
            FleetApi fleet = remains ? new FleetApi(deployment.patch(), name) : deployment.fleet(name);
            Terminal.confirm(
                    yes,
                    "This deletes fleet %s with its machines, history and holds, and cannot be undone."
                            .formatted(name));
            fleet.patch().delete(fleet.path(""));
            licensing.delete(fleet.path(""));
            return print(
                    object().put("fleet", name).put("deleted", true),
                    () -> Terminal.line("Fleet %s is deleted.".formatted(name)));
        }

        private static boolean has(JsonApi service, String name) {
            return service.list("fleets").stream()
                    .anyMatch(fleet -> fleet.path("fleet").asText().equals(name));
        }
    }

    @Command(
            name = "export",
            mixinStandardHelpOptions = true,
            description = "Write a live fleet as a fleet file, with the changes made in the console.")
    static final class Export implements Runnable {
        @Parameters(paramLabel = "FLEET", arity = "0..1", description = "the fleet (default: the only one)")
        private @Nullable String name;

        @Option(names = "--out", paramLabel = "FILE", description = "the file to write (default: standard output)")
        private String file = "-";

        @Mixin
        private FleetOption option = new FleetOption();

        @Mixin
        private ConnectionOptions connection = new ConnectionOptions();

        @Override
        public void run() {
            OutputFile output = OutputFile.of(file);
            try (Connection open = connection.open()) {
                open.awaitStart();
                FleetApi fleet = new Deployment(open).fleet(option.or(name));
                output.write(fleet.patch().download(fleet.path("/fleet.yaml"), "application/yaml"));
            }
        }
    }
}
