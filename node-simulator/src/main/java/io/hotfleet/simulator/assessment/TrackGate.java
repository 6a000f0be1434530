package io.hotfleet.simulator.assessment;

import io.hotfleet.simulator.client.Licensing.Gate;
import io.hotfleet.simulator.client.Patch.Track;
import io.hotfleet.simulator.client.Patch.WayBack;
import java.time.YearMonth;
import java.util.Optional;

/// The gate that patch-service decides, and what helps where it does not open: a baseline by hand, the next hotpatch
/// month, or waiting. What is not known is read, never changed.
public final class TrackGate {
    static final String UNKNOWN_TRACK = "unknown";

    private static final String ON_TRACK = "on";
    private static final Gate UNKNOWN = new Gate(
            GateOrder.BASELINE,
            "UNKNOWN",
            false,
            false,
            "FIND_OUT_KB",
            "Get-HotFix | ConvertTo-Json -Depth 4 > hotfix.json, and CurrentBuild and UBR of the registry: give both files");

    private TrackGate() {}

    /// Empty for machines on track.
    static Optional<Gate> of(Track track) {
        return switch (track.track()) {
            case ON_TRACK -> Optional.empty();
            case UNKNOWN_TRACK -> Optional.of(UNKNOWN);
            default ->
                Optional.of(because(
                        track.reason(),
                        track.wayBack() == null
                                ? waiting(track.backOnTrack())
                                : back(track.wayBack(), track.backOnTrack())));
        };
    }

    /// The baseline that brings a machine back before the next one, by hand or by itself. Empty where it waits, and
    /// where the catalogue does not hold that baseline yet.
    static Optional<String> wayBack(Track track) {
        return Optional.ofNullable(track.wayBack()).filter(TrackGate::leads).map(WayBack::kb);
    }

    private static Gate because(String reason, Gate gate) {
        return new Gate(
                gate.gate(),
                gate.answer(),
                gate.fixable(),
                gate.restart(),
                gate.remedy(),
                gate.command(),
                reason,
                null);
    }

    /// @param next null where the product's hotpatches have ended
    private static Gate waiting(YearMonth next) {
        if (next == null) {
            return new Gate(
                    GateOrder.BASELINE,
                    "FAIL",
                    false,
                    false,
                    "USE_A_BUILD_THAT_HOTPATCHES",
                    "none: this product gets no more hotpatches");
        }
        return failed(
                false,
                "WAIT_FOR_BASELINE",
                "none: the product's next baseline, that of %s, brings it back".formatted(next));
    }

    /// By hand only where that spares a restart.
    private static boolean leads(WayBack way) {
        return way.itself() || spares(way.restartsInstead());
    }

    private static Gate back(WayBack way, YearMonth next) {
        if (!leads(way)) {
            return waiting(next);
        }
        return way.itself()
                ? failed(
                        true,
                        "CATCH_UP",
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
    public static Gate byHand(String kb, YearMonth month, int restartsInstead, YearMonth next) {
        return failed(
                true,
                "INSTALL_BASELINE",
                "install %s: one restart, then hotpatches, instead of %d restarts before the baseline of %s (this follows from the lineage of releases; no text of the vendor says it)"
                        .formatted(name(kb, month), restartsInstead, next));
    }

    private static String name(String kb, YearMonth month) {
        return kb == null ? "the baseline of %s (not yet in the catalogue)".formatted(month) : kb;
    }

    private static Gate failed(boolean restart, String remedy, String command) {
        return new Gate(GateOrder.BASELINE, "FAIL", true, restart, remedy, command);
    }
}
