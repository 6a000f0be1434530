package io.hotfleet.planner.cluster;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Outage.Kind;
import io.hotfleet.planner.cluster.Outage.Part;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.ReportMeaning.ReportCode;
import io.hotfleet.planner.machine.RestartCause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/// A cluster's recent outages, and the count of all earlier ones.
///
/// The figures are computed when they are read, so the order in which reports arrive changes nothing. That holds for
/// [#KEPT_MINUTES], and for the last [#OUTAGES_MAX] / 2 outages and returns. An outage that is reported even later is
/// judged alone.
///
/// patch-service stores this record and those in it as JSON, so their components keep their names.
@NullMarked
public record OutageLog(OutageCount earlier, List<Outage> recent) {
    /// As long as an agent retries a report.
    public static final long KEPT_MINUTES = Duration.ofDays(35).toMinutes();

    static final int OUTAGES_MAX = 512;

    /// Silence that is noticed this soon after a restart belongs to it: Windows runs, but its services do not yet.
    private static final long STARTUP_MINUTES = 10;

    static OutageLog of(ClusterLayout layout) {
        boolean disk = layout.witness() == ClusterLayout.Witness.DISK;
        return new OutageLog(OutageCount.of(layout.nodes(), disk, layout.resyncMinutes(), layout.quorum()), List.of());
    }

    public OutageFigures figures() {
        return earlier.through(Minutes.NEVER, bridged()).figures();
    }

    public Quorum votesAt(long minute) {
        return earlier.through(minute, bridged()).votes();
    }

    /// Whether the node's Cluster service has stopped.
    public boolean isOutside(String node) {
        return recent.stream().anyMatch(one -> one.keepsOutside(node));
    }

    /// Whether a node has reported that the witness itself is not online, whatever the state of its server.
    public boolean hasFailedWitness() {
        return recent.stream().anyMatch(one -> one.part() == Part.WITNESS && one.lasts());
    }

    public boolean hasWitnessDown() {
        return recent.stream().anyMatch(one -> one.part() != Part.MACHINE && one.lasts());
    }

    /// Enters what a report says about a node or the witness's host.
    ///
    /// @param issued the minute of the command that the report answers; 0 if there is none or it is unknown
    /// @param mayRestart whether the machine has a restart command or a slot
    public OutageLog reported(Part part, String name, NodeReport report, long issued, boolean mayRestart) {
        long at = report.at();
        boolean orderly = report.cause() == RestartCause.CLEAN || (mayRestart && !report.isCrash());
        Kind absence = orderly ? Kind.SHUTDOWN : Kind.OFFLINE;
        if (report.outcome() == NodeReport.Outcome.OFFLINE) {
            return began(part, name, absence, at);
        }
        if (report.outcome() == NodeReport.Outcome.ONLINE) {
            return ended(part, name, at).returned(part, name, at);
        }
        if (report.is(ReportCode.OVERTAKEN_OFFLINE)) {
            long latest = at + Duration.ofSeconds(report.downSeconds()).toMinutes();
            return plus(until(new Outage(part, name, absence, at, at), Math.min(nextReturn(part, name, at), latest)));
        }
        if (report.is(ReportCode.OVERTAKEN_ONLINE)) {
            return returned(part, name, at);
        }
        // Any node can report the witness, so these reports have no order but their times.
        if (part == Part.MACHINE && report.is(ReportCode.WITNESS_OFFLINE)) {
            return began(new Outage(Part.WITNESS, "", Kind.OFFLINE, at, nextReturn(Part.WITNESS, "", at + 1)));
        }
        if (part == Part.MACHINE && report.is(ReportCode.WITNESS_ONLINE)) {
            return returned(Part.WITNESS, "", at);
        }
        if (part == Part.MACHINE && ReportMeaning.OUTSIDE_CLUSTER.equals(report.state())) {
            return began(part, name, Kind.OUTSIDE_CLUSTER, at);
        }
        if (part == Part.MACHINE && ReportMeaning.isInCluster(report.state()) && isOutside(name)) {
            return ending(one -> one.keepsOutside(name), at);
        }
        if (report.downMinutes() == 0) {
            return this;
        }
        if (part == Part.MACHINE && earlier.nodes().size() == 1) {
            // The only node restarts like a stand-alone machine, whose downtime the summary has already.
            return new OutageLog(earlier.with(earlier.figures().withDown(1)), recent);
        }
        Kind kind = report.isCrash() ? Kind.FAILURE : Kind.ORDERLY;
        Outage restart = new Outage(part, name, kind, at - report.downMinutes(), at);
        return issued == 0 ? plus(restart) : plusOrdered(restart, issued);
    }

