package io.hotfleet.node.memory.cost;

import io.hotfleet.hotpatch.manifest.Manifest;
import io.hotfleet.node.kernel.Randoms;
import io.hotfleet.node.memory.AddressSpace;
import io.hotfleet.node.memory.AddressSpace.Disturbance;
import io.hotfleet.node.memory.Installation;
import io.hotfleet.node.memory.MemoryView;
import io.hotfleet.node.memory.MemoryView.Counters;
import io.hotfleet.node.memory.OldCode;
import io.hotfleet.node.memory.Segment;
import io.hotfleet.node.memory.Setup;
import io.hotfleet.node.memory.Setup.Retention;
import io.hotfleet.node.memory.Setup.Shape;
import java.util.List;

/// The counters of every machine of one shape that booted from one installation and applied certain hotpatches since.
///
/// One table serves all such machines, whatever their seeds; asking it costs some ten nanoseconds for each piece of
/// old code and allocates nothing but the answer. It holds for machines to which nothing else has happened: after a
/// process exit or with a hung thread, ask [MemoryView#counters] of the replayed memory. Immutable, for any thread.
public final class Footprint {
    private final Counters settled;

    private final long[] hotpatches;
    private final long[] pieces;
    private final int[] kibs;
    private final int[] regions;
    private final int[] steps;

    private Footprint(Counters settled, List<Segment> segments) {
        this.settled = settled;

        hotpatches = segments.stream()
                .mapToLong(segment -> Randoms.key(segment.replacedBy()))
                .toArray();
        pieces = segments.stream()
                .mapToLong(segment -> OldCode.key(segment.image(), segment.patchAddress() != 0))
                .toArray();
        kibs = segments.stream().mapToInt(Segment::kib).toArray();
        regions = segments.stream()
                .mapToInt(segment -> segment.patchAddress() == 0 ? 0 : 1)
                .toArray();
        steps = segments.stream()
                .mapToInt(segment -> (int) segment.sinceSeconds())
                .toArray();
    }

    /// @param booted what the last boot started from
    /// @param applied hotpatches since, in order
    public static Footprint of(Shape shape, int tableBytes, Installation booted, List<Manifest> applied) {
        Setup setup = new Setup(0, shape, tableBytes, Retention.UNTIL_RESTART);
        AddressSpace space = AddressSpace.boot(setup, booted, true, 0);
        for (int step = 0; step < applied.size(); step++) {
            space.load(step, applied.get(step), Disturbance.NONE);
            space.hook(step, Disturbance.NONE);
            space.commit(step, Disturbance.NONE);
        }
        List<Segment> segments = MemoryView.of(space).retained();
        Counters all = MemoryView.counters(space);
        int patchImages = (int)
                segments.stream().filter(segment -> segment.patchAddress() != 0).count();
        Counters settled = new Counters(all.hooks(), all.patchKib(), 0, all.regions() - patchImages);
        return new Footprint(settled, segments);
    }

    /// @param appliedSeconds when this machine applied each of the hotpatches
    public Counters at(long seed, Retention retention, long[] appliedSeconds, long nowSeconds) {
        return at(seed, retention, appliedSeconds, 0, nowSeconds);
    }

    /// @param appliedSeconds when this machine applied each of the hotpatches, from index `first` on
    public Counters at(long seed, Retention retention, long[] appliedSeconds, int first, long nowSeconds) {
        int retainedKib = 0;
        int retainedRegions = 0;
        for (int i = 0; i < pieces.length; i++) {
            long age = nowSeconds - appliedSeconds[first + steps[i]];
            if (OldCode.isRetained(retention, age, heldSeconds(i, seed, age))) {
                retainedKib += kibs[i];
                retainedRegions += regions[i];
            }
        }
        return new Counters(settled.hooks(), settled.patchKib(), retainedKib, settled.regions() + retainedRegions);
    }

    private long heldSeconds(int piece, long seed, long age) {
        return age < OldCode.HELD_SECONDS_MAX ? OldCode.heldSeconds(seed, hotpatches[piece], pieces[piece]) : 0;
    }
}
