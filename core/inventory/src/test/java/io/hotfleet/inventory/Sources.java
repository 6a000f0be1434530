package io.hotfleet.inventory;

import io.hotfleet.domain.vendor.ImageList;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.vendor.VendorFiles;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Files for tests: those of the examples, and small ones that the test writes down itself.
public final class Sources {
    public static final Path EXAMPLES = Path.of("..", "..", "examples");
    public static final ImageList IMAGES = VendorFiles.shipped().images();

    private Sources() {}

    public static Source text(String name, String content) {
        return bytes(name, content.getBytes(StandardCharsets.UTF_8));
    }

    public static Source bytes(String name, byte[] content) {
        return new Source(name, () -> new ByteArrayInputStream(content));
    }

    public static Source example(String name) {
        return Source.of(EXAMPLES.resolve(name));
    }

    /// A file of the cases from the field.
    public static Source aCase(String name) {
        return new Source(name, () -> Sources.class.getResourceAsStream("/cases/" + name));
    }

    /// Several of them, read together.
    public static Fleet cases(String... names) {
        return FleetReader.read(Stream.of(names).map(Sources::aCase).toList());
    }

    public static Fleet read(String yaml) {
        return FleetReader.read(List.of(text("fleet.yaml", yaml)));
    }
}
