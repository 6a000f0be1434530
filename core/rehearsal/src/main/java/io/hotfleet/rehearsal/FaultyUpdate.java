package io.hotfleet.rehearsal;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.domain.pricing.PricePlans;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.health.Hours;
import io.hotfleet.health.Observation;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.node.signal.ActiveFault;
import io.hotfleet.node.signal.SimulatedSignals;
import io.hotfleet.planner.cluster.FleetOutages;
import io.hotfleet.planner.cluster.OutageFigures;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.memory.VirtualTime;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.simulation.AgentJob;
import io.hotfleet.planner.simulation.Conditions;
import io.hotfleet.planner.simulation.SimulatedMachine;
import io.hotfleet.planner.simulation.SimulatedSite;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.wait.WaitCode;
import io.hotfleet.rehearsal.simulation.HealthWatch;
import io.hotfleet.rehearsal.simulation.Period;
import io.hotfleet.rehearsal.simulation.PlannerInput;
import io.hotfleet.rehearsal.simulation.SimulationInput;
import io.hotfleet.rehearsal.simulation.UpdateHarm;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Rehearses one update that harms the machines that install it. Nobody intervenes and no fix appears, so the result
/// shows what the policy alone prevents. If the policy does not undo a hotpatch, a second run has an operator undo it
/// once the last machine shows the fault.
@NullMarked
public final class FaultyUpdate implements Conditions, VirtualTime.Observer {
    private static final String OPTION = "--faulty";

    /// The hours after a machine's first symptom at which the signals are judged, besides before every round.
    private static final List<Integer> VERDICT_HOURS = List.of(1, 2, 3, 4, 5, 10, 17, 25, 49, 73, 97, 121, 145);

    /// What a machine observes in an hour, given its faults.
    interface Symptoms {
        Observation observe(long seed, String machine, int hour, List<ActiveFault> faults);
    }

    private final SimulationInput input;
    private final Release faulty;
    private final InMemoryLiveFleet fleet;
    private final UpdateFault fault;
    private final Symptoms symptoms;
    private final VirtualTime time;
    private final SimulatedSite site;
    private final UpdateHarm harm;
    private final HealthWatch watch;
    private final Set<Integer> reached = new TreeSet<>();
    private final Map<Integer, Instant> onsets = new HashMap<>();
    private @Nullable String finding;
    private FaultReport.@Nullable Stop stop;
    private FaultReport.@Nullable Stop stopAfterHold;
    private @Nullable Instant undoStarted;
    private @Nullable Instant lastRemoval;
    private Instant lastInstallation = Instant.EPOCH;
    private int removals;

    private FaultyUpdate(RehearsalPlan plan, Release faulty, UpdateFault fault, Symptoms symptoms) {
        this.input = plan.input();
        this.faulty = faulty;
        this.fault = fault;
        this.symptoms = symptoms;
        Catalogue catalogue = plan.vendor().catalogue().overlaid(plan.overlay());
        this.fleet = PlannerInput.entitled(input, catalogue);
        this.time = new VirtualTime(fleet);
        this.site = new SimulatedSite(
                time, PlannerInput.durations(input.fleet(), input.seed()), SimulatedSite.Reporting.EVERYTHING, this);
        this.harm = new UpdateHarm(input, time, List.of(fault), this::struck);
        this.watch = new HealthWatch(fleet, this::signals);
        catalogue.products().stream()
                .flatMap(product -> catalogue.outOfBand(product).stream())
                .filter(release -> release.appears().isAfter(faulty.appears())
                        && !release.kb().equals(faulty.kb()))
                .forEach(later -> fleet.block(later.kb(), new Blocks.Block("the rehearsal", "it appeared later")));
    }

    /// @param fault see [UpdateFault]
    /// @throws InvalidInput if the catalogue lacks the update, or no machine would install it
    public static FaultReport rehearse(Fleet files, String fault, long seed, VendorData vendor, List<Release> overlay) {
        return rehearse(files, UpdateFault.parse(OPTION, fault), seed, vendor, overlay, SimulatedSignals::observe);
    }

