package io.hotfleet.planner.simulation;

import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.simulation.Downtime.Reason;
import io.hotfleet.domain.simulation.UpdateCycle;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.memory.VirtualTime.Turn;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Whether a simulated machine runs, and when it did not.
public final class SimulatedMachine {
    private final SimulatedSite site;
    private final int number;
    private final String name;
    private final AgentLink link;
    private final SimulatedAgent agent;
    private final List<Downtime> past = new ArrayList<>();
    private final List<Downtime> drains = new ArrayList<>(0);
    private @Nullable Downtime down;
    private @Nullable Downtime outsideCluster;
    private long bootMinute;
    private int switchedOff;
    private boolean hasFailed;
    private int slowness = UpdateCycle.USUAL_PERCENT;

    SimulatedMachine(SimulatedSite site, int number, String name) {
        this.site = site;
        this.number = number;
        this.name = name;
        this.link = new AgentLink(site, number);
        this.agent = new SimulatedAgent(site, number);
    }

    public int number() {
        return number;
    }

    public String name() {
        return name;
    }

    public SimulatedAgent agent() {
        return agent;
    }

    public AgentLink link() {
        return link;
    }

    public boolean isDown() {
        return down != null;
    }

    public List<Downtime> downtimes() {
        List<Downtime> all = new ArrayList<>(past);
        currentDowntime().ifPresent(all::add);
        Optional.ofNullable(outsideCluster).ifPresent(all::add);
        return all;
    }

    /// Work that begins from now on takes this share of its time.
    public void setSlowness(int percent) {
        slowness = percent;
    }

    /// A crash, or a restart that no command has ordered. It does nothing to a machine that is switched off.
    ///
    /// @param running the update in effect, which the agent reports afterwards
    public void restart(Reason reason, @Nullable String running) {
        if (switchedOff == 0) {
            agent.interrupt();
            link.reportRestart(reason, running);
            restartUntil(
                    reason,
                    slowed(UpdateCycle.ofRestart(site.durations.assumed())).endMinute(site.time.minute()));
        }
    }

    /// The machine stays down until each of these calls has been followed by [#switchOn].
    public void switchOff(Reason reason) {
        if (switchedOff++ == 0) {
            agent.interrupt();
            goDown(reason);
        }
    }

    /// It is up at once, but no earlier than the restart that the outage has interrupted would have ended.
    public void switchOn() {
        switchedOff--;
        boot();
    }

    public void setInCluster(boolean isMember) {
        if (isMember && outsideCluster != null) {
            past.add(ended(outsideCluster));
            outsideCluster = null;
            link.reportMembership(true);
        } else if (!isMember && outsideCluster == null) {
            outsideCluster = beginning(Reason.CLUSTER_SERVICE);
            link.reportMembership(false);
        }
        site.powerChanged(this);
    }

    /// Only a host keeps them.
    List<Downtime> drains() {
        return drains;
    }

    /// It ends with the installation, unless [#endDrain] comes first.
    void beginDrain(AgentJob job) {
        if (site.isHost(this)) {
            drains.add(FleetDowntimes.drain(Minutes.seconds(job.start()), Minutes.seconds(job.changeMinute())));
        }
    }

    void endDrain() {
        long now = Minutes.seconds(site.time.minute());
        drains.replaceAll(drain -> drain.toSeconds() > now ? ended(drain) : drain);
    }

    /// Whether it has ever gone down without warning.
    boolean hasFailed() {
        return hasFailed;
    }

    UpdateCycle slowed(UpdateCycle cycle) {
        return cycle.slowed(slowness);
    }

    Optional<Downtime> currentDowntime() {
        return Optional.ofNullable(down);
    }

    /// When the downtime ended that began in a minute; empty if the machine has not kept it.
    Optional<Long> endOfDowntime(long from, Reason reason) {
        return past.isEmpty()
                ? Optional.empty()
                : past.stream()
                        .filter(one -> one.fromSeconds() == Minutes.seconds(from) && one.reason() == reason)
                        .findFirst()
                        .map(one -> Minutes.notBefore(one.toSeconds()));
    }

    void restartUntil(Reason reason, long minute) {
        bootMinute = minute;
        site.time.at(minute, Turn.FINISH, this::boot);
        goDown(reason);
    }

    private void goDown(Reason reason) {
        if (down != null) {
            past.add(ended(down));
        }
        down = beginning(reason);
        link.update();
        site.powerChanged(this);
        site.conditions.wentDown(this, reason);
    }

    private void boot() {
        if (down == null || switchedOff > 0 || bootMinute > site.time.minute()) {
            return;
        }
        Downtime ending = down;
        site.conditions.booting(this);
        if (!ending.equals(down)) {
            return;
        }
        if (site.needsAllDowntimes(this) || ending.reason() != Reason.UPDATE) {
            past.add(ended(ending));
        }
        down = null;
        site.conditions.cameUp(this);
        link.update();
        agent.finish();
        site.powerChanged(this);
    }

    private Downtime beginning(Reason reason) {
        hasFailed |= !reason.isOrderly();
        return new Downtime(Minutes.seconds(site.time.minute()), Downtime.LASTING, reason);
    }

    private Downtime ended(Downtime open) {
        return new Downtime(open.fromSeconds(), Minutes.seconds(site.time.minute()), open.reason());
    }
}
