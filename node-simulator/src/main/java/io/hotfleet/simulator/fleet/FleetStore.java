package io.hotfleet.simulator.fleet;

import io.hotfleet.postgres.EntityTransaction;
import io.hotfleet.rest.FleetId;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hibernate.exception.ConstraintViolationException;
import org.hibernate.reactive.mutiny.Mutiny;

/// Live fleets in the database. Blocks: call it from virtual threads.
@ApplicationScoped
class FleetStore {
    /// @return false where the name is taken, or `fleetsMax` exist
    boolean insert(LiveFleet fleet, int fleetsMax) {
        try {
            return EntityTransaction.inSession(
                    session -> session.createSelectionQuery("select count(*) from LiveFleet", Long.class)
                            .getSingleResult()
                            .chain(count -> count < fleetsMax ? persisted(session, fleet) : no()));
        } catch (IllegalStateException e) {
            if (e.getCause() instanceof ConstraintViolationException) {
                return false;
            }
            throw e;
        }
    }

    Optional<LiveFleet> find(FleetId id) {
        return Optional.ofNullable(EntityTransaction.inSession(session -> session.find(LiveFleet.class, id.value())));
    }

    /// @param after empty for the first page
    /// @param only names of those that may be seen, where not all may
    List<LiveFleet> page(
            Optional<String> after,
            int limit,
            Optional<String> product,
            Optional<String> clock,
            Optional<Set<String>> only) {
        String text = "from LiveFleet f where true"
                + (after.isEmpty() ? "" : " and f.name > :after")
                + (product.isEmpty() ? "" : " and array_position(f.products, :product) > 0")
                + (clock.isEmpty() ? "" : " and f.clock = :clock")
                + (only.isEmpty() ? "" : " and f.name in :only")
                + " order by f.name";
        return EntityTransaction.inSession(session -> {
            Mutiny.SelectionQuery<LiveFleet> query =
                    session.createSelectionQuery(text, LiveFleet.class).setMaxResults(limit);
            after.ifPresent(last -> query.setParameter("after", last));
            product.ifPresent(wanted -> query.setParameter("product", wanted));
            clock.ifPresent(mode -> query.setParameter("clock", mode));
            only.ifPresent(names -> query.setParameter("only", names));
            return query.getResultList();
        });
    }

    /// Fleets that live by the wall clock and take commands of patch-service.
    List<FleetId> connected() {
        return EntityTransaction.inSession(session -> session.createSelectionQuery(
                                "select f.name from LiveFleet f where f.clock = 'live' and f.patchFleet is not null order by f.name",
                                String.class)
                        .getResultList())
                .stream()
                .map(FleetId::new)
                .toList();
    }

    /// @return false if somebody else has redefined or removed the fleet since `before` was read
    boolean redefine(LiveFleet before, LiveFleet after) {
        return EntityTransaction.inSession(session -> session.createMutationQuery("""
                        update versioned LiveFleet f
                        set f.definition = :definition, f.requestHash = :hash, f.products = :products
                        where f.number = :number and f.requestHash = :before""")
                        .setParameter("definition", after.definition)
                        .setParameter("hash", after.requestHash)
                        .setParameter("products", after.products)
                        .setParameter("number", before.number)
                        .setParameter("before", before.requestHash)
                        .executeUpdate())
                == 1;
    }

    /// A clock never goes back: an earlier time leaves it where it stands.
    void putForward(FleetId id, long toSeconds) {
        EntityTransaction.inSession(session -> session.createMutationQuery("""
                        update versioned LiveFleet f set f.standsAtSeconds = :to
                        where f.name = :name and f.clock = 'manual' and f.standsAtSeconds < :to""")
                .setParameter("name", id.value())
                .setParameter("to", toSeconds)
                .executeUpdate());
    }

    void delete(FleetId id) {
        EntityTransaction.inSession(session -> session.createMutationQuery("delete LiveFleet f where f.name = :name")
                .setParameter("name", id.value())
                .executeUpdate());
    }

    private static Uni<Boolean> persisted(Mutiny.Session session, LiveFleet fleet) {
        return session.persist(fleet).replaceWith(true);
    }

    private static Uni<Boolean> no() {
        return Uni.createFrom().item(false);
    }
}