    /// The result of a command arrives after its health checks, so it only shows how long the restart took. What is
    /// known of the machine since the command shows when.
    private OutageLog plusOrdered(Outage restart, long issued) {
        long end = restart.to();
        for (Outage known : recent) {
            boolean same = known.to() > issued
                    && known.to() <= restart.to()
                    && known.kind().isOrderly()
                    && known.concerns(restart.part(), restart.name());
            if (same && !known.kind().isSilence()) {
                return this;
            }
            end = same ? known.to() : end;
        }
        return plus(restart.during(Math.max(issued, restart.from() - (restart.to() - end)), end));
    }

    public OutageLog began(Part part, String name, Kind kind, long minute) {
        return began(new Outage(part, name, kind, minute, Minutes.NEVER));
    }

    /// An outage that lasts already is split, because a return in between may still be reported.
    private OutageLog began(Outage outage) {
        Predicate<Outage> same =
                one -> one.lasts() && one.concerns(outage.part(), outage.name()) && one.kind() == outage.kind();
        Optional<Outage> known = outage.lasts() ? recent.stream().filter(same).findFirst() : Optional.empty();
        if (known.isPresent() && known.get().from() >= outage.from()) {
            return plus(outage.during(outage.from(), known.get().from()));
        }
        return (known.isPresent() ? ending(same, outage.from()) : this).plus(outage);
    }

    /// The machine or witness is up now, and has been since a minute.
    public OutageLog ended(Part part, String name, long minute) {
        return ending(one -> one.lasts() && one.concerns(part, name) && !one.keepsOutside(name), minute);
    }

    /// The machine or witness came back in a minute, and may have failed again since.
    private OutageLog returned(Part part, String name, long minute) {
        OutageLog log = ending(one -> one.concerns(part, name) && one.isEndedByReturnAt(minute), minute);
        return minute <= earlier.since() ? log : log.added(new Outage(part, name, Kind.RETURN, minute, minute));
    }

    private long nextReturn(Part part, String name, long minute) {
        return recent.stream()
                .filter(one -> one.kind() == Kind.RETURN && one.concerns(part, name) && one.to() >= minute)
                .mapToLong(Outage::to)
                .min()
                .orElse(Minutes.NEVER);
    }

    private OutageLog ending(Predicate<Outage> ends, long minute) {
        List<Outage> now = new ArrayList<>(recent);
        now.replaceAll(one -> ends.test(one) ? until(one, minute) : one);
        now.removeIf(one -> one.from() >= one.to() && one.kind() != Kind.RETURN);
        return new OutageLog(earlier, now);
    }

    /// A failure counts even if it ends in the minute in which it began, and what has been counted stays.
    private Outage until(Outage outage, long minute) {
        boolean isBrief = minute == outage.from() && !outage.kind().isOrderly();
        boolean isCounted = outage.from() <= earlier.since() && outage.covers(earlier.since());
        long end = isBrief ? minute + 1 : minute;
        return outage.during(outage.from(), isCounted ? Math.max(end, earlier.since() + 1) : end);
    }