    static FaultReport rehearse(
            Fleet files, UpdateFault fault, long seed, VendorData vendor, List<Release> overlay, Symptoms symptoms) {
        if (files.machines().stream()
                .noneMatch(machine -> fault.affects(machine.facts().roles()))) {
            throw new InvalidInput(OPTION, "no machine has the role " + fault.role());
        }
        String kb = fault.kb();
        Catalogue catalogue = vendor.catalogue().overlaid(overlay);
        Release faulty = catalogue.products().stream()
                .flatMap(product -> catalogue.find(product, kb).stream())
                .filter(release -> release.releaseDate() != null)
                .findFirst()
                .orElseThrow(() -> new InvalidInput(
                        OPTION,
                        "the catalogue has no release %s; check the number, or import the release".formatted(kb)));
        RehearsalPlan plan = RehearsalPlanner.prepare(
                files,
                new RehearsalParameters(new Period(faulty.month(), faulty.month()), seed, PricePlans.DEFAULT, 1, false),
                vendor,
                overlay);
        FaultyUpdate unattended = new FaultyUpdate(plan, faulty, fault, symptoms);
        unattended.run();
        if (unattended.onsets.isEmpty()) {
            throw new InvalidInput(
                    OPTION,
                    "no machine%s would install %s (%s, %s): %s"
                            .formatted(
                                    fault.role() == null ? "" : " with the role " + fault.role(),
                                    kb,
                                    faulty.product(),
                                    faulty.month(),
                                    unattended
                                            .rollouts()
                                            .filter(rollout -> rollout.state() instanceof RolloutState.Held)
                                            .map(rollout -> rollout.state().reason())
                                            .findFirst()
                                            .orElse(
                                                    "each has it already, is of another product, or gets another update in that month")));
        }
        FaultyUpdate undone = unattended;
        if (unattended.undoStarted == null && unattended.rollouts().anyMatch(unattended::canUndo)) {
            undone = new FaultyUpdate(plan, faulty, fault, symptoms);
            undone.time.changeAt(Minutes.of(unattended.lastEvent()), undone::undo);
            undone.watch.reuse(unattended.watch);
            undone.run();
        }
        return unattended.report(
                undone.undoStarted == null
                        ? null
                        : new FaultReport.Undo(
                                unattended.undoStarted != null,
                                undone.undoStarted,
                                undone.removals == undone.reached.size() ? undone.lastRemoval : null,
                                undone.removals));
    }

    private void run() {

        site.connect(
                PlannerInput.peers(input.fleet()),
                PlannerInput.hosts(input.fleet(), fleet.model().topology()));
        time.observe(this);
        // An undo may need as many maintenance windows again as the rollout did.
        time.runUntil(Minutes.of(input.period().settled().plus(Duration.ofDays(365))), site::receive);
    }

    /// Verdicts take most of a run's time, so there are none while they cannot change its result.
    @Override
    public void beforeRounds() {
        if (!onsets.isEmpty()
                && undoStarted == null
                && !fault.kind().stopsWindows()
                && (finding == null || input.fleet().policy().holdsOnFindings())) {
            rollouts()
                    .filter(rollout -> !rollout.state().halted()
                            && (finding == null || rollout.state().name() != RolloutState.Name.FINISHED))
                    .forEach(rollout -> watch.judge(rollout, now()));
        }
    }

    private Observation signals(int number, int hour) {
        SimulatedMachine machine = site.machine(number);
        return symptoms.observe(input.seed(), machine.name(), hour, harm.active(machine, hour));
    }

    @Override
    public void changed(SimulatedMachine machine, AgentJob job) {
        harm.changed(machine, job);
        if (job.removes()) {
            removals++;
            lastRemoval = Minutes.instant(job.end());
        } else if (faulty.kb().equals(job.work().kb())) {
            reached.add(machine.number());
            lastInstallation = Collections.max(List.of(lastInstallation, Minutes.instant(job.end())));
        }
    }

    @Override
    public void cameUp(SimulatedMachine machine) {
        harm.cameUp(machine);
    }

    /// By then the update has reached every machine that it will, and the fault has shown.
    private Instant lastEvent() {
        return Collections.max(List.of(
                Collections.max(onsets.values()), lastInstallation, stop == null ? lastInstallation : stop.at()));
    }

