package io.hotfleet.rehearsal.simulation;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.inventory.FactChanges;
import io.hotfleet.node.kernel.EventQueue;
import io.hotfleet.node.kernel.History;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.rehearsal.simulation.ManagedFleet.FactChange;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/// Plays the calendar for one fleet: exchanges reports for commands until the period's releases are settled.
///
/// Time moves from barrier to barrier. Up to a barrier the exchange is repeated until no command before it is
/// open; then the history is settled, the fleet file's events of that minute take place, and their reports
/// go out with the step that raises the barrier, so that the service knows of them before it decides at that
/// minute.
final class StrategyRun {
    /// A service that keeps saying `more` without giving or taking anything is not right.
    static final int IDLE_ROUNDS_MAX = 1_000;

    /// One cause often stalls every following month.
    private static final int STALLS_MAX = 5;

    private final SimulationInput input;
    private final ManagedFleet fleet;
    private final History history;
    private final InstallLog installs;
    private final RestartWeekends weekends;
    private final CommandExecutor nodes;
    private final DotNetRun dotNet;
    private final List<FactChange> factChanges = new ArrayList<>();
    private final boolean licensed;
    private final RunProgress progress;

    private final EventQueue events;

    private final long[] backMinutes;
    private final List<Diagnostic> refusals = new ArrayList<>();

    StrategyRun(SimulationInput input, RunSpec spec, ManagedFleet fleet) {
        this.input = input;
        this.fleet = fleet;
        this.licensed = spec.progress().strategy().hotpatches();
        this.history = new History(spec.names(), input.names());
        this.installs = new InstallLog(input, spec);
        this.weekends = new RestartWeekends(input);
        this.nodes = new CommandExecutor(input, history);
        this.dotNet = new DotNetRun(input);
        this.progress = spec.progress();
        this.events = new EventQueue(Math.max(1, input.events().size()));
        this.backMinutes = new long[input.names().length];
        for (int i = 0; i < input.events().size(); i++) {
            FleetEvent event = input.events().get(i);
            events.push(event.minute(), input.index(event.machine()), i);
        }
    }

    /// Runs to the end.
    ///
    /// @return the digest of its history under each of its names
    Map<String, String> run() {
        long until = Period.minute(input.period().start());
        while (true) {
            long barrier = exchangeUntil(until);
            history.settle(until);
            apply(until);
            dotNet.offer(until, fleet);
            long next = earlier(earlier(barrier, events.nextTime()), dotNet.nextRelease(until));
            if (next < 0) {
                break;
            }
            if (next <= until) {
                throw new IllegalStateException("patch-service returned the barrier " + next + " again after " + until);
            }
            until = next;
            progress.reached(until);
        }
        if (nodes.hasReports()) {
            exchangeUntil(until);
        }
        if (progress.strategy() == Strategy.HOTPATCH) {
            fleet.stalls().stream()
                    .limit(STALLS_MAX)
                    .forEach(stall -> refusals.add(Diagnostic.of(
                            DiagnosticCode.ROLLOUT_STALLED,
                            stall.rollout(),
                            LocalDate.ofInstant(stall.since(), ZoneOffset.UTC),
                            stall.reason())));
        }
        fleet.deadlines().ifPresent(deadlines -> refusals.addAll(deadlines.warnings()));
        progress.done();
        return history.close();
    }

    /// @return the next barrier; negative where there is none
    private long exchangeUntil(long until) {
        ManagedFleet.Decided answer;
        int idle = 0;
        do {
            if (Thread.currentThread().isInterrupted()) {
                throw new CancellationException("The rehearsal was interrupted");
            }
            handOverFacts();
            List<NodeReport> reports = nodes.takeReports();
            reports.forEach(installs::note);
            reports.forEach(weekends::note);
            answer = fleet.step(until, reports);
            progress.round(reports.size());
            answer.commands().forEach(this::carryOut);
            idle = reports.isEmpty() && answer.commands().isEmpty() ? idle + 1 : 0;
            if (idle > IDLE_ROUNDS_MAX) {
                throw new IllegalStateException(
                        "patch-service requested another step without making progress " + idle + " times");
            }
        } while (answer.more() || nodes.hasReports());
        return answer.nextBarrierMinute();
    }

    /// In batches of the same size for every control plane: each batch renews entitlements once.
    private void handOverFacts() {
        for (int from = 0; from < factChanges.size(); from += ManagedFleet.CHANGES_MAX) {
            int to = Math.min(factChanges.size(), from + ManagedFleet.CHANGES_MAX);
            fleet.changeFacts(List.copyOf(factChanges.subList(from, to)));
        }
        factChanges.clear();
    }

