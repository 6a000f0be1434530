package io.hotfleet.simulator.rehearsal;

import io.hotfleet.domain.InvalidInput;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.NullMarked;

/// Keeps concurrent rehearsals within the heap. A rehearsal holds its inventory from start to end, and several times as
/// much for each strategy that is running. So the inventories together, and the running strategies together, may each
/// have as many machines as the largest fleet that the heap allows.
@NullMarked
final class RehearsalHeap {
    private static final int BYTES_PER_MACHINE = 500;

    private final int machinesMax;
    private final Semaphore free;

    RehearsalHeap(int machinesMax) {
        this.machinesMax = machinesMax;
        this.free = new Semaphore(machinesMax, true);
    }

    /// The size of an inventory is unknown until it has been read, and reading needs room too.
    boolean hasRoomToRead() {
        return free.availablePermits() >= machinesMax - machinesMax / 4;
    }

    /// Refuses a rehearsal whose inventory and one run would not fit even alone.
    void requireRoom(int machines, int weight) {
        long room = Runtime.getRuntime().maxMemory() / BYTES_PER_MACHINE;
        if (machines + weight > room) {
            throw new InvalidInput(
                    "/fleet",
                    ("node-simulator's heap has room for %d"
                                    + " machines; give it more memory, or rehearse without --server")
                            .formatted(room * machines / (machines + weight)));
        }
    }

    boolean tryReserve(int machines) {
        return free.tryAcquire(Math.min(machines, machinesMax));
    }

    void reserve(int machines) throws InterruptedException {
        free.acquire(Math.min(machines, machinesMax));
    }

    void release(int machines) {
        free.release(Math.min(machines, machinesMax));
    }
}
