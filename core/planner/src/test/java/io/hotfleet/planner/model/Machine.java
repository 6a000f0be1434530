package io.hotfleet.planner.model;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.topology.ClusterSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// What is really the case on one machine, whatever the engine believes. Times are minutes.
final class Machine {
    enum Agent {
        /// Takes a slot for each command.
        WINDOWS,
        /// The same, but it cannot uninstall, and reports no causes or builds.
        OLD,
        /// Reports progress instead of taking a slot.
        PROGRESS,
        /// Begins without notice, and reports OFFLINE before a restart.
        SILENT
    }

    enum Verdict {
        ELIGIBLE,
        NOT_ELIGIBLE,
        UNKNOWN
    }

    /// @param command null if another tool or a person does the work, under a slot
    /// @param update null for a plain restart
    record Work(Command command, Command.Action action, Update update, boolean restart, long ends) {
        Work endingAt(long minute) {
            return new Work(command, action, update, restart, minute);
        }
    }

    enum Sign {
        /// The first power loss or unexplained restart with an update.
        LONE_RESTART,
        REPEATED_RESTART,
        /// A stop error, a removal, or a return without the update.
        STRONG,
        /// The update was gone after the database was restored.
        FOUND_GONE,
        /// Its own check has failed for an hour.
        FAILED_CHECK,
        /// A second loss of the Cluster service, or a pilot's second return to a snapshot.
        REPEATED_MALFUNCTION;

        boolean onlyHolds() {
            return this == FAILED_CHECK || this == REPEATED_MALFUNCTION;
        }
    }

    /// A sign that an update has harmed the machine, which no operator has accepted.
    ///
    /// @param certain false if the machine may no longer have been watched, or the sign may have been accepted
    record Evidence(Update update, Sign sign, boolean certain, long at) {
        boolean strong() {
            return sign == Sign.STRONG;
        }

        Evidence doubted() {
            return new Evidence(update, sign, false, at);
        }
    }

    /// Whether its agent has reported that the update source offers it a hotpatch, which proves that it is eligible.
    boolean wasOfferedHotpatch;

    final int number;
    final String name;

    /// Null for a stand-alone machine.
    ClusterSpec cluster;

    /// The cluster that its agent names; or null.
    String claim;

    /// Whether a file has pruned the cluster that its agent names.
    boolean hasLostCluster;

    boolean outsideCluster;
    boolean vbsStopped;

    MaintenanceWindow window;
    Agent agent;
    boolean usesWsus;
    int ring = -1;
    int batch;
    Verdict verdict = Verdict.UNKNOWN;
    long entitledUntil;

    Update has;
    Update snapshot;

    /// The files that each of its cumulative updates and baselines has replaced. Others cannot be removed.
    final Map<Update, Update> replaced = new HashMap<>();

    /// The newest cumulative update or baseline that it lacks because of an undo; otherwise null.
    Update lost;

    boolean everLost;

    /// Whether it has reported that it cannot remove its update.
    boolean refusedRemoval;

    /// 0 unless it installed its update while it was in the fleet.
    long installedAt;

    boolean needsFix;
    boolean fixed;
    Work work;
    boolean holdsSlot;
    /// Whether its agent has yet to ask for the permission to start the installer.
    boolean isDownloading;

    /// The hours for which a clustered role stays offline after its next restart, until an operator accepts that.
    int roleOfflineHours;

    /// Whether it is back from its restart, but keeps its slot and withholds its result because of that role.
    boolean awaitsRole;

    boolean off;
    boolean signedOff;

    /// Whether it, or a machine that it needs, was missing.
    boolean waitedInLastRound;

    boolean commandedInLastRound;
    boolean defers;
    boolean reportOnly;
    boolean unbootable;
    /// Whether it has left a command unanswered since its last update.
    boolean ignoredCommand;

    /// Whether a round has certainly found it overdue from its installation.
    boolean overdue;

    long lostPowerAt;
    int failuresAhead;
    int failedRemovals;

    /// Whether an other update has ever failed on it.
    boolean failedOther;

    int clockBehind;
    boolean aboutToCrash;

    /// 0 if never.
    long lastSeen;

    /// When a round learned of its last deferral; NEVER until one has.
    long lastDeferral;

    long lastSuccess;
    int seq;
    int seqInLastRound;
    NodeReport lastReport;

    final List<Evidence> evidence = new ArrayList<>();
    final Set<Update> removedByHand = new HashSet<>();

    /// The updates that were gone after the database was restored. They count as removed by hand.
    final Set<Update> foundGone = new HashSet<>();

