package io.hotfleet.simulator.rehearsal;

import io.hotfleet.assessment.Assessments;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.merge.SizeLimit;
import io.hotfleet.rehearsal.MachinesAtOnce;
import io.hotfleet.rehearsal.RehearsalPlan;
import io.hotfleet.rehearsal.RehearsalPlanner;
import io.hotfleet.rehearsal.RunSet;
import io.hotfleet.rehearsal.simulation.RunProgress;
import io.hotfleet.rehearsal.simulation.StrategyRunner;
import io.hotfleet.report.JsonReport;
import io.hotfleet.report.rehearsal.RehearsalView;
import io.hotfleet.report.rehearsal.Report;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.simulator.rehearsal.recovery.Claim;
import io.hotfleet.simulator.rehearsal.recovery.Ownership;
import io.hotfleet.simulator.rehearsal.recovery.StoredRequests;
import io.hotfleet.simulator.rehearsal.request.RehearsalRequest;
import io.hotfleet.simulator.remote.RunFleets;
import io.hotfleet.simulator.upload.Uploads;
import io.hotfleet.simulator.vendor.ServedVendorData;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.quarkus.logging.Log;
import io.quarkus.runtime.ShutdownEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;

/// Starts, watches and ends rehearsals, each on a thread of its own.
@ApplicationScoped
class Rehearsals {
    private static final int FIRST = 1;
    /// Virtual threads are not time-sliced, so strategies would keep all requests waiting.
    private final ThreadFactory strategyThreads =
            Thread.ofPlatform().daemon().name("strategy-", 1).factory();
    private final ServedVendorData vendor;
    private final RunFleets fleets;
    private final MachinesAtOnce room;
    private final RehearsalHeap heap;
    private final RehearsalStore store;
    private final StoredRequests requests;
    private final Ownership ownership;
    private final RehearsalConfig config;
    private final Clock clock;
    private final MeterRegistry metrics;
    private final Semaphore places;
    private final Map<String, RunningRehearsal> underWay = new ConcurrentHashMap<>();

    /// What a rehearsal is run with.
    @Singleton
    record Tools(RunFleets fleets, Clock clock, MeterRegistry metrics) {}

    /// What is kept of rehearsals, and who has them.
    @Singleton
    record Storage(RehearsalStore store, StoredRequests requests, Ownership ownership) {}

    Rehearsals(ServedVendorData vendor, Tools tools, Storage storage, RehearsalConfig config) {
        this.vendor = vendor;
        this.fleets = tools.fleets();
        int machinesThatFit = SizeLimit.ofThisHeap().machines();
        this.room = new MachinesAtOnce(Math.min(config.machinesAtOnce(), machinesThatFit));
        this.heap = new RehearsalHeap(machinesThatFit);
        this.clock = tools.clock();
        this.metrics = tools.metrics();
        this.store = storage.store();
        this.requests = storage.requests();
        this.ownership = storage.ownership();
        this.config = config;
        this.places = new Semaphore(config.runningMax());
    }

    /// Takes a rehearsal on; a repeated request gets the one that it began.
    ///
    /// @return its id
    /// @throws ProblemException where it cannot be run, or not now
    String start(RehearsalRequest request) {
        String fingerprint = request.fingerprint();
        Optional<String> begun = begun(request, fingerprint);
        if (begun.isPresent()) {
            return begun.get();
        }
        if (!places.tryAcquire()) {
            throw new ProblemException(
                    ProblemType.TOO_MANY_REHEARSALS,
                    config.runningMax() + " rehearsals are already running, which is the limit. Retry later.",
                    config.retryAfter());
        }
        boolean started = false;
        int reserved = 0;
        try {
            RehearsalPlan plan = admit(request);
            reserved = plan.input().fleet().machines().size();
            String id = store.newId();
            RunSet runs = new RunSet(plan);
            StoredRehearsal stored = stored(id, plan, fingerprint);
            if (!store.insert(stored, request.idempotencyKey(), requests.keep(request))) {
                return begun(request, fingerprint).orElseThrow();
            }
            requests.keepInput(id, request);
            begin(stored, () -> runs);
            started = true;
            return id;
        } finally {
            if (!started) {
                heap.release(reserved);
                places.release();
            }
        }
    }

