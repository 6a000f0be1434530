package io.hotfleet.simulator.client;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// A row of the release data, as far as it is handed on and as an own install needs it.
///
/// @param channels handed on; null where nobody told
/// @param releaseDate null where it is not known: such a release is never offered
@Schema(requiredProperties = {"product", "month", "kb"})
public record Release(
        String product,
        YearMonth month,
        LocalDate releaseDate,
        String kind,
        String kb,
        Integer build,
        Integer revision,
        boolean planned,
        String restart,
        String track,
        String baseline,
        String confidence,
        String source,
        String note,
        List<String> channels) {
    private static final LocalTime HOUR_OF_RELEASE = LocalTime.of(10, 0);
    private static final ZoneId ZONE_OF_RELEASE = ZoneId.of("America/Los_Angeles");

    /// When machines can first see it. Only for releases with a date.
    public Instant appears() {
        return appears(releaseDate);
    }

    /// When machines can first see a release of this date.
    public static Instant appears(LocalDate date) {
        return date.atTime(HOUR_OF_RELEASE).atZone(ZONE_OF_RELEASE).toInstant();
    }

    /// Whether it is applied to running code, as opposed to a package that replaces files.
    @JsonIgnore
    public boolean isHotpatch() {
        return "KEEPS".equals(track);
    }

    public boolean restarts(boolean wsus) {
        return "ALWAYS".equals(restart) || "WSUS_ROLE_ONLY".equals(restart) && wsus;
    }

    /// Whether it holds all of an older release, as patch-service has it: one that restarts carries all that appeared
    /// before it, a hotpatch the earlier hotpatches of its own baseline.
    public boolean carries(Release older) {
        if (releaseDate == null || older.releaseDate == null || !releaseDate.isAfter(older.releaseDate)) {
            return false;
        }
        return !isHotpatch()
                || older.isHotpatch()
                        && build != null
                        && older.build != null
                        && Objects.equals(baseline, older.baseline);
    }
}
