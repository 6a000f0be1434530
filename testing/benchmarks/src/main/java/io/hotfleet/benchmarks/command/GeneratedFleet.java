package io.hotfleet.benchmarks.command;

import io.hotfleet.stack.Failure;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A fleet of eligible Windows Server 2025 machines of a given size and shape: in 2025 each of them restarts four times
/// with hotpatching and twelve times without.
record GeneratedFleet(int machines, Shape shape) {

    private static final int RESTARTS_HOTPATCH = 4;
    private static final int RESTARTS_CUMULATIVE = 12;

    private static final int NODES = 4;
    private static final int WINDOWS = 50;
    private static final int WINDOW_HOURS = 8;
    private static final String[] DAYS = {"monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"};

    private static final String CLUSTER = """
            {"name": "c-%06d", "nodes": %d, "witness": "cloud", \
            "window": {"day": "%s", "start": "%02d:00", "hours": %d, "zone": "Etc/UTC"}}""";

    enum Shape {
        STAND_ALONE("stand-alone"),
        CLUSTERS("clusters of 4");

        private final String shown;

        Shape(String shown) {
            this.shown = shown;
        }

        String shown() {
            return shown;
        }
    }

    /// Of the three strategies together.
    long restarts() {
        return (long) machines * (2 * RESTARTS_HOTPATCH + RESTARTS_CUMULATIVE);
    }

    /// Writes the fleet file into a temporary file: JSON, as YAML may not have as many bytes as a large fleet needs.
    Path write() {
        try {
            Path file = Files.createTempFile("hotfleet-bench", ".json");
            try (BufferedWriter out = Files.newBufferedWriter(file)) {
                out.write("{\"fleet\": \"bench-%d\", ".formatted(machines));
                switch (shape) {
                    case STAND_ALONE -> writeServers(out);
                    case CLUSTERS -> writeClusters(out);
                }
                out.write("]}\n");
            }
            return file;
        } catch (IOException e) {
            throw Failure.of("cannot write the fleet", e);
        }
    }

    private void writeServers(BufferedWriter out) throws IOException {
        String last = "%06d".formatted(machines);
        String first = "0".repeat(last.length() - 1) + "1";
        out.write("\"servers\": [{\"name\": \"node-[%s-%s]\"}".formatted(first, last));
    }

    private void writeClusters(BufferedWriter out) throws IOException {
        out.write("\"clusters\": [");
        for (int i = 0; i < machines / NODES; i++) {
            int window = i % WINDOWS;
            out.write(i == 0 ? "\n" : ",\n");
            out.write(CLUSTER.formatted(i, NODES, DAYS[window % DAYS.length], window / DAYS.length * 3, WINDOW_HOURS));
        }
        out.write("\n");
    }
}
