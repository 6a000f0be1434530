package io.hotfleet.cli.live;

import io.hotfleet.api.Concern;
import io.hotfleet.api.RingSchedule;
import io.hotfleet.api.RolloutFailure;
import io.hotfleet.api.RolloutUpdate;
import io.hotfleet.api.RolloutView;
import io.hotfleet.api.UnitView;
import io.hotfleet.domain.catalog.KnownIssue;
import io.hotfleet.planner.rollout.RolloutDeadline;
import io.hotfleet.planner.rollout.RolloutProgress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Rollouts as text.
final class RolloutText {

    private static final int REASONS_MAX = 20;

    private RolloutText() {}

    static String waitCode(RolloutView rollout) {
        return rollout.waitingFor() == null ? "" : rollout.waitingFor().code();
    }

    static boolean isActive(RolloutView rollout) {
        return !rollout.ended();
    }

    static List<String> kbs(RolloutView rollout) {
        return rollout.updates().stream().map(update -> update.kb()).toList();
    }

    static Table table(List<RolloutView> rollouts) {
        Table table = new Table("FLEET", "ROLLOUT", "STATE", "UPDATES", "DONE", "FAILED", "WAITING FOR", "CONCERNS");
        rollouts.forEach(rollout -> table.add(
                rollout.fleet(),
                rollout.id(),
                Terminal.word(rollout.state()),
                String.join(",", kbs(rollout)),
                rollout.undo() != null
                        ? removed(rollout.undo()) + " removed"
                        : rollout.done() + "/" + rollout.machines(),
                rollout.undo() != null ? "" : rollout.failed(),
                Terminal.word(waitCode(rollout)),
                concerns(rollout).replaceFirst(", ", "")));
        return table.compact();
    }

    /// One line for a watch.
    static String line(RolloutView rollout) {
        String why = waiting(rollout).isEmpty() ? Terminal.message(rollout.why()) : waiting(rollout);
        return "%s  %s, %s%s"
                .formatted(
                        rollout.id(),
                        Terminal.word(rollout.state()),
                        progress(rollout),
                        why.isEmpty() ? "" : "; " + why);
    }

    static String progress(RolloutView rollout) {
        if (rollout.undo() != null) {
            RolloutView.UndoView undo = rollout.undo();
            return "%s removed from %s, %s remaining"
                    .formatted(Terminal.text(undo.kb()), undo.removed(), undo.remaining());
        }
        return "%s of %s done".formatted(rollout.done(), rollout.machines())
                + count(rollout.failed(), "failed")
                + concerns(rollout);
    }

    private static String concerns(RolloutView rollout) {
        return count(rollout.unhealthy(), "unhealthy")
                + (rollout.accepted() == 0 ? "" : " (%d accepted)".formatted(rollout.accepted()))
                + count(rollout.findings(), rollout.findings() == 1 ? "health finding" : "health findings")
                + count(rollout.skipped(), "skipped")
                + count(rollout.superseded(), "superseded")
                + lateness(rollout.deadline());
    }

    private static String lateness(@Nullable RolloutDeadline deadline) {
        return deadline == null
                ? ""
                : deadline.missed() ? ", deadline missed" : deadline.atRisk() ? ", deadline at risk" : "";
    }

    static String concern(Concern concern) {
        return concern.detail() + (concern.accepted() ? " (accepted)" : "");
    }

    private static String count(int machines, String what) {
        return machines == 0 ? "" : ", " + machines + " " + what;
    }

    static void print(RolloutDetails details) {
        RolloutView rollout = details.rollout();
        Terminal.field("Rollout", rollout.id());
        Terminal.field("Fleet", rollout.fleet());
        Terminal.field("State", stateAndAuthor(rollout));
        // The reason of a held rollout repeats what it waits for.
        Terminal.field("Reason", rollout.state().equals("HELD") ? "" : Terminal.message(rollout.why()));
        Terminal.field("Waiting", waiting(rollout));
        Terminal.field("Progress", progress(rollout));
        Terminal.field("Finishing", finishing(rollout));
        Terminal.field("Expedited", ExpediteCommand.describe(rollout));
        Terminal.field("Freeze", FreezeText.notice(rollout));
        RolloutDeadline deadline = rollout.deadline();
        if (deadline != null) {
            Terminal.field(
                    "Deadline",
                    Terminal.time(deadline.at())
                            + (deadline.exploitedCve() == null
                                    ? ""
                                    : ", because %s is exploited".formatted(deadline.exploitedCve())));
        }
        for (RolloutUpdate update : rollout.updates()) {
            Terminal.field(
                    "Update", "%s, %s, %s".formatted(update.kb(), Terminal.word(update.kind()), restart(update)));
            update.knownIssues().forEach(issue -> Terminal.field("Known issue", issue(issue)));
        }
        (rollout.undo() != null ? removals(rollout, details.schedule()) : rings(rollout, details.schedule()))
                .printIfAny();
        held(details.held());
        if (details.undo() != null) {
            UndoText.printKept(details.undo());
        }
        Table concerns = new Table("MACHINE", "CONCERN");
        details.concerns().forEach(one -> concerns.add(one.machine(), concern(one)));
        concerns.printIfAny();
        details.advice().sentences().forEach(Terminal::line);

        if (rollout.findings() > 0) {
            Terminal.line(
                    "'hotfleet rollout health %s %s' shows the findings.".formatted(rollout.fleet(), rollout.id()));
        }
        failures(details.failures()).printIfAny();
    }

