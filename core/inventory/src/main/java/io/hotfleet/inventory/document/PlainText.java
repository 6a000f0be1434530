package io.hotfleet.inventory.document;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/// What a text says, without the marks that tools and spreadsheets leave on it.
public final class PlainText {
    private static final Pattern SPACES = Pattern.compile("[\\p{Z}\\t\\x00\\u200b\\ufeff]+");
    /// Three zeros behind a separator may be thousands.
    private static final Pattern WHOLE = Pattern.compile("(-?[0-9]{1,9})([.,](0{1,2}|0{4,9}))?");
    private static final Pattern BREAK = Pattern.compile("\\p{Cc}+");
    private static final Pattern BREAK_IN_WORD =
            Pattern.compile("(?<=\\S[-_])\\R|(?<=\\S[.])\\R(?=[a-z])|\\R(?=[-_.]\\S)");
    private static final Pattern GROUPED = Pattern.compile("[0-9]{1,2}[.,' ](?!000)[0-9]{3}");
    private static final Pattern HEXADECIMAL = Pattern.compile("0[xX][0-9A-Fa-f]{1,7}");
    private static final Set<String> YES = Set.of("true", "wahr", "vrai", "verdadero", "vero", "waar", "prawda");
    private static final Set<String> NO = Set.of("false", "falsch", "faux", "falso", "onwaar", "fałsz");
    private static final int SIXTEEN = 16;
    private static final char LAST_OF_ASCII = 0x7e;

    private static final Pattern DASH = Pattern.compile("(?i)[-–—]+|n/a");

    private PlainText() {}

    /// Without spaces at its ends, and with ordinary ones between its words: a no-break space looks the same.
    public static String of(String text) {
        String stripped = text.strip();
        return isPlain(stripped)
                ? stripped
                : SPACES.matcher(composed(stripped)).replaceAll(" ").strip();
    }

    /// The text of a cell, without the `="…"` or the apostrophe that keeps a spreadsheet from converting it.
    public static String cell(String text) {
        String plain = of(text);
        if (plain.length() > 2 && plain.startsWith("=\"") && plain.endsWith("\"")) {
            return plain.substring(2, plain.length() - 1);
        }
        if (plain.length() > 1 && plain.charAt(0) == '\'') {
            return plain.substring(1, plain.length() - (plain.endsWith("'") ? 1 : 0));
        }
        return plain;
    }

    /// The text on one line. A break beside a hyphen or a dot is inside a word.
    public static String unwrapped(String text) {
        return of(BREAK.matcher(BREAK_IN_WORD.matcher(text).replaceAll("")).replaceAll(" "));
    }

    /// Whether the row is empty, is only the line of dashes below a header, or is the end-of-file mark of MS-DOS.
    public static boolean isBlankRow(List<String> cells) {
        for (String cell : cells) {
            for (int i = 0; i < cell.length(); i++) {
                if ("-=: \u001a".indexOf(cell.charAt(i)) < 0) {
                    return false;
                }
            }
        }
        return true;
    }

    /// With ü as one letter, which some systems write as u and two dots.
    public static String composed(String text) {
        // Loading the normalizer's tables is a noticeable part of a short command.
        for (int index = 0; index < text.length(); index++) {
            if (text.charAt(index) > LAST_OF_ASCII) {
                return Normalizer.normalize(text, Normalizer.Form.NFC);
            }
        }
        return text;
    }

    /// Nearly all texts are, and there are millions of them.
    private static boolean isPlain(String text) {
        char before = 'a';
        for (int index = 0; index < text.length(); index++) {
            char letter = text.charAt(index);
            if (letter > LAST_OF_ASCII || letter == 0 || letter <= ' ' && before <= ' ') {
                return false;
            }
            before = letter;
        }
        return true;
    }

    /// A truth value, also as spreadsheets of other languages write it; null where it is none.
    public static Boolean flag(String text) {
        String lower = text == null ? "" : text.toLowerCase(Locale.ROOT);
        return YES.contains(lower) ? Boolean.TRUE : NO.contains(lower) ? Boolean.FALSE : null;
    }

    /// A whole number, also as spreadsheets (`16.0`, `16,0`) and reg.exe (`0x1af3`) write it; null where it is none.
    public static Integer number(String text) {
        if (text == null) {
            return null;
        }
        if (HEXADECIMAL.matcher(text).matches()) {
            return Integer.valueOf(text.substring(2), SIXTEEN);
        }
        return WHOLE.matcher(text).matches() ? Integer.valueOf(text.split("[.,]")[0]) : null;
    }

    /// Whether PowerShell has shortened the value to fit its column.
    public static boolean isCut(String text) {
        return text.endsWith("..") || text.endsWith("…");
    }

    /// A build or a revision without the thousands separator of a spreadsheet; any other text stays as it is.
    public static String ungrouped(String text) {
        return text == null || !GROUPED.matcher(text).matches() ? text : text.replaceAll("[^0-9]", "");
    }

    /// Whether the cell only says that its row has no such thing, like a cluster or a window.
    public static boolean isDash(String text) {
        return text.length() <= 3 && DASH.matcher(text).matches();
    }
}
