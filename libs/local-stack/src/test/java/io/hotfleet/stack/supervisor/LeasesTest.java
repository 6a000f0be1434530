package io.hotfleet.stack.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.supervisor.StackEvent.Kind;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LeasesTest {

    private static final Duration LONG = Duration.ofMinutes(2);

    private final EventLog events = new EventLog();
    private final AtomicInteger starts = new AtomicInteger();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private Leases leases = new Leases(_ -> starts.incrementAndGet(), () -> false, events, stopped::countDown);

    @AfterEach
    void close() {
        leases.close();
    }

    @Test
    void theStackEndsWithItsLastLeaseAndNotBefore() {
        long first = leases.take(Purpose.SERVICES).orElseThrow();
        long second = leases.take(Purpose.SERVICES).orElseThrow();

        assertThat(leases.release(first)).isFalse();
        assertThat(leases.release(second)).isTrue();

        assertThat(stopped.getCount()).isZero();
        assertThat(leases.take(Purpose.SERVICES)).isEmpty();
    }

    @Test
    void aLeaseEndsOnce() {
        long first = leases.take(Purpose.SERVICES).orElseThrow();
        leases.take(Purpose.SERVICES);

        leases.release(first);

        assertThat(leases.release(first)).isFalse();
        assertThat(leases.count()).isOne();
    }

    @Test
    void aPinnedStackOutlivesItsLeases() {
        long only = leases.take(Purpose.SERVICES).orElseThrow();

        assertThat(leases.pin()).isTrue();

        assertThat(leases.release(only)).isFalse();
        assertThat(stopped.getCount()).isOne();
        assertThat(leases.take(Purpose.SERVICES)).isPresent();
    }

    @Test
    void aStackThatIsEndingCannotBePinned() {
        leases.release(leases.take(Purpose.SERVICES).orElseThrow());

        assertThat(leases.pin()).isFalse();
    }

    @Test
    void everyLeaseStartsWhatDoesNotRun() throws InterruptedException {
        leases.take(Purpose.SERVICES);
        leases.take(Purpose.SERVICES);

        assertThat(events.await(0, LONG)).contains(new StackEvent(Kind.READY, "1"));
        assertThat(events.await(1, LONG)).contains(new StackEvent(Kind.READY, "2"));
        assertThat(starts).hasValue(2);
    }

    @Test
    void aStackThatCannotBeStartedSaysWhy() throws InterruptedException {
        leases = new Leases(
                _ -> {
                    throw Failure.of("there is no room");
                },
                () -> false,
                events,
                stopped::countDown);

        leases.take(Purpose.SERVICES);

        assertThat(events.await(0, LONG)).contains(new StackEvent(Kind.FAILED, "there is no room"));
    }

    @Test
    void aRestartWaitsForEarlierScenariosButNotForLaterOnes() throws InterruptedException {
        leases = new Leases(_ -> starts.incrementAndGet(), () -> true, events, stopped::countDown);
        long running = leases.take(Purpose.SMALL_SCENARIO).orElseThrow();
        leases.take(Purpose.CONSOLE);
        leases.take(Purpose.SMALL_SCENARIO);

        assertThat(events.await(1, LONG).orElseThrow().text()).contains("when the running scenario has ended");
        assertThat(starts).hasValue(1);

        leases.release(running);

        assertThat(events.await(2, LONG)).contains(new StackEvent(Kind.READY, "2"));
        assertThat(events.await(3, LONG)).contains(new StackEvent(Kind.READY, "3"));
    }

    @Test
    void withoutARestartNobodyWaitsForAScenario() throws InterruptedException {
        leases.take(Purpose.SMALL_SCENARIO);
        leases.take(Purpose.CONSOLE);

        assertThat(events.await(1, LONG)).contains(new StackEvent(Kind.READY, "2"));
    }

    @Test
    void nobodyHasComeUntilTheFirstLease() {
        assertThat(leases.unused()).isTrue();

        leases.take(Purpose.SERVICES);

        assertThat(leases.unused()).isFalse();
    }
}
