package io.hotfleet.domain.fleet;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullUnmarked;

/// How many failures a rollout bears at most. The automatic rules can stop it earlier.
///
/// @param number most machines of a ring that may fail; null for any
/// @param sharePercent largest share of a ring's machines that may fail; null for any
/// @param auto true or null. Its number is 0, so that a client which drops this field writes back a strict gate
@NullUnmarked
public record FailureGate(
        @Schema(minimum = "0") Integer number,
        @Schema(minimum = "0", maximum = "100") Double sharePercent,

        @Schema(
                description =
                        "Adds no limit to the automatic rules. The number must be 0 or absent, and the share absent.")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        Boolean auto) {
    public static final FailureGate AUTO = new FailureGate(0, null, true);

    private static final double PERCENT = 100;

    public FailureGate {
        auto = Boolean.TRUE.equals(auto) ? true : null;
        if (auto != null && number == null) {
            number = 0;
        }
    }

    public FailureGate(Integer number, Double sharePercent) {
        this(number, sharePercent, null);
    }

    public boolean isAuto() {
        return auto != null;
    }

    /// The same gate as a fleet file states it, in which it needs a number or a share.
    public FailureGate withSomeLimit() {
        return number == null && sharePercent == null ? new FailureGate(null, PERCENT) : this;
    }

    /// The failure limit of a ring of this size: the lower of the two. One more failure stops the rollout.
    public int bears(int machines) {
        int byShare = sharePercent == null ? machines : (int) (sharePercent * machines / PERCENT);
        return number == null ? byShare : Math.min(number, byShare);
    }
}
