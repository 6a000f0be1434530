package io.hotfleet.planner.action;

import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// A month in a preview's sentences.
@NullMarked
public final class MonthName {
    private static final DateTimeFormatter WORDS = DateTimeFormatter.ofPattern("LLLL uuuu", Locale.ENGLISH);

    private MonthName() {}

    /// Such as `January 2025`, in the language of whoever reads the message.
    public static Message of(YearMonth month) {
        return CommonText.BILINGUAL.of(
                WORDS.format(month), WORDS.withLocale(Locale.GERMAN).format(month));
    }
}
