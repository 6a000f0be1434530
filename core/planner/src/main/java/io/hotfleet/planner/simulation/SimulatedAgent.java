package io.hotfleet.planner.simulation;

import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.simulation.UpdateCycle;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.memory.VirtualTime.Turn;
import io.hotfleet.planner.slot.SlotGrants;
import io.hotfleet.planner.slot.StoppedWork;
import io.hotfleet.planner.state.LiveContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Carries out the commands of one simulated machine, as the Windows agent does.
///
/// 1. It returns a command that [AgentClusterCheck] refuses, whose update is superseded, or that meets a fault of its
///    own.
/// 2. It drains, and installs unless its rollout has been stopped by then. Its download takes no time. If the machine
///    goes down meanwhile, it returns the command once it is back.
/// 3. It checks again, asks the engine about related machines, and restarts.
/// 4. It reports the result when the machine is up.
///
/// `testing/contract/agent-decisions.csv` holds it, node-simulator's scenarios and the Windows agent to the same
/// decisions.
public final class SimulatedAgent {
    private final SimulatedSite site;
    private final int number;
    private final List<Runnable> queued = new ArrayList<>(0);
    private @Nullable AgentJob job;
    private boolean hasChanged;

    /// The update that is installed, but whose restart had to wait for the next window.
    private @Nullable String awaitsRestart;

    SimulatedAgent(SimulatedSite site, int number) {
        this.site = site;
        this.number = number;
    }

    public boolean isFree() {
        return job == null && !machine().isDown();
    }

    /// Takes a step once the machine is up and has ended its work.
    public void whenFree(Runnable step) {
        if (isFree()) {
            step.run();
        } else {
            queued.add(step);
        }
    }

    void receive(Command command) {
        if (command.reconnects()) {
            reconnect(command);
            return;
        }
        refusal(command)
                .ifPresentOrElse(
                        why -> site.time.at(
                                now() + 1, Turn.FINISH, () -> machine().link().send(command, why)),
                        () -> resume(command, now()));
    }

    /// Carries out a command that was begun in this minute or an earlier one.
    public void resume(Command command, long start) {
        if (command.reconnects()) {
            reconnect(command);
            return;
        }
        site.time.fleet().start(command);
        if (site.reportsEverything()) {
            machine().link().send(command, AgentAnswer.STARTED);
        }
        begin(command, UpdateWork.of(command), start);
    }

    /// Somebody installs an update on a machine that [#isFree], without a drain or any check.
    public void install(UpdateWork work) {
        begin(null, work, now());
    }

    /// Ends the work with an immediate result: a success if its restart is under way, and otherwise a failure. A
    /// rehearsal does this when an outage begins, because it has no operator to give up on a command that stays
    /// open.
    public void endAtOnce() {
        AgentJob ended = job;
        if (ended == null) {
            return;
        }
        if (hasChanged) {
            job = null;
            machine().link().sendResult(ended, now());
        } else {
            abandon(AgentAnswer.failed(null));
            machine().link().update();
        }
    }

    /// The machine is about to go down for another reason.
    void interrupt() {
        if (job != null && !hasChanged) {
            abandon(AgentAnswer.INTERRUPTED);
        }
    }

    /// The machine is up, and its work, if it has any, is done.
    void finish() {
        AgentJob done = job;
        if (done != null) {
            job = null;
            AgentLink link = machine().link();
            long end = machine()
                    .endOfDowntime(done.changeMinute(), Downtime.Reason.UPDATE)
                    .orElse(now());
            link.answer(() -> link.sendResult(done, end));
            link.update();
        }
        runQueued();
    }

    /// The script takes a minute. A machine that is down by then loses the command, and gets it again.
    private void reconnect(Command command) {
        site.time.at(now() + 1, Turn.FINISH, () -> machine().link().whenReachable(() -> {
            if (site.time.fleet().isOpen(command)) {
                site.conditions.reconnected(machine());
                machine().link().send(command, AgentAnswer.RECONNECTED);
            }
        }));
    }

