package io.hotfleet.rehearsal.simulation;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.FactChanges;
import io.hotfleet.node.kernel.History;
import io.hotfleet.planner.ahead.DeadlineWatch;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.memory.RehearsedFleet;
import io.hotfleet.planner.memory.VirtualTime;
import io.hotfleet.planner.memory.VirtualTime.Turn;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.planner.simulation.AgentAnswer;
import io.hotfleet.planner.simulation.AgentJob;
import io.hotfleet.planner.simulation.Conditions;
import io.hotfleet.planner.simulation.Hosting;
import io.hotfleet.planner.simulation.SimulatedMachine;
import io.hotfleet.planner.simulation.SimulatedSite;
import io.hotfleet.planner.simulation.UpdateWork;
import io.hotfleet.planner.summary.FleetSummary;
import io.hotfleet.report.rehearsal.Report;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Simulates one fleet under one strategy, with the fleet file's events, until the period's releases are settled.
class StrategyRun implements Conditions, VirtualTime.Observer {
    /// One cause often stalls every following month.
    private static final int STALLS_MAX = 5;

    /// An outcome's position, counted from 1, is part of the event history and never changes.
    private static final List<Outcome> HISTORY_CODES = List.of(
            Outcome.INSTALLED, Outcome.RESTARTED, Outcome.FAILED, Outcome.OFFLINE, Outcome.ONLINE, Outcome.DEFERRED);

    private final SimulationInput input;
    private final RunSpec spec;
    private final Strategy strategy;
    private final VendorData vendor;
    private final BiFunction<String, String, Optional<String>> packageFaults;
    private final RehearsedFleet fleet;
    private final VirtualTime time;
    private final SimulatedSite site;
    private final Licences licences;
    private final Optional<DeadlineWatch> deadlines;
    private final History history;
    private final InstallLog installs;
    private final RestartWeekends weekends;
    private final DotNetRun dotNet;
    private final Map<String, FleetEvent.Install> byHand = new HashMap<>();
    private final List<Diagnostic> refusals = new ArrayList<>();
    private int newReports;

    StrategyRun(
            SimulationInput input,
            RunSpec spec,
            VendorData vendor,
            BiFunction<String, String, Optional<String>> packageFaults) {
        this.input = input;
        this.spec = spec;
        this.strategy = spec.progress().strategy();
        this.vendor = vendor;
        this.packageFaults = packageFaults;
        this.fleet = new RehearsedFleet(PlannerInput.rehearsed(input, spec, vendor.catalogue()));
        this.time = fleet.time();
        this.site = new SimulatedSite(
                time, PlannerInput.durations(input.fleet(), input.seed()), SimulatedSite.Reporting.RESULTS, this);
        this.licences =
                new Licences(input.fleet().machines(), input.period(), strategy == Strategy.HOTPATCH_AFTER_FIXES);
        this.deadlines = strategy == Strategy.HOTPATCH
                ? Optional.of(new DeadlineWatch(time.fleet(), this::dotNetReleases))
                : Optional.empty();
        this.history = new History(spec.names(), input.names());
        this.installs = new InstallLog(input, spec);
        this.weekends = new RestartWeekends(input);
        this.dotNet = new DotNetRun(input);
    }

    RunResult run() {
        for (int index = 0; index < input.names().length; index++) {
            if (!licences.fixesAtRestart(index).isEmpty()) {
                time.fleet().requireFix(SimulationInput.number(index));
            }
            if (needsEntitlement(index)) {
                time.fleet().entitle(SimulationInput.number(index), licences.entitlement(index));
            }
        }
        List<Hosting> hosts =
                PlannerInput.hosts(input.fleet(), time.fleet().model().topology());
        if (!input.events().isEmpty() || !hosts.isEmpty()) {
            site.connect(PlannerInput.peers(input.fleet()), hosts);
        }
        input.events().stream()
                .sorted(Comparator.comparingInt(event -> input.index(event.machine())))
                .forEach(this::schedule);
        dotNet.schedule(time);
        time.observe(this);
        time.runUntil(Period.minute(input.period().settled()), site::receive);
        time.runAgenda();
        spec.progress().done();
        return result();
    }

    private RunResult result() {
        FleetSummary summary = dotNet.addedTo(fleet.summary());
        if (strategy == Strategy.HOTPATCH) {
            fleet.stalls().stream()
                    .limit(STALLS_MAX)
                    .forEach(stall -> refusals.add(Diagnostic.of(
                            DiagnosticCode.ROLLOUT_STALLED,
                            stall.rollout(),
                            LocalDate.ofInstant(stall.since(), ZoneOffset.UTC),
                            stall.reason())));
        }
        deadlines.ifPresent(watch -> refusals.addAll(watch.warnings()));
        IntStream restarts = IntStream.rangeClosed(1, input.names().length)
                .map(machine -> time.fleet().node(machine).restarts());
        return new RunResult(
                summary,
                dotNet.figures(),
                strategy.hotpatches() ? licences.cost(vendor.pricePlans(), spec.plan()) : free(input.period()),
                history.close(),
                weekends,
                spec.detail() ? restarts.toArray() : null,
                List.copyOf(refusals),
                deadlines.map(DeadlineWatch::late).orElse(null),
                installs);
    }

    @Override
    public void approaching(long minute) {
        deadlines.ifPresent(watch -> watch.approaching(minute));
        history.settle(minute);
        spec.progress().reached(minute);
        spec.progress().round(newReports);
        newReports = 0;
    }

