package io.hotfleet.system.nativeimage;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A Quarkus application of this checkout that has been packaged: as an application for the JVM, as what a GraalVM's
/// compiler is given, or both.
record Service(Path folder) {
    static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    /// Quarkus puts a word before the jars that it changed.
    private static final Pattern LIBRARY = Pattern.compile("(?:modified-)?io\\.hotfleet\\.(.+)-\\d.*\\.jar");

    static List<Service> all() {
        return Stream.of(ROOT, ROOT.resolve("testing"))
                .flatMap(Service::children)
                .filter(folder -> Files.isRegularFile(folder.resolve("src/main/resources/application.properties")))
                .sorted()
                .map(Service::new)
                .toList();
    }

    private static Stream<Path> children(Path folder) {
        try (Stream<Path> children = Files.list(folder)) {
            return children.toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static boolean isCore(Path path) {
        return path.startsWith(ROOT.resolve("core"));
    }

    String name() {
        return folder.getFileName().toString();
    }

    Path nativeSources() {
        return folder.resolve("target/native-sources");
    }

    boolean hasNativeSources() {
        return Files.isDirectory(nativeSources());
    }

    /// With its own classes and those that Quarkus generated.
    List<Path> allJars() {
        Path packaged = folder.resolve("target/quarkus-app");
        return Program.under(Files.isDirectory(packaged) ? packaged : nativeSources(), ".jar");
    }

    List<Path> foreignJars() {
        return jars().stream()
                .filter(jar -> !LIBRARY.matcher(jar.getFileName().toString()).matches())
                .toList();
    }

    /// Its own sources and those of the libraries of ours that were packaged with it.
    List<Path> sourceFolders() {
        return Stream.concat(Stream.of(folder), libraries())
                .map(module -> module.resolve("src/main/java"))
                .toList();
    }

    List<Path> resourceFolders() {
        return Stream.concat(Stream.of(folder), libraries())
                .map(module -> module.resolve("src/main/resources"))
                .toList();
    }

    List<Path> classFolders() {
        return Stream.concat(Stream.of(folder), libraries())
                .map(module -> module.resolve("target/classes"))
                .toList();
    }

    Properties properties() {
        Properties properties = new Properties();
        try (Reader in = Files.newBufferedReader(folder.resolve("src/main/resources/application.properties"))) {
            properties.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties;
    }

    /// Where its build may be told something of native executables.
    Stream<Path> settings() {
        return Stream.concat(
                Stream.of(folder.resolve("pom.xml")),
                resourceFolders().stream().flatMap(resources -> Program.under(resources, ".properties").stream()));
    }

    private Stream<Path> libraries() {
        return jars().stream()
                .map(jar -> LIBRARY.matcher(jar.getFileName().toString()))
                .filter(Matcher::matches)
                .map(jar -> library(jar.group(1)));
    }

    /// A library that was not found would be left out of every check.
    private static Path library(String artifact) {
        return Stream.of("core", "libs")
                .map(parent -> ROOT.resolve(parent).resolve(artifact))
                .filter(module -> Files.isRegularFile(module.resolve("pom.xml")))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(artifact + " is neither in core nor in libs"));
    }

    private List<Path> jars() {
        Path packaged = folder.resolve("target/quarkus-app/lib");
        return Program.under(
                Files.isDirectory(packaged) ? packaged : nativeSources().resolve("lib"), ".jar");
    }
}
