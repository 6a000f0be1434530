package io.hotfleet.patch.catalog;

import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.quarkus.hibernate.reactive.panache.Panache;
import io.smallrye.mutiny.Uni;
import java.util.List;
import org.hibernate.reactive.mutiny.Mutiny;
import org.jspecify.annotations.NullMarked;

/// Keeps a release in the catalogue while a live fleet needs it: to understand the answer to a command, or to know
/// what a machine has installed.
@NullMarked
final class ReleaseUse {
    /// Every round of the leader begins by locking its row of this table, and reads the catalogue after that. So a
    /// round either has committed its commands before we look, or sees the catalogue as we leave it.
    private static final String BETWEEN_ROUNDS = "lock table leadership in exclusive mode";

    /// One statement, because a report turns a command into an installed release at any moment.
    private static final String USES = """
            (select format('machine ''%s'' of fleet ''%s'' has an open command to install it', m.name, f.id)
             from open_command o join unit u using (fleet, unit) join fleet f using (fleet)
               join machine m on m.fleet = o.fleet and m.machine = u.command_machine
             where u.command = o.command and u.command_kb = :kb and m.product = :product order by 1 limit 1)
            union all
            (select format('machines of fleet ''%s'' have it installed', f.id)
             from node_tally t join live_fleet using (fleet) join fleet f using (fleet)
             where t.product = :product and :kb in (t.kb, t.baseline)
             group by f.id having sum(t.machines) > 0 order by 1 limit 1)""";

    private ReleaseUse() {}

    /// Fails the current transaction if one of the releases is in use. No command is issued until it ends.
    static Uni<Void> requireUnused(List<StoredRelease.Key> releases) {
        if (releases.isEmpty()) {
            return Uni.createFrom().voidItem();
        }
        return Panache.getSession().chain(session -> {
            Uni<Void> checks =
                    session.createNativeQuery(BETWEEN_ROUNDS).executeUpdate().replaceWithVoid();
            for (StoredRelease.Key release : releases) {
                checks = checks.chain(() -> requireUnused(session, release));
            }
            return checks;
        });
    }

    private static Uni<Void> requireUnused(Mutiny.Session session, StoredRelease.Key release) {
        return session.createNativeQuery(USES, String.class)
                .setParameter("product", release.product())
                .setParameter("kb", release.kb())
                .getResultList()
                .invoke(uses -> {
                    if (!uses.isEmpty()) {
                        throw new ProblemException(
                                ProblemType.RELEASE_IN_USE,
                                ("%s of %s cannot be removed or lose its date: %s. To stop installing it, abort its"
                                                + " rollout; to correct it, import it with replace=true.")
                                        .formatted(release.kb(), release.product(), String.join(", and ", uses)));
                    }
                })
                .replaceWithVoid();
    }
}
