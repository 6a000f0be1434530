package io.hotfleet.rehearsal.stress;

import java.time.YearMonth;
import java.util.List;

/// A service of the fleet, with its bed and the moves that might help it.
record StressSubject(TestBeds beds, TestBed bed, List<GuestMove> moves) {
    /// The same text for subjects that differ only in their names, and so can share their trials.
    String shape(YearMonth month) {
        return BedText.shape(bed, month) + (moves.isEmpty() ? "" : moves.size() + BedText.shape(after(moves), month));
    }

    TestBed after(List<GuestMove> chosen) {
        if (chosen.isEmpty()) {
            return bed;
        }
        List<String> hosts = chosen.stream()
                .flatMap(move -> move.to().map(TestBed.Domain::host).stream())
                .toList();
        TestBed next = new BedLocations(beds.domains, hosts.isEmpty() ? bed : beds.including(bed, hosts)).restored();
        for (GuestMove move : chosen) {
            next = move.applyTo(next);
        }
        return new BedLocations(beds.domains, next).classified();
    }

    /// See [BedLocations#untried].
    List<TestBed.Domain> untriedLocations() {
        return new BedLocations(beds.domains, bed).untried();
    }
}
