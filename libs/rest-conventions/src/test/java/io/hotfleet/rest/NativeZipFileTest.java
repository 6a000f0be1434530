package io.hotfleet.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.archivers.zip.ZipMethod;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NativeZipFileTest {
    private static final String NAME = "sheet.xml";
    private static final byte[] CONTENT = "<row/>".repeat(10_000).getBytes(UTF_8);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(ints = {ZipEntry.STORED, ZipEntry.DEFLATED})
    void readsTheMethodsOfAWorkbook(int method) throws IOException {
        try (ZipFile zip = archive(method)) {
            assertThat(NativeZipFile.Entries.open(zip, zip.getEntry(NAME))).hasBinaryContent(CONTENT);
        }
    }

    @Test
    void refusesOtherMethodsAndEncryption() throws IOException {
        try (ZipFile zip = archive(ZipEntry.STORED)) {
            ZipArchiveEntry entry = zip.getEntry(NAME);

            entry.setMethod(ZipMethod.ZSTD.getCode());
            assertThatThrownBy(() -> NativeZipFile.Entries.open(zip, entry))
                    .isInstanceOf(ZipException.class)
                    .hasMessageContaining("compression method");

            entry.getGeneralPurposeBit().useEncryption(true);
            assertThatThrownBy(() -> NativeZipFile.Entries.open(zip, entry)).hasMessageContaining("encrypted");
        }
    }

    private ZipFile archive(int method) throws IOException {
        Path file = folder.resolve("book.xlsx");
        try (ZipArchiveOutputStream output = new ZipArchiveOutputStream(file)) {
            output.setMethod(method);
            output.putArchiveEntry(new ZipArchiveEntry(NAME));
            output.write(CONTENT);
            output.closeArchiveEntry();
        }
        return ZipFile.builder().setPath(file).get();
    }
}
