package io.hotfleet.cli.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.api.ClusterView;
import io.hotfleet.api.GroupView;
import io.hotfleet.api.MachineDetails;
import io.hotfleet.api.MachinePage;
import io.hotfleet.api.MachinePlacement;
import io.hotfleet.api.MachineRow;
import io.hotfleet.api.MachineSteps;
import io.hotfleet.api.MachineView;
import io.hotfleet.api.ReportedUpdate;
import io.hotfleet.api.SlotOutlook;
import io.hotfleet.cli.connection.JsonApi;
import io.hotfleet.cli.connection.Responses;
import io.hotfleet.domain.eligibility.Step;
import io.hotfleet.report.check.Explanation;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.terminal.Messages;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `hotfleet machine`.
@Command(
        name = "machine",
        mixinStandardHelpOptions = true,
        description = "List, explain, update and restart the machines of a live fleet.",
        subcommands = {
            MachineCommand.ListMachines.class,
            MachineCommand.Show.class,
            MachineAction.Update.class,
            MachineAction.Restart.class,
            MachineRepair.Accept.class,
            MachineRepair.Reset.class,
            SkipStepCommand.class,
            RecordCommand.class
        })
public final class MachineCommand {

    @Command(
            name = "list",
            description =
                    "List machines with their next update, eligibility, track, installed update, compliance and last contact.")
    static final class ListMachines extends LiveCommand {

        private static final int PAGE_MACHINES = 1_000;

        @Parameters(paramLabel = "FLEET", arity = "0..1", description = "the fleet (default: the only one)")
        private @Nullable String name;

        @Mixin
        private FleetOption option = new FleetOption();

        @Mixin
        private MachineFilters filters = new MachineFilters();

        @Option(
                names = "--limit",
                paramLabel = "N",
                description = "print at most this many machines (default: 1000 as text, all as JSON)")
        private @Nullable Integer limit;

        @Option(names = "--csv", description = "print all matching machines as CSV")
        private boolean csv;

        @Override
        int run(Deployment deployment) {
            if (csv && (json || limit != null)) {
                throw Failure.badInput("--csv cannot be combined with --json or --limit");
            }
            int wanted = Objects.requireNonNullElse(limit, json ? Integer.MAX_VALUE : PAGE_MACHINES);
            if (wanted < 1) {
                throw Failure.badInput("--limit must be at least 1");
            }
            FleetApi fleet = deployment.fleet(option.or(name));
            if (csv) {
                return download(fleet);
            }
            ObjectNode received = read(fleet, wanted);
            MachinePage list = Responses.read(received, MachinePage.class);
            print(received, () -> printText(fleet, list));
            if (list.items().size() < list.total()) {
                Messages.print("%d of %d machines are shown; use filters, --limit or --csv"
                        .formatted(list.items().size(), list.total()));
            }
            return fleet.checkFacts(list.factsState());
        }

        private void printText(FleetApi fleet, MachinePage list) {
            if (list.items().isEmpty()) {
                Terminal.line("No machines match.");
                return;
            }
            NextUpdates next = NextUpdates.of(fleet);
            (filters.namesFix() ? causes(list, next) : table(list, next)).print("");
            if (next.whyUnknown() != null) {
                Messages.print(Terminal.safe("the next updates are unknown: " + next.whyUnknown()));
            }
        }

        private ObjectNode read(FleetApi fleet, int wanted) {
            ObjectNode list = object();
            ArrayNode items = list.arrayNode();
            String after = null;
            do {
                String path = JsonApi.with(filters.on("/inventory"), "after", after);
                JsonNode page = fleet.get(JsonApi.with(path, "limit", Math.min(PAGE_MACHINES, wanted - items.size())));
                page.path("items").forEach(items::add);
                page.path("uncertain")
                        .forEach(name -> list.withArrayProperty("uncertain").add(name));
                list.set("at", page.get("at"));
                list.set("total", page.get("total"));
                if (!list.path("factsState").asText().equals("UNAVAILABLE")) {
                    list.set("factsState", page.get("factsState"));
                }
                after = page.path("next").textValue();
            } while (after != null && items.size() < wanted);
            list.set("items", items);
            return list;
        }

        private int download(FleetApi fleet) {
            try (InputStream body = fleet.patch().download(fleet.path(filters.on("/inventory.csv")), "text/csv")) {
                body.transferTo(System.out);
                return 0;
            } catch (IOException e) {
                throw Failure.of("the list is incomplete", e);
            }
        }

        private static Table causes(MachinePage list, NextUpdates next) {
            Table table = new Table("MACHINE", "NEXT UPDATE", "INSTALLED", "FIX", "WHY");
            for (MachineRow row : list.items()) {
                table.add(
                        row.machine(),
                        next.cell(row.machine()),
                        FleetText.kb(row.kb()),
                        list.uncertain().contains(row.machine()) ? "unknown" : "missing",
                        why(row));
            }
            return table;
        }

