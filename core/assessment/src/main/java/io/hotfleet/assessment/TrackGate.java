package io.hotfleet.assessment;

import io.hotfleet.domain.eligibility.Answer;
import io.hotfleet.domain.eligibility.Finding;
import io.hotfleet.domain.eligibility.Gate;
import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.domain.track.TrackAnswer;
import io.hotfleet.domain.track.TrackAnswer.WayBack;
import java.time.YearMonth;
import java.util.Optional;

/// The gate that the installed updates decide, and what helps where it does not open: a baseline by hand, the next
/// hotpatch month, or waiting. What is not known is read, never changed.
public final class TrackGate {
    private static final Finding UNKNOWN = new Finding(
            Gate.BASELINE,
            Answer.UNKNOWN,
            null,
            null,
            false,
            false,
            Remedy.FIND_OUT_KB,
            "Get-HotFix | ConvertTo-Json -Depth 4 > hotfix.json, and CurrentBuild and UBR of the registry: give both files");

    private TrackGate() {}

    /// Empty for machines on track.
    static Optional<Finding> of(TrackAnswer track) {
        return switch (track.track()) {
            case ON -> Optional.empty();
            case UNKNOWN -> Optional.of(UNKNOWN);
            case OFF ->
                Optional.of(because(
                        track.reason(),
                        track.wayBack() == null
                                ? waiting(track.backOnTrack())
                                : back(track.wayBack(), track.backOnTrack())));
        };
    }

    /// The baseline that brings a machine back before the next one, by hand or by itself. Empty where it waits, and
    /// where the catalogue does not hold that baseline yet.
    static Optional<String> wayBack(TrackAnswer track) {
        return Optional.ofNullable(track.wayBack()).filter(TrackGate::leads).map(WayBack::kb);
    }

    private static Finding because(String reason, Finding gate) {
        return new Finding(
                gate.gate(),
                gate.answer(),
                reason,
                null,
                gate.fixable(),
                gate.restart(),
                gate.remedy(),
                gate.command());
    }

    /// @param next null where the product's hotpatches have ended
    private static Finding waiting(YearMonth next) {
        if (next == null) {
            return new Finding(
                    Gate.BASELINE,
                    Answer.FAIL,
                    null,
                    null,
                    false,
                    false,
                    Remedy.USE_A_BUILD_THAT_HOTPATCHES,
                    "none: this product gets no more hotpatches");
        }
        return failed(
                false,
                Remedy.WAIT_FOR_BASELINE,
                "none: the product's next baseline, that of %s, brings it back".formatted(next));
    }

    /// By hand only where that spares a restart.
    private static boolean leads(WayBack way) {
        return way.itself() || spares(way.restartsInstead());
    }

    private static Finding back(WayBack way, YearMonth next) {
        if (!leads(way)) {
            return waiting(next);
        }
        return way.itself()
                ? failed(
                        true,
                        Remedy.CATCH_UP,
                        "none: the next hotpatch month brings %s and the hotpatch with one restart"
                                .formatted(name(way.kb(), way.month())))
                : byHand(way.kb(), way.month(), way.restartsInstead(), next);
    }

    /// Whether a baseline by hand, which is a restart itself, spares any.
    public static boolean spares(int restartsInstead) {
        return restartsInstead > 1;
    }

    /// What an administrator can do by hand.
    ///
    /// @param restartsInstead restarts by cumulative updates until the next baseline
    public static Finding byHand(String kb, YearMonth month, int restartsInstead, YearMonth next) {
        return failed(
                true,
                Remedy.INSTALL_BASELINE,
                "install %s: one restart, then hotpatches, instead of %d restarts before the baseline of %s (this follows from the lineage of releases; no text of the vendor says it)"
                        .formatted(name(kb, month), restartsInstead, next));
    }

    private static String name(String kb, YearMonth month) {
        return kb == null ? "the baseline of %s (not yet in the catalogue)".formatted(month) : kb;
    }

    private static Finding failed(boolean restart, Remedy remedy, String command) {
        return new Finding(Gate.BASELINE, Answer.FAIL, null, null, true, restart, remedy, command);
    }
}
