package io.hotfleet.system.live;

import static io.hotfleet.system.live.LiveFleet.PRODUCT;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.access.Api;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.util.List;

/// Makes up releases of Windows Server 2025, and imports them into patch-service.
final class Vendor {
    private final LiveStack stack;
    private int lastNumber = 91_000_000;
    private String baseline = "";

    Vendor(LiveStack stack) {
        this.stack = stack;
    }

    record Update(String kb, boolean restart) {}

    /// What a month has for machines that can hotpatch, and for the others.
    record Offer(Update eligible, Update others) {}

    /// When a month's releases appear.
    static Instant patchTuesday(YearMonth month) {
        return day(month).atTime(18, 0).toInstant(ZoneOffset.UTC);
    }

    /// The last year for which the catalogue has a release.
    Year lastYear() {
        int last = 0;
        String after = "";
        JsonNode page;
        do {
            page = api().get("releases?limit=1000" + after);
            for (String month : page.path("items").findValuesAsText("month")) {
                last = Math.max(last, YearMonth.parse(month).getYear());
            }
            after = "&after=" + URLEncoder.encode(page.path("next").asText(), StandardCharsets.UTF_8);
        } while (page.path("next").isTextual());
        return Year.of(last);
    }

    /// It is unplanned unless the month begins a quarter.
    Offer publishBaseline(YearMonth month) {
        Update update = next(true);
        baseline = update.kb();
        publish(List.of(row(update, day(month), "BASELINE", "SETS", month.getMonthValue() % 3 == 1)));
        return new Offer(update, update);
    }

    Offer publishHotpatch(YearMonth month) {
        Offer offer = new Offer(next(false), next(true));
        publish(List.of(
                row(offer.eligible(), day(month), "HOTPATCH", "KEEPS", true),
                row(offer.others(), day(month), "CUMULATIVE", "BREAKS", true)));
        return offer;
    }

    Update publishOutOfBandHotpatch(Instant time) {
        Update update = next(false);
        publish(List.of(row(update, LocalDate.ofInstant(time, ZoneOffset.UTC), "OUT_OF_BAND", "KEEPS", false)));
        return update;
    }

    private static LocalDate day(YearMonth month) {
        return month.atDay(1).with(TemporalAdjusters.dayOfWeekInMonth(2, DayOfWeek.TUESDAY));
    }

    private Update next(boolean restart) {
        lastNumber++;
        return new Update("KB" + lastNumber, restart);
    }

    private String row(Update update, LocalDate day, String kind, String track, boolean planned) {
        return """
                {"product": "%s", "month": "%s", "releaseDate": "%s", "kind": "%s", "kb": "%s", "planned": %s,
                 "restart": "%s", "track": "%s", "baseline": "%s"}""".formatted(
                        PRODUCT,
                        YearMonth.from(day),
                        day,
                        kind,
                        update.kb(),
                        planned,
                        update.restart() ? "ALWAYS" : "NEVER",
                        track,
                        baseline);
    }

    private void publish(List<String> rows) {
        api().change("POST", "releases", rows.toString());
    }

    private Api api() {
        return stack.api(LiveStack.PATCH);
    }
}
