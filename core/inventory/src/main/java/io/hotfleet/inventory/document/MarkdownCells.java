package io.hotfleet.inventory.document;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The cells of a Markdown table, without the marks for code, bold and italic text.
@NullMarked
public final class MarkdownCells implements Cells {

    private static final Pattern EMPHASISED = Pattern.compile("(\\*|__?)([^*_](?:[^*]*[^*_])?)\\1");

    private final Cells written;

    public MarkdownCells(Cells written) {
        this.written = written;
    }

    @Override
    public @Nullable Line next() {
        Line line = written.next();
        return line == null
                ? null
                : new Line(
                        line.number(),
                        line.cells().stream().map(MarkdownCells::plain).toList());
    }

    private static String plain(String cell) {
        String text = cell.replace("`", "").replace("**", "").strip();
        if (!text.startsWith("*") && !text.startsWith("_")) {
            return text;
        }
        Matcher emphasised = EMPHASISED.matcher(text);
        return emphasised.matches() ? emphasised.group(2) : text;
    }

    @Override
    public boolean canShift() {
        return written.canShift();
    }

    @Override
    public void close() {
        written.close();
    }
}
