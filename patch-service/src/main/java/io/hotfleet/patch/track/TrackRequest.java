package io.hotfleet.patch.track;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.domain.catalog.MissedBaseline;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.track.Standing.Told;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// Machines whose tracks are asked for, at one moment.
///
/// @param releases rows that overlay the catalogue for this question alone; may be absent
/// @param missedBaseline of all products; null for each product's own
record TrackRequest(
        @NotNull Instant at,

        @Schema(type = SchemaType.ARRAY, implementation = Release.class)
        JsonNode releases,

        MissedBaseline missedBaseline,
        @NotNull List<@NotNull @Valid Machine> machines) {
    static final int INSTALLED_MAX = 1_000;
    private static final String BUILD = "[0-9]{5}([.][0-9]{1,5})?";

    /// @param kb `unknown` where what is known of the machine leaves it open; null where nobody said anything: then
    ///     `eligible` tells what it has taken so far
    /// @param installed KBs in order of installation, in place of `kb`
    /// @param eligible null where nobody knows
    /// @param build such as `26100.1742`: where no KB is known, it may tell that a baseline was missed
    record Machine(
            @NotBlank @Size(max = 255) String machine,
            @NotBlank @Size(max = 64) String product,
            @Size(min = 1, max = 100) String kb,
            @Size(max = INSTALLED_MAX) List<@NotBlank @Size(max = 100) String> installed,
            Boolean eligible,
            @Pattern(regexp = BUILD) String build) {
        Told told() {
            return new Told(product, kb, installed, eligible, build);
        }
    }

    MissedBaseline missedBaseline(String product) {
        return missedBaseline == null ? MissedBaseline.of(product) : missedBaseline;
    }
}
