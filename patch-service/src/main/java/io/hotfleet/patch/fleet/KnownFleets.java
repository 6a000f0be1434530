package io.hotfleet.patch.fleet;

import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/// What is known of fleets, for as many machines as a limit allows. A fleet that nobody has asked for makes room for
/// another; one in use does not, or the two would take turns in reading all their machines.
final class KnownFleets {
    /// Longer than the minute between two rounds of an idle fleet.
    static final long IN_USE_MS = 90_000;

    /// Beyond this number, only fleets in use are kept. The leader uses every live fleet whose clock runs.
    static final int FLEETS_KEPT = 12;

    private final int machinesMax;
    private final SequencedMap<Integer, Held> held = new LinkedHashMap<>(16, 0.75f, true);
    private long machines;

    /// @param known null while it is being read
    private record Held(KnownFleet known, int machines, long usedMs) {}

    KnownFleets(int machinesMax) {
        this.machinesMax = machinesMax;
    }

    /// Null where nothing is known.
    synchronized KnownFleet get(int fleet, long nowMs) {
        Held one = held.get(fleet);
        if (one == null) {
            return null;
        }
        held.put(fleet, new Held(one.known(), one.machines(), nowMs));
        return one.known();
    }

    /// Makes room for a fleet that is about to be read.
    ///
    /// @throws ProblemException where there is none
    synchronized void reserve(int fleet, int size, long nowMs) {
        Held before = held.get(fleet);
        int more = size - (before == null ? 0 : before.machines());
        Iterator<Map.Entry<Integer, Held>> oldest = held.entrySet().iterator();
        while (machines + more > machinesMax && oldest.hasNext()) {
            Map.Entry<Integer, Held> one = oldest.next();
            if (one.getKey() != fleet && one.getValue().usedMs() + IN_USE_MS <= nowMs) {
                machines -= one.getValue().machines();
                oldest.remove();
            }
        }
        if (machines + more > machinesMax) {
            throw new ProblemException(
                    ProblemType.OVERLOADED,
                    "The fleets in use have %,d machines; %,d more would exceed the limit of %,d in memory (hotfleet.fleets.known-max)."
                            .formatted(machines, more, machinesMax));
        }
        put(fleet, new Held(before == null ? null : before.known(), size, nowMs));
    }

    /// @param size machines that are held of it
    synchronized void put(int fleet, KnownFleet known, int size, long nowMs) {
        put(fleet, new Held(known, size, nowMs));
        while (held.size() > FLEETS_KEPT && held.firstEntry().getValue().usedMs() + IN_USE_MS <= nowMs) {
            forget(held.firstEntry().getKey());
        }
    }

    /// Does nothing if another thread has changed the entry since `before` was read.
    synchronized void replace(int fleet, KnownFleet before, KnownFleet known, long nowMs) {
        Held one = held.getOrDefault(fleet, new Held(null, 0, nowMs));
        if (one.known() == before) {
            put(fleet, known, one.machines(), nowMs);
        }
    }

    synchronized void forget(int fleet) {
        Held one = held.remove(fleet);
        machines -= one == null ? 0 : one.machines();
    }

    private void put(int fleet, Held now) {
        Held before = held.put(fleet, now);
        machines += now.machines() - (before == null ? 0 : before.machines());
    }
}
