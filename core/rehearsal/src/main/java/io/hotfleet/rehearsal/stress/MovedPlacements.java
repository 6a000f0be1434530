package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.rehearsal.stress.TestBed.Domain;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Makes moves in the placements of a whole fleet, as its owner would record them.
final class MovedPlacements {
    private final List<Placement> placements;

    private MovedPlacements(List<Placement> placements) {
        this.placements = new ArrayList<>(placements);
    }

    static List<Placement> of(List<Placement> placements, List<GuestMove> moves) {
        MovedPlacements moved = new MovedPlacements(placements);
        moves.forEach(moved::make);
        return moved.placements.stream().filter(Placement::hasMembers).toList();
    }

    private void make(GuestMove move) {
        String guest = move.guest();
        Domain from = move.from();
        remove(guest, from.type() == Domain.Type.HOST ? placement -> placement.host() != null : is(from));
        move.left().forEach(location -> remove(guest, is(location)));

        move.to().ifPresent(to -> {
            Predicate<Placement> isHost = placement -> placement.kind() == Placement.Kind.RUNS_ON
                    && placement.name().equalsIgnoreCase(to.label());
            if (placements.stream().noneMatch(isHost)) {
                placements.add(Placement.on(to.label(), List.of(), List.of()));
            }
            add(guest, from.staying().contains(guest), isHost);
            // A host of the fleet takes its guests into its own locations.
            if (to.host() == null) {
                move.entered().forEach(location -> add(guest, false, is(location)));
            }
        });
    }

    /// @param place is no host
    private static Predicate<Placement> is(Domain place) {
        return placement -> placement.host() == null
                && placement.name().equals(place.label())
                && place.isLocation() == (placement.kind() != Placement.Kind.FAILS_TOGETHER);
    }

    private void remove(String guest, Predicate<Placement> from) {
        placements.replaceAll(
                placement -> from.test(placement) && placement.machines().contains(guest)
                        ? placement.retaining(machine -> !machine.equals(guest))
                        : placement);
    }

    private void add(String guest, boolean stays, Predicate<Placement> to) {
        placements.replaceAll(placement -> to.test(placement)
                ? new Placement(
                        placement.kind(),
                        placement.name(),
                        placement.host(),
                        TestBed.union(placement.machines(), List.of(guest)),
                        placement.witnesses(),
                        TestBed.union(placement.staying(), stays ? List.of(guest) : List.of()))
                : placement);
    }
}
