package io.hotfleet.report.section;

import io.hotfleet.domain.application.ApplicationOutage;
import io.hotfleet.domain.message.ApplicationOutageText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.TimeText;
import io.hotfleet.report.section.Section.Column;
import io.hotfleet.report.section.Section.Row;
import io.hotfleet.report.wording.Language;
import io.hotfleet.report.wording.Words;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The outages of each application, in the language that is being rendered.
@NullMarked
public final class ApplicationOutageTable {

    private static final int NAMES_MAX = 10;

    private ApplicationOutageTable() {}

    /// Empty if there is no outage.
    public static Optional<Section> section(List<ApplicationOutage> outages, ZoneId zone, int rowsMax) {
        return outages.isEmpty()
                ? Optional.empty()
                : Optional.of(Section.of("outages", title(), of(outages, zone, rowsMax)));
    }

    public static String title() {
        return Language.text(ApplicationOutageText.APP_OUTAGES_TITLE.of());
    }

    public static Section.Table of(List<ApplicationOutage> outages, ZoneId zone, int rowsMax) {
        Message shortened =
                ApplicationOutageText.APP_OUTAGES_SHORTENED.of(Words.count(rowsMax), Words.count(outages.size()));
        List<Column> columns = List.of(
                Column.text(Language.text(ApplicationOutageText.APP_OUTAGES_APPLICATION.of())),
                Column.text(Language.text(ApplicationOutageText.APP_OUTAGES_FROM.of())),
                Column.text(Language.text(ApplicationOutageText.APP_OUTAGES_LENGTH.of())),
                Column.wrapped(Language.text(ApplicationOutageText.APP_OUTAGES_CAUSES.of())),
                Column.wrapped(Language.text(ApplicationOutageText.APP_OUTAGES_INTERRUPTED.of())));
        List<Row> rows = outages.stream()
                .sorted(Comparator.comparing(ApplicationOutage::application, String.CASE_INSENSITIVE_ORDER)
                        .thenComparing(ApplicationOutage::from))
                .limit(rowsMax)
                .map(outage -> row(outage, zone))
                .toList();
        return new Section.Table(outages.size() > rowsMax ? Language.text(shortened) : "", columns, rows);
    }

    private static Row row(ApplicationOutage outage, ZoneId zone) {
        return Row.of(
                outage.application(),
                TimeText.of(outage.from(), Language.locale(), zone),
                TimeText.of(Duration.ofMinutes(outage.minutes()), Language.locale()),
                Words.names(outage.causes(), NAMES_MAX),
                Words.names(outage.interrupted(), NAMES_MAX));
    }
}
