package io.hotfleet.system.stack;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;

/// The README or a page of the manual, and the code that it shows.
public enum Page {
    README("README.md"),
    INSTALL("docs/install.md"),
    GETTING_STARTED("docs/getting-started.md"),
    REHEARSE("docs/rehearse.md"),
    FIRST_ROLLOUT("docs/first-rollout.md"),
    WALKTHROUGH("docs/walkthrough.md"),
    SCENARIOS("docs/scenarios.md"),
    NODE("docs/node.md"),
    SCALE("docs/scale.md"),
    NATIVE("docs/native.md"),
    KUBERNETES("docs/kubernetes.md");

    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```\\w*\n(.*?)^ *```");
    private static final Pattern SPAN = Pattern.compile("`([^`]+)`");
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|\\S+");

    private final String path;

    Page(String path) {
        this.path = path;
    }

    /// Relative to the checkout.
    public String path() {
        return path;
    }

    /// The lines of each code block, without indentation and comments.
    public List<List<String>> blocks() {
        return BLOCK.matcher(text())
                .results()
                .map(block -> block.group(1)
                        .lines()
                        .map(line -> line.replaceFirst(" +# .*", "").strip())
                        .toList())
                .toList();
    }

    /// The code within sentences.
    public List<String> spans() {
        return SPAN.matcher(BLOCK.matcher(text()).replaceAll(""))
                .results()
                .map(span -> span.group(1))
                .toList();
    }

    /// Splits a command at the spaces outside double quotes.
    public static List<String> words(String command) {
        return WORD.matcher(command)
                .results()
                .map(word -> word.group(1) == null ? word.group() : word.group(1))
                .toList();
    }

    private String text() {
        try {
            return Files.readString(Cli.ROOT.resolve(path));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
