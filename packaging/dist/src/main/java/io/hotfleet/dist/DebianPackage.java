package io.hotfleet.dist;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.hotfleet.dist.FileTree.File;
import io.hotfleet.dist.FileTree.Link;
import io.hotfleet.stack.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.commons.compress.archivers.ar.ArArchiveEntry;
import org.apache.commons.compress.archivers.ar.ArArchiveOutputStream;

/// Writes a `.deb`: an `ar` archive of the format's version, the control files and the data, as deb(5) specifies.
///
/// @param sources the folder with the control file, the maintainer scripts and the systemd units
record DebianPackage(Path sources, Archives archives, String version, String architecture) {
    private static final String ROOT = "usr/lib/hotfleet";

    /// @param manual the part of the installation that also appears below `/usr/share/doc`
    void write(FileTree installation, FileTree manual, Path work, Path target) throws IOException {
        FileTree data = installation
                .under(ROOT)
                .add("usr/bin/hotfleet", link("usr/bin", Installation.LAUNCHER))
                .add("usr/" + Contents.MANUAL_PAGE, link("usr/share/man/man1", Contents.MANUAL_PAGE))
                .add(
                        "usr/" + Contents.COMPLETIONS.get(0),
                        link("usr/share/bash-completion/completions", Contents.COMPLETIONS.get(0)))
                .add(
                        "usr/share/zsh/vendor-completions/_hotfleet",
                        link("usr/share/zsh/vendor-completions", Contents.COMPLETIONS.get(1)))
                .file("usr/lib/systemd/system/hotfleet.service", sources.resolve("hotfleet.service"))
                .file("usr/lib/systemd/system/hotfleet.path", sources.resolve("hotfleet.path"));
        for (String path : manual.entries().keySet()) {
            String top = path.replaceFirst("/.*", "");
            data.add("usr/share/doc/hotfleet/" + top, link("usr/share/doc/hotfleet", top));
        }
        FileTree control = new FileTree()
                .text(
                        "control",
                        Files.readString(sources.resolve("control"))
                                .replace("@VERSION@", version)
                                .replace("@ARCHITECTURE@", architecture)
                                .replace("@KIB@", String.valueOf(kibibytes(data))));
        for (String script : List.of("postinst", "prerm", "postrm")) {
            control.add(script, new File(() -> Files.readAllBytes(sources.resolve(script)), true));
        }
        try (ArArchiveOutputStream ar = new ArArchiveOutputStream(Files.newOutputStream(target))) {
            put(ar, "debian-binary", "2.0\n".getBytes(US_ASCII));
            put(ar, "control.tar.gz", tarGz(control, work));
            put(ar, "data.tar.gz", tarGz(data, work));
        }
    }

    private static Link link(String from, String installed) {
        return new Link(Path.of(from).relativize(Path.of(ROOT, installed)).toString());
    }

    private static long kibibytes(FileTree tree) throws IOException {
        Set<String> seen = new HashSet<>();
        long kibibytes = 0;
        for (FileTree.Entry entry : tree.entries().values()) {
            if (entry instanceof File file) {
                byte[] content = file.content().read();
                kibibytes += seen.add(Checksums.sha256(content)) ? Math.ceilDiv(content.length, 1024) : 0;
            }
        }
        return kibibytes;
    }

    private byte[] tarGz(FileTree tree, Path work) throws IOException {
        Path file = work.resolve("member.tar.gz");
        archives.tarGz(tree.under("."), file);
        byte[] bytes = Files.readAllBytes(file);
        Files.delete(file);
        return bytes;
    }

    private void put(ArArchiveOutputStream ar, String name, byte[] content) throws IOException {
        ar.putArchiveEntry(new ArArchiveEntry(
                name, content.length, 0, 0, 0100644, archives.time().getEpochSecond()));
        ar.write(content);
        ar.closeArchiveEntry();
    }
}
