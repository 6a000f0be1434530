package io.hotfleet.node.workflow;

import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.simulation.UpdateCycle;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.node.memory.AddressSpace;
import io.hotfleet.node.memory.AddressSpace.Reach;
import io.hotfleet.node.memory.Installation;
import io.hotfleet.node.memory.cost.Overhead;
import io.hotfleet.node.workflow.Failure.Explained;
import io.hotfleet.node.workflow.Failure.Next;
import io.hotfleet.node.workflow.Journal.Cause;
import io.hotfleet.node.workflow.Journal.How;
import io.hotfleet.node.workflow.Journal.Kind;
import io.hotfleet.node.workflow.Journal.Reoffers;
import io.hotfleet.node.workflow.NodeSettings.Withdrawal;
import io.hotfleet.node.workflow.NodeState.Active;
import io.hotfleet.node.workflow.NodeState.Analysing;
import io.hotfleet.node.workflow.NodeState.Downloading;
import io.hotfleet.node.workflow.NodeState.Failed;
import io.hotfleet.node.workflow.NodeState.Hooking;
import io.hotfleet.node.workflow.NodeState.Installing;
import io.hotfleet.node.workflow.NodeState.Loading;
import io.hotfleet.node.workflow.NodeState.Offered;
import io.hotfleet.node.workflow.NodeState.PartlyActive;
import io.hotfleet.node.workflow.NodeState.Restarting;
import io.hotfleet.node.workflow.NodeState.Retiring;
import io.hotfleet.node.workflow.NodeState.RolledBack;
import io.hotfleet.node.workflow.NodeState.Timed;
import io.hotfleet.node.workflow.NodeState.Validating;
import io.hotfleet.node.workflow.NodeState.Verifying;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// One simulated machine under hotpatching: takes inputs, and moves on when a step is due.
///
/// Its state at any time follows from settings, installation and inputs; times are seconds that never go back.
/// Not thread-safe.
public final class Node {
    /// Old code that is still held after this time no longer keeps the node from being active.
    public static final long RETIRING_SECONDS_MAX = 3_600;

    public static final long RETRY_SECONDS = 3_600;

    /// The text of the journal's RESTART event for the crash that a faulty update causes.
    public static final String CRASH = "stop error";

    static final int RETRIES_MAX = 3;
    /// How long after its boot a machine crashes that was down when its faulty update was to strike.
    public static final long CRASH_AFTER_BOOT_SECONDS = 300;
    private static final int STEPS_MAX = 10_000;

    private final NodeSettings settings;
    private final Device device;
    private final Journal journal = new Journal();
    /// The files that each cumulative update has replaced, oldest first.
    private final List<Installation> replaced = new ArrayList<>();

    private NodeState state;
    private Optional<Offer> offer = Optional.empty();
    private List<String> others = List.of();
    private int retries;
    private long crashSeconds = NodeState.NEVER;
    private Reoffers reoffers = Reoffers.NONE;
    private int switchedOff;
    private boolean crashesWhenOn;
    /// Whether it has had paced work, or belongs to a scenario. Logs without either replay as they were written.
    private boolean followsAgent;
    private Optional<PacedWork> work = Optional.empty();
    private NodeState beforeWork;
    private boolean interrupted;
    private long earliestBootSeconds;

    public Node(NodeSettings settings, Installation installation, Vbs vbs, long atSeconds) {
        this.settings = settings;
        this.device = new Device(settings.setup(), installation, vbs, atSeconds);
        this.state = Boot.first(device, atSeconds);
    }

    /// From now on, its restarts take as long as those of a machine in memory.
    public void followAgent() {
        followsAgent = true;
    }

    /// Whether it went down during its last paced work, before that had changed anything.
    public boolean wasInterrupted() {
        return interrupted;
    }

    public NodeState state() {
        return state;
    }

    public AddressSpace memory() {
        return device.memory();
    }

    public Installation installation() {
        return device.installation();
    }

    /// What the machine runs: what is installed, less what its boot could not apply.
    public Installation running() {
        return device.running();
    }

