package io.hotfleet.patch.fleet.renewal;

import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.entitlement.Claims;
import io.hotfleet.patch.entitlement.EntitlementVerifier;
import io.hotfleet.patch.entitlement.LicensingApi;
import io.hotfleet.patch.entitlement.LicensingApi.ListRequest;
import io.hotfleet.patch.entitlement.LicensingApi.Revision;
import io.hotfleet.patch.entitlement.LicensingApi.SignedList;
import io.hotfleet.patch.fleet.FleetNotFound;
import io.hotfleet.patch.fleet.FleetRow;
import io.hotfleet.patch.fleet.Fleets;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.fleet.edit.EntitlementService;
import io.hotfleet.patch.fleet.renewal.RenewalTables.Renewal;
import io.hotfleet.patch.leadership.TermEnded;
import io.hotfleet.patch.leadership.Terms;
import io.hotfleet.planner.registry.MachineConversions;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.postgres.Database;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.Batch;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.rest.client.ServiceUnavailable;
import io.quarkus.logging.Log;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.Nullable;

/// Renews the roles, clusters and products that the facts of a fleet's machines have, and its entitlements if it
/// installs hotpatches.
///
/// It first asks licensing-service for the fleet's revision, which reads no machine there. Only if facts have changed,
/// machines were added here, or the lists have aged does it fetch them, page by page. Each page is verified like a list
/// that is handed in, and stored in a transaction of its own; no transaction is open during a call. The revision is
/// read before the first page, so whatever changes during a fetch causes another one. A failure leaves the stored
/// entitlements as they are.
@Singleton
public final class FleetRenewal {
    /// Ten times what the largest fleet needs.
    private static final int PAGES_MAX = 10_000;

    private static final int DETAIL_CHARACTERS_MAX = 500;
    private static final int AWAITED_MACHINES_MAX = 10_000;
    private static final int NOT_FOUND = 404;

    private final Database database;
    private final Fleets fleets;
    private final Terms terms;
    private final LicensingApi licensing;
    private final EntitlementVerifier verifier;
    private final EntitlementService entitlements;
    private final Clock clock;

    /// All renewals together use two of the database's transactions at most.
    private final Semaphore transactions = new Semaphore(2, true);

    FleetRenewal(
            Database database,
            Fleets fleets,
            Terms terms,
            @RestClient LicensingApi licensing,
            EntitlementVerifier verifier,
            EntitlementService entitlements,
            Clock clock) {
        this.database = database;
        this.fleets = fleets;
        this.terms = terms;
        this.licensing = licensing;
        this.verifier = verifier;
        this.entitlements = entitlements;
        this.clock = clock;
    }

    /// Blocks until the fleet is done, and returns the state that it is left in.
    ///
    /// @throws TermEnded if another instance leads by now
    RenewalState renew(long term, int fleet) {
        return renew(transaction -> terms.fence(transaction, term), fleet);
    }

    /// The same on any instance, for a simulated fleet whose clock is about to move.
    public RenewalState renewNow(int fleet) {
        return renew(_ -> {}, fleet);
    }

    /// Fetches the entitlements of new machines, without which a plan would treat them as not eligible. Returns whether
    /// every machine has one. Must not be called in a transaction.
    public boolean catchUp(LiveFleets live, FleetId id) {
        RenewalStatus status = live.scan(id, RenewalStatus::of);
        if (status.state() == RenewalState.PENDING
                && status.missing() > 0
                && status.missing() <= AWAITED_MACHINES_MAX) {
            renewNow(live.read(id, LiveTransaction::fleet));
            status = live.scan(id, RenewalStatus::of);
        }
        return status.missing() + status.expired() == 0;
    }

    private RenewalState renew(Consumer<Transaction> fence, int fleet) {
        Optional<Renewal> found = inTransaction(transaction -> RenewalTables.find(transaction, fleet));
        try {
            return found.map(renewal -> attempt(fence, renewal)).orElse(RenewalState.NOT_NEEDED);
        } catch (FleetNotFound removed) {
            return RenewalState.NOT_NEEDED;
        }
    }

    private RenewalState attempt(Consumer<Transaction> fence, Renewal renewal) {
        try {
            fetchIfDue(fence, renewal);
            return RenewalState.CURRENT;
        } catch (TermEnded | FleetNotFound e) {
            throw e;
        } catch (ServiceUnavailable e) {
            return failed(fence, renewal, RenewalState.UNAVAILABLE, e);
        } catch (RuntimeException e) {
            boolean unknown = e instanceof CallRefused refused && refused.status() == NOT_FOUND;
            return failed(fence, renewal, unknown ? RenewalState.FLEET_UNKNOWN : RenewalState.FAILED, e);
        }
    }

    private void fetchIfDue(Consumer<Transaction> fence, Renewal renewal) {
        Revision offered = licensing.revision(renewal.id().value());
        Fetched before = renewal.fetched();
        if (before == null
                || (before.needsNewExpiry(offered, renewal.clock().minute(clock.instant()))
                        && needsEntitlements(renewal))) {
            fetch(fence, renewal, offered, Minutes.NEVER);
        } else if (before.isOutdated(offered, renewal.topology())) {
            fetch(fence, renewal, offered, before.validUntil());
        } else if (renewal.state() != RenewalState.CURRENT) {
            write(fence, renewal, RenewalState.CURRENT, null);
        }
        if (renewal.state().isFailure()) {
            Log.infof("The entitlements of fleet %s are being renewed again", renewal.id());
        }
    }

