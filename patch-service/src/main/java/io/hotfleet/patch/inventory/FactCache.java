package io.hotfleet.patch.inventory;

import io.hotfleet.api.FactsState;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Span;
import io.hotfleet.patch.entitlement.LicensingApi;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.rest.client.ServiceUnavailable;
import io.quarkus.logging.Log;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/// Fetches a fleet's facts from licensing-service, and again only when its revision has changed.
@Singleton
final class FactCache {

    /// Of all fleets together; the fleet that was read last stays whatever its size.
    private static final int MACHINES_MAX = 250_000;

    /// What an entry costs besides its machines.
    private static final int MACHINES_PER_ENTRY = 10;

    private static final int PAGES_MAX = 2_000;
    private static final int NOT_FOUND = 404;

    /// A page with many fleets must not wait for each of them while licensing-service is down.
    private static final Duration PAUSE_AFTER_OUTAGE = Duration.ofSeconds(5);

    private final LicensingApi licensing;
    private final Clock clock;
    private final Map<FleetId, FleetFacts> cached = new HashMap<>();
    private volatile Instant pausedUntil = Instant.MIN;

    FactCache(@RestClient LicensingApi licensing, Clock clock) {
        this.licensing = licensing;
        this.clock = clock;
    }

    /// Blocks; no transaction may be open.
    FleetFacts of(FleetId fleet) {
        if (clock.instant().isBefore(pausedUntil)) {
            return FleetFacts.none(FactsState.UNAVAILABLE);
        }
        try {
            return revision(fleet)
                    .map(revision -> known(fleet, revision).orElseGet(() -> keep(fleet, fetch(fleet, revision))))
                    .orElse(FleetFacts.none(FactsState.FLEET_UNKNOWN));
        } catch (ServiceUnavailable e) {
            pausedUntil = clock.instant().plus(PAUSE_AFTER_OUTAGE);
            return unavailable(fleet, e);
        } catch (CallRefused e) {
            return unavailable(fleet, e);
        }
    }

    private static FleetFacts unavailable(FleetId fleet, RuntimeException cause) {
        Log.warnf(
                cause,
                "Reading the facts of fleet %s from licensing-service failed; its machines are listed without them",
                fleet);
        return FleetFacts.none(FactsState.UNAVAILABLE);
    }

    private Optional<String> revision(FleetId fleet) {
        try {
            return Optional.of(licensing.revision(fleet.value()).revision());
        } catch (CallRefused e) {
            if (e.status() == NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private FleetFacts fetch(FleetId fleet, String revision) {
        Map<String, Span> byMachine = new HashMap<>();
        Map<Facts, Facts> shared = new HashMap<>();
        String after = null;
        for (int pages = 0; pages < PAGES_MAX; pages++) {
            LicensingApi.FactGroups page = licensing.facts(fleet.value(), after);
            for (LicensingApi.FactGroups.Group group : page.items()) {
                Span span =
                        new Span(group.since(), shared.computeIfAbsent(Facts.fromJson(group.facts()), same -> same));
                group.machines().forEach(machine -> byMachine.put(machine, span));
            }
            after = page.next();
            if (after == null) {
                return new FleetFacts(FactsState.CURRENT, revision, byMachine);
            }
        }
        throw new IllegalStateException("licensing-service returned more pages of facts than the limit allows.");
    }

    private synchronized Optional<FleetFacts> known(FleetId fleet, String revision) {
        return Optional.ofNullable(
                cached.computeIfPresent(fleet, (_, facts) -> facts.revision().equals(revision) ? facts : null));
    }

    /// Makes room at random. Fleets are read in turns, so the least recently used is the one that is needed next.
    private synchronized FleetFacts keep(FleetId fleet, FleetFacts facts) {
        cached.remove(fleet);
        int machines =
                size(facts) + cached.values().stream().mapToInt(FactCache::size).sum();
        List<FleetId> others = new ArrayList<>(cached.keySet());
        Collections.shuffle(others);
        while (machines > MACHINES_MAX && !others.isEmpty()) {
            machines -= size(Objects.requireNonNull(cached.remove(others.removeLast())));
        }
        cached.put(fleet, facts);
        return facts;
    }

    private static int size(FleetFacts facts) {
        return MACHINES_PER_ENTRY + facts.byMachine().size();
    }
}
