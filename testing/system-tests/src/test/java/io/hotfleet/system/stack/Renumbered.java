package io.hotfleet.system.stack;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.stack.Version;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Gives a packaged service a later release number, without another build. Quarkus fixes the number in one generated
/// class, and ignores a setting.
public final class Renumbered {
    /// As long as the present number, so that it fits into the class file.
    public static final String NUMBER = Version.number().replaceAll("\\d", "9");

    /// The file that differs, relative to the folder `quarkus-app`.
    public static final String JAR = "quarkus/generated-bytecode.jar";

    private static final String SETTINGS =
            "io/quarkus/runtime/generated/BuildTimeRunTimeFixedConfigSourceBuilder.class";

    private Renumbered() {}

    /// @return the jar that starts the copy
    public static Path copy(String module, Path folder) throws IOException {
        Path jar = ExtraService.packaged(module);
        Path copy = folder.resolve(module);
        try (Stream<Path> files = Files.walk(jar.getParent())) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(jar.getParent().relativize(file)));
            }
        }
        change(copy.resolve(JAR));
        return copy.resolve(jar.getFileName());
    }

    /// Changes a copy of [#JAR] in place.
    public static void change(Path jar) throws IOException {
        try (FileSystem files = FileSystems.newFileSystem(jar)) {
            Path settings = files.getPath(SETTINGS);
            String bytes = Files.readString(settings, ISO_8859_1);
            assertThat(bytes.contains(constant(Version.number())))
                    .as("%s has the number", SETTINGS)
                    .isTrue();
            Files.writeString(settings, bytes.replace(constant(Version.number()), constant(NUMBER)), ISO_8859_1);
        }
    }

    /// A string in a constant pool follows its tag and its length.
    private static String constant(String text) {
        return "\1\0" + (char) text.length() + text;
    }
}