    public Vbs vbs() {
        return device.vbs;
    }

    /// The faults that lie on the node, with their values.
    public Map<Fault, Integer> faults() {
        return device.faults.all();
    }

    public long entitledUntilSeconds() {
        return device.entitledUntilSeconds;
    }

    /// Whether a faulty update has yet to crash it.
    public boolean willCrash() {
        return crashSeconds != NodeState.NEVER || crashesWhenOn;
    }

    public List<UpdateFault> updateFaults() {
        return settings.faults();
    }

    public Journal journal() {
        return journal;
    }

    /// When the node next does something by itself; [NodeState#NEVER] if it waits for an input.
    public long nextDueSeconds() {
        long due = state instanceof Timed timed ? timed.dueSeconds() : NodeState.NEVER;
        return Math.min(Math.min(due, crashSeconds), device.processes.nextStartSeconds());
    }

    /// When the files that are being staged will restart the node; [NodeState#NEVER] if none are.
    public long restartDueSeconds() {
        if (work.isPresent()) {
            return state instanceof Installing && work.get().downMinutes() > 0
                    ? work.get().changeSeconds()
                    : NodeState.NEVER;
        }
        return state instanceof Loading loading && current() instanceof Offer.Files
                ? loading.dueSeconds()
                : NodeState.NEVER;
    }

    /// Whether the agent can still stop the update: until a hotpatch is loaded, or until the restart.
    public boolean canStop() {
        return state instanceof Offered
                || state instanceof Downloading
                || state instanceof Analysing
                || state instanceof Validating
                || (state instanceof Loading && current() instanceof Offer.Files);
    }

    /// Whether its last update was interrupted, and is not retried.
    public boolean wasStopped() {
        return state instanceof RolledBack back && back.failure() == Failure.INTERRUPTED && back.next() == Next.HOLD;
    }

    public void advance(long nowSeconds) {
        for (int i = 0; i < STEPS_MAX && nextDueSeconds() <= nowSeconds; i++) {
            long due = nextDueSeconds();
            for (String started : device.processes.start(device.memory(), due)) {
                journal.add(due, state.kb(), Kind.PROCESS, started + " started");
            }
            if (state instanceof Timed timed && timed.dueSeconds() == due) {
                move(timed, due);
            }
            if (crashSeconds == due && followsAgent && state instanceof Restarting) {
                crashSeconds = NodeState.NEVER;
                crashesWhenOn = true;
            } else if (crashSeconds == due
                    && state instanceof Restarting down
                    && down.dueSeconds() != NodeState.NEVER) {
                // The update is still in effect after the boot, so a restart only postpones the crash.
                crashSeconds = down.dueSeconds() + CRASH_AFTER_BOOT_SECONDS;
            } else if (crashSeconds == due) {
                crashSeconds = NodeState.NEVER;
                if (!(state instanceof Restarting)) {
                    firstCrash(device.running().newest()).ifPresent(fault -> crash(fault, due));
                }
            }
        }
        device.memory().release(nowSeconds);
    }

