package io.hotfleet.planner.progress;

import io.hotfleet.domain.Kb;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.OtherLedger;
import io.hotfleet.planner.rollout.Incident;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.wait.Evidence;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Adds up one unit's share of its ring's counts. The fields are those of [RolloutProgress.Ring].
@NullMarked
final class UnitTally {
    private int machines;
    private int done;
    private int failed;
    private int givenUp;
    private int notOffered;
    private int unhealthy;
    private int rolledBack;
    private int repaired;
    private int remaining;
    private int removed;
    private int accepted;
    private int stopErrors;
    private int suspected;
    private int excused;
    private int skipped;
    private int superseded;
    private int removals;
    private int tolerated;
    private int chronic;
    private int absent;
    private int decisive;
    private int malfunctions;
    private int holding;
    private int onHold;

    static RolloutProgress.Ring of(UnitProgress unit) {
        UnitTally tally = new UnitTally();
        for (Member member : unit.facts().snapshot().unit().members()) {
            if (member.product().equals(unit.rollout().key().product())) {
                tally.addStage(unit, member);
                tally.addHarm(unit, member);
            }
        }
        return tally.result(unit);
    }

    /// Its failures that count for the automatic gate, and that have happened only once.
    static int firstFailures(UnitProgress unit) {
        return (int) unit.members().stream()
                .filter(member -> unit.stage(member) == UnitProgress.Stage.FAILED)
                .filter(member -> {
                    Node.Failure failure =
                            unit.facts().snapshot().node(member.number()).failure();
                    Blame blame = new Blame(unit, member);
                    return failure != null && failure.times() == 1 && !blame.isTolerated() && !blame.isChronic();
                })
                .count();
    }

    /// The KBs with which its machines are failing or unhealthy.
    static List<String> suspects(UnitProgress unit) {
        List<String> kbs = new ArrayList<>();
        for (Member member : unit.members()) {
            UnitProgress.strongest(unit.evidence(member)).ifPresent(evidence -> kbs.add(evidence.kb()));
            UnitProgress.Stage stage = unit.stage(member);
            if (stage == UnitProgress.Stage.FAILED || stage == UnitProgress.Stage.GIVEN_UP) {
                Node node = unit.facts().snapshot().node(member.number());
                Node.Failure failure = node.failure();
                if (failure != null && failure.update() != null) {
                    kbs.add(failure.update());
                }
                unit.reader().others().wanted(node, member).stream()
                        .filter(OtherLedger.Entry::hasFailed)
                        .forEach(other -> kbs.add(other.kb()));
            }
        }
        return kbs.stream().filter(Kb::isValid).toList();
    }

    private void addStage(UnitProgress unit, Member member) {
        UnitProgress.Stage stage = unit.stage(member);
        if (stage == UnitProgress.Stage.NOT_OFFERED && (unit.rollout().key().kb() != null || !unit.covers(member))) {
            return;
        }
        machines++;
        Blame blame = new Blame(unit, member);
        switch (stage) {
            case DONE -> {
                done++;
                repaired += unit.has(member, Incident.Kind.FAILED) ? 1 : 0;
            }
            case GIVEN_UP -> {
                addFailure(blame);
                givenUp++;
                rolledBack += unit.wasRemoved(member) ? 1 : 0;
            }
            case PENDING -> {
                if (blame.isExcused()) {
                    excused++;
                } else if (blame.isAbsent()) {
                    excused++;
                    absent++;
                } else if (blame.isPassedOnHold()) {
                    onHold++;
                }
            }
            case FAILED -> addFailure(blame);
            case NOT_OFFERED -> notOffered++;
            case SKIPPED -> skipped++;
            case SUPERSEDED -> superseded++;
        }
    }

    private void addFailure(Blame blame) {
        failed++;
        if (blame.isTolerated()) {
            tolerated++;
        } else if (blame.isChronic()) {
            chronic++;
        }
    }

    private void addHarm(UnitProgress unit, Member member) {
        List<Evidence> evidence = unit.evidence(member);
        if (!evidence.isEmpty()) {
            unhealthy++;
            Blame blame = new Blame(unit, member);
            decisive += evidence.stream().anyMatch(blame::stops) ? 1 : 0;
            holding += evidence.stream().anyMatch(blame::holds) ? 1 : 0;
            switch (UnitProgress.strongest(evidence).map(Evidence::weight).orElse(null)) {
                case null -> accepted++;
                case REMOVAL -> removals++;
                case STOP_ERROR -> stopErrors++;
                case MALFUNCTION -> {
                    suspected++;
                    malfunctions++;
                }
                case WEAK -> suspected++;
            }
        }
        if (unit.hasUndoneUpdate(member)) {
            remaining++;
        } else if (unit.rollout().state().undoes()
                && (unit.has(member, Incident.Kind.UNINSTALLED) || unit.has(member, Incident.Kind.ROLLED_BACK))) {
            removed++;
        }
    }

    private RolloutProgress.Ring result(UnitProgress unit) {
        boolean open = unit.rollout().state().undoes()
                ? remaining > 0 || unit.isCommanded()
                : done + givenUp + skipped + superseded < machines || unit.owesOthers();
        int openUnits = open ? 1 : 0;
        int heldUnits = open && unit.held().isPresent() ? 1 : 0;
        return new RolloutProgress.Ring(
                unit.facts().snapshot().unit().ring(),
                machines,
                done,
                failed,
                givenUp,
                openUnits,
                heldUnits,
                notOffered,
                unhealthy,
                rolledBack,
                repaired,
                remaining,
                removed,
                accepted,
                stopErrors,
                suspected,
                excused,
                skipped,
                superseded,
                removals,
                tolerated,
                chronic,
                absent,
                decisive,
                malfunctions,
                holding,
                onHold);
    }
}