    private void carryOut(Command command) {
        int machine = SimulationInput.indexOfNumber(command.machine());
        if (command.action() == Command.Action.INSTALL) {
            install(machine, command);
            dotNet.note(command, nodes.lastReport());
            return;
        }
        if (command.action() == Command.Action.UNINSTALL) {
            nodes.carryOut(machine, command);
            return;
        }
        String name = input.names()[machine];
        FactChanges facts = fleet.fixesAtRestart(name);
        NodeReport report = nodes.carryOut(machine, command);
        if (report.outcome().installs() && !facts.isEmpty()) {
            factChanges.add(new FactChange(name, report.at(), facts));
        }
    }

    /// No machine loads a package whose signature is broken, and what a good one holds is what is loaded. One that is
    /// away does not even fetch it.
    private void install(int machine, Command command) {
        if (command.contents() != Command.Contents.HOTPATCH || nodes.isAway(machine)) {
            nodes.carryOut(machine, command);
            return;
        }

        Optional<String> fault = fleet.packageFault(machine, command.kb());
        if (fault.isPresent()) {
            nodes.refuse(machine, command, fault.get());
        } else {
            nodes.carryOut(machine, command);
        }
    }

    private void apply(long until) {
        while (events.popBefore(until + 1)) {
            int machine = events.subject();
            long number = events.cargo();
            long minute = events.time();
            FleetEvent event = input.events().get((int) number);
            long free = freeAt(machine, event);
            long again = free > minute ? free : apply(event, machine, minute);
            if (again <= minute) {
                continue;
            }
            if (event instanceof FleetEvent.Install install
                    && again >= Period.minute(input.period().settled())) {
                refusals.add(Diagnostic.of(DiagnosticCode.EVENT_OUTSIDE_PERIOD, Minutes.instant(again))
                        .about(install.machine()));
            } else {
                events.push(again, machine, number);
            }
        }
    }

    /// An outage or a change of facts happens at its time. A machine installs when it is back and has ended its work.
    private long freeAt(int machine, FleetEvent event) {
        return switch (event) {
            case FleetEvent.Install unused -> Math.max(nodes.busyUntil(machine), backMinutes[machine]);
            case FleetEvent.Back unused -> Math.max(nodes.busyUntil(machine), backMinutes[machine]);
            default -> event.minute();
        };
    }

    /// Returns a later minute if the event has to be repeated then.
    private long apply(FleetEvent event, int machine, long minute) {
        switch (event) {
            case FleetEvent.Away away -> {
                backMinutes[machine] = away.backMinute();
                if (!nodes.isAway(machine)) {
                    nodes.away(machine, minute, away.shutdown());
                }
            }
            case FleetEvent.WitnessAway away -> fleet.witnessFails(machine, minute, away.backMinute());
            case FleetEvent.Back unused -> back(machine, minute);
            case FleetEvent.Install install -> {
                back(machine, minute);
                return install(install, machine, minute)
                        .map(FleetEvent.Away::backMinute)
                        .orElse(minute);
            }
            case FleetEvent.Change change -> {
                if (licensed) {
                    factChanges.add(new FactChange(change.machine(), minute, change.facts()));
                }
            }
        }
        return minute;
    }

    private void back(int machine, long minute) {
        if (nodes.isAway(machine)) {
            nodes.back(machine, minute);
        }
    }

    /// patch-service knows what the machine has: what it cannot install is told, and changes nothing. Another version
    /// of Windows brings its updates whatever there is.
    ///
    /// @return the outage that interrupts the installation
    private Optional<FleetEvent.Away> install(FleetEvent.Install install, int machine, long minute) {
        String kb = install.release().kb();
        Optional<Message> refusal = install.upgrade() ? Optional.empty() : fleet.refusal(install.machine(), kb);
        if (refusal.isEmpty()) {
            return nodes.install(machine, minute, install.release());
        }
        refusals.add(Diagnostic.of(DiagnosticCode.INSTALL_REFUSED, progress.strategy(), kb, refusal.get())
                .about(install.machine()));
        return Optional.empty();
    }

    /// Installs of the fleet file that could not take place, and rollouts that stalled.
    List<Diagnostic> refusals() {
        return List.copyOf(refusals);
    }

    RestartWeekends weekends() {
        return weekends;
    }

    DotNetRun dotNet() {
        return dotNet;
    }

    InstallLog installs() {
        return installs;
    }

    private static long earlier(long barrier, long event) {
        if (barrier < 0 || event < 0) {
            return Math.max(barrier, event);
        }
        return Math.min(barrier, event);
    }
}
