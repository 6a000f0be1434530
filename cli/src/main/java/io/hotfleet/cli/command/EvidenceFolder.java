package io.hotfleet.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotfleet.cli.output.OutputFile;
import io.hotfleet.cli.output.ReportOutputs;
import io.hotfleet.report.stress.StressReport;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.client.InputFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The scenarios of `stress --out`. It replaces those of an earlier run, and no other file.
@NullMarked
record EvidenceFolder(Path path) {
    private static final String MARK = "# Written by hotfleet stress.\n";
    private static final List<String> ENDINGS = List.of(".yaml", "-fixed.yaml", "-faulty.yaml", "-faulty-fixed.yaml");

    static EvidenceFolder create(Path path) {
        try {
            return new EvidenceFolder(Files.createDirectories(path));
        } catch (IOException e) {
            throw Failure.badInput("--out: %s is not a folder, and cannot be created".formatted(path));
        }
    }

    /// Returns the number of files.
    int write(StressReport report, List<InputFile> inputs) {
        Map<String, String> texts = new LinkedHashMap<>();
        Map<String, OutputFile> places = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (StressReport.Subject subject : report.subjects()) {
            // A cluster and a group can have the same name.
            String stem = Stream.iterate(subject.name(), name -> name + "-" + subject.kind())
                    .filter(name -> ENDINGS.stream().noneMatch(ending -> places.containsKey(name + ending)))
                    .findFirst()
                    .orElseThrow();
            ENDINGS.forEach(ending -> places.put(
                    stem + ending, OutputFile.of(path.resolve(stem + ending).toString())));
            add(texts, stem, subject.failure());
            add(texts, stem + "-faulty", subject.faultyUpdate());
        }
        for (String name : List.copyOf(places.keySet())) {
            if (!isReplaceable(path.resolve(name))) {
                if (texts.containsKey(name)) {
                    throw Failure.badInput(
                            "%s exists and was not written by this command; choose another folder with --out"
                                    .formatted(path.resolve(name)));
                }
                places.remove(name);
            }
        }
        ReportOutputs.requireApart(places, inputs);
        places.forEach((name, place) -> replace(place, texts.get(name)));
        return texts.size();
    }

    private static void add(Map<String, String> texts, String stem, StressReport.@Nullable Weakness weakness) {
        if (weakness != null) {
            texts.put(stem + ".yaml", weakness.scenario());
            Optional.ofNullable(weakness.fixedScenario()).ifPresent(text -> texts.put(stem + "-fixed.yaml", text));
        }
    }

    private static boolean isReplaceable(Path file) {
        try (InputStream content = Files.newInputStream(file)) {
            return new String(content.readNBytes(MARK.length()), UTF_8).equals(MARK);
        } catch (IOException unreadable) {
            return Files.notExists(file);
        }
    }

    /// @param text null if the weakness is gone, so that an earlier file would mislead
    private static void replace(OutputFile place, @Nullable String text) {
        try {
            if (text == null) {
                Files.deleteIfExists(place.path());
            } else {
                place.write(new ByteArrayInputStream((MARK + text).getBytes(UTF_8)));
            }
        } catch (IOException e) {
            throw Failure.of("cannot delete " + place.shown(), e);
        }
    }
}
