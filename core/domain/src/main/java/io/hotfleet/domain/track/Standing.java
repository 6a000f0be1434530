package io.hotfleet.domain.track;

import io.hotfleet.domain.Product;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.Release.Kind;
import io.hotfleet.domain.catalog.Release.TrackEffect;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.TrackText;
import io.hotfleet.domain.track.Track.OffTrack;
import io.hotfleet.domain.track.Track.OnTrack;
import io.hotfleet.domain.track.Track.Unknown;
import io.hotfleet.windows.WindowsBuild;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// What a machine has installed, as far as it decides what it can install next, and what an installation makes of it:
/// one function for events, questions, tracks, offers and reports.
///
/// Order of installation decides, not build numbers: of two releases of one build the later installed has its effect.
///
/// @param last the newest release that it has; null where there is none that the catalogue knows
public record Standing(Release last, Track track) {
    public static final Standing UNKNOWN = new Standing(null, new Unknown());
    /// A machine of a product without a release: nothing can have taken it off the track.
    private static final Standing NEW = new Standing(null, new OnTrack(null));
    /// A machine that is older than the newest baseline, whatever it has.
    private static final Standing MISSED = new Standing(null, new OffTrack());

    /// What becomes of an installation.
    sealed interface Effect {
        record Done(Standing after) implements Effect {}

        /// @param why as a person says it
        record Refused(Message why) implements Effect {}
    }

    /// What is told of a machine's updates.
    ///
    /// @param kb `unknown` where nobody knows; null where it is not told
    /// @param installed in order of installation; empty where they are not told
    /// @param eligible whether it passes the other gates; null where nobody knows
    /// @param build such as `26100.1742`, which counts where no KB is known; null where it is not told
    public record Told(String product, String kb, List<String> installed, Boolean eligible, String build) {
        public static final String UNKNOWN = "unknown";

        public Told(String product, String kb, List<String> installed, Boolean eligible) {
            this(product, kb, installed, eligible, null);
        }

        public Told {
            installed = installed == null ? List.of() : List.copyOf(installed);
        }

        public boolean tells() {
            return kb != null || !installed.isEmpty();
        }

        /// By its build. Clients of later versions have the revisions of the first one, previews have their own.
        boolean isOlderThan(Release baseline) {
            int point = build.indexOf('.');
            return point > 0
                    && baseline.revision() != null
                    && Integer.parseInt(build.substring(point + 1)) < baseline.revision()
                    && WindowsBuild.fits(product, Integer.parseInt(build.substring(0, point)))
                    && !WindowsBuild.PREVIEW.equals(WindowsBuild.state(product, build, null));
        }

        /// What stands for a machine of which the catalogue knows nothing; null where nobody knows.
        public String firstKb() {
            return kbs().stream()
                    .filter(one -> !UNKNOWN.equals(one))
                    .findFirst()
                    .orElse(null);
        }

        List<String> kbs() {
            return kb == null ? installed : List.of(kb);
        }

        /// What the catalogue knows of it.
        List<Release> known(Catalogue catalogue) {
            return kbs().stream()
                    .map(one -> catalogue.find(product, one))
                    .flatMap(Optional::stream)
                    .toList();
        }
    }

    /// Where a machine stands at a moment. One that missed a baseline which has appeared since has left the track.
    public static Standing of(Told told, Instant at, Catalogue catalogue) {
        Standing standing = told.tells()
                ? of(told.known(catalogue), catalogue)
                : guessed(told.product(), told.eligible(), at, catalogue);
        if (standing.last == null && told.build() != null) {
            return measured(told, at, catalogue);
        }
        return standing.missed(told.product(), at, catalogue).isEmpty()
                ? standing
                : new Standing(standing.last, new OffTrack());
    }

    /// @param history in order of installation, each known
    static Standing of(List<Release> history, Catalogue catalogue) {
        Standing standing = UNKNOWN;
        for (Release release : history) {
            standing = standing.evidenced(release, catalogue);
        }
        return standing;
    }

    /// A build that is no release, or several, may be older than a baseline all the same: then that was missed.
    /// For a product without baselines, the monthly updates take their place.
    private static Standing measured(Told told, Instant at, Catalogue catalogue) {
        List<Release> landmarks = Product.predatesHotpatching(told.product())
                ? catalogue.releases(told.product())
                : catalogue.baselines(told.product());
        return landmarks.stream()
                        .filter(release -> release.releaseDate() != null && release.kind() != Kind.OUT_OF_BAND)
                        .anyMatch(release -> !release.appears().isAfter(at) && told.isOlderThan(release))
                ? MISSED
                : UNKNOWN;
    }

