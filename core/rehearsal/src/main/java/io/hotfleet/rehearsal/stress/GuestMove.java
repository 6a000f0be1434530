package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StressText;
import io.hotfleet.rehearsal.stress.TestBed.Domain;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A machine leaves a host that it shares with a partner.
///
/// @param to an existing host; empty if no other is known
/// @param left the guest's own site and rack, if that host is in others
/// @param entered the site and rack of that host, if they differ from those of the present one
record GuestMove(String guest, Domain from, Optional<Domain> to, List<Domain> left, List<Domain> entered) {
    GuestMove(String guest, Domain from, Optional<Domain> to) {
        this(guest, from, to, List.of(), List.of());
    }

    TestBed applyTo(TestBed bed) {
        TestBed next = bed;
        for (Domain place : TestBed.union(List.of(from), left)) {
            next = next.with(next.domain(place.name()).without(guest));
        }
        // A host of the fleet takes its guests into its own locations.
        boolean isForeign = to.map(Domain::host).isEmpty();
        for (Domain place : TestBed.union(to.stream().toList(), isForeign ? entered : List.of())) {
            boolean stays =
                    from.staying().contains(guest) && bed.hostCluster(place).isPresent();
            next = next.placing(guest, place, stays);
        }
        return next;
    }

    /// The guest, and those of its two hosts that are in the fleet.
    Stream<String> machines() {
        return Stream.concat(
                Stream.of(guest), Stream.concat(Stream.ofNullable(from.host()), to.map(Domain::host).stream()));
    }

    Message words(TestBed bed) {
        if (to.isPresent()) {
            String locations = entered.stream().map(Domain::label).collect(Collectors.joining(", "));
            return entered.isEmpty()
                    ? StressText.STRESS_MOVE_TO.of(guest, to.get().label())
                    : StressText.STRESS_MOVE_TO_LOCATION.of(guest, to.get().label(), locations);
        }
        boolean hasPartnersElsewhere = !from.machines().containsAll(bed.participants());
        return (hasPartnersElsewhere ? StressText.STRESS_MOVE_APART : StressText.STRESS_MOVE_OUT)
                .of(guest, from.label());
    }
}
