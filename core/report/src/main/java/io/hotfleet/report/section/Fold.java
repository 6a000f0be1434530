package io.hotfleet.report.section;

import static io.hotfleet.report.wording.Language.tr;

import org.jspecify.annotations.NullMarked;

/// The line that ends the first screen of a text. The details follow it.
///
/// A text is rendered once, here or by a service, and the command cuts it for a terminal. So a terminal shows exactly
/// the beginning of what a file gets.
@NullMarked
public final class Fold {
    private static final String MARK = "[...] ";

    private Fold() {}

    /// In the language that is being rendered.
    public static String line() {
        return MARK + tr("End of the summary. A terminal shows the details only with --all.");
    }

    /// The text up to and including its fold, or all of it if it has none. The last fold counts, so that a name which
    /// imitates one cannot hide anything.
    public static String firstScreen(String text) {
        int fold = text.lastIndexOf("\n" + MARK);
        int end = fold < 0 ? -1 : text.indexOf('\n', fold + 1);
        return end < 0 ? text : text.substring(0, end + 1);
    }
}