    public void accept(NodeInput input, long atSeconds) {
        advance(atSeconds);
        if (switchedOff > 0 && needsPower(input)) {
            return;
        }
        switch (input) {
            case NodeInput.Paced paced -> begin(paced, atSeconds);
            case NodeInput.SwitchedOff(boolean orderly) ->
                switchOff(orderly ? Downtime.Reason.SHUTDOWN : Downtime.Reason.OFFLINE, atSeconds);
            case NodeInput.SwitchedOn unused -> switchOn(atSeconds);
            case NodeInput.Offered offered -> offered(offered.offer(), offered.others(), Optional.empty(), atSeconds);
            case NodeInput.OthersOffered(List<String> kbs) -> {
                installOthers(kbs, atSeconds);
                restart(atSeconds, Cause.CLEAN, "restart requested");
            }
            case NodeInput.Injected injected -> inject(injected.fault(), injected.value(), atSeconds);
            case NodeInput.Healed healed -> device.faults.heal(healed.fault());
            case NodeInput.RestartAsked unused -> restart(atSeconds, Cause.CLEAN, "restart requested");
            case NodeInput.RestartRefused unused -> {
                if (canStop()) {
                    boolean restarts = restartDueSeconds() != NodeState.NEVER || current() instanceof Offer.Files;
                    String why = restarts ? "the agent refused the restart" : "the agent stopped the installation";
                    journal.add(atSeconds, state.kb(), Kind.FAILED, why);
                    String running = device.running().newest();
                    to(new RolledBack(state.kb(), atSeconds, NodeState.NEVER, Failure.INTERRUPTED, running, Next.HOLD));
                }
            }
            case NodeInput.WithdrawalAsked unused -> withdraw(atSeconds, afterRestart(atSeconds));
            case NodeInput.RemovalAsked(String kb) -> remove(kb, atSeconds, afterRestart(atSeconds));
            case NodeInput.ReconnectScriptRan unused -> {}
            case NodeInput.Entitled entitled -> device.entitledUntilSeconds = entitled.untilSeconds();
            case NodeInput.VbsSwitched vbs -> device.vbs = device.vbs.with(vbs.enabler(), vbs.on());
        }
    }

    private static boolean needsPower(NodeInput input) {
        return switch (input) {
            case NodeInput.Injected injected -> injected.fault().strikesAtOnce(injected.value());
            case NodeInput.OthersOffered unused -> true;
            case NodeInput.RestartAsked unused -> true;
            case NodeInput.WithdrawalAsked unused -> true;
            case NodeInput.RemovalAsked unused -> true;
            default -> false;
        };
    }

    private void begin(NodeInput.Paced paced, long atSeconds) {
        followAgent();
        PacedWork next = PacedWork.of(paced.work(), paced.cycle().slowed(device.faults.slowness()), atSeconds);
        interrupted &= isBusy();
        if (paced.work() instanceof NodeInput.Offered offered) {
            offered(offered.offer(), offered.others(), Optional.of(next), atSeconds);
        } else if (!isBusy()) {
            work = Optional.of(next);
            beforeWork = state;
            to(new Offered(state.kb(), atSeconds, next.changeSeconds()));
        }
    }

    /// The restart of paced work that installs no release of Windows.
    private void complete(PacedWork done, long atSeconds) {
        long up = done.endOf(Step.RESTART, true);
        state = beforeWork;
        switch (done.input()) {
            case NodeInput.WithdrawalAsked unused -> withdraw(atSeconds, up);
            case NodeInput.RemovalAsked(String kb) -> remove(kb, atSeconds, up);
            default -> {
                if (done.input() instanceof NodeInput.OthersOffered(List<String> kbs)) {
                    installOthers(kbs, atSeconds);
                }
                journal.add(atSeconds, state.kb(), Kind.RESTART, "restart requested");
                to(restartForUpdate(atSeconds, up));
            }
        }
    }

    private void installOthers(List<String> kbs, long atSeconds) {
        kbs.forEach(kb -> journal.installed(atSeconds, kb, How.OTHER, kb.equals(kbs.getFirst())));
    }

    private Restarting restartForUpdate(long atSeconds, long upSeconds) {
        journal.wentDown(atSeconds, Downtime.Reason.UPDATE);
        device.goDown(device.installation(), atSeconds);
        return new Restarting(state.kb(), atSeconds, upSeconds, Optional.empty());
    }

    private void crash(UpdateFault fault, long atSeconds) {
        if (fault.kind() == UpdateFault.Kind.BOOT_LOOP) {
            switchOff(Downtime.Reason.BOOT_LOOP, atSeconds);
        } else {
            restart(atSeconds, Cause.STOP_ERROR, CRASH);
        }
    }