    /// Reads one inventory at a time, and reserves the heap for it.
    private synchronized RehearsalPlan admit(RehearsalRequest request) {
        if (heap.hasRoomToRead()) {
            RehearsalPlan plan = prepare(request);
            heap.requireRoom(plan.input().names().length, plan.weight());
            if (heap.tryReserve(plan.input().fleet().machines().size())) {
                return plan;
            }
        }
        throw new ProblemException(
                ProblemType.TOO_MANY_REHEARSALS,
                "The running rehearsals leave too little memory for another one. Retry later, or give node-simulator a larger heap.",
                config.retryAfter());
    }

    /// Waits for a place, then runs what the claim gives, on a thread of its own.
    ///
    /// @param claim asked once there is a place
    /// @return whether it gave anything
    boolean resume(Supplier<Optional<Claim>> claim) throws InterruptedException {
        places.acquire();
        Optional<StoredRehearsal> begun = Optional.empty();
        try {
            Optional<Claim> claimed = claim.get();
            begun = claimed.flatMap(taken -> store.find(taken.id()))
                    .filter(found -> found.attempt() == claimed.get().attempt());
            begun.ifPresent(stored -> begin(stored, () -> again(stored, claimed.get())));
            return claimed.isPresent();
        } finally {
            if (begun.isEmpty()) {
                places.release();
            }
        }
    }

    RehearsalView require(String id) {
        RunningRehearsal live = underWay.get(id);
        return view(live != null ? live.stored() : store.require(id));
    }

    /// With its progress, if it is under way.
    RehearsalView view(StoredRehearsal stored) {
        RunningRehearsal live = underWay.get(stored.id());
        return stored.view(live == null || stored.state().isFinal() ? stored.state() : live.state());
    }

    /// Returns when the rehearsal has ended here, at the latest after a time.
    void awaitEnd(String id, Duration longest) throws InterruptedException {
        RunningRehearsal live = underWay.get(id);
        if (live == null) {
            Thread.sleep(longest);
        } else {
            live.awaitEnd(longest);
        }
    }

    /// The report's bytes.
    ///
    /// @throws ProblemException where there is none, or none yet
    byte[] report(String id) {
        Optional<byte[]> report = store.report(id);
        if (report.isPresent()) {
            return report.get();
        }
        RehearsalView view = require(id);
        String reason = view.reason() == null ? "" : ": " + view.reason();
        throw new ProblemException(
                ProblemType.NO_REPORT,
                "Rehearsal " + id + " is " + view.state() + reason + "; a report is available only in state DONE");
    }

    /// Cancels what is under way, here or elsewhere; forgets what has ended.
    void remove(String id) {
        RunningRehearsal live = underWay.get(id);
        if (live != null) {
            cancel(live);
            return;
        }
        StoredRehearsal stored = store.require(id);
        if (stored.state().isFinal()) {
            store.delete(id);
        } else {
            store.end(stored.ended(clock.instant(), new RehearsalState.Cancelled()), null);
        }
    }

    /// What is under way is cancelled; where rehearsals are run again, it stays under way in the database, and the
    /// next start goes on with it.
    void stop(@Observes ShutdownEvent event) {
        if (ownership.replays()) {
            underWay.values().forEach(RunningRehearsal::leave);
        }
        underWay.values().forEach(RunningRehearsal::stop);
    }

    private RehearsalPlan prepare(RehearsalRequest request) {
        VendorData data = vendor.current();
        Fleet fleet = Uploads.reading(() -> new Assessments(data).fleet(request.sources(), request.strict()));
        return RehearsalPlanner.prepare(fleet, request.terms(), data, request.overlay());
    }

    private Optional<String> begun(RehearsalRequest request, String fingerprint) {
        String key = request.idempotencyKey();
        if (key == null) {
            return Optional.empty();
        }
        Optional<StoredRehearsal> begun = store.findByKey(key);
        begun.filter(rehearsal -> !rehearsal.requestHash().equals(fingerprint)).ifPresent(rehearsal -> {
            throw new ProblemException(
                    ProblemType.IDEMPOTENCY_KEY_REUSED,
                    "The Idempotency-Key belongs to rehearsal " + rehearsal.id() + ", which another request created.");
        });
        return begun.map(StoredRehearsal::id);
    }

