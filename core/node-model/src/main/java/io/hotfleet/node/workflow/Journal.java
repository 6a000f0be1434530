package io.hotfleet.node.workflow;

import io.hotfleet.domain.simulation.Downtime;
import java.util.ArrayList;
import java.util.List;

/// What a node remembers: its timeline and its update history, the newest entries of each.
public final class Journal {
    public static final int EVENTS_MAX = 1_000;
    public static final int UPDATES_MAX = 200;

    private final List<Event> events = new ArrayList<>();
    private final List<Update> updates = new ArrayList<>();
    private final List<Restart> restarts = new ArrayList<>();
    private final List<Downtime> downtimes = new ArrayList<>();
    private final List<Exit> exits = new ArrayList<>();
    private int dropped;
    private int droppedUpdates;

    Journal() {}

    void add(long atSeconds, String kb, Kind kind, String text) {
        if (events.size() == EVENTS_MAX) {
            events.removeFirst();
            dropped++;
        }
        events.add(new Event(atSeconds, kb, kind, text));
    }

    void installed(long atSeconds, String kb, How how, boolean restarted) {
        installed(new Update(atSeconds, kb, how, restarted, atSeconds));
    }

    void installed(Update update) {
        if (updates.size() == UPDATES_MAX) {
            updates.removeFirst();
            droppedUpdates++;
        }
        updates.add(update);
    }

    void restarted(Restart restart) {
        if (restarts.size() == EVENTS_MAX) {
            restarts.removeFirst();
        }
        restarts.add(restart);
    }

    void exited(long atSeconds, String kb, String process) {
        add(atSeconds, kb, Kind.PROCESS, process + " exited");
        exits.add(new Exit(atSeconds, process));
    }

    /// The processes that have crashed, oldest first.
    public List<Exit> exits() {
        return List.copyOf(exits);
    }

    void wentDown(long atSeconds, Downtime.Reason reason) {
        cameUp(atSeconds);
        downtimes.add(new Downtime(atSeconds, NodeState.NEVER, reason));
    }

    /// Does nothing if the node is up.
    void cameUp(long atSeconds) {
        if (!downtimes.isEmpty() && downtimes.getLast().toSeconds() == NodeState.NEVER) {
            Downtime open = downtimes.removeLast();
            downtimes.add(new Downtime(open.fromSeconds(), atSeconds, open.reason()));
        }
    }

    /// All of them, oldest first. None is dropped, because the limit on a node's inputs also limits these.
    public List<Downtime> downtimes() {
        return List.copyOf(downtimes);
    }

    /// The restarts that were no part of an installation or a removal.
    public List<Restart> restarts() {
        return List.copyOf(restarts);
    }

    /// How many events are older than the oldest that is kept.
    public int dropped() {
        return dropped;
    }

    /// How many updates are older than the oldest that is kept.
    public int droppedUpdates() {
        return droppedUpdates;
    }

    public List<Event> events() {
        return List.copyOf(events);
    }

    public boolean hasOther(String kb) {
        return hasOther(kb, Long.MAX_VALUE);
    }

    public boolean hasOther(String kb, long beforeSeconds) {
        return updates.stream()
                .anyMatch(
                        update -> update.how == How.OTHER && update.kb.equals(kb) && update.atSeconds < beforeSeconds);
    }

    public List<Update> updates() {
        return List.copyOf(updates);
    }

    public record Event(long atSeconds, String kb, Kind kind, String text) {}

    public record Exit(long atSeconds, String process) {}

    /// @param effectiveSeconds from when the delay of a fault counts
    public record Update(long atSeconds, String kb, How how, boolean restarted, long effectiveSeconds) {}

    /// @param kb the update that was running when the node went down
    public record Restart(long atSeconds, String kb, Cause cause) {}

    public enum Cause {
        STOP_ERROR,
        POWER_LOSS,
        CLEAN
    }

    public enum Kind {
        STATE,
        REACH,
        FAILED,
        FALLS_BACK,
        OFFER_IGNORED,
        INSTALLED_ALREADY,
        REOFFER_LOOP,
        FAULT,
        PROCESS,
        RESTART,
        WITHDRAWAL
    }

    public enum How {
        HOTPATCH,
        FILES,
        UNINSTALLED,
        /// An update that changes nothing of what is simulated, such as one of .NET.
        OTHER
    }

    /// How often a release that is installed was offered again: an update that is installed anew at every scan is
    /// a known mistake of an update source (KB5068966), and costs history, not security.
    record Reoffers(String kb, int count, long firstSeconds) {
        static final int LOOP_OFFERS = 3;
        static final long LOOP_SECONDS = 7 * 86_400;
        static final Reoffers NONE = new Reoffers("", 0, 0);

        Reoffers again(String offered, long atSeconds) {
            boolean same = offered.equals(kb) && atSeconds - firstSeconds < LOOP_SECONDS;
            return same ? new Reoffers(kb, count + 1, firstSeconds) : new Reoffers(offered, 1, atSeconds);
        }

        boolean isLoop() {
            return count >= LOOP_OFFERS;
        }
    }
}
