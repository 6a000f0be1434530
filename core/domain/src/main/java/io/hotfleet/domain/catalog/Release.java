package io.hotfleet.domain.catalog;

import io.hotfleet.domain.Kb;
import io.hotfleet.domain.Product;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.time.PatchTuesday;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// One published update of one product, as the vendor's release history lists it.
///
/// @param releaseDate null where no source gives it: such a release is listed and never offered
/// @param channels how machines get it; null where nobody told: then every machine does
/// @param baseline the baseline KB whose lineage the release belongs to; null where the history does not tell
@Schema(requiredProperties = {"product", "month", "kind", "kb", "restart", "track"})
public record Release(
        @Schema(pattern = Release.PRODUCT_SPELLING) String product,
        YearMonth month,
        LocalDate releaseDate,
        Kind kind,
        @Schema(pattern = Release.KB_SPELLING) String kb,

        @Schema(minimum = "0", maximum = "" + Release.BUILD_MAX)
        Integer build,

        @Schema(minimum = "0", maximum = "" + Release.BUILD_MAX)
        Integer revision,

        boolean planned,
        Restart restart,
        TrackEffect track,
        @Schema(pattern = Release.KB_SPELLING) String baseline,
        @Schema(maxLength = Release.WORD_CHARACTERS_MAX) String confidence,
        @Schema(maxLength = Release.TEXT_CHARACTERS_MAX) String source,
        @Schema(maxLength = Release.TEXT_CHARACTERS_MAX) String note,
        List<Channel> channels) {
    /// Rows of a rehearsal's forecast; they overlay the catalogue and are never imported.
    public static final String FORECAST_PREFIX = "FORECAST-";

    public static final String PRODUCT_SPELLING = "(?=.{1,64}$)[a-z0-9]+(-[a-z0-9]+)*";
    public static final String KB_SYNTAX = Kb.SYNTAX + "|" + FORECAST_PREFIX + "[A-Za-z0-9-]{1,80}";
    public static final int BUILD_MAX = 99_999_999;
    public static final int WORD_CHARACTERS_MAX = 40;
    public static final int TEXT_CHARACTERS_MAX = 4_000;

    /// The published API documents promise this subset of [#KB_SYNTAX], and a changed pattern counts as incompatible.
    private static final String KB_SPELLING = "KB\\d{6,8}|" + FORECAST_PREFIX + "[A-Za-z0-9-]{1,80}";

    private static final String WSUS = "wsus";

    public enum Kind {
        BASELINE,
        HOTPATCH,
        CUMULATIVE,
        OUT_OF_BAND
    }

    public enum Restart {
        ALWAYS,
        NEVER,
        WSUS_ROLE_ONLY
    }

    public enum TrackEffect {
        SETS,
        KEEPS,
        BREAKS
    }

    /// When machines can first see it: 10:00 in Redmond on its date. Only for releases with a date.
    public Instant appears() {
        return appears(releaseDate);
    }

    /// When machines can first see a release of this date.
    public static Instant appears(LocalDate date) {
        return PatchTuesday.releaseInstant(date);
    }

    /// Whether a machine with these roles restarts for it.
    public boolean restarts(Set<String> roles) {
        return switch (restart) {
            case ALWAYS -> true;
            case NEVER -> false;
            case WSUS_ROLE_ONLY -> roles.contains(WSUS);
        };
    }

    public Release {
        channels = Channel.inOrder(channels);
    }

    public Release withChannels(List<Channel> others) {
        return with(note, others);
    }

    public Release withNote(String other) {
        return with(other, channels);
    }

    private Release with(String otherNote, List<Channel> otherChannels) {
        return new Release(
                product,
                month,
                releaseDate,
                kind,
                kb,
                build,
                revision,
                planned,
                restart,
                track,
                baseline,
                confidence,
                source,
                otherNote,
                otherChannels);
    }

    /// This row as an import stores it over a known one: without channels of its own, it keeps those that are known.
    public Release replacing(Release known) {
        return channels == null ? withChannels(known.channels) : this;
    }

    /// Whether it is applied to running code, in a regular month or out of band.
    public boolean patchesInMemory() {
        return track == TrackEffect.KEEPS;
    }

    /// False if its product has no hotpatch track that it could set, keep or break.
    public boolean affectsTrack() {
        return !Product.predatesHotpatching(product);
    }

    /// Where it is to be had, in words; empty where nobody told, or everywhere.
    public Optional<Message> onlyFrom() {
        return Optional.ofNullable(channels)
                .filter(told -> !told.containsAll(List.of(Channel.WINDOWS_UPDATE, Channel.WSUS)))
                .map(Channel::words);
    }

    /// Whether a machine finds it where it looks for updates. What goes to hotpatch devices alone is for its gates to
    /// decide.
    ///
    /// @param source null where nobody knows: then it has to be wherever a machine may look
    public boolean isFoundBy(UpdateSource source) {
        if (channels == null || channels.contains(Channel.HOTPATCH_DEVICES)) {
            return true;
        }
        return source == null
                ? channels.containsAll(List.of(Channel.WINDOWS_UPDATE, Channel.WSUS))
                : channels.contains(source.channel());
    }

    /// Whether it holds all of an older release. One that restarts carries all that appeared before it, a hotpatch the
    /// earlier hotpatches of its own baseline; without a build number it patches a component and stands alone.
    public boolean carries(Release older) {
        if (releaseDate == null || older.releaseDate == null || !releaseDate.isAfter(older.releaseDate)) {
            return false;
        }
        return track != TrackEffect.KEEPS
                || older.track == TrackEffect.KEEPS
                        && build != null
                        && older.build != null
                        && Objects.equals(baseline, older.baseline);
    }
}