    final Set<Update> failed = new HashSet<>();
    final Set<Update> restartedWith = new HashSet<>();

    /// When it first installed each update that it has ever had; 0 if the fleet has not seen that.
    final Map<Update, Long> had = new HashMap<>();

    /// The update of its last attempt, if that has failed and nothing has happened since; otherwise null.
    Update failing;

    /// Whether the attempt before had failed in the same way.
    boolean failedRetry;

    /// Ids of rollouts.
    final Set<String> skipped = new HashSet<>();

    final Set<String> accepted = new HashSet<>();

    /// The rollouts in which its failures may have been accepted.
    final Set<String> tolerated = new HashSet<>();

    /// When an operator last tried to skip it in each rollout.
    final Map<String, Long> skippedAt = new HashMap<>();

    /// Whether an operator may have decided that no ring waits for it.
    final Excuse waived = new Excuse();

    /// Whether it, or a machine that it depends on, has trouble of its own.
    final Excuse troubled = new Excuse();
    /// Whether an operator's hold has kept an update from its unit.
    final Excuse held = new Excuse();

    /// Whether anything has happened to it that can excuse it from trying an update before later rings get it.
    final Excuse irregular = new Excuse();
    /// Whether it could not take a hotpatch.
    final Excuse ineligible = new Excuse();
    /// Whether its update source has offered a later update than its command's.
    final Excuse superseded = new Excuse();

    /// When it last joined the fleet or had its ring changed; 0 if it never has.
    long placedAt;

    Machine(int number, String name, ClusterSpec cluster) {
        this.number = number;
        this.name = name;
        this.cluster = cluster;
    }

    String unit() {
        return cluster == null ? name : cluster.name();
    }

    /// A ring that is complete does not wait for a machine that joins it, but that of the next
    /// update does.
    boolean isIrregular(Update update) {
        return irregular.covers(update) || placedAt >= update.appears;
    }

    /// It has carried out a command to install, so the next rollout waits for it again.
    void succeeded(long minute) {
        lastSuccess = minute;
        ignoredCommand = false;
        List.of(waived, troubled, held, irregular, superseded).forEach(excuse -> excuse.end(minute));
    }

    /// Some machines have the agent of 0.7.0, which states none.
    boolean statesSteps() {
        return agent == Agent.WINDOWS && number % 3 != 0;
    }

    boolean isRestarting() {
        return work != null && work.restart();
    }

    boolean isInstalling(Predicate<Update> which) {
        return work != null && work.action() == Command.Action.INSTALL && which.test(work.update());
    }

    boolean isUp() {
        return !off && (awaitsRole || isDownloading || !isRestarting());
    }

    boolean isIdle() {
        return !off && work == null;
    }

    boolean lacks(Update update) {
        return runs(update) && has.appears < update.appears;
    }

    boolean runs(Update update) {
        return has.product.equals(update.product);
    }

    boolean doubtsHotpatch() {
        return vbsStopped && has.isHotpatch();
    }

    Update certainUpdate() {
        return doubtsHotpatch() ? has.baseline : has;
    }

    boolean isHealthy() {
        return !off && !defers && !reportOnly;
    }

    boolean sharesRoleWith(Machine other) {
        return ChosenRings.roles(name).equals(ChosenRings.roles(other.name));
    }

    /// Whether it had that update, its counterpart or a later one by then.
    boolean hadBy(Update update, long minute) {
        return had.entrySet().stream()
                .anyMatch(one -> one.getKey().appears >= update.appears && one.getValue() <= minute);
    }

    boolean isOnTrackFor(Update update) {
        return !has.isCumulative() && has.baseline.equals(update.baseline);
    }

    boolean canInstall(Update update) {
        return lacks(update) && (!update.isHotpatch() || isOnTrackFor(update));
    }

    boolean is(Verdict expected, long minute) {
        return vbsStopped ? expected == Verdict.NOT_ELIGIBLE : verdict == expected && entitledUntil > minute;
    }

    /// Whoever puts a removed update back has revoked the removal.
    void moveTo(Update update) {
        refusedRemoval &= update.equals(has);
        lost = lost != null && lost.appears > update.appears ? lost : null;
        has = update;
        failing = null;
        had.putIfAbsent(update, 0L);
        if (removedByHand.remove(update)) {
            doubt(update::equals);
        }
    }

    /// The evidence against the update no longer has to hold anything back, but still may.
    void doubt(Predicate<Update> which) {
        evidence.replaceAll(one -> which.test(one.update()) ? one.doubted() : one);
    }

    @Override
    public String toString() {
        return name;
    }
}
