package io.hotfleet.domain.track;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.Release.Kind;
import io.hotfleet.domain.catalog.Release.TrackEffect;
import io.hotfleet.domain.catalog.ShippedReleases;
import io.hotfleet.domain.track.Standing.Told;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class TrackPropertiesTest {
    private static final Catalogue CATALOGUE = ShippedReleases.catalogue();
    private static final List<String> PRODUCTS =
            List.of("windows-server-2025", "windows-server-2022-azure-edition", "windows-11-24h2");

    static LongStream seeds() {
        return LongStream.range(0, 200);
    }

    /// Against a twin that knows only dates: the newest baseline, known or planned, and the one that a KB stands on.
    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"windows-server-2025", "windows-server-2022-azure-edition", "windows-11-24h2"})
    void onNoDayOf2026IsAMachineOnTrackThatMissedAKnownOrAPlannedBaseline(String product) {
        for (LocalDate day = LocalDate.of(2026, 1, 1); day.getYear() == 2026; day = day.plusDays(1)) {
            Instant at = day.atStartOfDay(ZoneOffset.UTC).toInstant();
            LocalDate newest = newestBaseline(product, day);
            Catalogue catalogue = Horizon.until(CATALOGUE, product, at);
            for (Release release : dated(product, day)) {
                Track track = Standing.of(new Told(product, release.kb(), null, true), at, catalogue)
                        .track();

                boolean stands = !baseOf(release).isBefore(newest) && release.track() != TrackEffect.BREAKS;
                assertThat(track.answer())
                        .as("%s on %s, newest baseline %s", release.kb(), day, newest)
                        .isEqualTo(stands ? Track.Answer.ON : Track.Answer.OFF);
            }
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aKbThatNobodyKnowsChangesNoAnswer(long seed) {
        Random random = new Random(seed);
        String product = PRODUCTS.get(random.nextInt(PRODUCTS.size()));
        List<String> history = history(product, random);
        List<String> longer = new ArrayList<>(history);
        longer.add(random.nextInt(longer.size() + 1), "KB50%05d".formatted(random.nextInt(10) + 99_990));

        Standing answer = ask(product, history);

        assertThat(ask(product, longer)).as("%s in %s", longer, product).isEqualTo(answer);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theOrderOfReleasesOfOneDayChangesNoTrack(long seed) {
        Random random = new Random(seed);
        String product = PRODUCTS.get(random.nextInt(PRODUCTS.size()));
        List<Release> all = dated(product, LocalDate.of(2026, 12, 31));
        Release first = all.get(random.nextInt(all.size()));
        List<String> ofTheDay = new ArrayList<>(all.stream()
                .filter(one -> one.releaseDate().equals(first.releaseDate()))
                .map(Release::kb)
                .toList());
        List<String> before = history(product, random);
        Track track = ask(product, concat(before, ofTheDay)).track();

        Collections.shuffle(ofTheDay, random);

        assertThat(ask(product, concat(before, ofTheDay)).track())
                .as("%s after %s", ofTheDay, before)
                .isEqualTo(track);
    }

    /// What is told less about passes no gate that what is told more about does not.
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void takingAFactAwayPutsNobodyOnTrack(long seed) {
        Random random = new Random(seed);
        String product = PRODUCTS.get(random.nextInt(PRODUCTS.size()));
        Instant at = Instant.parse("2024-03-01T00:00:00Z").plusSeconds(random.nextLong(1_000L * 86_400));
        Catalogue catalogue = Horizon.until(CATALOGUE, product, at);
        List<Track.Answer> told = Stream.of(true, false)
                .map(eligible -> answer(new Told(product, null, null, eligible), at, catalogue))
                .toList();

        Track.Answer less = answer(new Told(product, null, null, null), at, catalogue);

        assertThat(answer(new Told(product, Told.UNKNOWN, null, true), at, catalogue))
                .isEqualTo(Track.Answer.UNKNOWN);
        if (told.contains(Track.Answer.OFF)) {
            assertThat(less).as("%s at %s", product, at).isNotEqualTo(Track.Answer.ON);
        }
    }

    private static Track.Answer answer(Told told, Instant at, Catalogue catalogue) {
        return Standing.of(told, at, catalogue).track().answer();
    }

    private static Standing ask(String product, List<String> history) {
        Instant at = Instant.parse("2026-11-30T00:00:00Z");
        return Standing.of(new Told(product, null, history, true), at, Horizon.until(CATALOGUE, product, at));
    }

    private static List<String> history(String product, Random random) {
        List<Release> all = dated(product, LocalDate.of(2026, 12, 31));
        int from = random.nextInt(all.size());
        return new ArrayList<>(all.subList(from, Math.min(all.size(), from + 1 + random.nextInt(4))).stream()
                .map(Release::kb)
                .toList());
    }

    private static List<String> concat(List<String> first, List<String> then) {
        return Stream.concat(first.stream(), then.stream()).toList();
    }

    private static List<Release> dated(String product, LocalDate until) {
        return CATALOGUE.releases(product).stream()
                .filter(release ->
                        release.releaseDate() != null && release.releaseDate().isBefore(until))
                .toList();
    }

    private static LocalDate baseOf(Release release) {
        return release.baseline() == null
                ? release.releaseDate()
                : CATALOGUE
                        .find(release.product(), release.baseline())
                        .map(Release::releaseDate)
                        .orElse(release.releaseDate());
    }

    /// Second Tuesdays of January, April, July and October count where the catalogue has ended; a release of a day is
    /// there on the next day.
    private static LocalDate newestBaseline(String product, LocalDate day) {
        LocalDate known = CATALOGUE.releases(product).stream()
                .filter(release -> release.kind() == Kind.BASELINE
                        && release.releaseDate() != null
                        && release.releaseDate().isBefore(day))
                .map(Release::releaseDate)
                .max(LocalDate::compareTo)
                .orElseThrow();
        YearMonth end = CATALOGUE.newestMonth(product).orElseThrow();
        return Stream.of(Month.JANUARY, Month.APRIL, Month.JULY, Month.OCTOBER)
                .map(month -> YearMonth.of(day.getYear(), month))
                .filter(month -> month.isAfter(end))
                .map(TrackPropertiesTest::secondTuesday)
                .filter(date -> date.isBefore(day))
                .max(LocalDate::compareTo)
                .filter(planned -> planned.isAfter(known))
                .orElse(known);
    }

    private static LocalDate secondTuesday(YearMonth month) {
        int first = Math.floorMod(2 - month.atDay(1).getDayOfWeek().getValue(), 7) + 1;
        return month.atDay(first + 7);
    }
}
