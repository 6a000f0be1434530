package io.hotfleet.patch.fleet.edit;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.entitlement.Claims;
import io.hotfleet.patch.entitlement.Claims.Item;
import io.hotfleet.patch.entitlement.EntitlementTables;
import io.hotfleet.patch.fleet.FleetRow;
import io.hotfleet.patch.fleet.Fleets;
import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.patch.fleet.MemberTables;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.entitlement.Entitlements.Entry;
import io.hotfleet.planner.entitlement.Gate;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.Batch;
import io.hotfleet.rest.ProblemException;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Keeps verified lists. Units of machines for which something is new decide again from the moment for which it holds.
@ApplicationScoped
public class EntitlementService {
    private static final String CHANGED = "update fleet set entitlements = entitlements + 1 where fleet = $1";
    private static final String DUE = "update unit set due = least(due, $3) where fleet = $1 and unit = any($2)";

    private final Fleets fleets;
    private final Clock clock;

    EntitlementService(Fleets fleets, Clock clock) {
        this.fleets = fleets;
        this.clock = clock;
    }

    private record Listed(RegisteredMachine place, Entry entry) {}

    /// Stores a list that was just fetched for a live fleet, whose lock the caller holds. Machines that only
    /// licensing-service knows are skipped.
    ///
    /// @param sufficient an unchanged entitlement that is valid until this minute is not rewritten
    public void renew(Transaction transaction, FleetRow fleet, Claims claims, long sufficient) {
        List<String> names = names(claims);
        Map<String, RegisteredMachine> places = new MemberTables(transaction, fleet, fleets).machines(names);
        Map<Integer, Listed> listed = listed(claims, places);
        Map<Integer, List<Entitlement>> stored = EntitlementTables.of(transaction, fleet.number(), listed.keySet());
        List<Entry> written = listed.values().stream()
                .map(Listed::entry)
                .flatMap(entry -> renewed(entry, stored.getOrDefault(entry.machine(), List.of()), sufficient))
                .toList();
        Set<Integer> changed = Set.copyOf(add(transaction, fleet, written));
        long minute = LiveFleetTables.read(transaction, fleet.number()).minute(clock.instant(), fleet.clock());
        // Extending an entitlement that has not expired wakes nobody.
        List<Listed> waking = written.stream()
                .filter(entry -> changed.contains(entry.machine()))
                .filter(entry ->
                        !isExtension(entry.entitlement(), stored.getOrDefault(entry.machine(), List.of()), minute))
                .map(entry -> new Listed(listed.get(entry.machine()).place(), entry))
                .toList();
        wake(transaction, fleet, waking, minute);
    }

    /// A fetched entitlement is the latest one. It also replaces those that were stored for later minutes, which
    /// licensing-service has dropped since: for example, a change that was undone within its minute.
    private static Stream<Entry> renewed(Entry entry, List<Entitlement> stored, long sufficient) {
        Entitlement fetched = entry.entitlement();
        return LongStream.concat(
                        LongStream.of(fetched.from()),
                        stored.stream().mapToLong(Entitlement::from).filter(from -> from > fetched.from()))
                .mapToObj(from -> fetched.startingAt(from))
                .filter(span -> !isStored(span, stored, sufficient))
                .map(span -> new Entry(entry.machine(), span));
    }

    /// Whether the same verdict is stored from the same minute, and is valid at least until another.
    private static boolean isStored(Entitlement span, List<Entitlement> stored, long until) {
        return stored.stream()
                .anyMatch(old -> old.from() == span.from()
                        && old.until() >= until
                        && old.hotpatch() == span.hotpatch()
                        && old.unknown() == span.unknown()
                        && Objects.equals(old.extendedUpdates(), span.extendedUpdates())
                        && old.gates().equals(span.gates()));
    }

    /// A shorter validity is no extension: the unit sleeps until the expiry that it knew.
    private static boolean isExtension(Entitlement span, List<Entitlement> stored, long minute) {
        return isStored(span, stored, minute + 1) && !isStored(span, stored, span.until() + 1);
    }

    private static List<String> names(Claims claims) {
        if (claims.entitlements().size() > Batch.ITEMS_MAX) {
            throw ProblemException.tooMany(Batch.ITEMS_MAX);
        }
        return claims.entitlements().stream().map(Item::machine).toList();
    }

    /// In order of machine.
    private static Map<Integer, Listed> listed(Claims claims, Map<String, RegisteredMachine> places) {
        Map<Integer, Listed> byMachine = new TreeMap<>();
        long until = Minutes.of(claims.validUntil());
        for (Item item : claims.entitlements()) {
            RegisteredMachine place = places.get(item.machine());
            if (place == null) {
                continue;
            }
            List<Gate> gates = item.gates() == null ? List.of() : item.gates();
            Entitlement entitlement = new Entitlement(
                    Minutes.of(item.from()),
                    until,
                    item.hotpatch() && gates.isEmpty(),
                    gates,
                    item.unknown(),
                    item.extendedSecurityUpdates());
            byMachine.put(place.number(), new Listed(place, new Entry(place.number(), entitlement)));
        }
        return byMachine;
    }

    private static List<Integer> add(Transaction transaction, FleetRow fleet, List<Entry> entries) {
        List<Integer> changed = entries.isEmpty()
                ? List.of()
                : EntitlementTables.add(transaction, fleet.number(), entries, fleet.entitlements() + 1);
        if (!changed.isEmpty()) {
            transaction.write(CHANGED, fleet.number());
        }
        return changed;
    }

    private static void wake(Transaction transaction, FleetRow fleet, List<Listed> changed, long notBefore) {
        Map<Long, List<Integer>> unitsByFrom = new TreeMap<>();
        for (Listed one : changed) {
            unitsByFrom
                    .computeIfAbsent(Math.max(one.entry().entitlement().from(), notBefore), _ -> new ArrayList<>())
                    .add(one.place().unit());
        }
        unitsByFrom.forEach((from, units) ->
                transaction.write(DUE, fleet.number(), units.toArray(Integer[]::new), (int) (long) from));
    }
}