    /// Nobody told: the newest regular release before then, if that does not hang on what is not known.
    private static Standing guessed(String product, Boolean eligible, Instant at, Catalogue catalogue) {
        if (Product.predatesHotpatching(product)) {
            return guessed(product, false, at, catalogue);
        }
        if (eligible != null) {
            return guessed(product, (boolean) eligible, at, catalogue);
        }
        Standing hotpatched = guessed(product, true, at, catalogue);
        return hotpatched.equals(guessed(product, false, at, catalogue)) ? hotpatched : UNKNOWN;
    }

    private static Standing guessed(String product, boolean eligible, Instant at, Catalogue catalogue) {
        return Track.newestBefore(product, at, eligible, catalogue)
                .map(release -> new Standing(release, Track.of(release)))
                .orElse(Product.predatesHotpatching(product) ? MISSED : NEW);
    }

    /// The newest baseline that has appeared by then and that the machine lacks.
    Optional<Release> missed(String product, Instant at, Catalogue catalogue) {
        if (last == null) {
            return track instanceof OffTrack ? Track.appeared(product, at, catalogue) : Optional.empty();
        }
        return Track.appeared(product, at, catalogue).filter(newest -> Track.isAfter(newest, anchor(catalogue)));
    }

    /// What an installation would make of it, or why there can be none.
    Effect install(Release release, Catalogue catalogue) {
        if (last != null && last.kb().equals(release.kb())) {
            return new Effect.Refused(TrackText.ALREADY_INSTALLED.of());
        }
        if (contains(release, catalogue)) {
            return new Effect.Refused(TrackText.HAS_NEWER.of(last.kb()));
        }
        if (release.track() == TrackEffect.KEEPS && !track.takes(release, catalogue)) {
            return new Effect.Refused(lineage(release));
        }
        return new Effect.Done(after(release, catalogue));
    }

    /// After an installation that has taken place. What a newer release contains changes nothing.
    public Standing after(Release installed, Catalogue catalogue) {
        if (contains(installed, catalogue)) {
            return this;
        }
        boolean older = installed.track() == TrackEffect.KEEPS
                && last != null
                && last.releaseDate() != null
                && installed.releaseDate() != null
                && last.releaseDate().isAfter(installed.releaseDate());
        return new Standing(older ? last : installed, track.after(installed));
    }

    /// Whether nothing of the release is missing: it, or one that carries it, is installed.
    public boolean contains(Release release, Catalogue catalogue) {
        if (last == null) {
            return false;
        }
        Release base = anchor(catalogue);
        return holds(last, release) || holds(base, release);
    }

    private static boolean holds(Release installed, Release release) {
        return installed.kb().equals(release.kb()) || installed.carries(release);
    }

    /// A list of updates leaves out what newer ones replaced, and no hotpatch gets onto a machine without its baseline:
    /// one of a later lineage tells of a baseline in between.
    private Standing evidenced(Release listed, Catalogue catalogue) {
        boolean first = last == null;
        if (!first && contains(listed, catalogue)) {
            return this;
        }
        Release base = baseOf(listed, catalogue);
        boolean later = !first && !Objects.equals(base.kb(), listed.kb()) && Track.isAfter(base, anchor(catalogue));
        return first || later && !contains(base, catalogue)
                ? new Standing(listed, Track.of(listed))
                : after(listed, catalogue);
    }

    private Release anchor(Catalogue catalogue) {
        return baseOf(last, catalogue);
    }

    /// The baseline that a release stands on; itself where that is not known.
    private static Release baseOf(Release release, Catalogue catalogue) {
        return release.kind() == Kind.BASELINE || release.baseline() == null
                ? release
                : catalogue.find(release.product(), release.baseline()).orElse(release);
    }

    private Message lineage(Release release) {
        Message needed = release.baseline() == null
                ? TrackText.ANOTHER_BASELINE.of()
                : TrackText.THE_BASELINE.of(release.baseline());
        return switch (track) {
            case OnTrack(String baseline) ->
                TrackText.NEEDS_OTHER_BASELINE.of(
                        needed, baseline == null ? TrackText.NO_KNOWN_BASELINE.of() : baseline);
            case OffTrack() -> TrackText.NEEDS_TRACK.of(needed);
            case Unknown() -> TrackText.MAY_LACK_BASELINE.of(needed);
        };
    }
}
