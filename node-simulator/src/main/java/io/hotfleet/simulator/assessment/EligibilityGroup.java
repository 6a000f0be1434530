package io.hotfleet.simulator.assessment;

import io.hotfleet.simulator.client.Licensing.Gate;
import io.hotfleet.simulator.client.Licensing.Verdict;
import io.hotfleet.simulator.client.Patch.Track;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// How machines with the same facts stand with the gates.
///
/// @param fixable whether every gate that does not pass can be made to
/// @param licensed whether they pass all gates of licensing-service, whatever their track; null where the facts leave
///     it open
/// @param kbKnown false where the catalogue holds no KB that was told
/// @param trackKnown false where nobody knows whether they are on track
/// @param tracked false where no track leads to hotpatches: what is installed, or where, takes none
/// @param wayBack KB of the baseline that gate BASELINE asks for; null where it asks for none
/// @param gates those that do not pass, in order
public record EligibilityGroup(
        Status status,
        boolean fixable,
        Boolean licensed,
        boolean kbKnown,
        boolean trackKnown,
        boolean tracked,
        String wayBack,
        List<Gate> gates) {
    /// Blocked counts before unknown: a failure is certain.
    public enum Status {
        ELIGIBLE,
        BLOCKED,
        UNKNOWN
    }

    private static final String FAIL = "FAIL";

    static EligibilityGroup of(Verdict verdict, Track track) {
        List<Gate> gates = new ArrayList<>(verdict.gates());
        boolean tracked = gates.stream()
                .noneMatch(gate -> FAIL.equals(gate.answer()) && GateOrder.isOfTheInstallation(gate.gate()));
        if (tracked) {
            TrackGate.of(track).ifPresent(gate -> insert(gates, gate));
        }
        boolean trackKnown = !tracked || !TrackGate.UNKNOWN_TRACK.equals(track.track());
        boolean leadsBack = !tracked || TrackGate.of(track).map(Gate::fixable).orElse(true);
        boolean fixable = leadsBack && (verdict.gates().isEmpty() || verdict.fixable());
        return new EligibilityGroup(
                status(gates),
                fixable,
                passes(verdict.gates()),
                track.known(),
                trackKnown,
                tracked,
                tracked ? TrackGate.wayBack(track).orElse(null) : null,
                List.copyOf(gates));
    }

    /// Whether machines with these gates pass all of them; null where nobody knows.
    static Boolean passes(List<Gate> notPassed) {
        return switch (status(notPassed)) {
            case ELIGIBLE -> true;
            case BLOCKED -> false;
            case UNKNOWN -> null;
        };
    }

    /// The gate under which a machine is counted: the first that fails, else the first that is not known.
    public Optional<Gate> first() {
        return gates.stream()
                .filter(gate -> FAIL.equals(gate.answer()))
                .findFirst()
                .or(() -> gates.stream().findFirst());
    }

    private static void insert(List<Gate> gates, Gate baseline) {
        int place = 0;
        while (place < gates.size()
                && !GateOrder.isBehindBaseline(gates.get(place).gate())) {
            place++;
        }
        gates.add(place, baseline);
    }

    private static Status status(List<Gate> gates) {
        if (gates.isEmpty()) {
            return Status.ELIGIBLE;
        }
        return gates.stream().anyMatch(gate -> FAIL.equals(gate.answer())) ? Status.BLOCKED : Status.UNKNOWN;
    }
}
