package io.hotfleet.simulator.upload;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.inventory.AzureFleet;
import io.hotfleet.inventory.Evidence;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.StrictJson;
import io.hotfleet.simulator.client.Release;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jboss.resteasy.reactive.multipart.FileUpload;

/// Reads what callers hand in.
public final class Uploads {
    /// Leaves room for the forecast's rows in what patch-service takes at once.
    public static final int RELEASES_MAX = 500;

    /// One fleet is read at a time: a large one takes more of the heap while it is read than ever after.
    private static final Lock READING = new ReentrantLock(true);

    private Uploads() {}

    /// A JSON request; larger fleets come as files, which are streamed.
    ///
    /// @param shape a record with one member a field
    public static <T> T json(InputStream body, Class<T> shape) {
        return StrictJson.read(body, shape);
    }

    /// Uploaded files as sources, under the names that the caller gave them.
    public static List<Source> sources(List<FileUpload> files) {
        if (files == null || files.isEmpty()) {
            throw ProblemException.invalid("/files", "is missing; one or more fleet files are accepted");
        }
        return files.stream().map(Uploads::source).toList();
    }

    /// A fleet file that came as a member of a JSON request.
    public static List<Source> sources(JsonNode fleet) {
        if (fleet == null || !fleet.isObject()) {
            throw ProblemException.invalid("/fleet", "is missing; a fleet file as a JSON object is accepted");
        }
        byte[] bytes = fleet.toString().getBytes(StandardCharsets.UTF_8);
        return List.of(new Source("fleet.json", () -> new ByteArrayInputStream(bytes)));
    }

    /// @param strict whether a file or a row that cannot be read stops the others
    public static Fleet fleet(List<Source> sources, boolean strict) {
        return evidence(sources, strict, List.of()).fleet();
    }

    /// @param machines names of those of which it is told who told what
    public static Evidence evidence(List<Source> sources, boolean strict, List<String> machines) {
        return reading(() -> {
            Evidence evidence = FleetReader.evidence(sources, strict, machines);
            if (evidence.fleet().machines().isEmpty()) {
                throw new FleetInvalid("The files describe no machine; at least one is needed");
            }
            return evidence;
        });
    }

    public static AzureFleet azureFleet(List<Source> sources, boolean strict) {
        return reading(() -> FleetReader.azureFleet(sources, strict));
    }

    /// Reads while nobody else does; what cannot be accepted becomes a problem.
    public static <T> T reading(Supplier<T> work) {
        READING.lock();
        try {
            return work.get();
        } catch (FleetInvalid e) {
            throw new ProblemException(ProblemType.FLEET_INVALID, e.getMessage());
        } finally {
            READING.unlock();
        }
    }

    /// Further releases in the form of the release data, a JSON array.
    ///
    /// @param file null where there are none
    public static List<Release> releases(FileUpload file) {
        if (file == null) {
            return List.of();
        }
        try (InputStream in = Files.newInputStream(file.uploadedFile())) {
            return accepted(Arrays.asList(StrictJson.read(in, Release[].class)));
        } catch (ProblemException e) {
            throw ProblemException.invalid("/releases", file.fileName() + ": " + e.getMessage());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Further releases of a JSON request.
    public static List<Release> accepted(List<Release> releases) {
        if (releases == null) {
            return List.of();
        }
        if (releases.size() > RELEASES_MAX) {
            throw ProblemException.invalid(
                    "/releases", releases.size() + " rows are too many; up to " + RELEASES_MAX + " are accepted");
        }
        for (Release release : releases) {
            if (release == null || release.product() == null || release.kb() == null || release.month() == null) {
                throw ProblemException.invalid("/releases", "every row needs product, month and kb");
            }
        }
        return releases;
    }

    private static Source source(FileUpload file) {
        String name = file.fileName() == null || file.fileName().isBlank() ? "files" : file.fileName();
        return new Source(name, () -> Files.newInputStream(file.uploadedFile()));
    }
}
