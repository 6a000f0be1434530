package io.hotfleet.rehearsal.simulation;

import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.health.Hours;
import io.hotfleet.node.signal.ActiveFault;
import io.hotfleet.node.signal.FaultPeriod;
import io.hotfleet.node.workflow.Journal;
import io.hotfleet.node.workflow.Node;
import io.hotfleet.planner.memory.VirtualTime;
import io.hotfleet.planner.memory.VirtualTime.Turn;
import io.hotfleet.planner.simulation.AgentJob;
import io.hotfleet.planner.simulation.SimulatedMachine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// What faulty updates do to the machines of a simulation in memory.
@NullMarked
public final class UpdateHarm {
    private final SimulationInput input;
    private final VirtualTime time;
    private final List<UpdateFault> faults;
    private final Consumer<SimulatedMachine> onsets;
    private final Map<Integer, List<Journal.Update>> histories = new HashMap<>();
    private final Map<Integer, Runnable> afterBoot = new HashMap<>();

    /// @param onsets is given each machine when a fault strikes it
    public UpdateHarm(
            SimulationInput input, VirtualTime time, List<UpdateFault> faults, Consumer<SimulatedMachine> onsets) {
        this.input = input;
        this.time = time;
        this.faults = faults;
        this.onsets = onsets;
    }

    /// See [Conditions#changed].
    public void changed(SimulatedMachine machine, AgentJob job) {
        String kb = job.work().kb();
        if (kb == null || (job.release().isEmpty() && !job.removes())) {
            return;
        }
        Journal.How installed = job.work().isHotpatch() ? Journal.How.HOTPATCH : Journal.How.FILES;
        Journal.Update update = new Journal.Update(
                Minutes.seconds(time.minute()),
                kb,
                job.removes() ? Journal.How.UNINSTALLED : installed,
                job.work().restarts(),
                Minutes.seconds(job.end()));
        history(machine).add(update);
        machine.setInCluster(true);
        // Of the faults that stop Windows, only the first strikes.
        boolean isStopped = false;
        for (UpdateFault fault : faultsOf(machine)) {
            if (!job.removes()
                    && fault.kb().equals(kb)
                    && !(isStopped && fault.kind().stopsWindows())) {
                isStopped |= fault.kind().stopsWindows();
                time.at(job.end() + fault.delay().toMinutes(), Turn.HARM, () -> strike(machine, update, fault.kind()));
            }
        }
    }

    /// See [Conditions#cameUp].
    public void cameUp(SimulatedMachine machine) {
        Runnable postponed = afterBoot.remove(machine.number());
        if (postponed != null) {
            time.at(time.minute() + Minutes.notBefore(Node.CRASH_AFTER_BOOT_SECONDS), Turn.HARM, postponed);
        }
    }

    /// The releases of Windows that the machine has installed or removed, oldest first.
    public List<Journal.Update> updates(SimulatedMachine machine) {
        return List.copyOf(history(machine));
    }

    public List<FaultPeriod> periods(SimulatedMachine machine) {
        return FaultPeriod.of(faultsOf(machine), history(machine));
    }

    /// The machine's faults at the end of an hour.
    public List<ActiveFault> active(SimulatedMachine machine, int hour) {
        long end = Hours.start(hour + 1).getEpochSecond();
        List<Journal.Update> history = history(machine);
        return history.isEmpty() || history.getFirst().atSeconds() > end
                ? List.of()
                : ActiveFault.of(periods(machine), machine.downtimes(), end);
    }

    private void strike(SimulatedMachine machine, Journal.Update update, UpdateFault.Kind kind) {
        if (!history(machine).getLast().equals(update)) {
            return;
        }
        if (kind.stopsWindows() && machine.isDown()) {
            afterBoot.put(machine.number(), () -> strike(machine, update, kind));
            return;
        }
        onsets.accept(machine);
        switch (kind) {
            case STOP_ERROR -> machine.restart(Downtime.Reason.STOP_ERROR, update.kb());
            case BOOT_LOOP -> machine.switchOff(Downtime.Reason.BOOT_LOOP);
            case CLUSTER_SERVICE -> machine.setInCluster(false);
            default -> {}
        }
    }

    private List<Journal.Update> history(SimulatedMachine machine) {
        return histories.computeIfAbsent(machine.number(), absent -> new ArrayList<>());
    }

    private List<UpdateFault> faultsOf(SimulatedMachine machine) {
        List<String> roles = input.machine(SimulationInput.indexOfNumber(machine.number()))
                .facts()
                .roles();
        return faults.stream()
                .filter(fault -> fault.affects(roles))
                .sorted(Comparator.comparing(UpdateFault::delay))
                .toList();
    }
}
