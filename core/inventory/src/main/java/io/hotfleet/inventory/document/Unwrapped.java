package io.hotfleet.inventory.document;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// A tool's output without its colour codes, which PowerShell 7.2 also writes to files, and Ansible's output as JSON.
/// Ansible's warnings become empty lines, so that messages keep their line numbers.
@NullMarked
final class Unwrapped extends Reader {
    /// A line is judged by its beginning, because JSON may be one line of any length.
    private static final int PIECE_CHARS = 1_024;

    private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;]{0,20}m");
    private static final Pattern ANSIBLE_WARNING = Pattern.compile("\\[(DEPRECATION )?WARNING]:");
    private static final Pattern ANSIBLE_RESULT = Pattern.compile("([\\w.-]++) \\| [A-Z]++!? => \\{");

    private final BufferedReader text;
    private boolean atLineStart = true;
    private boolean skipping;
    private String piece = "";
    private int position;

    private Unwrapped(BufferedReader text) {
        this.text = text;
    }

    /// Empty if the beginning of the file has nothing to remove.
    static Optional<Unwrapped> of(String head, BufferedReader text) {
        boolean coloured = head.indexOf('\u001b') >= 0 && COLOUR.matcher(head).find();
        boolean ansible = head.lines()
                .filter(line -> !line.isBlank())
                .limit(1)
                .anyMatch(line -> starts(ANSIBLE_RESULT, line) || starts(ANSIBLE_WARNING, line));
        return coloured || ansible ? Optional.of(new Unwrapped(text)) : Optional.empty();
    }

    private static boolean starts(Pattern pattern, String line) {
        return pattern.matcher(line).lookingAt();
    }

    @Override
    public int read(char[] target, int offset, int length) throws IOException {
        while (position == piece.length()) {
            String next = nextPiece();
            if (next.isEmpty()) {
                return -1;
            }
            piece = kept(COLOUR.matcher(next).replaceAll(""));
            position = 0;
        }
        int count = Math.min(length, piece.length() - position);
        piece.getChars(position, position + count, target, offset);
        position += count;
        return count;
    }

    private String nextPiece() throws IOException {
        StringBuilder next = new StringBuilder();
        for (int c = text.read(); c >= 0; c = text.read()) {
            next.append((char) c);
            if (c == '\n' || next.length() == PIECE_CHARS) {
                break;
            }
        }
        return next.toString();
    }

    private String kept(String next) {
        String kept = next;
        if (atLineStart) {
            skipping = starts(ANSIBLE_WARNING, next);
            if (starts(ANSIBLE_RESULT, next)) {
                // The result of an unreachable host has no other trace of its name.
                kept = ANSIBLE_RESULT.matcher(next).replaceFirst("{\"inventory_hostname\": \"$1\",");
            }
        }
        atLineStart = next.endsWith("\n");
        if (skipping) {
            return atLineStart ? "\n" : "";
        }
        return kept;
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
