package io.hotfleet.rest;

import io.quarkus.logging.Log;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Work that a [ServiceThread] does again and again. A failure is told once, until it goes well again.
public final class Periodic {

    private final String name;
    private final Duration pause;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private boolean failing;

    public Periodic(String name, Duration pause) {
        this.name = name;
        this.pause = pause;
    }

    /// @param work returns whether there is more to do at once
    public void start(BooleanSupplier work) {
        ServiceThread.start(name, () -> repeat(work));
    }

    /// The same on a platform thread. A long computation on a virtual thread would keep others from their carrier.
    public void startBusy(BooleanSupplier work) {
        ServiceThread.startBusy(name, () -> repeat(work));
    }

    private void repeat(BooleanSupplier work) {
        try {
            boolean more = false;
            while (!stopped.await(more ? 0 : pause.toMillis(), TimeUnit.MILLISECONDS)) {
                more = once(work);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public void stop() {
        stopped.countDown();
    }

    private boolean once(BooleanSupplier work) {
        try {
            boolean more = work.getAsBoolean();
            failing = false;
            return more;
        } catch (RuntimeException e) {
            if (!failing && stopped.getCount() > 0) {
                Log.warnf(e, "The background task '%s' failed and will be retried", name);
            }
            failing = true;
            TaskFailures.add();
            return false;
        }
    }
}
