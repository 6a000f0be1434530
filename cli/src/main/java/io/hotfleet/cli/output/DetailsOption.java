package io.hotfleet.cli.output;

import io.hotfleet.stack.terminal.Messages;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/// Limits the text on a terminal to its first screen, unless the user asks for all of it.
@NullMarked
public final class DetailsOption {
    private static final String TEXT = "text/plain";

    @Option(names = "--all", description = "print the details on a terminal too; redirected text always has them")
    private boolean all;

    public Map<String, OutputFile> applyTo(Map<String, OutputFile> outputs) {
        Map<String, OutputFile> changed = new LinkedHashMap<>(outputs);
        changed.computeIfPresent(TEXT, (mediaType, unused) -> text());
        return changed;
    }

    /// The same for a command that reports on standard error.
    public boolean foldsMessages() {
        return !all && Messages.onTerminal();
    }

    /// Whether to print even a list that is too long for a log.
    public boolean isRequested() {
        return all;
    }

    /// Standard output, for a text.
    public OutputFile text() {
        return !all && isTerminal() ? OutputFile.firstScreen() : OutputFile.of("-");
    }

    /// Whether standard input and output are a terminal. Java 22 to 24 have a console even if they are redirected.
    @SuppressWarnings("SystemConsoleNull")
    public static boolean isTerminal() {
        int java = Runtime.version().feature();
        return (java < 22 || java > 24) && System.console() != null;
    }
}
