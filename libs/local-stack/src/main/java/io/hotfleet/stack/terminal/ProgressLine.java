package io.hotfleet.stack.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Locale;

/// How far a rehearsal is: a bar on a terminal, elsewhere a line every few seconds.
public final class ProgressLine {
    private static final int BAR_WIDTH = 30;
    private static final Duration LINE_EVERY = Duration.ofSeconds(5);

    private final boolean quiet;
    private long lastLine = System.nanoTime();

    public ProgressLine(boolean quiet) {
        this.quiet = quiet;
    }

    /// @param event a rehearsal as node-simulator shows it
    public void show(JsonNode event) {
        if (event.has("percent")) {
            JsonNode progress = event.path("progress");
            show(
                    Math.clamp(event.path("percent").asInt(), 0, 100),
                    progress.path("month").asText(""),
                    progress.path("strategy").asText(""));
        }
    }

    /// @param percent 0 to 100
    /// @param month that the slowest strategy has reached
    public void show(int percent, String month, String strategy) {
        if (quiet) {
            return;
        }
        String text = (month + " " + strategy.toLowerCase(Locale.ROOT).replace('_', ' ')).strip();
        if (Messages.onTerminal()) {
            int done = percent * BAR_WIDTH / 100;
            Messages.show("[%s%s] %3d %% %s".formatted("#".repeat(done), ".".repeat(BAR_WIDTH - done), percent, text));
        } else if (System.nanoTime() - lastLine >= LINE_EVERY.toNanos()) {
            lastLine = System.nanoTime();
            Messages.print("%d %% %s".formatted(percent, text));
        }
    }
}
