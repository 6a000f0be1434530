package io.hotfleet.system.nativeimage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibraryLinksTest {
    private static final String OPEN_SSL = "io.netty.internal.tcnative.SSL";
    private static final String PROVIDER = "io.vertx.core.net.impl.SslChannelProvider";

    @TempDir
    Path folder;

    /// Vert.x 4.5.28 added this link. Netty has one to the same class, which Quarkus cuts.
    @Test
    void aNewLinkToAnAbsentClassIsReported() throws IOException {
        List<Path> jars = List.of(jar("vertx-core", PROVIDER), jar("netty-handler", "io.netty.handler.ssl.OpenSsl"));

        assertThat(new LibraryLinks(jars).missingClasses()).containsExactly(PROVIDER + " io.netty.internal.tcnative");
    }

    @Test
    void aClassInAnyJarIsPresent() throws IOException {
        List<Path> jars = List.of(jar("vertx-core", PROVIDER), jar("other", OPEN_SSL));

        assertThat(new LibraryLinks(jars).missingClasses()).isEmpty();
    }

    @Test
    void aNewLibraryWithALinkToAnAbsentClassIsReported() throws IOException {
        Path added = jar("com.example.ldap-1.2", "com.example.Ldap");
        Path compiled = jar("io.netty.netty-handler-4.1.135.Final", "io.netty.handler.ssl.OpenSsl");

        assertThat(new LibraryLinks(List.of(added, compiled)).untriedLibraries())
                .containsOnlyKeys("com.example.ldap");
        assertThat(new LibraryLinks(List.of(added, jar("other", OPEN_SSL))).untriedLibraries())
                .isEmpty();
    }

    /// With one class, which refers to OpenSSL.
    private Path jar(String name, String type) throws IOException {
        Path jar = folder.resolve(name + ".jar");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            zip.putNextEntry(new ZipEntry(type.replace('.', '/') + ".class"));
            zip.write(ClassFile.of()
                    .build(ClassDesc.of(type), code -> code.constantPool().classEntry(ClassDesc.of(OPEN_SSL))));
        }
        return jar;
    }
}
