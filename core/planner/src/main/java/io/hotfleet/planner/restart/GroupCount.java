package io.hotfleet.planner.restart;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Absence;
import io.hotfleet.planner.cluster.Absence.Urgency;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.restart.Availability.Fact;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Counts one restart against the limits of one group.
///
/// The members that the restart takes down come first. What is left of the group's allowance is the *room* for others
/// that are unavailable. A host that takes more members down than the group allows has no room, and so restarts only
/// while all others are up.
@NullMarked
final class GroupCount {
    private final Service group;
    private final int takenDown;
    private final List<Partner> available = new ArrayList<>();
    private final List<Absent> busy = new ArrayList<>();
    private final List<Absent> away = new ArrayList<>();

    private record Absent(Partner partner, Fact fact) {
        Refusal refusal() {
            return partner.refusal(fact);
        }
    }

    GroupCount(Service group, int takenDown) {
        this.group = group;
        this.takenDown = takenDown;
    }

    /// @param fact its most urgent absence that no exception covers; null if it has none
    void add(Partner partner, @Nullable Fact fact) {
        if (fact == null) {
            available.add(partner);
        } else if (fact.absence() == Absence.RESTARTING || fact.absence() == Absence.WITH_HOST) {
            busy.add(new Absent(partner, fact));
        } else {
            away.add(new Absent(partner, fact));
        }
    }

    /// Whether this is the count of the service, and it could spare the members on a host as well.
    boolean hasRoomFor(Service service, int host) {
        return service.name().equals(group.name())
                && service.isLimited()
                && available.stream()
                                .filter(partner -> partner.goesDownWith(host))
                                .count()
                        <= roomLeft();
    }

    /// The other members that count as serving.
    List<Partner> available() {
        return available;
    }

    /// How many more members could go down beside this restart. It is negative if the restart itself has to wait.
    int roomLeft() {
        return room() - busy.size() - away.size();
    }

    private int room() {
        return Math.max(0, group.spare() - takenDown);
    }

    /// Null if the group can spare the members.
    @Nullable
    Refusal refusal() {
        if (roomLeft() >= 0) {
            return null;
        }
        return away.size() > room() ? forAbsence() : turn();
    }

    /// Why no restart can leave the group enough members, although all of them are up; null if one can.
    static @Nullable Refusal shortage(Service group) {
        Message reason = WaitText.GROUP_TOO_SMALL.of(
                group.name(), group.needed(), group.members().size());
        return group.spare() > 0 ? null : Refusal.of(Urgency.ABSENT, WaitCode.QUORUM, reason);
    }

    /// A withdrawn restart is named only if the group could do without the others, because that wait soon ends.
    private Refusal forAbsence() {
        List<Absent> lasting = away.stream()
                .filter(absent -> absent.fact().absence() != Absence.WITHDRAWN)
                .toList();
        List<Absent> decisive = lasting.size() > room()
                ? lasting
                : away.stream().filter(absent -> !lasting.contains(absent)).toList();
        return decisive.stream()
                .min(Comparator.comparing(absent -> absent.fact().absence().urgency()))
                .orElseThrow()
                .refusal();
    }

    /// The wait should end when enough of the busy members are done. Those whose end is unknown come last.
    private Refusal turn() {
        List<Absent> byEnd = busy.stream()
                .sorted(Comparator.comparingLong(absent -> absent.fact().expected() == 0
                        ? Minutes.NEVER
                        : absent.fact().expected()))
                .toList();
        Absent awaited = byEnd.get(-roomLeft() - 1);
        long again =
                busy.stream().mapToLong(absent -> absent.fact().again()).min().orElseThrow();
        return Refusal.turn(
                awaited.refusal().obstacle().message(), again, awaited.fact().expected());
    }
}
