package io.hotfleet.planner.model;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.time.Minutes;
import java.time.LocalDate;
import java.time.YearMonth;

/// An invented update of an invented product.
final class Update {
    static final String PRODUCT = "model-server";

    /// It has only cumulative updates.
    static final String OLDER_PRODUCT = "model-older";

    private static final int BUILD = 26_100;

    final String product;
    final Release.Kind kind;
    final LocalDate date;
    final long appears;
    final String kb;

    /// The rollout whose skips apply to it.
    final String skippedAs;

    /// A cumulative update gets its own after an undo.
    String rollout;

    /// Itself for a baseline, and for an update of the older product.
    final Update baseline;

    private final int revision;

    /// Every machine that installs it has a stop error soon after.
    boolean harmful;

    /// Its installer fails on every machine.
    boolean fails;

    /// No machine returns from the restart for it.
    boolean preventsBoot;

    boolean imported;

    Update(String product, Release.Kind kind, LocalDate date, int revision, Update baseline) {
        this.product = product;
        this.kind = kind;
        this.date = date;
        this.revision = revision;
        this.appears = Minutes.of(Release.appears(date));
        this.kb = "KB" + (9_100_000 + revision);
        this.baseline = kind == Release.Kind.BASELINE || isOlder() ? this : baseline;
        this.rollout = YearMonth.from(date) + "-" + product + (isOutOfBand() ? "-" + kb : "");
        this.skippedAs = rollout;
    }

    boolean isOlder() {
        return product.equals(OLDER_PRODUCT);
    }

    /// Whether it is the same Patch Tuesday's update of the other product.
    boolean isCounterpartOf(Update other) {
        return appears == other.appears && !product.equals(other.product);
    }

    boolean isOutOfBand() {
        return kind == Release.Kind.OUT_OF_BAND;
    }

    boolean isHotpatch() {
        return kind == Release.Kind.HOTPATCH || isOutOfBand();
    }

    boolean isCumulative() {
        return kind == Release.Kind.CUMULATIVE;
    }

    /// Whether its rollout has to wait for a machine. One for a cumulative update alone ignores those on the track,
    /// and an out-of-band hotpatch is not offered to those that are not eligible.
    boolean awaits(Machine machine) {
        return machine.canInstall(this)
                && !(isOutOfBand() && machine.ineligible.covers(this))
                && (rollout.equals(skippedAs) || (machine.has.isCumulative() && machine.has.baseline.equals(baseline)));
    }

    String build() {
        return "build " + BUILD + "." + revision;
    }

    Release release() {
        Release.TrackEffect effect = isHotpatch()
                ? Release.TrackEffect.KEEPS
                : isCumulative() ? Release.TrackEffect.BREAKS : Release.TrackEffect.SETS;
        return new Release(
                product,
                YearMonth.from(date),
                date,
                kind,
                kb,
                BUILD,
                revision,
                false,
                isHotpatch() ? Release.Restart.NEVER : Release.Restart.ALWAYS,
                effect,
                isOlder() ? null : baseline.kb,
                null,
                null,
                null,
                null);
    }

    @Override
    public String toString() {
        return kb + " (" + (isOlder() ? product : kind) + " of " + date + ")";
    }
}
