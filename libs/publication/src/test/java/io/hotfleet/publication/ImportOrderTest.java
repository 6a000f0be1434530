package io.hotfleet.publication;

import static io.hotfleet.publication.Publications.HOTPATCH;
import static io.hotfleet.publication.Publications.UPDATE;
import static io.hotfleet.publication.Publications.imported;
import static io.hotfleet.publication.Publications.json;
import static io.hotfleet.publication.Publications.page;
import static io.hotfleet.publication.Publications.read;
import static io.hotfleet.publication.Publications.xml;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.inventory.vendor.VendorDocument;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.publication.Publications.Fix;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Pages saved at different times and revised documents give the same catalogue in any order, whether they are imported
/// together or one after the other. `-Dseed=N` repeats one case.
@Tag("thorough")
class ImportOrderTest {
    private static final VendorDocument SHIPPED = VendorFiles.shippedDocument();

    private final List<String> history = new ArrayList<>();
    private final List<String> calendar = new ArrayList<>();
    private final List<String> baselines = new ArrayList<>();
    private final List<Fix> fixes =
            new ArrayList<>(List.of(new Fix(5131080, UPDATE, 33822), new Fix(5134633, HOTPATCH, 33900)));

    static LongStream seeds() {
        Long one = Long.getLong("seed");
        return one == null ? LongStream.range(0, 30) : LongStream.of(one);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theOrderChangesNothing(long seed) {
        Random random = new Random(seed);
        OnConflict onConflict = seed % 2 == 0 ? OnConflict.KEEP : OnConflict.REPLACE_UNCERTAIN;
        List<Publication> publications = halfAYear(random);
        Catalogue expected = imported(SHIPPED, publications, onConflict).data().catalogue();
        assertThat(expected.baselines("windows-server-2025"))
                .filteredOn(row -> row.month().getYear() == 2027)
                .extracting(Release::kb)
                .isEqualTo(baselines);

        for (int perImport : List.of(1, 3, publications.size())) {
            Collections.shuffle(publications, random);
            VendorDocument known = SHIPPED;
            for (int i = 0; i < publications.size(); i += perImport) {
                known = imported(
                        known, publications.subList(i, Math.min(i + perImport, publications.size())), onConflict);
            }
            Catalogue actual = known.data().catalogue();
            assertThat(actual.rows()).as("seed %d", seed).containsExactlyElementsOf(expected.rows());
            assertThat(actual.otherUpdates()).as("seed %d", seed).hasSameElementsAs(expected.otherUpdates());
        }
    }

    @Test
    void pagesThatContradictEachOtherAddNothing() {
        List<Publication> pages = List.of(
                page(List.of("2027.01 B|Baseline|2027-01-12|26100.34200|KB9000001")),
                page(List.of("2027.01 B|Baseline|2027-01-13|26100.34200|KB9000001")));

        PublicationImport result = PublicationImport.of(SHIPPED, pages, OnConflict.KEEP);

        assertThat(result.changes().isEmpty()).isTrue();
        assertThat(result.lines()).singleElement().asString().contains("contradict each other");
    }

    private List<Publication> halfAYear(Random random) {
        history.add("2026-11 B|2026-11-10|26100.33822|KB5131080");
        calendar.add("2026.12 B|Hotpatch|2026-12-08|26100.33900|KB5134633");
        List<Publication> publications = new ArrayList<>();
        for (int month = 1; month <= 6; month++) {
            List<String> earlierCalendar = List.copyOf(calendar);
            publish(YearMonth.of(2027, month), random);
            if (random.nextBoolean()) {
                publications.add(pageWith(earlierCalendar));
            }
        }
        publications.add(pageWith(calendar));
        for (String id : List.of("2027-Jan", "2027-Mar", "2027-Jun")) {
            List<Fix> named = fixes.stream().filter(fix -> random.nextBoolean()).toList();
            publications.add(read(random.nextBoolean() ? xml(id, named) : json(id, named)));
        }
        return publications;
    }

    private Publication pageWith(List<String> calendarRows) {
        return page(Stream.concat(history.stream(), calendarRows.stream()).toList());
    }

    private void publish(YearMonth month, Random random) {
        LocalDate tuesday = PatchTuesday.of(month);
        boolean baseline = month.getMonthValue() % 3 == 1 || random.nextInt(3) == 0;
        if (!baseline) {
            calendar.add(row("B", tuesday, next(HOTPATCH)) + "|Hotpatch");
        }
        Fix monthly = next(UPDATE);
        history.add(row("B", tuesday, monthly));
        if (baseline) {
            calendar.add(history.getLast() + "|Baseline (Restart)");
            baselines.add("KB" + monthly.kb());
        }
        history.add(row(random.nextBoolean() ? "OOB" : "D", tuesday.plusDays(10), next(UPDATE)));
        // Only the documents name this one.
        next(List.of(UPDATE, HOTPATCH, "Servicing Stack Update").get(random.nextInt(3)));
    }

    private Fix next(String subType) {
        fixes.add(new Fix(9_000_000 + fixes.size(), subType, 35_000 + fixes.size()));
        return fixes.getLast();
    }

    private static String row(String letter, LocalDate date, Fix fix) {
        return "%s %s|%s|26100.%d|KB%d".formatted(YearMonth.from(date), letter, date, fix.revision(), fix.kb());
    }
}
