package io.hotfleet.licensing.fleet;

import io.hotfleet.domain.time.FleetClock;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.PageRequest;
import io.hotfleet.rest.Versioned;
import io.quarkus.hibernate.reactive.panache.Panache;
import io.quarkus.hibernate.reactive.panache.PanacheRepositoryBase;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.LockModeType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.hibernate.exception.ConstraintViolationException;

/// Fleets as people edit them. Edits of one fleet wait for each other, so that none is lost.
@ApplicationScoped
class FleetRepository implements PanacheRepositoryBase<StoredFleet, String> {
    private static final int ATTEMPTS_MAX = 5;

    /// A fleet that is there now, and whether it was set up by this call.
    record SetUp(Versioned<FleetDefinition> fleet, boolean isNew) {}

    /// The fleet as it is there, which may have been set up otherwise.
    Uni<SetUp> setUp(FleetDefinition wanted, Instant real) {
        return Uni.createFrom()
                .deferred(() -> Panache.withTransaction(() -> foundOrNew(wanted, real)))
                .onFailure(ConstraintViolationException.class)
                // somebody else was first, and may have removed it since
                .retry()
                .atMost(ATTEMPTS_MAX - 1);
    }

    Uni<Versioned<FleetDefinition>> definition(FleetId id) {
        return Panache.withSession(() -> require(id, LockModeType.NONE).map(FleetRepository::versioned));
    }

    Uni<Versioned<Fleet>> fleet(FleetId id) {
        return Panache.withSession(
                () -> require(id, LockModeType.NONE).map(found -> new Versioned<>(found.fleet(), found.version)));
    }

    /// @param only names of those that may be seen, where not all may
    Uni<List<FleetDefinition>> page(PageRequest paging, Optional<Set<String>> only) {
        return Panache.withSession(
                        () -> only.map(names -> find("id > ?1 and id in ?2 order by id", paging.after(), names))
                                .orElseGet(() -> find("id > ?1 order by id", paging.after()))
                                .page(0, paging.fetch())
                                .list())
                .map(found -> found.stream().map(StoredFleet::definition).toList());
    }

    /// Gives a live fleet another clock, made from the one it has.
    ///
    /// @param ifMatch the entity tag that its caller has seen, or null
    Uni<Versioned<FleetClock>> pace(FleetId id, String ifMatch, UnaryOperator<FleetClock> paced) {
        return Panache.withTransaction(() -> require(id, LockModeType.PESSIMISTIC_WRITE)
                .invoke(found -> Versioned.require(ifMatch, found.version))
                .invoke(found -> found.run(paced.apply(found.clock())))
                .call(this::flush)
                .map(found -> new Versioned<>(found.clock(), found.version)));
    }

    /// All that is known of the fleet goes with it; no-op when it is gone.
    /// @param ifReal runs before a real fleet is deleted, and may refuse that
    Uni<Void> remove(FleetId id, String ifMatch, Runnable ifReal) {
        return Panache.withTransaction(() -> findById(id.value(), LockModeType.PESSIMISTIC_WRITE)
                .onItem()
                .ifNotNull()
                .invoke(found -> {
                    if (!found.simulated) {
                        ifReal.run();
                    }
                    Versioned.require(ifMatch, found.version);
                })
                .onItem()
                .ifNotNull()
                .call(this::delete)
                .replaceWithVoid());
    }

    private Uni<SetUp> foundOrNew(FleetDefinition wanted, Instant real) {
        return findById(wanted.id().value())
                .onItem()
                .ifNotNull()
                .transform(found -> new SetUp(versioned(found), false))
                .onItem()
                .ifNull()
                .switchTo(() ->
                        persistAndFlush(StoredFleet.of(wanted, real)).map(made -> new SetUp(versioned(made), true)));
    }

    private Uni<StoredFleet> require(FleetId id, LockModeType lock) {
        return findById(id.value(), lock).onItem().ifNull().failWith(() -> new FleetNotFound(id));
    }

    private static Versioned<FleetDefinition> versioned(StoredFleet found) {
        return new Versioned<>(found.definition(), found.version);
    }
}
