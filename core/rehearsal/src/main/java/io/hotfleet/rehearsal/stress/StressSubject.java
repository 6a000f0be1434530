package io.hotfleet.rehearsal.stress;

import java.time.YearMonth;
import java.util.List;

/// A service of the fleet, with its bed and the moves that might help it.
record StressSubject(TestBeds beds, TestBed bed, List<GuestMove> moves) {
    String name() {
        return bed.name();
    }

    /// Whether a cluster of hosts could undo the move.
    boolean needsAntiAffinity(GuestMove move) {
        if (move.from().type() != TestBed.Domain.Type.HOST) {
            return false;
        }
        if (move.from().host() == null) {
            return !beds.fleet.inVSphere(move.guest()).standAlone();
        }
        return move.to()
                .filter(to -> bed.hostCluster(to).isPresent()
                        && !move.from().staying().contains(move.guest()))
                .isPresent();
    }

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
