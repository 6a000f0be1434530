package io.hotfleet.cli.live;

import io.hotfleet.api.FleetOverview;
import io.hotfleet.api.FleetView;
import io.hotfleet.api.MissingMachines;
import io.hotfleet.domain.apply.FleetPause;
import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ProblemText;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A fleet and its counts, as text.
final class FleetText {

    private static final int NAMES_MAX = 20;

    private FleetText() {}

    /// What a person has to do.
    static void printNeeds(FleetView fleet, List<FleetProblem> problems) {
        Terminal.field("Fleet", fleet.fleet() + (fleet.simulated() ? " (simulated)" : ""));
        Terminal.field("State", state(fleet));
        missingSinceRestore(fleet);
        int count = FleetProblem.entries(problems).size();
        Terminal.field("Needs you", count == 0 ? "nothing" : count + (count == 1 ? " problem" : " problems"));
        printProblems(problems);
        Terminal.line("");
    }

    static void print(FleetView fleet, FleetOverview overview) {
        Terminal.field("Fleet time", Terminal.time(overview.at()));
        Terminal.field("Strategy", Terminal.word(fleet.strategy()));
        Terminal.field("Machines", overview.machines());
        Terminal.field("Clusters", fleet.clusters());
        Terminal.field("Eligibility", eligibility(overview));
        FleetOverview.TrackCounts track = overview.track();
        Terminal.field(
                "Track",
                "%d on, %d off, %d unknown, %d none".formatted(track.on(), track.off(), track.unknown(), track.none()));
        FleetOverview.ComplianceCounts compliance = overview.compliance();
        Terminal.field(
                "Compliance",
                "%d compliant, %d missing, %d unknown"
                        .formatted(compliance.suffices(), compliance.missing(), compliance.unknown()));
        Terminal.field("Up to date", SecurityText.counts(overview.security()));
        FleetOverview.ContactCounts contact = overview.contact();
        Terminal.field(
                "Contact",
                "%d online, %d offline, %d with no agent yet"
                        .formatted(contact.online(), contact.offline(), contact.never()));
        if (!fleet.simulated()) {
            AgentText.print(overview);
        }
        Terminal.field("Failed", overview.failed());
        if (overview.unhealthy() > 0) {
            Terminal.field(
                    "Unhealthy",
                    "%d; see 'hotfleet machine list %s --unhealthy'".formatted(overview.unhealthy(), fleet.fleet()));
        }

        Table installed = new Table("PRODUCT", "INSTALLED", "MACHINES");
        overview.installed().forEach(one -> installed.add(one.product(), kb(one.kb()), one.machines()));
        installed.printIfAny();
        SecurityText.printMissing(overview.security());
        Table work = new Table("TO DO", "MACHINES", "RESTART", "LIST THEM WITH");
        for (FleetOverview.RemedyCount one : overview.remedies()) {
            String remedy = one.remedy();
            work.add(
                    Remedy.named(remedy).map(Remedy::description).orElse(remedy),
                    one.machines(),
                    restart(remedy, one.restart()),
                    "machine list %s --remedy %s".formatted(fleet.fleet(), Terminal.word(one.remedy())));
        }
        work.printIfAny();
    }

    static String eligibility(FleetOverview overview) {
        return "%d eligible, %s%s%d not eligible, %d unknown"
                .formatted(
                        overview.status().eligible(),
                        overview.baselineDue() > 0 ? overview.baselineDue() + " baseline due, " : "",
                        overview.cumulativeOnly() > 0 ? overview.cumulativeOnly() + " cumulative only, " : "",
                        overview.otherwiseBlocked() - overview.cumulativeOnly(),
                        overview.status().unknown());
    }

    private static void printProblems(List<FleetProblem> problems) {
        for (FleetProblem.Entry entry : FleetProblem.entries(problems)) {
            FleetProblem problem = entry.problem();
            Terminal.line("");
            Terminal.field("Problem", Terminal.message(problem.heading()) + ". " + Terminal.message(problem.times()));
            if (problem.machineCount() > 0) {
                Terminal.field("  Machines", Terminal.message(problem.who()));
            }
            Message cause = problem.cause().words();
            if (cause.is(ProblemText.CAUSE_GIVEN) && cause.arguments().getFirst() instanceof Message reason) {
                cause = reason;
            }
            Terminal.field("  Cause", Terminal.message(cause));
            for (FleetProblem other : entry.related()) {
                Terminal.field(
                        "  Related",
                        Terminal.explained(
                                Terminal.message(other.heading()),
                                other.machineCount() == 0 ? null : Terminal.message(other.who())));
            }
            Terminal.field("  Remedy", Terminal.message(problem.remedy().words()));
        }
    }

    private static String restart(String remedy, boolean restart) {
        if (remedy.equals(Remedy.WAIT_FOR_BASELINE.name())) {
            return "with each update";
        }
        if (restart) {
            return "yes";
        }
        return Remedy.named(remedy).filter(Remedy::isByHand).isPresent() ? "manual work" : "no";
    }

    static void resumed(FleetView fleet) {
        if (fleet.missingSinceRestore() == null) {
            Terminal.line(
                    "Fleet %s is active. Its rollouts continue within a minute; follow them with 'hotfleet rollout status %s --watch'."
                            .formatted(fleet.fleet(), fleet.fleet()));
        } else {
            Terminal.line(
                    "Fleet %s is active, but machines that have not reported since the restore still wait, and so do their clusters."
                            .formatted(fleet.fleet()));
            missingSinceRestore(fleet);
        }
    }

    /// Prints nothing unless machines have yet to report after a restore.
    static void missingSinceRestore(FleetView fleet) {
        MissingMachines missing = fleet.missingSinceRestore();
        if (missing == null) {
            return;
        }
        int count = missing.count();
        String names = missing.machines().stream().limit(NAMES_MAX).collect(Collectors.joining(", "));
        String more = count > NAMES_MAX ? " and %d more (see --json)".formatted(count - NAMES_MAX) : "";
        Terminal.field("Restore", "waiting for the state of " + names + more);
        Terminal.field(
                "To continue",
                "wait, remove them, or run 'hotfleet fleet resume %s --trust-backup'".formatted(fleet.fleet()));
    }

    static String state(FleetView fleet) {
        if (fleet.paused() == null) {
            return "active";
        }
        FleetPause pause = fleet.paused();
        return Terminal.explained(
                "paused by %s since %s".formatted(pause.by(), Terminal.time(pause.since())), pause.reason());
    }

    static String kb(@Nullable String kb) {
        return Objects.requireNonNullElse(kb, "unknown");
    }

    /// The API calls a compliant machine one whose update `suffices`.
    static String label(String value) {
        return value.equals("suffices") ? "compliant" : value;
    }
}
