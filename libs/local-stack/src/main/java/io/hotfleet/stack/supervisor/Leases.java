package io.hotfleet.stack.supervisor;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.supervisor.StackEvent.Kind;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Who uses the stack. It ends with its last user, unless it was pinned.
final class Leases implements AutoCloseable {
    /// The command of a scenario may be suspended. A scenario that does still run continues after the restart.
    private static final Duration SCENARIO_WAIT_MAX = Duration.ofMinutes(5);

    private final Consumer<Purpose> starter;
    private final BooleanSupplier hasQuickStart;
    private final EventLog events;
    private final Runnable stop;
    private final ExecutorService starts = Executors.newSingleThreadExecutor();
    private final NavigableMap<Long, Purpose> held = new TreeMap<>();
    private long last;
    private boolean pinned;
    private boolean closed;

    /// @param starter starts what does not run
    /// @param hasQuickStart whether the starter restarts services for any work but a small scenario
    /// @param stop ends the stack
    Leases(Consumer<Purpose> starter, BooleanSupplier hasQuickStart, EventLog events, Runnable stop) {
        this.starter = starter;
        this.hasQuickStart = hasQuickStart;
        this.events = events;
        this.stop = stop;
    }

    /// A new lease, unless the stack is ending; whatever does not run is started for it.
    synchronized OptionalLong take(Purpose purpose) {
        if (closed) {
            return OptionalLong.empty();
        }
        last++;
        held.put(last, purpose);
        long lease = last;
        starts.execute(() -> makeReady(lease, purpose));
        return OptionalLong.of(last);
    }

    /// Ends a lease; an unknown one has ended before.
    ///
    /// @return whether the stack ends with it
    synchronized boolean release(long lease) {
        held.remove(lease);
        notifyAll();
        if (held.isEmpty() && !pinned) {
            closed = true;
            stop.run();
        }
        return closed;
    }

    synchronized boolean pin() {
        pinned = !closed;
        return pinned;
    }

    synchronized boolean pinned() {
        return pinned;
    }

    synchronized int count() {
        return held.size();
    }

    /// Nobody ever came.
    synchronized boolean unused() {
        return last == 0;
    }

    synchronized void stopAll() {
        closed = true;
        stop.run();
    }

    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
        starts.shutdown();
    }

    private void makeReady(long lease, Purpose purpose) {
        try {
            if (purpose != Purpose.SMALL_SCENARIO && hasQuickStart.getAsBoolean()) {
                awaitScenariosBefore(lease);
            }
            starter.accept(purpose);
            events.add(Kind.READY, String.valueOf(lease));
        } catch (Failure e) {
            events.add(Kind.FAILED, e.getMessage());
        } catch (RuntimeException e) {
            e.printStackTrace();
            events.add(Kind.FAILED, "cannot start the stack: " + e);
        }
    }

    /// Later scenarios have not begun, because leases become ready in order.
    private synchronized void awaitScenariosBefore(long lease) {
        if (hasScenarioBefore(lease)) {
            events.add(Kind.PROGRESS, "the services will restart for other work when the running scenario has ended");
        }
        long deadline = System.nanoTime() + SCENARIO_WAIT_MAX.toNanos();
        try {
            while (!closed && hasScenarioBefore(lease) && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Failure.of("interrupted");
        }
    }

    private boolean hasScenarioBefore(long lease) {
        return held.headMap(lease).containsValue(Purpose.SMALL_SCENARIO);
    }
}