    private void switchOff(Downtime.Reason reason, long atSeconds) {
        if (switchedOff++ == 0) {
            if (!followsAgent) {
                crashesWhenOn = willCrash();
                crashSeconds = NodeState.NEVER;
            } else if (state instanceof Restarting down) {
                earliestBootSeconds = down.dueSeconds();
            }
            interrupted |= work.isPresent() && state instanceof Installing;
            journal.add(
                    atSeconds,
                    state.kb(),
                    Kind.RESTART,
                    switch (reason) {
                        case SHUTDOWN -> "shut down";
                        case BOOT_LOOP -> "boot loop";
                        default -> "offline";
                    });
            journal.wentDown(atSeconds, reason);
            device.goDown(device.installation(), atSeconds);
            to(state.restart(atSeconds, NodeState.NEVER, NodeState.NEVER));
        }
    }

    private void switchOn(long atSeconds) {
        if (switchedOff > 0 && --switchedOff == 0) {
            state = state.restart(
                    state.sinceSeconds(), Math.max(atSeconds, earliestBootSeconds), atSeconds + RETRY_SECONDS);
            advance(atSeconds);
        }
    }

    /// Whether it ignores an offer.
    private boolean isBusy() {
        return switch (state) {
            case Installing unused -> true;
            case Failed unused -> true;
            case Restarting unused -> true;
            case Active unused -> false;
            case PartlyActive unused -> false;
            case Retiring unused -> false;
            case RolledBack unused -> false;
        };
    }

    private void offered(Offer offered, List<String> further, Optional<PacedWork> paced, long atSeconds) {
        if (isBusy()) {
            journal.add(atSeconds, offered.kb(), Kind.OFFER_IGNORED, "busy with " + state.kb());
        } else if (offered.isIn(device.running())) {
            reoffers = reoffers.again(offered.kb(), atSeconds);
            Kind kind = reoffers.isLoop() ? Kind.REOFFER_LOOP : Kind.INSTALLED_ALREADY;
            journal.add(atSeconds, offered.kb(), kind, "repeated offer " + reoffers.count());
        } else {
            boolean other =
                    offer.filter(before -> before.kb().equals(offered.kb())).isEmpty();
            retries = other ? 0 : retries;
            offer = Optional.of(offered);
            others = further;
            work = paced;
            to(new Offered(
                    offered.kb(),
                    atSeconds,
                    paced.map(PacedWork::drainedSeconds).orElse(atSeconds)));
        }
    }

    private void inject(Fault fault, int value, long atSeconds) {
        journal.add(atSeconds, state.kb(), Kind.FAULT, fault.name());
        if (!fault.strikesAtOnce(value)) {
            device.faults.put(fault, value);
        } else if (fault == Fault.POWER_LOSS) {
            restart(atSeconds, Cause.POWER_LOSS, "power lost");
        } else {
            device.processes
                    .exit(device.memory(), value, atSeconds)
                    .ifPresent(name -> journal.exited(atSeconds, state.kb(), name));
        }
    }

    private void move(Timed timed, long due) {
        if (device.faults.strikesIn(timed)) {
            restart(
                    due,
                    Cause.POWER_LOSS,
                    "power lost while " + Faults.step(timed).orElseThrow());
            return;
        }
        switch (timed) {
            case Offered unused when work.isPresent() && !work.get().installs() -> complete(work.get(), due);
            case Offered now -> to(now.download(after(Step.DOWNLOAD, due)));
            // The agent has downloaded paced work before it began.
            case Downloading now when work.isPresent() -> to(now.analyse(after(Step.ANALYSE, due)));
            case Downloading now ->
                next(now, Explained.plain(device.faults.download()), () -> now.analyse(after(Step.ANALYSE, due)));
            case Analysing now ->
                next(now, Explained.plain(device.gate(current(), due)), () -> now.validate(after(Step.VALIDATE, due)));
            case Validating now ->
                next(now, Explained.plain(device.validate(current())), () -> now.load(after(loading(), due)));
            case Loading now -> load(now);
            case Hooking now -> hook(now);
            case Verifying now -> verify(now);
            case Retiring now -> to(now.settle(device.memory().waitingForBoot()));
            case Failed now -> undone(now);
            case RolledBack now -> {
                retries++;
                work = work.map(paced -> paced.retriedAt(due));
                to(now.retry(after(Step.DOWNLOAD, due)));
            }
            case Restarting now -> {
                device.boot(due);
                crashSeconds = crashesWhenOn ? due + CRASH_AFTER_BOOT_SECONDS : crashSeconds;
                crashesWhenOn = false;
                to(Boot.ended(now, device, work.isPresent() ? Optional.of(Next.HOLD) : enough()));
            }
        }
    }

