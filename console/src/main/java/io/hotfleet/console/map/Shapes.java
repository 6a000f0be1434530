package io.hotfleet.console.map;

import io.hotfleet.api.FleetMap;
import io.hotfleet.domain.fleet.ServerStatus;
import io.hotfleet.domain.fleet.ServerStatus.StatusCause;
import io.quarkus.qute.TemplateExtension;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Arranges symbols and counts for the templates.
@TemplateExtension
final class Shapes {
    private static final int BAR_WIDTH = 1_000;

    /// One failed server among 100,000 must still be visible.
    private static final int SEGMENT_WIDTH_MIN = 8;

    private Shapes() {}

    public record Segment(String state, long x, long width) {}

    /// The id of a tile's symbol in `mapSymbols.html`.
    static String symbol(ServerStatus status) {
        if (status.harm() != null) {
            return "HARMED";
        }
        boolean hasOwnSymbol = Stream.of(StatusCause.RESTARTING, StatusCause.OFFLINE)
                .anyMatch(cause -> cause.name().equals(status.cause()));
        return hasOwnSymbol ? Objects.requireNonNull(status.cause()) : status.state();
    }

    static String asQueryValue(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    static List<Segment> asBar(List<FleetMap.Count> counts) {
        long all = counts.stream().mapToLong(FleetMap.Count::machines).sum();
        int shared = BAR_WIDTH - counts.size() * SEGMENT_WIDTH_MIN;
        List<Segment> segments = new ArrayList<>();
        long machines = 0;
        long x = 0;
        for (FleetMap.Count count : counts) {
            machines += count.machines();
            long end = machines * shared / all + (segments.size() + 1L) * SEGMENT_WIDTH_MIN;
            segments.add(new Segment(count.state(), x, end - x));
            x = end;
        }
        return segments;
    }
}
