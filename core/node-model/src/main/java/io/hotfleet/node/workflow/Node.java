package io.hotfleet.node.workflow;

import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.domain.simulation.Downtime;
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

    public Node(NodeSettings settings, Installation installation, Vbs vbs, long atSeconds) {
        this.settings = settings;
        this.device = new Device(settings.setup(), installation, vbs, atSeconds);
        this.state = Boot.first(device, atSeconds);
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
                || restartDueSeconds() != NodeState.NEVER;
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
            if (crashSeconds == due && state instanceof Restarting down && down.dueSeconds() != NodeState.NEVER) {
                // The update is still in effect after the boot, so a restart only postpones the crash.
                crashSeconds = down.dueSeconds() + CRASH_AFTER_BOOT_SECONDS;
            } else if (crashSeconds == due) {
                crashSeconds = NodeState.NEVER;
                if (updateFaults().stream()
                                .anyMatch(fault ->
                                        fault.crashesAfter(device.running().newest()))
                        && !(state instanceof Restarting)) {
                    restart(due, Cause.STOP_ERROR, CRASH);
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
            case NodeInput.SwitchedOff(boolean orderly) -> switchOff(orderly, atSeconds);
            case NodeInput.SwitchedOn unused -> switchOn(atSeconds);
            case NodeInput.Offered offered -> offered(offered.offer(), offered.others(), atSeconds);
            case NodeInput.OthersOffered(List<String> kbs) -> {
                kbs.forEach(kb -> journal.installed(atSeconds, kb, How.OTHER, kb.equals(kbs.getFirst())));
                restart(atSeconds, Cause.CLEAN, "restart requested");
            }
            case NodeInput.Injected injected -> inject(injected.fault(), injected.value(), atSeconds);
            case NodeInput.Healed healed -> device.faults.heal(healed.fault());
            case NodeInput.RestartAsked unused -> restart(atSeconds, Cause.CLEAN, "restart requested");
            case NodeInput.RestartRefused unused -> {
                if (canStop()) {
                    boolean restarts = current() instanceof Offer.Files;
                    String why = restarts ? "the agent refused the restart" : "the agent stopped the installation";
                    journal.add(atSeconds, state.kb(), Kind.FAILED, why);
                    String running = device.running().newest();
                    to(new RolledBack(state.kb(), atSeconds, NodeState.NEVER, Failure.INTERRUPTED, running, Next.HOLD));
                }
            }
            case NodeInput.WithdrawalAsked unused -> withdraw(atSeconds);
            case NodeInput.RemovalAsked(String kb) -> remove(kb, atSeconds);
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

    private void switchOff(boolean orderly, long atSeconds) {
        if (switchedOff++ == 0) {
            crashesWhenOn = willCrash();
            crashSeconds = NodeState.NEVER;
            journal.add(atSeconds, state.kb(), Kind.RESTART, orderly ? "shut down" : "offline");
            journal.wentDown(atSeconds, orderly ? Downtime.Reason.SHUTDOWN : Downtime.Reason.OFFLINE);
            device.goDown(device.installation(), atSeconds);
            to(state.restart(atSeconds, NodeState.NEVER, NodeState.NEVER));
        }
    }

    private void switchOn(long atSeconds) {
        if (switchedOff > 0 && --switchedOff == 0) {
            crashSeconds = crashesWhenOn ? atSeconds + CRASH_AFTER_BOOT_SECONDS : NodeState.NEVER;
            crashesWhenOn = false;
            state = state.restart(state.sinceSeconds(), atSeconds, atSeconds + RETRY_SECONDS);
            advance(atSeconds);
        }
    }

    private void offered(Offer offered, List<String> further, long atSeconds) {
        boolean busy =
                switch (state) {
                    case Installing unused -> true;
                    case Failed unused -> true;
                    case Restarting unused -> true;
                    case Active unused -> false;
                    case PartlyActive unused -> false;
                    case Retiring unused -> false;
                    case RolledBack unused -> false;
                };
        if (busy) {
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
            to(new Offered(offered.kb(), atSeconds, atSeconds));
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
            case Offered now -> to(now.download(after(Step.DOWNLOAD, due)));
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
                to(now.retry(after(Step.DOWNLOAD, due)));
            }
            case Restarting now -> {
                device.boot(due);
                to(Boot.ended(now, device, enough()));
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
                    crashSeconds = crashAfter(files.kb(), due);
                    device.goDown(Installation.fresh(product, files.kb(), files.files()), due);
                    journal.wentDown(due, Downtime.Reason.UPDATE);
                    journal.installed(due, files.kb(), How.FILES, true);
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
            journal.installed(due, now.kb(), How.HOTPATCH, false);
            crashSeconds = crashAfter(now.kb(), due);
            retries = 0;
            long held = device.memory().heldUntilSeconds();
            return now.retire(Math.clamp(held, due, due + RETIRING_SECONDS_MAX));
        });
    }

    private long crashAfter(String kb, long installedSeconds) {
        return updateFaults().stream()
                .filter(fault -> fault.crashesAfter(kb))
                .mapToLong(fault -> installedSeconds + fault.delay().toSeconds())
                .min()
                .orElse(NodeState.NEVER);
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
        long up = after(Step.RESTART, atSeconds);
        device.goDown(device.installation(), atSeconds);
        to(state.restart(atSeconds, up, up + RETRY_SECONDS));
    }

    private void withdraw(long atSeconds) {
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
        restartWithout(kb, uninstalls ? before.uninstalled() : before.unregistered(), uninstalls, atSeconds);
    }

    /// The earlier files return without their hotpatch. The update that the node began with is part of its image.
    private void remove(String kb, long atSeconds) {
        if (replaced.isEmpty()
                || !installation().release().equals(kb)
                || !installation().newest().equals(kb)) {
            journal.add(
                    atSeconds, kb, Kind.WITHDRAWAL, "it is absent, permanent or built upon, so nothing was removed");
            return;
        }
        journal.add(atSeconds, kb, Kind.WITHDRAWAL, Withdrawal.UNINSTALL.name());
        restartWithout(kb, replaced.removeLast(), true, atSeconds);
    }

    private void restartWithout(String kb, Installation left, boolean restoresFiles, long atSeconds) {
        crashSeconds = NodeState.NEVER;
        journal.installed(atSeconds, kb, How.UNINSTALLED, true);
        if (restoresFiles) {
            journal.installed(atSeconds, left.release(), How.FILES, true);
        }
        long up = after(Step.RESTART, atSeconds);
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
        return atSeconds + settings.seconds(step, files, kb, device.faults.slowness());
    }
}
