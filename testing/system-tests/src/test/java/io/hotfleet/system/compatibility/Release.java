package io.hotfleet.system.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The recordings of one release. Only the newest has those of its interfaces.
///
/// @param commit abbreviated; the name of its folder
record Release(String commit) {
    static final Path FOLDER = Cli.ROOT.resolve("testing/releases");

    /// Every recorded release; there is at least one.
    static List<Release> all() throws IOException {
        try (Stream<Path> folders = Files.list(FOLDER)) {
            List<Release> all = folders.filter(Files::isDirectory)
                    .sorted()
                    .map(folder -> new Release(folder.getFileName().toString()))
                    .toList();
            if (all.isEmpty()) {
                throw new AssertionError("No release is recorded in " + FOLDER);
            }
            return all;
        }
    }

    static Release newest() throws IOException {
        Release newest = all().getFirst();
        for (Release release : all()) {
            if (release.format() > newest.format()) {
                newest = release;
            }
        }
        return newest;
    }

    Path file(String name) {
        return FOLDER.resolve(commit).resolve(name);
    }

    JsonNode json(String name) throws IOException {
        return Json.parse(Files.readString(file(name)));
    }

    List<String> lines(String name) throws IOException {
        return Files.readAllLines(file(name));
    }

    int format() throws IOException {
        return json("release.json").path("format").asInt();
    }

    /// The differences in the stored data that `stored-differences.txt` does not list for this release.
    List<String> unlisted(Collection<String> differences) throws IOException {
        boolean isUpToFormat9 = format() <= 9;
        List<Pattern> known = Files.readAllLines(FOLDER.resolve("stored-differences.txt")).stream()
                .filter(line -> line.startsWith(commit + " ") || (isUpToFormat9 && line.startsWith("1-9 ")))
                .map(line -> wildcard(line.substring(line.indexOf(' ') + 1)))
                .toList();
        return unmatched(differences, known);
    }

    static List<String> unmatched(Collection<String> lines, List<Pattern> patterns) {
        return lines.stream()
                .filter(line -> patterns.stream()
                        .noneMatch(pattern -> pattern.matcher(line).matches()))
                .toList();
    }

    /// A pattern in which `*` stands for any text.
    static Pattern wildcard(String text) {
        return Pattern.compile(
                Arrays.stream(text.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")),
                Pattern.DOTALL);
    }

    @Override
    public String toString() {
        return commit;
    }
}
