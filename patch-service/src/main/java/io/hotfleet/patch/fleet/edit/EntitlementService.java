package io.hotfleet.patch.fleet.edit;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.entitlement.Claims;
import io.hotfleet.patch.entitlement.Claims.Item;
import io.hotfleet.patch.entitlement.EntitlementTables;
import io.hotfleet.patch.fleet.DepartedMachines;
import io.hotfleet.patch.fleet.FleetRow;
import io.hotfleet.patch.fleet.Fleets;
import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.patch.fleet.MemberTables;
import io.hotfleet.patch.fleet.UnknownMachine;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.entitlement.Entitlements.Entry;
import io.hotfleet.planner.entitlement.Gate;
import io.hotfleet.planner.state.LiveFleet;
import io.hotfleet.planner.steps.Scheduler;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.postgres.Database;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.Batch;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Keeps verified lists. Units of machines for which something is new decide again from the moment for which it holds.
@ApplicationScoped
public class EntitlementService {
    private static final String CHANGED =
            "update fleet set entitlements = entitlements + 1, swept = 0 where fleet = $1";
    private static final String DUE =
            "update unit set due = least(due, $3) where fleet = $1 and unit = any($2) and (live or command is null)";

    /// A list that is handed in may be older than the one that was fetched, so the next check fetches again.
    private static final String FETCH_AGAIN =
            "update entitlement_renewal set revision = '' where fleet = $1 and revision is not null";

    private final Database database;
    private final Fleets fleets;
    private final Clock clock;

    EntitlementService(Database database, Fleets fleets, Clock clock) {
        this.database = database;
        this.fleets = fleets;
        this.clock = clock;
    }

    private record Listed(RegisteredMachine place, Entry entry) {}

    /// What became of a list.
    record Kept(int received, int changed) {}

    /// Stores a list that was handed in. It is refused if it names a machine that the fleet never had.
    Kept enter(FleetId id, Claims claims) {
        List<String> names = names(claims);
        return fleets.inTurn(
                id,
                () -> database.byKeys(transaction -> {
                    FleetRow fleet = fleets.lock(transaction, id);
                    Map<String, RegisteredMachine> places =
                            new MemberTables(transaction, fleet, fleets).machines(names);
                    List<String> missing = names.stream()
                            .filter(name -> !places.containsKey(name))
                            .toList();
                    Set<String> departed = DepartedMachines.among(transaction, fleet.number(), missing);
                    Map<Integer, Listed> listed = listed(claims, places, departed::contains);
                    List<Entry> entries =
                            listed.values().stream().map(Listed::entry).toList();
                    int changed = LiveFleetTables.find(transaction, fleet.number())
                            .map(live -> storeLive(transaction, fleet, live, listed, _ -> entries))
                            .orElseGet(() -> storeRehearsed(transaction, fleet, listed, entries));
                    if (changed > 0) {
                        transaction.write(FETCH_AGAIN, fleet.number());
                    }
                    return new Kept(names.size(), changed);
                }));
    }

    /// Stores a list that was just fetched for a live fleet, whose lock the caller holds. Machines that only
    /// licensing-service knows are skipped.
    ///
    /// @param sufficient an unchanged entitlement that is valid until this minute is not rewritten
    public void renew(Transaction transaction, FleetRow fleet, Claims claims, long sufficient) {
        List<String> names = names(claims);
        Map<String, RegisteredMachine> places = new MemberTables(transaction, fleet, fleets).machines(names);
        Map<Integer, Listed> listed = listed(claims, places, name -> !places.containsKey(name));
        LiveFleet live = LiveFleetTables.require(transaction, fleet.number(), fleet.id());
        storeLive(transaction, fleet, live, listed, stored -> listed.values().stream()
                .map(Listed::entry)
                .flatMap(entry -> renewed(entry, stored.getOrDefault(entry.machine(), List.of()), sufficient))
                .toList());
    }

    /// A fetched entitlement is the latest one. It also replaces those that were stored for later minutes, which
    /// licensing-service has dropped since: for example, a change that was undone within its minute.
    private static Stream<Entry> renewed(Entry entry, List<Entitlement> stored, long sufficient) {
        Entitlement fetched = entry.entitlement();
        return LongStream.concat(
                        LongStream.of(fetched.from()),
                        stored.stream().mapToLong(Entitlement::from).filter(from -> from > fetched.from()))
                .mapToObj(from ->
                        new Entitlement(from, fetched.until(), fetched.hotpatch(), fetched.gates(), fetched.unknown()))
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
    private static Map<Integer, Listed> listed(
            Claims claims, Map<String, RegisteredMachine> places, Predicate<String> skipped) {
        Map<Integer, Listed> byMachine = new TreeMap<>();
        long until = Minutes.of(claims.validUntil());
        for (int i = 0; i < claims.entitlements().size(); i++) {
            Item item = claims.entitlements().get(i);
            if (skipped.test(item.machine())) {
                continue;
            }
            RegisteredMachine place = places.get(item.machine());
            if (place == null) {
                throw new UnknownMachine("/entitlements/%d/machine".formatted(i), item.machine());
            }
            List<Gate> gates = item.gates() == null ? List.of() : item.gates();
            Entitlement entitlement = new Entitlement(
                    Minutes.of(item.from()), until, item.hotpatch() && gates.isEmpty(), gates, item.unknown());
            byMachine.put(place.number(), new Listed(place, new Entry(place.number(), entitlement)));
        }
        return byMachine;
    }

    /// Lists that hold from before the fleet's first decision wake nobody.
    private static int storeRehearsed(
            Transaction transaction, FleetRow fleet, Map<Integer, Listed> listed, List<Entry> entries) {
        List<Integer> changed = add(transaction, fleet, entries);
        List<Listed> waking = changed.stream()
                .map(listed::get)
                .filter(one -> Scheduler.wakes(one.entry().entitlement(), fleet.started()))
                .toList();
        wake(transaction, fleet, waking, fleet.started());
        return changed.size();
    }

    /// Extending an entitlement that has not expired wakes nobody.
    ///
    /// @param entries what to write, given what is stored by machine
    private int storeLive(
            Transaction transaction,
            FleetRow fleet,
            LiveFleet live,
            Map<Integer, Listed> listed,
            Function<Map<Integer, List<Entitlement>>, List<Entry>> entries) {
        long minute = live.minute(clock.instant(), fleet.clock());
        Map<Integer, List<Entitlement>> stored = EntitlementTables.of(transaction, fleet.number(), listed.keySet());
        List<Entry> written = entries.apply(stored);
        Set<Integer> changed = Set.copyOf(add(transaction, fleet, written));
        List<Listed> waking = written.stream()
                .filter(entry -> changed.contains(entry.machine()))
                .filter(entry ->
                        !isExtension(entry.entitlement(), stored.getOrDefault(entry.machine(), List.of()), minute))
                .map(entry -> new Listed(listed.get(entry.machine()).place(), entry))
                .toList();
        wake(transaction, fleet, waking, minute);
        return changed.size();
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