        private static Table table(MachinePage list, NextUpdates next) {
            Table table = new Table(
                    "MACHINE",
                    "NEXT UPDATE",
                    "CLUSTER",
                    "ELIGIBILITY",
                    "GATE",
                    "TRACK",
                    "INSTALLED",
                    "COMPLIANCE",
                    "LAST SEEN",
                    "RING",
                    "UP TO DATE",
                    "CONCERNS");
            for (MachineRow row : list.items()) {
                table.add(
                        row.machine(),
                        next.cell(row.machine()),
                        row.cluster(),
                        Terminal.word(row.label()),
                        row.gates().isEmpty() ? "" : row.gates().getFirst().gate(),
                        row.track(),
                        FleetText.kb(row.kb()),
                        FleetText.label(Terminal.word(row.compliance())),
                        lastSeen(row),
                        row.ringLabel(),
                        SecurityText.upToDate(row),
                        row.concerns().stream()
                                .map(RolloutText::concern)
                                .distinct()
                                .collect(Collectors.joining("; ")));
            }
            return table.compact();
        }
    }

    @Command(name = "show", description = "Show when a machine is updated next, its verdict and its latest updates.")
    static final class Show extends LiveCommand {

        private static final int UPDATES_SHOWN = 10;

        @Parameters(
                paramLabel = "[FLEET] MACHINE",
                hideParamSyntax = true,
                arity = "1..2",
                description = "the fleet (default: the only one), and the machine")
        private List<String> arguments = List.of();

        @Mixin
        private FleetOption option = new FleetOption();

        @Override
        int run(Deployment deployment) {
            FleetApi fleet = deployment.fleet(option.orFirstOfTwo(arguments));
            String name = spelling(fleet, arguments.getLast());
            String machine = JsonApi.encode(name);
            ObjectNode shown = (ObjectNode) fleet.get("/inventory/" + machine);
            MachineDetails details = Responses.read(shown, MachineDetails.class);
            Listing<ReportedUpdate> updates = Listing.ofPage(
                    fleet.get("/machines/" + machine + "/updates?limit=" + UPDATES_SHOWN), ReportedUpdate.class);
            Listing<ClusterView> clusters =
                    fleet.list("/clusters", ClusterView.class).filter(cluster -> ClusterText.involves(cluster, name));
            Listing<GroupView> groups = fleet.list("/groups", GroupView.class)
                    .filter(group -> group.machines().contains(name));
            JsonNode outlook = fleet.get("/slots/" + machine);
            shown.putArray("updates").addAll(updates.json());
            shown.putArray("clusters").addAll(clusters.json());
            shown.putArray("groups").addAll(groups.json());
            shown.set("outlook", outlook);
            shown.set("steps", fleet.get("/machines/" + machine + "/steps?limit=" + UPDATES_SHOWN));
            shown.set("placement", fleet.get("/machines/" + machine + "/placement"));
            print(shown, () -> {
                Terminal.field("Machine", name);
                Terminal.field("Next update", NextUpdates.of(fleet).sentence(name));
                summary(details.machine());
                ClusterText.printFor(name, clusters.items(), groups.items());
                placement(Responses.read(shown.get("placement"), MachinePlacement.class));
                Terminal.field("Deferred", deferral(updates.items()));
                String held = Terminal.message(
                        Responses.read(outlook, SlotOutlook.class).why());
                Terminal.field("Restart held", held);
                Terminal.field(
                        "",
                        held.isEmpty()
                                ? ""
                                : "A request such as 'machine restart' may still restart it; see its --dry-run.");
                explanation(details.explanation(), details.machine().cumulativeOnly());
                SecurityText.printOffered(details.offered());
                updates(updates.items());
                StepLines.print(Responses.read(shown.get("steps"), MachineSteps.class));
            });
            return fleet.checkFacts(details.factsState());
        }

        /// The name as it is registered: Windows ignores case.
        static String spelling(FleetApi fleet, String typed) {
            if (!fleet.list(JsonApi.with("/machines", "name", typed), MachineView.class)
                    .items()
                    .isEmpty()) {
                return typed;
            }
            List<String> similar =
                    fleet
                            .get(JsonApi.with("/inventory?limit=1000", "search", typed), MachinePage.class)
                            .items()
                            .stream()
                            .map(MachineRow::machine)
                            .toList();
            return similar.stream()
                    .filter(typed::equalsIgnoreCase)
                    .findFirst()
                    .orElseThrow(() -> Deployment.unknown("machine", typed, similar));
        }

