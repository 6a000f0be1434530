package io.hotfleet.system.compatibility;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;

/// The source files of a checkout, found by name so that modules may move.
///
/// @param sources without build output, tests and hidden folders
record Checkout(Path root, List<Path> sources) {
    static Checkout of(Path root) throws IOException {
        List<Path> sources = new ArrayList<>();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                boolean skipped = folder.endsWith("target")
                        || folder.endsWith("src/test")
                        || folder.getFileName().toString().startsWith(".");
                return skipped && !folder.equals(root) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                sources.add(file);
                return FileVisitResult.CONTINUE;
            }
        });
        return new Checkout(root, sources.stream().sorted().toList());
    }

    /// The files whose path below the root matches a regular expression.
    List<Path> find(String regex) {
        return sources.stream()
                .filter(file -> root.relativize(file).toString().matches(regex))
                .toList();
    }
}
