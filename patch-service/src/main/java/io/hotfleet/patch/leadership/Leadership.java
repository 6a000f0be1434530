package io.hotfleet.patch.leadership;

import io.hotfleet.rest.Periodic;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.logging.Log;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/// Whether this instance leads, and in which term.
public final class Leadership implements Election.Candidate {
    private final Terms terms;
    private final Election election;
    private final String identity;
    private final Counter fenced;
    private final List<Periodic> jobs = new CopyOnWriteArrayList<>();
    private boolean elected;
    private long term;

    Leadership(Terms terms, Election election, String identity, MeterRegistry metrics) {
        this.terms = terms;
        this.election = election;
        this.identity = identity;
        this.fenced = Counter.builder("hotfleet_patch_fenced")
                .description("Rounds of this instance that were rejected because another leader had taken over")
                .register(metrics);
        Gauge.builder("hotfleet_patch_leader", this, self -> self.leads() ? 1 : 0)
                .description("1 on the leader, 0 on the other instances")
                .register(metrics);
        Gauge.builder("hotfleet_patch_term", this, Leadership::number)
                .description("The leader's term, which grows with each change of leader; 0 on the other instances")
                .register(metrics);
    }

    void start() {
        election.join(this);
    }

    void stop() {
        jobs.forEach(Periodic::stop);
        election.leave();
        deposed();
    }

    /// Repeats work whenever this instance leads, until the service stops.
    ///
    /// @param work gets the term, and returns whether there is more to do at once
    public void repeat(String name, Duration pause, LongPredicate work) {
        job(name, pause).start(() -> term().stream().anyMatch(work));
    }

    /// The same for work that is safe on several instances at once, and that each does while `standsIn` is true.
    public void repeatOrStandIn(String name, Duration pause, BooleanSupplier standsIn, BooleanSupplier work) {
        job(name, pause).start(() -> (standsIn.getAsBoolean() || term().isPresent()) && work.getAsBoolean());
    }

    /// Like [#repeat] for a long computation, which gets a platform thread.
    public void repeatBusy(String name, Duration pause, LongConsumer work) {
        job(name, pause).startBusy(() -> {
            try {
                term().ifPresent(work);
            } catch (TermEnded e) {
                superseded(e);
            }
            return false;
        });
    }

    private Periodic job(String name, Duration pause) {
        Periodic job = new Periodic(name, pause);
        jobs.add(job);
        return job;
    }

    /// The term in which this instance may act; empty while it does not lead. Begins the term after an election.
    public synchronized OptionalLong term() {
        if (elected && term == 0) {
            term = terms.begin(identity);
            Log.infof("%s became the leader in term %d", identity, term);
        }
        return elected ? OptionalLong.of(term) : OptionalLong.empty();
    }

    /// The database knows of another term: whatever the election told is out of date.
    public void superseded(TermEnded how) {
        Log.warnf("%s is no longer the leader: %s", identity, how.getMessage());
        fenced.increment();
        election.leave();
        deposed();
        election.join(this);
    }

    @Override
    public synchronized void elected() {
        elected = true;
    }

    @Override
    public synchronized void deposed() {
        if (term > 0) {
            Log.infof("%s gave up leadership in term %d", identity, term);
        }
        elected = false;
        term = 0;
    }

    String identity() {
        return identity;
    }

    String by() {
        return election.by();
    }

    synchronized boolean leads() {
        return elected && term > 0;
    }

    private synchronized long number() {
        return term;
    }
}