    public OutageLog plus(Outage outage) {
        if (outage.from() >= outage.to()) {
            return this;
        }
        if (outage.to() <= earlier.since()) {
            Quorum votes = earlier.votes();
            Quorum allUp = Quorum.of(votes.nodes(), votes.witness(), votes.voteless(), votes.mode());
            OutageFigures alone = OutageCount.of(earlier.nodes(), earlier.diskWitness(), 0, allUp)
                    .through(Minutes.NEVER, List.of(outage))
                    .figures();
            return new OutageLog(earlier.with(earlier.figures().plus(alone).trimmed()), recent);
        }
        return added(outage);
    }

    private OutageLog added(Outage outage) {
        List<Outage> now = new ArrayList<>(recent.size() + 1);
        now.addAll(recent);
        now.add(outage);
        OutageLog log = new OutageLog(earlier, now);
        if (now.size() > OUTAGES_MAX) {
            long[] ends = now.stream().mapToLong(earlier::settled).sorted().toArray();
            return log.countedThrough(ends[OUTAGES_MAX / 2]);
        }
        // Twice the time, so that several outages are counted at once. Most are reported in order.
        int first = 0;
        while (first < recent.size() && now.get(first).lasts()) {
            first++;
        }
        boolean hasOld = now.get(first).to() < outage.from() - 2 * KEPT_MINUTES;
        return hasOld ? log.countedThrough(outage.from() - KEPT_MINUTES) : log;
    }

    /// Replaces the times in which the cluster that serves the witness did not serve.
    OutageLog servedBy(OutageLog server) {
        List<Outage> now = new ArrayList<>(recent);
        // The server lists only some of the losses that it has counted for good.
        now.removeIf(one -> one.part() == Part.WITNESS_CLUSTER && one.to() > server.earlier.since());
        server.figures().losses().stream()
                .map(loss -> new Outage(
                        Part.WITNESS_CLUSTER,
                        "",
                        Kind.FAILURE,
                        Minutes.of(loss.from()),
                        loss.to() == null ? Minutes.NEVER : Minutes.of(loss.to())))
                .filter(one -> one.to() > Math.max(one.from(), earlier.since()))
                .filter(one -> !now.contains(one))
                .forEach(now::add);
        return new OutageLog(earlier, now);
    }

    /// For a cluster whose witness no other cluster serves, or not any more.
    OutageLog unserved(long minute) {
        for (Outage one : recent) {
            if (one.part() == Part.WITNESS_CLUSTER && one.lasts()) {
                return ended(Part.WITNESS_CLUSTER, "", minute);
            }
        }
        return this;
    }

    public OutageLog withResync(int minutes) {
        return minutes == earlier.resyncMinutes() ? this : new OutageLog(earlier.withResync(minutes), recent);
    }

    /// The outages so far are counted with the old nodes and settings.
    OutageLog changed(List<String> nodes, boolean diskWitness, UnaryOperator<Quorum> change, long minute) {
        OutageLog log = countedThrough(minute);
        Predicate<Outage> stays = one -> one.part() != Part.MACHINE || nodes.contains(one.name());
        return new OutageLog(
                log.earlier.changed(nodes, diskWitness, change, minute),
                log.recent.stream().filter(stays).toList());
    }

    private OutageLog countedThrough(long minute) {
        List<Outage> outages = bridged();
        OutageCount count = earlier.through(minute, outages);
        outages.removeIf(one -> count.settled(one) <= count.since());
        return new OutageLog(count.with(count.figures().trimmed()), outages);
    }

    /// The recent outages, in which a silence continues the restart just before it.
    private List<Outage> bridged() {
        List<Outage> outages = new ArrayList<>(recent);
        outages.replaceAll(one -> !one.kind().isSilence()
                ? one
                : recent.stream()
                        .filter(restart -> restart.kind().isOrderly()
                                && !restart.kind().isSilence()
                                && restart.concerns(one.part(), one.name())
                                && restart.to() < one.from()
                                && one.from() <= restart.to() + STARTUP_MINUTES)
                        .findFirst()
                        .map(restart -> one.during(restart.to(), one.to()))
                        .orElse(one));
        return outages;
    }
}
