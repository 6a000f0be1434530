package io.hotfleet.rehearsal.scenario;

import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.simulation.UpdateCycle;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.health.Hours;
import io.hotfleet.inventory.FactChanges;
import io.hotfleet.node.signal.FaultPeriod;
import io.hotfleet.node.workflow.Fault;
import io.hotfleet.node.workflow.Journal;
import io.hotfleet.node.workflow.NodeInput;
import io.hotfleet.node.workflow.Step;
import io.hotfleet.node.workflow.Vbs;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.memory.VirtualTime;
import io.hotfleet.planner.memory.VirtualTime.Turn;
import io.hotfleet.planner.simulation.AgentAnswer;
import io.hotfleet.planner.simulation.AgentJob;
import io.hotfleet.planner.simulation.SimulatedMachine;
import io.hotfleet.planner.simulation.UpdateWork;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// A machine of a scenario in memory: its updates, its VBS and its faults. It behaves like a node of node-simulator,
/// without the model of its memory.
final class ScenarioMachine {
    /// The other faults are those of reports, clocks, packages and hooks.
    static final Set<Fault> FAULTS = Set.of(
            Fault.POWER_LOSS,
            Fault.PROCESS_EXITS,
            Fault.VBS_LOST,
            Fault.ARC_DISCONNECTED,
            Fault.DISK_FULL,
            Fault.SLOW_NODE,
            Fault.PARTITION);

    private final SimulatedMachine machine;
    private final VirtualTime time;
    private final InstalledReleases releases;
    private final Consumer<FactChanges> licensing;
    private final Map<Fault, Integer> faults = new EnumMap<>(Fault.class);
    private final List<MachineLog.Request> requests = new ArrayList<>();
    private final Map<Instant, AgentAnswer> refusals = new HashMap<>();
    private final List<Instant> reconnections = new ArrayList<>();
    private final List<Integer> hoursWithExit = new ArrayList<>();
    private Vbs vbs;
    private String reportedVbs;
    private boolean isEntitled = true;

    ScenarioMachine(
            SimulatedMachine machine,
            Facts facts,
            VirtualTime time,
            InstalledReleases releases,
            Consumer<FactChanges> licensing) {
        this.machine = machine;
        this.time = time;
        this.releases = releases;
        this.licensing = licensing;
        boolean isOff = facts.is(Fact.VBS, "off");
        this.vbs = new Vbs(isOff ? Set.of() : Set.of(Vbs.Enabler.HVCI), !isOff && !facts.is(Fact.VBS, "configured"));
        this.reportedVbs = vbs.fact();
        if (!vbs.running()) {
            faults.put(Fault.VBS_LOST, 0);
        }
        time.at(time.minute(), Turn.RETURN, () -> machine.link().reportVbs(reportedVbs));
    }

    boolean has(Fault fault) {
        return faults.containsKey(fault);
    }

    int exitsIn(int hour) {
        return Collections.frequency(hoursWithExit, hour);
    }

    InstalledReleases releases() {
        return releases;
    }

    MachineLog log(List<FaultPeriod> harm, List<Journal.Update> updates, Instant end) {
        return MachineLog.of(
                machine.downtimes(),
                requests,
                releases.running(vbs.running() || machine.isDown()),
                harm,
                updates,
                refusals,
                reconnections,
                end);
    }

    void begin(ScenarioScript.Event event) {
        switch (event.kind()) {
            case OFFLINE -> machine.switchOff(Downtime.Reason.OFFLINE);
            case SHUTDOWN -> machine.switchOff(Downtime.Reason.SHUTDOWN);
            case RESTART -> restart(Downtime.Reason.REQUESTED);
            case FAULT -> inject(Objects.requireNonNull(event.fault()), event.value());
            case FACTS -> {
                licensing.accept(event.declaredFacts());
                follow(FactChanges.fromJson(event.facts()).values());
            }
            case INSTALL ->
                releases.installable(event.installedKb())
                        .filter(release -> machine.agent().isFree())
                        .ifPresent(release ->
                                machine.agent().install(UpdateWork.byHand(release, !release.patchesInMemory())));
            case LICENCE_ENDS -> isEntitled = false;
            case HEAL, WITNESS_OFFLINE -> {}
        }
    }

    void end(ScenarioScript.Event event) {
        if (event.fault() != null) {
            faults.remove(event.fault());
            faultChanged(event.fault());
        } else {
            machine.switchOn();
        }
    }

    Optional<AgentAnswer> obstacle(Command command) {
        return has(Fault.DISK_FULL) && command.action() == Command.Action.INSTALL
                ? Optional.of(AgentAnswer.DISK_FULL)
                : Optional.empty();
    }

