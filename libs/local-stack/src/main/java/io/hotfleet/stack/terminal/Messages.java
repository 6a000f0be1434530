package io.hotfleet.stack.terminal;

import java.util.List;

/// What is said on standard error, one line each: standard output belongs to reports.
///
/// On a terminal the last line of progress is overwritten by what follows.
public final class Messages {
    private static final String CLEAR_LINE = "\r\u001b[K";
    private static boolean transientShown;
    private static boolean muted;

    private Messages() {}

    public static synchronized void print(String text) {
        if (!muted) {
            clear();
            System.err.println("hotfleet: " + text.strip().replaceAll("\\s*\\R\\s*", " "));
        }
    }

    /// Prints the lines of a table as they are.
    public static synchronized void printTable(List<String> lines) {
        if (!muted) {
            clear();
            lines.forEach(System.err::println);
        }
    }

    /// Shows a line that the next one replaces; nothing where there is no terminal.
    public static synchronized void show(String text) {
        if (onTerminal() && !muted) {
            System.err.print(CLEAR_LINE + text);
            System.err.flush();
            transientShown = true;
        }
    }

    public static boolean onTerminal() {
        return Boolean.getBoolean("hotfleet.terminal");
    }

    public static synchronized void clear() {
        if (transientShown) {
            System.err.print(CLEAR_LINE);
            System.err.flush();
            transientShown = false;
        }
    }

    /// Nothing more is said: the process was told to end, and what fails from now on fails for that reason.
    public static synchronized void mute() {
        clear();
        muted = true;
    }
}