    private void load(Loading now) {
        long due = now.dueSeconds();
        switch (current()) {
            case Offer.Hotpatch hotpatch ->
                next(now, device.load(hotpatch.manifest(), due), () -> now.hook(after(Step.HOOK, due)));
            case Offer.Files files ->
                next(now, Explained.plain(device.faults.stage()), () -> {
                    String product = device.installation().product();
                    replaced.add(device.installation().uninstalled());
                    device.goDown(Installation.fresh(product, files.kb(), files.files()), due);
                    journal.wentDown(due, Downtime.Reason.UPDATE);
                    installed(files.kb(), How.FILES, true, due);
                    others.forEach(kb -> journal.installed(due, kb, How.OTHER, false));
                    return now.restart(after(Step.RESTART, due));
                });
        }
    }

    private void hook(Hooking now) {
        long due = now.dueSeconds();
        List<Reach> reached = new ArrayList<>();
        next(now, device.hook(current(), due, reached), () -> now.verify(after(Step.VERIFY, due)));
        reached.forEach(reach -> journal.add(due, now.kb(), Kind.REACH, reach.text() + "; " + Overhead.text(reach)));
    }

    private void verify(Verifying now) {
        long due = now.dueSeconds();
        Offer.Hotpatch hotpatch = (Offer.Hotpatch) current();
        next(now, device.verify(hotpatch.manifest(), due), () -> {
            boolean restarts = restartDueSeconds() != NodeState.NEVER;
            installed(now.kb(), How.HOTPATCH, restarts, due);
            retries = 0;
            if (restarts) {
                others.forEach(kb -> journal.installed(due, kb, How.OTHER, false));
                return restartForUpdate(due, after(Step.RESTART, due));
            }
            long held = device.memory().heldUntilSeconds();
            return now.retire(Math.clamp(held, due, due + RETIRING_SECONDS_MAX));
        });
    }

    private void installed(String kb, How how, boolean restarts, long atSeconds) {
        long effective = work.isPresent() ? after(Step.RESTART, atSeconds) : atSeconds;
        journal.installed(new Journal.Update(atSeconds, kb, how, restarts, effective));
        crashSeconds = firstCrash(kb)
                .map(fault -> effective + fault.delay().toSeconds())
                .orElse(NodeState.NEVER);
    }

    private Optional<UpdateFault> firstCrash(String kb) {
        return updateFaults().stream()
                .filter(fault -> fault.crashesAfter(kb))
                .min(Comparator.comparing(UpdateFault::delay));
    }

    private void next(Installing now, Optional<Explained> failure, Supplier<NodeState> otherwise) {
        if (failure.isEmpty()) {
            to(otherwise.get());
        } else {
            journal.add(now.dueSeconds(), now.kb(), Kind.FAILED, failure.get().text());
            to(now.fail(failure.get().failure(), after(Step.UNDO, now.dueSeconds())));
        }
    }

    private void undone(Failed now) {
        Next wanted = now.failure().next();
        Next next = wanted == Next.RETRY ? enough().orElse(wanted) : wanted;
        long retry = next == Next.RETRY ? now.dueSeconds() + RETRY_SECONDS : NodeState.NEVER;
        to(now.undone(device.running().newest(), next, retry));
    }

    /// What comes instead of another retry, after the last.
    private Optional<Next> enough() {
        if (retries < RETRIES_MAX) {
            return Optional.empty();
        }
        return Optional.of(current() instanceof Offer.Files ? Next.HOLD : Next.FALL_BACK);
    }

