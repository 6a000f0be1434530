package io.hotfleet.stack.supervisor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/// What happened to the stack, in order. A handful of lines for each start of a member, so nothing is dropped.
final class EventLog {

    private final List<StackEvent> events = new ArrayList<>();

    /// No monitor: on JDK 25.0.3, virtual threads in a timed `Object.wait` were seen to stay blocked for ever.
    private final Lock lock = new ReentrantLock();
    private final Condition added = lock.newCondition();

    void add(StackEvent.Kind kind, String text) {
        lock.lock();
        try {
            events.add(new StackEvent(kind, text));
            added.signalAll();
        } finally {
            lock.unlock();
        }
    }

    int size() {
        lock.lock();
        try {
            return events.size();
        } finally {
            lock.unlock();
        }
    }

    /// The event at `index`, or nothing if it does not come within `timeout`.
    Optional<StackEvent> await(int index, Duration timeout) throws InterruptedException {
        lock.lock();
        try {
            for (long left = timeout.toNanos(); index >= events.size() && left > 0; ) {
                left = added.awaitNanos(left);
            }
            return index < events.size() ? Optional.of(events.get(index)) : Optional.empty();
        } finally {
            lock.unlock();
        }
    }
}
