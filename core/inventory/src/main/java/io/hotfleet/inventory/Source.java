package io.hotfleet.inventory;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// One file that describes a fleet. It is opened once and read from start to end.
///
/// @param name as messages show it; its last part may name the machine or the cluster
/// @param columns the user's mappings for tables, such as `name=Server ID`, and what to leave out of them
public record Source(String name, Opener opener, List<String> columns) {
    public Source(String name, Opener opener) {
        this(name, opener, List.of());
    }

    @FunctionalInterface
    public interface Opener {
        InputStream open() throws IOException;

        /// Called again and again while the file is read. It throws to end a reading that nobody waits for any more.
        default void requireWanted() {}
    }

    /// The same files by the names that tell them apart: where they lie on a disk is no part of what they tell. Files
    /// of the same name keep the folders below the one that they share.
    public static List<Source> shortlyNamed(List<Source> sources) {
        Map<String, String> shared = new HashMap<>();
        sources.forEach(source -> shared.merge(source.lastPart(), source.folder(), Source::sharedFolder));
        return sources.stream()
                .map(source -> new Source(
                        source.name.substring(shared.get(source.lastPart()).length()), source.opener, source.columns))
                .toList();
    }

    /// The [#columns] of all files of one command.
    public static List<String> choices(List<Source> sources) {
        return sources.stream()
                .map(Source::columns)
                .distinct()
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    private int lastPartAt() {
        return Math.max(name.lastIndexOf('/'), name.lastIndexOf('\\')) + 1;
    }

    private String lastPart() {
        return name.substring(lastPartAt());
    }

    private String folder() {
        return name.substring(0, lastPartAt());
    }

    private static String sharedFolder(String one, String other) {
        int length = 0;
        for (int i = 0; i < Math.min(one.length(), other.length()) && one.charAt(i) == other.charAt(i); i++) {
            length = one.charAt(i) == '/' || one.charAt(i) == '\\' ? i + 1 : length;
        }
        return one.substring(0, length);
    }

    public static Source of(Path file) {
        return new Source(file.toString(), () -> Files.newInputStream(file));
    }

    /// The same file with further choices.
    public Source with(List<String> more) {
        return new Source(
                name, opener, Stream.concat(columns.stream(), more.stream()).toList());
    }
}