    @Override
    public void afterRounds() {
        fleet.noteStalls();
    }

    @Override
    public Optional<AgentAnswer> obstacle(SimulatedMachine machine, Command command) {
        if (command.action() != Command.Action.INSTALL || command.contents() != Command.Contents.HOTPATCH) {
            return Optional.empty();
        }
        return packageFaults
                .apply(input.machine(index(machine)).facts().product(), command.kb())
                .map(AgentAnswer::failed);
    }

    @Override
    public void finished(SimulatedMachine machine, AgentJob job, NodeReport result) {
        Command command = job.command();
        if (command != null && command.action() == Command.Action.INSTALL) {
            dotNet.note(command, result);
        } else if (command != null && command.action() == Command.Action.FIX) {
            changeFacts(index(machine), time.minute(), licences.fixesAtRestart(index(machine)));
        }
    }

    @Override
    public void began(SimulatedMachine machine, AgentJob job) {
        if (job.command() == null) {
            fleet.occupy(machine.number(), job.end());
        }
    }

    /// An installation by hand is repeated after the outage that has interrupted it.
    @Override
    public void abandoned(SimulatedMachine machine, AgentJob job, AgentAnswer why) {
        if (job.command() == null) {
            install(machine, byHand.get(machine.name()));
        }
    }

    @Override
    public void deliver(NodeReport report, VirtualTime to) {
        to.report(report);
        newReports++;
        history.add(
                to.minute(),
                SimulationInput.indexOfNumber(report.machine()),
                report.seq(),
                HISTORY_CODES.indexOf(report.outcome()) + 1);
        installs.note(report);
        weekends.note(report);
        deadlines.ifPresent(watch -> watch.reported(report));
    }

    void changeFacts(int index, long minute, FactChanges facts) {
        if (facts.isEmpty()) {
            return;
        }
        boolean hadEntitlement = needsEntitlement(index);
        licences.change(index, minute, facts);
        if (hadEntitlement || needsEntitlement(index)) {
            time.current().entitle(SimulationInput.number(index), licences.entitlement(index));
        }
    }

    /// Without hotpatches, only the fact about Extended Security Updates matters. If the strategies differed in that,
    /// the updates that a server does not get would count as saved restarts.
    private boolean needsEntitlement(int index) {
        return strategy.hotpatches() || licences.entitlement(index).extendedUpdates() != null;
    }

    private void schedule(FleetEvent event) {
        SimulatedMachine machine = site.machine(event.machine());
        long minute = event.minute();
        switch (event) {
            case FleetEvent.Away away -> {
                time.at(minute, Turn.OUTAGE, () -> {
                    machine.agent().endAtOnce();
                    machine.switchOff(away.shutdown() ? Downtime.Reason.SHUTDOWN : Downtime.Reason.OFFLINE);
                });
                time.at(away.backMinute(), Turn.RETURN, machine::switchOn);
            }
            case FleetEvent.WitnessAway away -> {
                List<Member> nodes =
                        time.fleet().model().topology().unitOf(machine.number()).members();
                site.planWitnessOutage(nodes.stream().map(Member::name).toList(), minute, away.backMinute());
                time.changeAt(minute, () -> fleet.witnessFails(machine.number(), minute, away.backMinute()));
            }
            case FleetEvent.Install install -> time.changeAt(minute, () -> install(machine, install));
            case FleetEvent.Change change ->
                time.changeAt(minute, () -> changeFacts(index(machine), minute, change.facts()));
        }
    }

    /// What the machine cannot install is a warning, and changes nothing. Another version of Windows brings its
    /// updates in any case.
    private void install(SimulatedMachine machine, FleetEvent.Install event) {
        machine.agent().whenFree(() -> {
            Release release = event.release();
            Instant now = Minutes.instant(time.minute());
            Optional<Message> refusal =
                    event.upgrade() ? Optional.empty() : fleet.refusal(machine.number(), release.kb());
            if (!now.isBefore(input.period().settled())) {
                refusals.add(
                        Diagnostic.of(DiagnosticCode.EVENT_OUTSIDE_PERIOD, now).about(machine.name()));
            } else if (refusal.isPresent()) {
                refusals.add(Diagnostic.of(DiagnosticCode.INSTALL_REFUSED, strategy, release.kb(), refusal.get())
                        .about(machine.name()));
            } else {
                byHand.put(machine.name(), event);
                machine.agent()
                        .install(UpdateWork.byHand(
                                release,
                                release.restarts(Set.copyOf(
                                        input.machine(index(machine)).facts().roles()))));
            }
        });
    }

    private Map<String, Instant> dotNetReleases(String product) {
        return input.dotNet().updates(product).stream()
                .collect(Collectors.toMap(DotNetCalendar.Update::kb, update -> Minutes.instant(update.appears())));
    }

    private static int index(SimulatedMachine machine) {
        return SimulationInput.indexOfNumber(machine.number());
    }

    /// A strategy without licences pays nothing, whatever the file says of them.
    private static Report.Cost free(Period period) {
        BigDecimal nothing = new BigDecimal("0.00");
        Map<String, BigDecimal> byMonth = new TreeMap<>();
        for (YearMonth month = period.from(); !month.isAfter(period.to()); month = month.plusMonths(1)) {
            byMonth.put(month.toString(), nothing);
        }
        return new Report.Cost("USD", nothing, nothing, byMonth, null);
    }
}
