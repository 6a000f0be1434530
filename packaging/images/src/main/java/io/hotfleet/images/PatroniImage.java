package io.hotfleet.images;

import io.hotfleet.images.Image.Start;
import io.hotfleet.stack.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// PostgreSQL and Patroni for the scenario `failover`, from a conda environment. The files keep their paths, which
/// conda has written into the programs.
@NullMarked
final class PatroniImage {
    private static final List<String> PROGRAMS = List.of(
            "bin/python3",
            "bin/postgres",
            "bin/initdb",
            "bin/pg_basebackup",
            "bin/pg_controldata",
            "bin/pg_ctl",
            "bin/pg_isready",
            "bin/pg_rewind",
            "bin/pg_waldump",
            "lib/dict_snowball.so",
            "lib/libpqwalreceiver.so",
            "lib/plpgsql.so");

    /// Thousands of files that nothing reads. Python ignores its caches, because the image changes the files' times.
    private static final Pattern UNUSED =
            Pattern.compile("/(__pycache__|config-3[^/]*|doc|ensurepip|idlelib|locale|man|pip|terminfo)/");

    private final Path home;

    PatroniImage(Path environment) {
        this.home = environment.toAbsolutePath().normalize();
        for (String file : List.of("bin/patroni", "bin/postgres")) {
            if (!Files.exists(home.resolve(file))) {
                throw Failure.badInput("--patroni: %s has no %s; name a conda environment with PostgreSQL and Patroni"
                        .formatted(home, file));
            }
        }
    }

    Image image(Path work) throws IOException {
        Path interpreter = home.resolve("bin/python3");
        Path python = home.resolve("lib").resolve(interpreter.toRealPath().getFileName());
        List<Path> linked = new ArrayList<>(PROGRAMS.stream().map(home::resolve).toList());
        linked.add(Path.of("/bin/sh"));
        TreeMap<String, Path> root = JavaRuntime.accounts(work);
        linked.forEach(program -> root.put(program.toString(), program));
        Map<String, Path> modules = files(python);
        modules.values().stream()
                .filter(file -> file.toString().endsWith(".so"))
                .forEach(linked::add);
        root.putAll(HostLibraries.of(linked, python, work));
        return new Image(
                "patroni",
                "PostgreSQL with Patroni for tests of Hotfleet",
                null,
                List.of(
                        Layers.files("root", root),
                        Layers.files("python", modules),
                        Layers.files("share", files(home.resolve("share")))),
                new Start(
                        "999:999",
                        List.of(interpreter.toString(), "-m", "patroni"),
                        Set.of(),
                        Map.of("PATH", home.resolve("bin") + ":/bin")));
    }

    private Map<String, Path> files(Path folder) throws IOException {
        Map<String, Path> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            all.filter(Files::isRegularFile)
                    .filter(file ->
                            !UNUSED.matcher(home.relativize(file).toString()).find())
                    .forEach(file -> files.put(file.toString(), file));
        }
        return files;
    }
}