    private boolean needsEntitlements(Renewal renewal) {
        return inTransaction(transaction -> fleets.plan(transaction, renewal.fleet(), renewal.edits())
                .definition()
                .strategy()
                .hotpatches());
    }

    /// @param sufficient an unchanged entitlement that is valid until this minute is not rewritten
    private void fetch(Consumer<Transaction> fence, Renewal renewal, Revision offered, long sufficient) {
        fetchRoles(fence, renewal);
        long validUntil = needsEntitlements(renewal) ? fetchEntitlements(fence, renewal, sufficient) : Minutes.NEVER;
        Fetched fetched = new Fetched(offered.revision(), renewal.topology(), validUntil, clock.instant());
        locked(fence, renewal, (transaction, row) -> RenewalTables.write(transaction, row.number(), fetched));
    }

    /// Returns the minute in which the first of them expires.
    private long fetchEntitlements(Consumer<Transaction> fence, Renewal renewal, long sufficient) {
        String id = renewal.id().value();
        long validUntil = sufficient;
        String after = null;
        for (int page = 0; page < PAGES_MAX; page++) {
            SignedList list = licensing.sign(id, ListRequest.page(after, Batch.ITEMS_MAX));
            Claims claims = verifier.verified(id, list.jws());
            locked(fence, renewal, (transaction, row) -> entitlements.renew(transaction, row, claims, sufficient));
            validUntil = Math.min(validUntil, Minutes.of(claims.validUntil()));
            if (list.next() == null) {
                return validUntil;
            }
            if (list.next().equals(after)) {
                break;
            }
            after = list.next();
        }
        throw new IllegalStateException("licensing-service returned more pages of entitlements than the limit allows.");
    }

    /// The roles come before the entitlements, so that a new domain controller is known as one when it gets its first
    /// command.
    private void fetchRoles(Consumer<Transaction> fence, Renewal renewal) {
        String after = null;
        for (int page = 0; page < PAGES_MAX; page++) {
            LicensingApi.FactGroups facts = licensing.facts(renewal.id().value(), after);
            Map<String, Membership.Reported> reported = new HashMap<>();
            Set<String> guessed = new HashSet<>();
            for (LicensingApi.FactGroups.Group group : facts.items()) {
                Facts shared = Facts.fromJson(group.facts());
                List<String> roles = shared.roles();
                if (shared.is(Fact.PRODUCT_GUESSED, "true") && !shared.isProductGuessed()) {
                    guessed.addAll(group.machines());
                }
                group.machines()
                        .forEach(machine -> reported.put(
                                machine,
                                new Membership.Reported(
                                        roles,
                                        group.clusters().get(machine),
                                        shared.orNull(Fact.PRODUCT),
                                        group.hardwareIds().get(machine),
                                        shared.domain())));
            }
            List<String> replaceable = new ArrayList<>();
            locked(fence, renewal, (transaction, row) -> LiveTransaction.of(transaction, row, clock.instant(), fleets)
                    .ifPresent(in -> replaceable.addAll(in.report(reported))));
            replaceable.retainAll(guessed);
            if (!replaceable.isEmpty()) {
                locked(fence, renewal, (transaction, row) -> LiveTransaction.of(
                                transaction, row, clock.instant(), fleets)
                        .ifPresent(in -> new MachineConversions(in).replaceGuessedProducts(replaceable)));
            }
            after = facts.next();
            if (after == null) {
                return;
            }
        }
        throw new IllegalStateException("licensing-service returned more pages of facts than the limit allows.");
    }

    private RenewalState failed(
            Consumer<Transaction> fence, Renewal renewal, RenewalState state, RuntimeException cause) {
        String message = state == RenewalState.FLEET_UNKNOWN
                ? "licensing-service has no fleet '%s'. Create it there and register its machines."
                        .formatted(renewal.id())
                : String.valueOf(cause.getMessage());
        String detail = message.substring(0, Math.min(message.length(), DETAIL_CHARACTERS_MAX));
        if (state != renewal.state() && state.isFailure()) {
            Log.warnf(
                    state == RenewalState.FAILED ? cause : null,
                    "Renewing the entitlements of fleet %s failed and will be retried: %s",
                    renewal.id(),
                    detail);
        }
        if (state != renewal.state() || !Objects.equals(detail, renewal.detail())) {
            write(fence, renewal, state, detail);
        }
        return state;
    }

    private void write(Consumer<Transaction> fence, Renewal renewal, RenewalState state, @Nullable String detail) {
        locked(fence, renewal, (transaction, row) -> RenewalTables.write(transaction, row.number(), state, detail));
    }

    private void locked(Consumer<Transaction> fence, Renewal renewal, BiConsumer<Transaction, FleetRow> work) {
        fleets.inTurn(
                renewal.id(),
                () -> inTransaction(transaction -> {
                    fence.accept(transaction);
                    FleetRow row = fleets.lock(transaction, renewal.id());
                    if (row.number() != renewal.fleet()) {
                        // deleted, and created again under the same name
                        throw new FleetNotFound(renewal.id());
                    }
                    work.accept(transaction, row);
                    return row;
                }));
    }

    private <T> T inTransaction(Function<Transaction, T> work) {
        transactions.acquireUninterruptibly();
        try {
            return database.byKeys(work);
        } finally {
            transactions.release();
        }
    }
}
