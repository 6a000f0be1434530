package io.hotfleet.rehearsal.simulation;

import io.hotfleet.node.memory.MemoryView.Counters;
import org.jspecify.annotations.NullMarked;

/// The effect of updates on the memory of the machines of one run. A machine is its index.
@NullMarked
interface Memories {
    /// For runs in which nothing reads the counters.
    Memories UNTRACKED = new Memories() {
        @Override
        public void hotpatch(int machine, String kb, long atSeconds) {}

        @Override
        public void restart(int machine) {}

        @Override
        public void clear(int machine) {}

        @Override
        public Counters at(int machine, long nowSeconds) {
            return Counters.NONE;
        }
    };

    void hotpatch(int machine, String kb, long atSeconds);

    void restart(int machine);

    void clear(int machine);

    Counters at(int machine, long nowSeconds);
}
