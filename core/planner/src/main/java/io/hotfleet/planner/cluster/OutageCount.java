package io.hotfleet.planner.cluster;

import io.hotfleet.domain.cluster.ClusterLoss;
import io.hotfleet.domain.cluster.ClusterLoss.LossKind;
import io.hotfleet.domain.time.Minutes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Counts a cluster's outages in order of time. Every figure about quorum comes from here, in rehearsals, live fleets
/// and scenarios. No decision does.
///
/// An instance is the cluster at the last minute that was counted. Within one minute, returns come first. Then the
/// nodes that leave in order hand their votes over, and then all failures happen at once. [Quorum] has the rules for
/// votes, and this class adds what depends on the data that a node has missed:
///
/// - A stopped cluster starts only with a node that was up when it last ran, or with its disk witness.
/// - A node that has missed writes counts for the pool once it has resynchronised. Writes happen only while the cluster
///   serves. The pool needs a node that has missed none, because the others have nothing to copy from.
///
/// @param database a bit for each node that has the newest cluster database
/// @param poolData a bit for each node that has the pool's newest data
@NullMarked
public record OutageCount(
        List<String> nodes,
        boolean diskWitness,
        int resyncMinutes,
        Quorum votes,
        long database,
        long poolData,
        OutageFigures figures) {
    static OutageCount of(List<String> nodes, boolean diskWitness, int resyncMinutes, Quorum votes) {
        long database = votes.up() | votes.basis();
        return new OutageCount(nodes, diskWitness, resyncMinutes, votes, database, database, OutageFigures.NONE);
    }

    /// The last minute that was counted. An outage that began earlier counts from here.
    long since() {
        return votes.since();
    }

    /// The minute from which an outage has no effect any more.
    long settled(Outage outage) {
        boolean wasDown = outage.part() == Outage.Part.MACHINE && outage.kind() != Outage.Kind.RETURN;
        return outage.to() + (votes.mode().pool() && wasDown ? resyncMinutes : 0);
    }

    /// Counts up to and including a minute.
    ///
    /// @param outages in any order; they include those that were in effect at [#since]
    OutageCount through(long last, List<Outage> outages) {
        long[] minutes = new long[1 + 3 * outages.size()];
        int next = 0;
        minutes[next++] = since();
        for (Outage outage : outages) {
            minutes[next++] = outage.from();
            minutes[next++] = outage.to();
            minutes[next++] = settled(outage);
        }
        Arrays.sort(minutes);
        List<Outage> waiting = new ArrayList<>(outages);
        waiting.sort(Comparator.comparingLong(Outage::from).reversed());
        List<Outage> inEffect = new ArrayList<>();
        OutageCount count = this;
        long previous = -1;
        for (long edge : minutes) {
            long minute = Math.max(edge, since());
            if (minute > previous && minute <= last && minute < Minutes.NEVER) {
                while (!waiting.isEmpty() && waiting.getLast().from() <= minute) {
                    inEffect.add(waiting.removeLast());
                }
                inEffect.removeIf(outage -> settled(outage) <= minute);
                count = count.at(minute, inEffect);
                previous = minute;
            }
        }
        return count;
    }

    private OutageCount at(long minute, List<Outage> inEffect) {
        long down = 0;
        long failed = 0;
        long resynchronising = 0;
        boolean witnessUp = true;
        for (Outage outage : inEffect) {
            if (outage.part() != Outage.Part.MACHINE) {
                witnessUp = false;
            } else if (outage.covers(minute)) {
                down |= bit(nodes, outage.name());
                failed |= outage.kind().isOrderly() ? 0 : bit(nodes, outage.name());
            } else {
                resynchronising |= bit(nodes, outage.name());
            }
        }
        long up = Quorum.all(nodes.size()) & ~down;

        long present = votes.up() | up;
        boolean witnessPresent = votes.witnessUp() || witnessUp;
        boolean hasDatabase = (present & database) != 0 || (diskWitness && witnessPresent);
        Quorum returned = votes.returned(present, witnessPresent, hasDatabase, minute);
        Quorum now = returned.departed(up, witnessUp, down & ~failed);

        long newest = returned.hasQuorum() ? present : database;
        long data = figures.lasting(LossKind.POOL) < 0 ? poolData | (up & ~resynchronising) : poolData;
        return new OutageCount(nodes, diskWitness, resyncMinutes, now, now.hasQuorum() ? up : newest, data, figures)
                .judged(minute, resynchronising & up & ~data);
    }

    /// Enters the present votes in the figures.
    OutageCount judged(long minute, long resynchronising) {
        long counting = votes.up() & ~resynchronising;
        boolean hasData = (votes.up() & poolData) != 0;
        // A cluster without any node serves nobody, but nobody misses it.
        boolean quorumLost = !nodes.isEmpty() && !votes.hasQuorum();
        boolean poolLost = !nodes.isEmpty()
                && votes.mode().pool()
                && (votes.poolMargin() < Long.bitCount(resynchronising) || !hasData);
        OutageFigures now = figures.withDown(votes.downCount())
                .at(minute, LossKind.QUORUM, quorumLost, () -> loss(LossKind.QUORUM, minute, 0))
                .at(minute, LossKind.POOL, poolLost, () -> loss(LossKind.POOL, minute, resynchronising));
        // Without quorum nothing is written, so the nodes that are down stay current.
        long data = poolLost ? poolData : quorumLost ? poolData | counting : counting;
        return new OutageCount(nodes, diskWitness, resyncMinutes, votes, database, data, now);
    }

    private ClusterLoss loss(LossKind kind, long minute, long resynchronising) {
        return new ClusterLoss(
                kind,
                Minutes.instant(minute),
                null,
                names(~votes.up()),
                names(resynchronising),
                votes.witness() && !votes.witnessUp(),
                kind == LossKind.QUORUM && votes.lostByChance());
    }

    /// The cluster has other nodes or settings from a minute on.
    OutageCount changed(List<String> nowNodes, boolean nowDisk, UnaryOperator<Quorum> change, long minute) {
        Quorum now = change.apply(votes).judgedFrom(since());
        long newest = now.hasQuorum() ? now.up() : bits(nowNodes, names(database));
        long data = bits(nowNodes, names(poolData));
        return new OutageCount(nowNodes, nowDisk, resyncMinutes, now, newest, data == 0 ? now.up() : data, figures)
                .judged(minute, 0);
    }

    OutageCount with(OutageFigures now) {
        return new OutageCount(nodes, diskWitness, resyncMinutes, votes, database, poolData, now);
    }

    OutageCount withResync(int minutes) {
        return new OutageCount(nodes, diskWitness, minutes, votes, database, poolData, figures);
    }

    List<String> names(long bits) {
        return IntStream.range(0, nodes.size())
                .filter(place -> (bits >>> place & 1) == 1)
                .mapToObj(nodes::get)
                .toList();
    }

    static long bits(List<String> nodes, List<String> some) {
        return some.stream().mapToLong(name -> bit(nodes, name)).reduce(0, (one, other) -> one | other);
    }

    private static long bit(List<String> nodes, String name) {
        int place = nodes.indexOf(name);
        return place < 0 ? 0 : 1L << place;
    }
}