    private void restart(long atSeconds, Cause cause, String why) {
        journal.restarted(new Journal.Restart(atSeconds, device.running().newest(), cause));
        journal.add(atSeconds, state.kb(), Kind.RESTART, why);
        journal.wentDown(
                atSeconds,
                switch (cause) {
                    case CLEAN -> Downtime.Reason.REQUESTED;
                    case STOP_ERROR -> Downtime.Reason.STOP_ERROR;
                    case POWER_LOSS -> Downtime.Reason.POWER_LOSS;
                });
        long up = afterRestart(atSeconds);
        interrupted |= work.isPresent() && state instanceof Installing;
        device.goDown(device.installation(), atSeconds);
        to(state.restart(atSeconds, up, up + RETRY_SECONDS));
    }

    private void withdraw(long atSeconds, long up) {
        Installation before = device.installation();
        boolean uninstalls = settings.withdrawal() == Withdrawal.UNINSTALL;
        boolean present =
                before.registered().isPresent() || uninstalls && before.folded().isPresent();
        String kb = before.newest();
        if (!present) {
            journal.add(atSeconds, kb, Kind.WITHDRAWAL, "no hotpatch is installed, so nothing was withdrawn");
            return;
        }
        journal.add(atSeconds, kb, Kind.WITHDRAWAL, settings.withdrawal().name());
        restartWithout(kb, uninstalls ? before.uninstalled() : before.unregistered(), uninstalls, atSeconds, up);
    }

    /// The earlier files return without their hotpatch. The update that the node began with is part of its image.
    private void remove(String kb, long atSeconds, long up) {
        if (replaced.isEmpty()
                || !installation().release().equals(kb)
                || !installation().newest().equals(kb)) {
            journal.add(
                    atSeconds, kb, Kind.WITHDRAWAL, "it is absent, permanent or built upon, so nothing was removed");
            return;
        }
        journal.add(atSeconds, kb, Kind.WITHDRAWAL, Withdrawal.UNINSTALL.name());
        restartWithout(kb, replaced.removeLast(), true, atSeconds, up);
    }

    private void restartWithout(String kb, Installation left, boolean restoresFiles, long atSeconds, long up) {
        crashSeconds = NodeState.NEVER;
        journal.installed(atSeconds, kb, How.UNINSTALLED, true);
        if (restoresFiles) {
            journal.installed(atSeconds, left.release(), How.FILES, true);
        }
        journal.wentDown(atSeconds, Downtime.Reason.UPDATE);
        device.goDown(left, atSeconds);
        Next next = Failure.WITHDRAWN.next();
        RolledBack then = new RolledBack(kb, up, NodeState.NEVER, Failure.WITHDRAWN, left.release(), next);
        to(new Restarting(kb, atSeconds, up, Optional.of(then)));
    }

    private void to(NodeState next) {
        state = next;
        if (!(next instanceof Restarting)) {
            journal.cameUp(next.sinceSeconds());
        }
        journal.add(next.sinceSeconds(), next.kb(), Kind.STATE, next.getClass().getSimpleName());
        if (next instanceof RolledBack rolledBack && rolledBack.next() == Next.FALL_BACK) {
            journal.add(
                    next.sinceSeconds(),
                    next.kb(),
                    Kind.FALLS_BACK,
                    rolledBack.failure().code());
        }
    }

    private Offer current() {
        return offer.orElseThrow();
    }

    private Step loading() {
        return current() instanceof Offer.Files ? Step.STAGE : Step.LOAD;
    }

    private long after(Step step, long atSeconds) {
        String kb = offer.map(Offer::kb).orElse("");
        boolean files = offer.filter(Offer.Files.class::isInstance).isPresent();
        if (work.isPresent() && step != Step.UNDO) {
            return work.get().endOf(step, files);
        }
        return atSeconds + settings.seconds(step, files, kb, device.faults.slowness());
    }

    /// The end of a restart that is no part of paced work.
    private long afterRestart(long atSeconds) {
        UpdateCycle usual = UpdateCycle.ofRestart(settings.assumptions()).slowed(device.faults.slowness());
        return followsAgent
                ? Minutes.seconds(usual.endMinute(Minutes.notBefore(atSeconds)))
                : after(Step.RESTART, atSeconds);
    }
}
