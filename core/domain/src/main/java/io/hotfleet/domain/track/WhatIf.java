package io.hotfleet.domain.track;

import io.hotfleet.domain.calendar.Cadence;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.MissedBaseline;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.Release.Kind;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.track.MonthlyUpdate.Baseline;
import io.hotfleet.domain.track.MonthlyUpdate.CatchUp;
import io.hotfleet.domain.track.MonthlyUpdate.Cumulative;
import io.hotfleet.domain.track.MonthlyUpdate.Hotpatch;
import io.hotfleet.domain.track.MonthlyUpdate.Nothing;
import io.hotfleet.domain.track.Standing.Effect;
import io.hotfleet.domain.track.Standing.Told;
import io.hotfleet.domain.track.Track.OffTrack;
import io.hotfleet.domain.track.Track.OnTrack;
import io.hotfleet.domain.track.Track.Unknown;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// What happens to a machine that installs a release, and what follows until the next baseline.
public final class WhatIf {
    private static final int ALTERNATIVE_DAYS_MAX = 3;

    private final Catalogue catalogue;
    private final String product;
    private final Release release;
    private final Set<String> roles;
    private final Instant at;

    /// When the release appears.
    ///
    /// @param release with or without a date; without one, it counts from its month's second Tuesday
    /// @param roles of the machine: some releases restart the machines of one role only
    public WhatIf(Catalogue catalogue, String product, Release release, Set<String> roles) {
        this(
                catalogue,
                product,
                release,
                roles,
                release.releaseDate() == null
                        ? Release.appears(Cadence.patchTuesday(release.month()))
                        : release.appears());
    }

    private WhatIf(Catalogue catalogue, String product, Release release, Set<String> roles, Instant at) {
        this.catalogue = catalogue;
        this.product = product;
        this.release = release;
        this.roles = roles;
        this.at = at;
    }

    /// The same question at a moment, if that is later than the release.
    public WhatIf at(Instant now) {
        return now.isAfter(at) ? new WhatIf(catalogue, product, release, roles, now) : this;
    }

    /// @param kb null where the month's release is not known yet, or there is none
    public record Step(YearMonth month, String kb, Kind kind, boolean restart) {}

    /// @param onTrack true only where that is certain
    /// @param steps what the machine takes in the following months, the next baseline last
    public record Path(Track.Answer track, boolean onTrack, String baseline, int restarts, List<Step> steps) {}

    /// @param refusal why the release cannot be installed; null where it can
    /// @param nextBaseline null for a product without baselines, whose paths have no steps
    public record Outcome(
            Message refusal, Standing before, boolean restarts, YearMonth nextBaseline, Path installed, Path left) {}

    /// A machine right before the release appears.
    ///
    /// @param kb what it has; null for the newest release that machines on track have then
    Standing machine(String kb) {
        return Standing.of(new Told(product, kb, null, true), at.minusSeconds(1), catalogue);
    }

    public Outcome on(Standing before) {
        YearMonth next = release.affectsTrack() ? Cadence.nextBaseline(product, at, catalogue) : null;
        return switch (before.install(release, catalogue)) {
            case Effect.Refused(Message why) ->
                new Outcome(why, before, false, next, path(before, next, 0), path(before, next, 0));
            case Effect.Done(Standing after) -> {
                boolean restarts = release.restarts(roles);
                Standing without =
                        release.kind() == Kind.BASELINE ? new Standing(before.last(), new OffTrack()) : before;
                yield new Outcome(
                        null, before, restarts, next, path(after, next, restarts ? 1 : 0), path(without, next, 0));
            }
        };
    }

    /// What else is to be known of the release, in sentences.
    List<String> remarks() {
        Stream<String> channels =
                release.onlyFrom().map(places -> "It is available only from " + places + ".").stream();
        Stream<String> issues = catalogue
                .knownIssues(release.product(), release.kb())
                .map(issue -> "Known issue of " + issue.sentence(catalogue));
        return Stream.concat(channels, issues).toList();
    }

