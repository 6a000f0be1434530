package io.hotfleet.planner.progress;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.ring.Clearance;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.rollout.Incident;
import io.hotfleet.planner.selection.ExtendedSupport;
import io.hotfleet.planner.state.LiveView;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Evidence;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Distinguishes one machine's own trouble from a fault of a rollout's update.
@NullMarked
record Blame(UnitProgress unit, Member member) {
    /// A shorter soak says too little about stop errors to dismiss one.
    private static final long PROOF_MINUTES = Duration.ofDays(1).toMinutes();

    /// Whether its failure does not count. An acceptance lasts until the machine recovers.
    boolean isTolerated() {
        return unit.isMarked(member, Mark.Ruling.TOLERATED)
                || unit.cameBackWithout(member)
                || marks().stillHas(Mark.Ruling.TOLERATED);
    }

    /// Whether an operator has decided that its ring does not wait for it, by name or by passing a freeze. Nor does
    /// a ring wait for a host that may not restart, or for a machine that shows nothing of its updates.
    boolean isExcused() {
        return unit.isMarked(member, Mark.Ruling.EXCUSED)
                || unit.isSpared(member)
                || isHeldHost()
                || isUnobserved()
                || mayLackLicence()
                || (marks().stillHas(Mark.Ruling.EXCUSED) && isTroubled());
    }

    /// Whether its source has not offered an update that needs Extended Security Updates, which it may not have.
    boolean mayLackLicence() {
        Mark.Deferrals series = marks().deferrals();
        return series != null
                && series.code() == ReportMeaning.ReportCode.NOT_OFFERED
                && unit.offer() != null
                && ExtendedSupport.isNeededFor(unit.offer())
                && ExtendedSupport.of(
                                unit.facts().snapshot().node(member.number()),
                                unit.reader().in().model().entitlements(),
                                unit.reader().minute())
                        == ExtendedSupport.UNKNOWN;
    }

    /// Whether it has missed a window of this rollout, or an earlier one through trouble that lasts.
    boolean isAbsent() {
        Mark.Event missed = marks().first(Mark.Kind.MISSED_WINDOW);
        return missed != null && (missed.at() >= unit.rollout().appeared() || isTroubled());
    }

    /// Whether it has installed nothing since it failed an earlier update, which others of its roles have soaked.
    boolean isChronic() {
        UnitReader reader = unit.reader();
        return unit.facts().incidents().getOrDefault(member.number(), List.of()).stream()
                .filter(failed -> failed.kind() == Incident.Kind.FAILED && failed.at() > marks().installedAt())
                .anyMatch(failed -> reader.plan()
                        .offerOf(member.product(), failed.kb())
                        .filter(offer -> offer.appears() < unit.rollout().appeared())
                        .flatMap(reader.gates()::of)
                        .map(earlier -> earlier.clearance().soaked().keySet())
                        .filter(soaked -> soaked.contains(failed.kb()) && soaked.containsAll(member.roles()))
                        .isPresent());
    }

    /// Whether only a hold that lets rings continue delays it, or has cost it a window of this rollout.
    boolean isPassedOnHold() {
        Mark.Event ended = marks().first(Mark.Kind.WINDOW_HELD);
        boolean isDelayed = marks().has(Mark.Kind.ON_HOLD)
                || (ended != null && ended.at() >= unit.rollout().appeared());
        return isDelayed
                && !isAhead()
                && !unit.reader()
                        .in()
                        .policy()
                        .isPilotRing(unit.facts().snapshot().unit().ring());
    }

    boolean stops(Evidence evidence) {
        return evidence.weight() != Evidence.Weight.MALFUNCTION && isDecisive(evidence);
    }

    boolean holds(Evidence evidence) {
        return evidence.holdsAlone() || (evidence.weight() == Evidence.Weight.MALFUNCTION && isDecisive(evidence));
    }

    /// Whether the evidence exceeds the limits by itself: the machine goes before the broad ring, or no other like it
    /// had soaked.
    private boolean isDecisive(Evidence evidence) {
        Clearance clearance = unit.rollout().clearance();
        return !evidence.accepted()
                && evidence.weight() != Evidence.Weight.WEAK
                && (unit.facts().snapshot().unit().ring()
                                < unit.reader().in().policy().productionRing()
                        || isAhead()
                        || Stream.concat(member.roles().stream(), Stream.of(evidence.kb()))
                                .anyMatch(trait -> evidence.mark().at()
                                        < clearance.soaked().getOrDefault(trait, Minutes.NEVER)
                                                + Math.max(
                                                        PROOF_MINUTES,
                                                        unit.reader().pilotSoak(unit.rollout()))));
    }

    /// A machine that follows another product's later ring in an order is none, because that ring would wait for it.
    boolean isPilot() {
        boolean isInPilotRing = unit.reader()
                .in()
                .policy()
                .isPilotRing(unit.facts().snapshot().unit().ring());
        return isInPilotRing && goesWithPilots(member, new HashSet<>());
    }

    private boolean goesWithPilots(Member machine, Set<Integer> visited) {
        LiveView in = unit.reader().in();
        Topology topology = in.topology();
        return in.policy().isPilotRing(topology.ring(topology.unitNumberOf(machine.number())))
                && topology.dependencies().firsts(machine.number()).stream()
                        .flatMap(List::stream)
                        .filter(visited::add)
                        .flatMap(first -> topology.unit(first).members().stream())
                        .allMatch(first -> goesWithPilots(first, visited));
    }

    boolean isAhead() {
        return unit.rollout().clearance().ahead().contains(member.number());
    }

    boolean isTroubled() {
        Obstacle held = unit.facts().held();
        return marks().troubledSince() < Minutes.NEVER
                || (held != null && held.code().isOwnTrouble() && held.code() != WaitCode.PILOT_MISSING);
    }

    /// Whether it is going to take far longer than the rest of its batch, although nothing holds it now.
    boolean lags() {
        Mark.Deferrals series = marks().deferrals();
        return marks().isReportOnly()
                || (series != null && series.times() > 1)
                || awaitsWindowAlone()
                || isPassedOnHold();
    }

    /// An expedited hotpatch ignores the windows, but the same month's cumulative update does not.
    private boolean awaitsWindowAlone() {
        Expedite expedite = unit.rollout().rings().expedite();
        UnitSnapshot own = unit.facts().snapshot();
        Offer offer = unit.offer();
        long minute = unit.reader().minute();
        return expedite != null
                && expedite.restartsUntil() <= minute
                && offer != null
                && offer.hotpatch() != null
                && own.state().open() == null
                && own.unit().window() != null
                && own.unit().window().at(minute).start() > minute
                && unit.reader()
                        .towards(offer, own.node(member.number()), member)
                        .filter(step -> step.update().restart())
                        .isPresent();
    }

    /// Another installer's slot permits a restart, so with one, such a host does not get its hotpatch either.
    private boolean isHeldHost() {
        LiveView in = unit.reader().in();
        return in.topology().dependencies().hosts().isHeld(member.number())
                && (in.policy().installer() == Policy.Installer.EXTERNAL || unit.needsRestart(member));
    }

    /// Whether another tool installs, and the machine has never reported. Rings that the policy states still wait.
    private boolean isUnobserved() {
        Policy policy = unit.reader().in().policy();
        return policy.installer() == Policy.Installer.EXTERNAL
                && policy.hasDefaultRings()
                && unit.facts().snapshot().node(member.number()).seq() == 0;
    }

    private Marks marks() {
        return unit.facts().snapshot().node(member.number()).marks();
    }
}