    private void struck(SimulatedMachine machine) {
        onsets.put(machine.number(), now());
        if (!fault.kind().stopsWindows()) {
            VERDICT_HOURS.forEach(hours -> wakeAt(Hours.start(Hours.of(now()) + hours)));
        }
    }

    private void wakeAt(Instant when) {
        time.changeAt(Minutes.of(when), () -> {});
    }

    @Override
    public void afterRounds() {
        // A hold that lapsed did not stop the update.
        if (rollouts().noneMatch(FaultyUpdate::isHalted)) {
            stop = null;
            stopAfterHold = null;
        }
        rollouts().forEach(this::observe);
    }

    private static boolean isHalted(Rollout rollout) {
        return rollout.state().undoes()
                || rollout.state().halted()
                || rollout.failedHealthCheck()
                || (rollout.waiting() != null && rollout.waiting().code() == WaitCode.UNHEALTHY_PEER);
    }

    private void observe(Rollout rollout) {
        rollout.findings().open().stream()
                .findFirst()
                .ifPresent(first -> finding = first.message().toString());
        if (rollout.state() instanceof RolloutState.Held
                && !rollout.findings().open().isEmpty()
                && Hours.of(now())
                        < Hours.of(lastInstallation.plus(input.fleet().policy().signalWatch())) + Hours.WEEK) {
            // The finding may lapse, and nothing else would wake a held rollout.
            wakeAt(now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(1)));
        }
        if (stop == null && isHalted(rollout)) {
            stop = stopOf(rollout);
        }
        boolean wasHeld = stop != null && stop.state() == RolloutState.Name.HELD;
        if (wasHeld
                && stopAfterHold == null
                && (rollout.state().halted() || rollout.state().undoes())) {
            stopAfterHold = stopOf(rollout);
        }
        if (undoStarted == null && rollout.state().undoes()) {
            undoStarted = now();
        }
    }

    private FaultReport.Stop stopOf(Rollout rollout) {
        return new FaultReport.Stop(
                now(), rollout.state().name(), rollout.state().reason());
    }

    private void undo() {
        rollouts().filter(this::canUndo).forEach(rollout -> fleet.steer(
                        rollout.key().id(), new Remark("an operator", null))
                .undo());
    }

    private boolean canUndo(Rollout rollout) {
        return rollout.hotpatch(fleet.context().plan()).equals(Optional.of(faulty.kb()));
    }

    private Stream<Rollout> rollouts() {
        FleetPlan plan = fleet.context().plan();
        return fleet.rollouts().stream().filter(rollout -> rollout.offer(plan)
                .filter(offer -> offer.has(faulty.kb()))
                .isPresent());
    }

    private FaultReport report(FaultReport.@Nullable Undo undo) {
        FleetOutages.Result outages = site.downtimes()
                .count(PlannerInput.layouts(input.fleet()), input.fleet().groups(), Minutes.NEVER);
        Map<String, OutageFigures> figures = outages.clusters();
        List<FaultReport.Cluster> clusters = fleet.context()
                .topology()
                .clusters()
                .map(unit -> new FaultReport.Cluster(
                        unit.name(),
                        unit.members().size(),
                        (int) unit.members().stream()
                                .filter(node -> reached.contains(node.number()))
                                .count(),
                        Objects.requireNonNull(figures.get(unit.name())).losses()))
                .toList();
        return new FaultReport(
                faulty.kb(),
                faulty.appears(),
                fault.kind(),
                fault.role(),
                fault.delay().toMinutes(),
                input.names().length,
                reached.stream()
                        .map(machine -> input.names()[SimulationInput.indexOfNumber(machine)])
                        .toList(),
                lastRing(),
                clusters,
                outages.groups().entrySet().stream()
                        .filter(group -> !group.getValue().isEmpty())
                        .map(Map.Entry::getKey)
                        .toList(),
                onsets.size(),
                Collections.min(onsets.values()),
                finding,
                stop,
                stopAfterHold,
                undo);
    }

    private String lastRing() {
        Topology topology = fleet.context().topology();
        int last = reached.stream()
                .mapToInt(machine -> topology.unitOf(machine).ring())
                .max()
                .orElseThrow();
        return fleet.context().policy().rings().get(last).name();
    }

    private Instant now() {
        return Minutes.instant(time.minute());
    }
}
