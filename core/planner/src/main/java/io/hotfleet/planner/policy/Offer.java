package io.hotfleet.planner.policy;

import io.hotfleet.domain.catalog.RegularOffer;
import io.hotfleet.domain.catalog.Release;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Something of one product that a fleet's machines may be offered.
public sealed interface Offer {
    /// A release with the minute in which machines first see it.
    record Dated(Release release, long appears) {
        static Dated of(Release release) {
            return release == null ? null : new Dated(release, FleetPlan.minute(release));
        }
    }

    /// Its place among the product's offers, in order of appearance.
    int index();

    String product();

    YearMonth month();

    /// When its first release appears.
    long appears();

    List<Dated> rows();

    Offer numbered(int place);

    default boolean has(String kb) {
        for (Dated row : rows()) {
            if (row.release().kb().equals(kb)) {
                return true;
            }
        }
        return false;
    }

    /// The release that patches running code; null if the offer has none.
    default Dated hotpatch() {
        return rows().stream()
                .filter(row -> row.release().patchesInMemory())
                .findFirst()
                .orElse(null);
    }

    /// The KB after which its rollout is named; null for a month.
    default String ownKb() {
        return this instanceof OutOfBand || isApart()
                ? rows().getFirst().release().kb()
                : null;
    }

    /// The cumulative update of a hotpatch month by itself. It gets its own rollout if either update is undone.
    default Optional<Offer> apart() {
        return this instanceof Regular both && both.hotpatch() != null && both.cumulative() != null
                ? Optional.of(new Regular(
                        index(),
                        product(),
                        month(),
                        appears(),
                        List.of(both.cumulative()),
                        null,
                        null,
                        both.cumulative(),
                        true,
                        rollout() + "-" + both.cumulative().release().kb()))
                : Optional.empty();
    }

    /// Whether it is the result of [#apart].
    default boolean isApart() {
        return false;
    }

    /// The id of its rollout: month first, so that ids are in order of time.
    String rollout();

    /// The rollout under which a skip is recorded. That of a month applies to both of its updates.
    default String skippedAs() {
        return isApart() ? month() + "-" + product() : rollout();
    }

    /// A month's one regular offer; what is missing is null, and where there is a baseline the others are.
    ///
    /// @param rows those that are there, in this order
    record Regular(
            int index,
            String product,
            YearMonth month,
            long appears,
            List<Dated> rows,
            Dated baseline,
            Dated hotpatch,
            Dated cumulative,
            boolean isApart,
            String rollout)
            implements Offer {
        public RegularOffer releases() {
            return new RegularOffer(release(baseline), release(hotpatch), release(cumulative));
        }

        private static Release release(Dated row) {
            return row == null ? null : row.release();
        }

        static Regular of(String product, YearMonth month, Dated baseline, Dated hotpatch, Dated cumulative) {
            List<Dated> rows = Stream.of(baseline, hotpatch, cumulative)
                    .filter(row -> row != null)
                    .toList();
            long appears = rows.stream().mapToLong(Dated::appears).min().orElseThrow();
            return new Regular(
                    0, product, month, appears, rows, baseline, hotpatch, cumulative, false, month + "-" + product);
        }

        @Override
        public Regular numbered(int place) {
            return new Regular(place, product, month, appears, rows, baseline, hotpatch, cumulative, isApart, rollout);
        }
    }

    record OutOfBand(int index, Dated row, String rollout) implements Offer {
        static OutOfBand of(Release release) {
            return new OutOfBand(0, Dated.of(release), release.month() + "-" + release.product() + "-" + release.kb());
        }

        @Override
        public String product() {
            return row.release().product();
        }

        @Override
        public YearMonth month() {
            return row.release().month();
        }

        @Override
        public long appears() {
            return row.appears();
        }

        @Override
        public List<Dated> rows() {
            return List.of(row);
        }

        @Override
        public OutOfBand numbered(int place) {
            return new OutOfBand(place, row, rollout);
        }

        @Override
        public boolean has(String kb) {
            return row.release().kb().equals(kb);
        }

        public boolean keepsTrack() {
            return row.release().track() == Release.TrackEffect.KEEPS;
        }
    }
}