    Optional<AgentAnswer> lastObstacle(AgentJob job) {
        if (job.release().isPresent() && job.work().isHotpatch()) {
            boolean canHook = vbs.running() && isEntitled && !has(Fault.ARC_DISCONNECTED);
            return canHook
                    ? Optional.empty()
                    : Optional.of(AgentAnswer.failed("the machine can no longer be hotpatched"));
        }
        return Optional.ofNullable(job.command()).flatMap(this::obstacle);
    }

    void began(AgentJob job) {
        long drained = job.cycle().drainedSeconds(job.start());
        MachineLog.Request request = new MachineLog.Request(
                Minutes.seconds(job.start()),
                drained,
                Downtime.LASTING,
                job.release().orElse(null),
                job.command() != null,
                job.drains());
        requests.add(request);
        boolean files = !job.work().isHotpatch();
        for (Step step : job.release().isPresent() ? Step.ofInstallation(files) : List.<Step>of()) {
            long end = drained + step.endWithin(Minutes.seconds(job.changeMinute()) - drained, files);
            time.at(Minutes.notBefore(end), Turn.CHECK, () -> {
                if (requests.getLast().equals(request)) {
                    losePowerIn(step);
                }
            });
        }
    }

    void abandoned(AgentAnswer why) {
        endRequest();
        if (why.outcome() == Outcome.DEFERRED && !why.equals(AgentAnswer.INTERRUPTED)) {
            refusals.put(Minutes.instant(time.minute()), why);
        }
    }

    /// Its drain and installation are over, with or without a change.
    void endRequest() {
        MachineLog.Request open = requests.removeLast();
        requests.add(new MachineLog.Request(
                open.atSeconds(),
                open.drainedSeconds(),
                Minutes.seconds(time.minute()),
                open.kb(),
                open.ordered(),
                open.drains()));
    }

    void reconnected() {
        reconnections.add(Minutes.instant(time.minute()));
    }

    void booting() {
        losePowerIn(Step.RESTART);
    }

    void cameUp() {
        releases.restarted();
        vbs = vbs.restarted(!has(Fault.VBS_LOST));
        reportVbs(false);
    }

    private void losePowerIn(Step step) {
        if (step.isNamedBy(faults.getOrDefault(Fault.POWER_LOSS, 0))) {
            faults.remove(Fault.POWER_LOSS);
            restart(Downtime.Reason.POWER_LOSS);
        }
    }

    private void restart(Downtime.Reason reason) {
        machine.restart(
                reason, releases.running(vbs.running() && !machine.isDown()).getLast());
    }

    private void inject(Fault fault, int value) {
        if (fault == Fault.POWER_LOSS && value == 0) {
            restart(Downtime.Reason.POWER_LOSS);
        } else if (fault == Fault.PROCESS_EXITS) {
            hoursWithExit.add(Hours.of(Minutes.instant(time.minute())));
        } else {
            faults.put(fault, value);
            faultChanged(fault);
        }
    }

    private void faultChanged(Fault fault) {
        machine.setSlowness(faults.getOrDefault(Fault.SLOW_NODE, UpdateCycle.USUAL_PERCENT));
        machine.link().setCutOff(has(Fault.PARTITION));
        if (fault == Fault.ARC_DISCONNECTED) {
            machine.link()
                    .whenReachable(() -> licensing.accept(
                            new FactChanges(Map.of(Fact.ARC, has(fault) ? "disconnected" : "connected"))));
        }
    }

    private void follow(Map<Fact, String> changed) {
        for (NodeInput input : NodeInput.ofFacts(changed)) {
            switch (input) {
                case NodeInput.VbsSwitched(Vbs.Enabler enabler, boolean on) -> {
                    vbs = vbs.with(enabler, on);
                    reportVbs(on);
                }
                case NodeInput.Injected(Fault fault, int value) -> inject(fault, value);
                case NodeInput.Healed(Fault fault) -> faults.remove(fault);
                case NodeInput.Entitled unused -> isEntitled = true;
                default -> throw new IllegalStateException("A change of facts cannot cause " + input);
            }
        }
    }

    private void reportVbs(boolean evenIfUnchanged) {
        machine.link().whenReachable(() -> {
            if (evenIfUnchanged || !vbs.fact().equals(reportedVbs)) {
                reportedVbs = vbs.fact();
                licensing.accept(new FactChanges(Map.of(Fact.VBS, reportedVbs)));
                machine.link().reportVbs(reportedVbs);
                if (releases.running(true).size() > 1) {
                    machine.link().reportPresent(releases.running(vbs.running()).getLast());
                }
            }
        });
    }
}