    private Optional<AgentAnswer> refusal(Command command) {
        if (!isFree()) {
            return Optional.of(AgentAnswer.BUSY);
        }
        List<String> offered = Supersession.offeredInstead(site.time.fleet().model(), command, now());
        return (command.restart() ? site.clusterRefusal(machine()) : Optional.<AgentAnswer>empty())
                .or(() -> site.conditions.obstacle(machine(), command))
                .or(() -> offered.isEmpty() ? Optional.empty() : Optional.of(AgentAnswer.notOffered(offered)));
    }

    private void begin(@Nullable Command command, UpdateWork work, long start) {
        UpdateCycle whole = machine().slowed(site.durations.of(machine().name(), work));
        UpdateCycle cycle = work.kb() != null && work.kb().equals(awaitsRestart) ? whole.withoutInstallation() : whole;
        AgentJob begun = new AgentJob(command, work, cycle, start, Math.max(now() + 1, cycle.endMinute(start)));
        job = begun;
        hasChanged = false;
        if (site.reportsEverything() && begun.release().isPresent() && begun.installerMinute() > now()) {
            site.time.at(begun.installerMinute(), Turn.CHECK, () -> checkBeforeInstaller(begun));
        }
        site.time.at(begun.changeMinute(), Turn.CHECK, () -> checkAgain(begun));
        if (begun.drains()) {
            machine().beginDrain(begun);
        }
        site.conditions.began(machine(), begun);
    }

    private void checkBeforeInstaller(AgentJob checked) {
        Command command = checked.command();
        if (command != null && checked.equals(job) && isWithdrawn(command)) {
            abandon(AgentAnswer.WITHDRAWN);
            machine().link().update();
        }
    }

    private boolean isWithdrawn(Command command) {
        return !new StoppedWork(site.time.current().context())
                .withdrawn(List.of(command))
                .isEmpty();
    }

    private void checkAgain(AgentJob checked) {
        if (!checked.equals(job)) {
            return;
        }
        Optional<AgentAnswer> refusal = lastRefusal(checked).or(() -> site.conditions.lastObstacle(machine(), checked));
        if (refusal.isPresent()) {
            if (refusal.get().equals(AgentAnswer.WINDOW_ENDED)) {
                awaitsRestart = checked.work().kb();
            }
            abandon(refusal.get());
            machine().link().update();
        } else {
            site.time.at(now(), checked.work().restarts() ? Turn.RESTART : Turn.FINISH, () -> change(checked));
        }
    }

    private Optional<AgentAnswer> lastRefusal(AgentJob checked) {
        Command command = checked.command();
        if (command == null || !checked.work().restarts()) {
            return Optional.empty();
        }
        return site.reportsEverything() && isHalted()
                ? Optional.of(AgentAnswer.HALTED)
                : site.clusterRefusal(machine()).or(() -> site.engineRefusal(command));
    }

    /// Whether a block, hold or freeze would refuse the real agent the renewal of its slot.
    private boolean isHalted() {
        LiveContext in = site.time.current().context();
        return !SlotGrants.halted(in, () -> List.of(in.topology().unitNumberOf(number)))
                .isEmpty();
    }

    private void change(AgentJob changing) {
        if (!changing.equals(job)) {
            return;
        }
        hasChanged = true;
        awaitsRestart = null;
        site.conditions.changed(machine(), changing);
        if (changing.work().restarts()) {
            machine().restartUntil(Downtime.Reason.UPDATE, changing.end());
        } else {
            finish();
        }
    }

    private void abandon(AgentAnswer why) {
        AgentJob abandoned = Objects.requireNonNull(job);
        Command command = abandoned.command();
        machine().endDrain();
        site.conditions.abandoned(machine(), abandoned, why);
        job = null;
        if (command != null) {
            AgentLink link = machine().link();
            link.answer(() -> link.send(command, why));
        }
        runQueued();
    }

    private void runQueued() {
        if (!queued.isEmpty()) {
            site.time.at(now(), Turn.EVENT, () -> {
                while (isFree() && !queued.isEmpty()) {
                    queued.removeFirst().run();
                }
            });
        }
    }

    private SimulatedMachine machine() {
        return site.machine(number);
    }

    private long now() {
        return site.time.minute();
    }
}
