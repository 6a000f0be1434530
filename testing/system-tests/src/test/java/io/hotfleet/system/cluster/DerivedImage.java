package io.hotfleet.system.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/// An image of `target/images` with one more layer.
///
/// @param folder the unpacked archive
record DerivedImage(Path folder) {
    /// Names the command that loads an archive onto every node.
    static final String LOADER = "HOTFLEET_TEST_LOAD_IMAGE";

    static DerivedImage from(String program, Path temporary) throws IOException {
        Path folder = Files.createTempDirectory(temporary, program);
        run("tar", "-xf", Cli.ROOT.resolve("target/images/" + program + ".tar").toString(), "-C", folder.toString());
        return new DerivedImage(folder);
    }

    /// Copies a file into the new layer.
    ///
    /// @param path in the image, without the leading slash
    Path add(Path file, String path) throws IOException {
        Path copy = folder.resolve("added").resolve(path);
        Files.createDirectories(copy.getParent());
        return Files.copy(file, copy);
    }

    void loadAs(String name) throws IOException, GeneralSecurityException {
        Path layer = folder.resolve("added.tar");
        run(
                "tar",
                "-cf",
                layer.toString(),
                "--mode=a+rx",
                "-C",
                folder.resolve("added").toString(),
                ".");
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(layer));

        JsonNode manifest = Json.parse(Files.readString(folder.resolve("manifest.json")));
        ObjectNode image = (ObjectNode) manifest.get(0);
        image.putArray("RepoTags").add(name);
        image.withArrayProperty("Layers").add("added.tar");
        Files.writeString(folder.resolve("manifest.json"), manifest.toString());

        Path configFile = folder.resolve(image.required("Config").asText());
        ObjectNode config = (ObjectNode) Json.parse(Files.readString(configFile));
        config.withArray("/rootfs/diff_ids").add("sha256:" + HexFormat.of().formatHex(digest));
        config.remove("history");
        Files.writeString(configFile, config.toString());

        String archive = folder + ".tar";
        run("tar", "-cf", archive, "--exclude=./added", "-C", folder.toString(), ".");
        run(Stream.concat(Stream.of(System.getenv(LOADER).split(" ", -1)), Stream.of(archive))
                .toArray(String[]::new));
    }

    private static void run(String... command) {
        Rendering.succeeded(Rendering.run(List.of(command)));
    }
}