    private StoredRehearsal stored(String id, RehearsalPlan plan, String fingerprint) {
        return new StoredRehearsal(
                id,
                clock.instant(),
                null,
                new RehearsalState.Queued(),
                plan.input().fleet().name(),
                plan.input().fleet().machines().size(),
                plan.terms().period().from().toString(),
                plan.terms().period().to().toString(),
                fingerprint,
                FIRST,
                0,
                0);
    }

    private void begin(StoredRehearsal stored, Supplier<RunSet> preparation) {
        RunningRehearsal live = new RunningRehearsal(stored, preparation, this::run);
        underWay.put(stored.id(), live);
        ownership.hold(stored.id());
        live.start();
    }

    private RunSet again(StoredRehearsal stored, Claim claim) {
        RehearsalPlan plan = prepare(requests.request(claim));
        Log.infof("Rerunning interrupted rehearsal %s, attempt %d", stored.id(), claim.attempt());
        return new RunSet(plan);
    }

    /// It is stored before the run stops, so that nobody ever runs it again.
    private void cancel(RunningRehearsal live) {
        try {
            store.end(live.ended(clock.instant(), new RehearsalState.Cancelled()), null);
        } finally {
            live.stop();
        }
    }

    private void run(RunningRehearsal live) {
        try {
            runThrough(live);
        } finally {
            letGo(live);
        }
    }

    private void runThrough(RunningRehearsal live) {
        Instant begin = clock.instant();
        RehearsalState state = new RehearsalState.Cancelled();
        byte[] report = null;
        RuntimeException failure = null;
        // The first attempt has reserved its heap when it was admitted.
        boolean reserved = live.stored().attempt() == FIRST;
        try {
            if (!reserved) {
                heap.reserve(live.stored().servers());
                reserved = true;
            }
            RunSet runs = live.prepare();
            if (!store.running(live.stored())) {
                throw new CancellationException("The rehearsal was cancelled, or another simulator has taken it over");
            }
            report = JsonReport.render(report(runs));
            state = new RehearsalState.Done();
        } catch (InterruptedException | CancellationException e) {
            Log.infof("Rehearsal %s was stopped", live.id());
        } catch (RuntimeException e) {
            state = new RehearsalState.Failed(
                    e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage());
            failure = e;
        } finally {
            if (reserved) {
                heap.release(live.stored().servers());
            }
        }
        if (end(live, state, report) && failure != null) {
            Log.errorf(failure, "Rehearsal %s failed", live.id());
        }
        Timer.builder("hotfleet_simulator_rehearsal")
                .description("Duration of rehearsals")
                .tag("state", state.name())
                .register(metrics)
                .record(Duration.between(begin, clock.instant()));
    }

    private Report report(RunSet runs) throws InterruptedException {
        StrategyRunner runner = fleets.runner(runs.plan().vendor());
        try {
            return runs.report(runner, room, strategyThreads);
        } finally {
            for (RunProgress run : runs.progress()) {
                String strategy = run.strategy().name();
                Counter.builder("hotfleet_simulator_reports_sent")
                        .description("Reports of the simulated machines in rehearsals")
                        .tag("strategy", strategy)
                        .register(metrics)
                        .increment(run.reports());
                Counter.builder("hotfleet_simulator_exchange_rounds")
                        .description("Exchanges of reports and commands in rehearsals")
                        .tag("strategy", strategy)
                        .register(metrics)
                        .increment(run.rounds());
            }
        }
    }

    /// @return false where the end is another one, or not this simulator's to tell
    private boolean end(RunningRehearsal live, RehearsalState state, byte[] report) {
        boolean cancelled = Thread.interrupted();
        if (live.isLeft()) {
            Log.infof("Rehearsal %s was interrupted by the shutdown and is left for recovery", live.id());
            return false;
        }
        try {
            boolean stored = store.end(live.ended(clock.instant(), state), report);
            Log.infof(
                    "Rehearsal %s %s",
                    live.id(),
                    stored ? "is " + state.name() : "had already ended, or was taken over by another simulator");
            return stored;
        } catch (IllegalStateException e) {
            Log.errorf(e, "Storing the result of rehearsal %s failed (cancelled: %s)", live.id(), cancelled);
            return false;
        }
    }

    private void letGo(RunningRehearsal live) {
        underWay.remove(live.id(), live);
        live.end();
        ownership.letGo(live.id());
        places.release();
    }
}