    /// The machines that still install the update of a stopped rollout; empty if there are none.
    static String finishing(RolloutView rollout) {
        RolloutView.Finishing finishing = rollout.finishing();
        if (finishing == null) {
            return "";
        }
        String names = String.join(", ", finishing.names());
        return finishing.unnamed() == 0 ? names : "%s and %d more".formatted(names, finishing.unnamed());
    }

    static String stateAndAuthor(RolloutView rollout) {
        String state = Terminal.word(rollout.state());
        return rollout.changedBy() != null
                ? Terminal.explained("%s (by %s)".formatted(state, rollout.changedBy()), rollout.note())
                : state;
    }

    static String restart(RolloutUpdate release) {
        return switch (release.restart()) {
            case "NEVER" -> "no restart";
            case "WSUS_ROLE_ONLY" -> "restart on WSUS servers";
            default -> "restart";
        };
    }

    static String issue(KnownIssue issue) {
        return issue(issue.kb(), issue.symptom(), issue.roles(), issue.fixedBy());
    }

    static String issue(String kb, String symptom, List<String> roles, List<String> fixes) {
        return "%s: %s%s; %s"
                .formatted(
                        kb,
                        symptom,
                        roles.isEmpty() ? "" : " (role " + String.join(" or ", roles) + ")",
                        fixes.isEmpty() ? "no fix is known" : "fixed by " + String.join(" or ", fixes));
    }

    private static String waiting(RolloutView rollout) {
        RolloutView.Waiting waiting = rollout.waitingFor();
        if (waiting == null) {
            return "";
        }
        String until = Terminal.time(waiting.until());
        String label = waiting.code().equals("DEFERRED") ? "next attempt at" : "until";
        return Terminal.message(waiting.why()) + (until.isEmpty() ? "" : " (%s %s)".formatted(label, until));
    }

    /// For example `2/5`: of five machines that had the hotpatch, two no longer have it.
    private static String removed(RolloutView.UndoView counts) {
        int removed = counts.removed();
        return removed + "/" + (removed + counts.remaining());
    }

    /// The counts of installations describe the machines as they are now, so after a removal they no longer show why
    /// the rollout was undone. Its failures do.
    private static Table removals(RolloutView rollout, RingSchedule schedule) {
        Table table = new Table("RING", "NAME", "MACHINES", "REMOVED FROM", "STILL INSTALLED");
        for (RolloutProgress.Ring ring : rollout.rings()) {
            table.add(
                    ring.ring(),
                    planned(schedule, ring.ring()).name(),
                    ring.machines(),
                    ring.removed(),
                    ring.remaining());
        }
        return table;
    }

    private static RingSchedule.ScheduledRing planned(RingSchedule schedule, int ring) {
        return Objects.requireNonNullElse(
                schedule.of(ring), new RingSchedule.ScheduledRing(ring, null, null, null, null, false));
    }

    private static Table rings(RolloutView rollout, RingSchedule schedule) {
        Table table = new Table("RING", "NAME", "DONE", "FAILED", "UNHEALTHY", "FAILURE LIMIT", "OPENS");
        for (RolloutProgress.Ring ring : rollout.rings()) {
            RingSchedule.ScheduledRing plan = planned(schedule, ring.ring());
            table.add(
                    ring.ring(),
                    plan.name(),
                    ring.done() + "/" + ring.machines(),
                    ring.failed(),
                    ring.unhealthy(),
                    Objects.toString(plan.failuresMax(), "auto"),
                    Terminal.time(plan.opens()));
        }
        return table;
    }

    /// One line for each reason, because a pause or a hold gives every unit the same one.
    private static void held(List<UnitView> units) {
        Map<List<String>, List<String>> byReason = new LinkedHashMap<>();
        units.forEach(unit -> byReason.computeIfAbsent(
                        List.of(Terminal.word(unit.heldCode()), Terminal.message(unit.why())),
                        reason -> new ArrayList<>())
                .add(unit.unit()));
        Table table = new Table("HELD", "WAITING FOR", "REASON");
        byReason.entrySet().stream()
                .limit(REASONS_MAX)
                .forEach(one -> table.add(
                        Deployment.some(one.getValue()),
                        one.getKey().getFirst(),
                        one.getKey().getLast()));
        table.printIfAny();
        if (byReason.size() > REASONS_MAX) {
            Terminal.line("More units are held; --json lists all of them.");
        }
    }

    private static Table failures(List<RolloutFailure> failures) {
        Table table = new Table("MACHINE", "FLEET TIME", "UPDATE", "PROBLEM", "CAUSE");
        for (RolloutFailure failure : failures) {
            String problem =
                    switch (failure.kind()) {
                        case "FAILED" -> failure.repaired() ? "failed, since repaired" : "failed";
                        case "RESTARTED" -> "unexpected restart";
                        default -> Terminal.word(failure.kind());
                    };
            table.add(failure.machine(), Terminal.time(failure.at()), failure.kb(), problem, failure.detail());
        }
        return table;
    }
}