    /// Releases of the same days with the opposite effect on the track: the ones that are easily mistaken for it.
    List<Release> alternatives() {
        return catalogue.releases(product).stream()
                .filter(other -> other.releaseDate() != null && release.releaseDate() != null)
                .filter(other -> other.kind() != Kind.BASELINE && release.kind() != Kind.BASELINE)
                .filter(other -> other.track() != release.track() && isNear(other))
                .toList();
    }

    private boolean isNear(Release other) {
        long days = Math.abs(
                other.releaseDate().toEpochDay() - release.releaseDate().toEpochDay());
        return other.month().equals(release.month()) && days <= ALTERNATIVE_DAYS_MAX;
    }

    private Path path(Standing start, YearMonth last, int restartsBefore) {
        List<Step> steps = new ArrayList<>();
        Standing machine = start;
        for (YearMonth month = release.month(); last != null && !month.isAfter(last); month = month.plusMonths(1)) {
            machine = isOpen(month) ? planned(month, machine, steps) : known(month, machine, steps);
        }
        int restarts =
                restartsBefore + (int) steps.stream().filter(Step::restart).count();
        String baseline = start.track() instanceof OnTrack(String kb) ? kb : null;
        Track.Answer track = start.track().answer();
        return new Path(track, track == Track.Answer.ON, baseline, restarts, List.copyOf(steps));
    }

    private Standing known(YearMonth month, Standing machine, List<Step> steps) {
        MonthlyUpdate update = MonthlyUpdate.of(
                machine, catalogue.regular(product, month), true, MissedBaseline.of(product), catalogue);
        return switch (update) {
            case Baseline(Release baseline) -> take(month, baseline, machine, steps);
            case Hotpatch(Release hotpatch) -> take(month, hotpatch, machine, steps);
            case Cumulative(Release cumulative) -> take(month, cumulative, machine, steps);
            case CatchUp(Release baseline) ->
                isNew(catalogue.regular(product, month).hotpatch())
                        ? known(month, add(month, baseline, machine, steps), steps)
                        : machine;
            case Nothing() -> machine;
        };
    }

    private Standing take(YearMonth month, Release taken, Standing machine, List<Step> steps) {
        return isNew(taken) ? add(month, taken, machine, steps) : machine;
    }

    private Standing add(YearMonth month, Release taken, Standing machine, List<Step> steps) {
        steps.add(new Step(month, taken.kb(), taken.kind(), taken.restarts(roles)));
        return machine.after(taken, catalogue);
    }

    private boolean isNew(Release taken) {
        return taken.appears().isAfter(at);
    }

    private boolean isOpen(YearMonth month) {
        return catalogue.newestMonth(product).filter(month::isAfter).isPresent()
                && month.isAfter(release.month())
                && Release.appears(Cadence.patchTuesday(month)).isAfter(at);
    }

    private Standing planned(YearMonth month, Standing machine, List<Step> steps) {
        Kind kind = Cadence.planned(product, month);
        if (kind == Kind.BASELINE) {
            steps.add(new Step(month, null, kind, true));
            return machine;
        }
        Optional<Release> lacking = MissedBaseline.of(product) == MissedBaseline.CATCH_UP
                ? Track.appeared(product, at, catalogue)
                        .filter(baseline -> machine.last() != null && !machine.contains(baseline, catalogue))
                : Optional.empty();
        Standing ready =
                lacking.map(baseline -> add(month, baseline, machine, steps)).orElse(machine);
        steps.add(
                switch (ready.track()) {
                    case OnTrack unused -> new Step(month, null, kind, kind != Kind.HOTPATCH);
                    case OffTrack unused -> new Step(month, null, Kind.CUMULATIVE, true);
                    case Unknown unused -> new Step(month, null, Kind.CUMULATIVE, true);
                });
        return ready;
    }
}