        private static void summary(MachineRow row) {
            Terminal.field("Cluster", row.cluster());
            Terminal.field("Ring", row.ring());
            if (row.patchGroup() != null) {
                Terminal.field("Patch group", row.patchGroup());
            }
            Terminal.field("Application", row.application());
            Terminal.field("Needs", String.join(", ", row.needs()));
            Terminal.field("Product", row.product() + (row.productGuessed() ? " or later (a guess)" : ""));
            Terminal.field("Eligibility", "BLOCKED".equals(row.label()) ? "not eligible" : Terminal.word(row.label()));
            Terminal.field("Track", row.track());
            Terminal.field("Installed", FleetText.kb(row.kb()));
            Terminal.field("Failed", row.failedKb());
            row.concerns().forEach(one -> Terminal.field("Concern", one.rollout() + ": " + RolloutText.concern(one)));
            Terminal.field("Compliance", FleetText.label(Terminal.word(row.compliance())));
            Terminal.field("Why", why(row));
            SecurityText.print(row);
            Terminal.field("Last seen", lastSeen(row));
            AgentText.print(row.agent());
            AgentText.printCondition(row.condition());
            Terminal.field("Hotpatches", row.hotpatches());
            Terminal.field("Restarts", row.restarts());
        }

        private static void placement(MachinePlacement placement) {
            Terminal.field("Runs on", placed(placement.hosts()));
            Terminal.field("Guests", placed(placement.guests()));
        }

        private static String placed(List<MachinePlacement.PlacedMachine> others) {
            return others.stream()
                    .map(one -> one.name() + (one.declared() ? "" : " (reported)"))
                    .collect(Collectors.joining(", "));
        }

        /// Empty unless the machine's latest report deferred an update.
        private static String deferral(List<ReportedUpdate> updates) {
            return updates.stream()
                    .findFirst()
                    .filter(latest -> latest.outcome().equals("DEFERRED"))
                    .map(ReportedUpdate::detail)
                    .orElse("");
        }

        /// @param cumulativeOnly whether only another version of Windows would help, which is no daily task
        private static void explanation(Explanation explanation, boolean cumulativeOnly) {
            Terminal.line("");
            Terminal.line(explanation.conclusion().toString());
            for (Explanation.Gate gate : explanation.relevantGates()) {
                Terminal.line("  " + Terminal.explained(gate.gate(), gate.meaning()));
            }
            if (explanation.next() != null) {
                Terminal.field("To hotpatch", explanation.next().step());
                if (!cumulativeOnly) {
                    explanation.next().steps().forEach(Show::step);
                }
            }
            explanation
                    .knownIssues()
                    .forEach(issue -> Terminal.field(
                            "Known issue",
                            RolloutText.issue(
                                    issue.kb(),
                                    issue.symptom(),
                                    issue.roles(),
                                    issue.fixedBy().stream()
                                            .map(Explanation.Update::kb)
                                            .toList())));
        }

        private static void step(Step step) {
            String place = step.command() == null || step.place() == null
                    ? ""
                    : " Run " + step.place().description() + ":";
            Terminal.line("  - " + step.text() + place);
            Terminal.text(step.command()).lines().forEach(line -> Terminal.line("      " + line));
        }

        private static String outcome(ReportedUpdate update) {
            return update.outcome().equals("PROGRESS") ? "waiting" : Terminal.word(update.outcome());
        }

        private static void updates(List<ReportedUpdate> updates) {
            Table table = new Table("FLEET TIME", "OUTCOME", "UPDATE", "DETAIL");
            for (ReportedUpdate update : updates) {
                boolean removal = update.removed() != null;
                table.add(
                        Terminal.time(update.at()),
                        removal ? "removed" : outcome(update),
                        removal ? update.removed() : update.kb(),
                        update.detail());
                update.others().forEach(kb -> table.add(Terminal.time(update.at()), "installed", kb, null));
                update.othersFailed()
                        .forEach(kb -> table.add(Terminal.time(update.at()), "failed", kb, update.errorOf(kb)));
            }
            table.printIfAny();
            AgentText.printDiagnoses(updates.stream()
                    .flatMap(update -> update.diagnoses().stream())
                    .distinct()
                    .toList());
        }
    }

    static String lastSeen(MachineRow row) {
        String contact = Terminal.word(row.contact());
        if (contact.equals("never")) {
            return "no agent yet";
        }
        String time = row.lastSeen() != null ? Terminal.time(row.lastSeen()) : "unknown";
        return contact.equals("offline") ? time + " (offline)" : time;
    }

    private static String why(MachineRow row) {
        return row.exposure() == null
                ? ""
                : Terminal.message(row.exposure().reason().words());
    }
}
