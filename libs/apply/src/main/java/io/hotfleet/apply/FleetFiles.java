package io.hotfleet.apply;

import io.hotfleet.assessment.UnknownMachine;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.propose.ColumnChoices;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jboss.resteasy.reactive.multipart.FileUpload;
import org.jspecify.annotations.Nullable;

/// The fleet files of a multipart request.
public final class FleetFiles {
    /// One fleet is read at a time: a large one takes more of the heap while it is read than ever after.
    private static final ReentrantLock READING = new ReentrantLock(true);

    private FleetFiles() {}

    /// Uploaded files as sources, under the names that the caller gave them.
    public static List<Source> sources(@Nullable List<FileUpload> files) {
        if (files == null || files.isEmpty()) {
            throw ProblemException.invalid("/files", "is missing; attach at least one fleet file");
        }
        return files.stream().map(FleetFiles::source).toList();
    }

    /// The same, with the caller's mappings for tables. A form's empty field is no mapping.
    ///
    /// @param columns null if there are none
    public static List<Source> sources(@Nullable List<FileUpload> files, @Nullable List<String> columns) {
        return sources(files, columns, () -> false);
    }

    /// @param abandoned ends the reading once it is true, as the deadline of every reading does
    public static List<Source> sources(
            @Nullable List<FileUpload> files, @Nullable List<String> columns, BooleanSupplier abandoned) {
        ReadingLimit limit = new ReadingLimit(abandoned, System::nanoTime);
        List<String> mappings = columns == null
                ? List.of()
                : columns.stream().filter(mapping -> !mapping.isBlank()).toList();
        ColumnChoices.validate(mappings);
        return sources(files).stream()
                .map(file -> new Source(file.name(), limit.limited(file.opener()), mappings))
                .toList();
    }

    /// Reads while nobody else does; what cannot be accepted becomes a problem.
    public static <T> T reading(Supplier<T> work) {
        READING.lock();
        try {
            return work.get();
        } catch (FleetInvalid e) {
            throw new ProblemException(ProblemType.FLEET_INVALID, String.valueOf(e.getMessage()));
        } catch (UnknownMachine e) {
            throw new ProblemException(ProblemType.UNKNOWN_MACHINE, String.valueOf(e.getMessage()));
        } finally {
            READING.unlock();
        }
    }

    /// For a long step within [#reading] that reads no file, such as a plan.
    public static <T> T whileOthersRead(Supplier<T> work) {
        int holds = READING.getHoldCount();
        for (int i = 0; i < holds; i++) {
            READING.unlock();
        }
        try {
            return work.get();
        } finally {
            for (int i = 0; i < holds; i++) {
                READING.lock();
            }
        }
    }

    public static Source source(FileUpload file) {
        String name = file.fileName() == null || file.fileName().isBlank() ? "files" : file.fileName();
        return new Source(name, () -> Files.newInputStream(file.uploadedFile()));
    }
}
