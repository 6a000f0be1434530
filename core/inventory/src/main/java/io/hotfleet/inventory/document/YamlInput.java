package io.hotfleet.inventory.document;

import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.io.Reader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The characters that the YAML parser reads. No-break spaces, as in pasted text, become spaces.
///
/// The parser's time grows with the square of what it must read ahead in one line, so that distance is limited. A long
/// line of short values is no problem.
@NullMarked
final class YamlInput extends Reader {
    private static final String TYPOGRAPHIC_QUOTES = "“”„";
    private static final Pattern QUOTED = Pattern.compile("[“”]([^\"”]*+)[”\"]|[“„]([^\"“”]*+)[“”\"]");

    private final String file;
    private final Reader text;
    private @Nullable JsonParser parser;

    // In code points, as the parser counts them.
    private long position;
    private long lineStart;

    private int line = 1;
    private int firstLineWithQuote = Integer.MAX_VALUE;

    YamlInput(String file, Reader text) {
        this.file = file;
        this.text = text;
    }

    JsonParser parse() throws IOException {
        parser = Parsers.Yaml.FACTORY.createParser(this);
        return parser;
    }

    /// The first line with a typographic quotation mark, among those that have been read.
    int firstLineWithQuote() {
        return firstLineWithQuote;
    }

    /// A value that the parser found without quotation marks, less the typographic ones around it.
    static String unquoted(String value, Location place) {
        if (value.isEmpty() || !isQuote(value.charAt(0))) {
            return value;
        }
        Matcher quoted = QUOTED.matcher(value);
        if (quoted.matches()) {
            return value.substring(1, value.length() - 1);
        }
        // The parser has cut the value at a comma or a #, which real quotation marks would have protected.
        if (value.chars().skip(1).noneMatch(YamlInput::isQuote)) {
            throw place.invalid("begins with the typographic quotation mark " + value.charAt(0)
                    + ": put straight ones (\") around the value");
        }
        return value;
    }

    static boolean isNoBreakSpace(int character) {
        return character == '\u00a0' || character == '\u2007' || character == '\u202f';
    }

    private static boolean isQuote(int character) {
        return TYPOGRAPHIC_QUOTES.indexOf(character) >= 0;
    }

    @Override
    public int read(char[] target, int offset, int length) throws IOException {
        checkLimits();
        int count = text.read(target, offset, length);
        for (int i = offset; i < offset + count; i++) {
            char character = target[i];
            position += Character.isLowSurrogate(character) ? 0 : 1;
            if (character == '\n' || character == '\r') {
                lineStart = position;
                line += character == '\n' ? 1 : 0;
            } else if (isNoBreakSpace(character)) {
                target[i] = ' ';
            } else if (isQuote(character)) {
                firstLineWithQuote = Math.min(firstLineWithQuote, line);
            }
        }
        return count;
    }

    private void checkLimits() {
        if (position > TextFile.YAML_BYTES_MAX) {
            throw TextFile.tooLarge(file, TextFile.YAML_BYTES_MAX);
        }
        long parsed = parser == null ? 0 : parser.currentLocation().getCharOffset();
        if (position - Math.max(lineStart, parsed) > TextFile.LINE_CHARS_MAX) {
            throw new Location(file, line, "").tooLong("a value or comment", TextFile.LINE_CHARS_MAX);
        }
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
