package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StressText;
import io.hotfleet.rehearsal.stress.TestBed.Domain;
import java.util.List;
import java.util.Optional;

/// A machine leaves a host that it shares with a partner.
///
/// @param to an existing host; empty if no other is known
/// @param locations the sites and racks of that host, if it is outside the fleet
record GuestMove(String guest, Domain from, Optional<Domain> to, List<Domain> locations) {
    TestBed applyTo(TestBed bed) {
        TestBed next = bed.with(bed.domain(from.name()).without(guest));
        for (Domain place : TestBed.union(to.stream().toList(), locations)) {
            boolean stays =
                    from.staying().contains(guest) && bed.hostCluster(place).isPresent();
            next = next.placing(guest, place, stays);
        }
        return next;
    }

    Message words(TestBed bed) {
        if (to.isPresent()) {
            return StressText.STRESS_MOVE_TO.of(guest, to.get().label());
        }
        boolean hasPartnersElsewhere = !from.machines().containsAll(bed.participants());
        return (hasPartnersElsewhere ? StressText.STRESS_MOVE_APART : StressText.STRESS_MOVE_OUT)
                .of(guest, from.label());
    }
}
