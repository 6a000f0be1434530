package io.hotfleet.inventory.workbook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.Workbooks;
import io.hotfleet.inventory.reader.FleetReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A small file that would expand to more than the heap is refused with one line.
@Tag("thorough")
class WorkbookLimitsTest {
    private static final String SHEET = "xl/worksheets/sheet1.xml";
    private static final int CENTRAL_HEADER = 0x02014b50;
    private static final int SIZE_OFFSET = 24;
    private static final int METHOD_OFFSET = 10;
    private static final int ZSTANDARD = 93;

    /// Prints why each file is refused.
    static final class Reader {
        private Reader() {}

        public static void main(String[] files) {
            for (String file : files) {
                try {
                    FleetReader.read(List.of(Source.of(Path.of(file))));
                } catch (FleetInvalid e) {
                    System.out.println(e.getMessage());
                }
            }
        }
    }

    /// Starts a second process, because the heap of this one is large.
    @Test
    @Tag("service")
    void oversizedWorkbooksAreRefusedWithASmallHeap(@TempDir Path folder) throws IOException, InterruptedException {
        String rows = "<worksheet><sheetData>";
        byte[] declared = expanding(SHEET, rows, "<row>" + " ".repeat(65_000) + "</row>", 520);
        Map<String, byte[]> files = Map.of(
                "a.xlsx", declared,
                "b.xlsx", withDirectoryField(declared, SIZE_OFFSET, 100),
                "c.xlsx", expanding(SHEET, rows + "<row><c t=\"inlineStr\"><is><t>", "a", 100),
                "d.xlsx", expanding("xl/sharedStrings.xml", "<sst>", "<si><t>" + "a".repeat(65_000) + "</t></si>", 100),
                "e.xlsx", expanding("xl/sharedStrings.xml", "<sst>", "<si/>", 20));
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx48m",
                "-cp",
                System.getProperty("java.class.path"),
                Reader.class.getName()));
        for (String name : files.keySet().stream().sorted().toList()) {
            command.add(Files.write(folder.resolve(name), files.get(name)).toString());
        }

        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();

        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8).lines())
                .map(line -> line.replace(": save the sheet with the machines as CSV", ""))
                .containsExactly(
                        "a.xlsx: the workbook expands to more than 512 MiB",
                        "b.xlsx: the workbook expands to more than 512 MiB",
                        "c.xlsx: the workbook has a row or a text of more than 1 MiB",
                        "d.xlsx: the workbook has more than 64 MiB of texts, styles and formulas",
                        "e.xlsx: the workbook has more than 2000000 different texts");
        assertThat(process.waitFor()).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "<row><c t='s'><v>2000000000</v></c></row> | a cell refers to a text that is missing",
                "<row><c r='ZZZZZZ1'><v>1</v></c></row> | a cell has an invalid address",
                "<row><c r='XFD1'><v>1</v></c></row> | has more than 500 columns",
                "<row><c><v>1E999999999</v></c></row> | is not a fleet file",
                "<row><c t='what'><v>1</v></c></row> | the workbook is damaged",
                "<row><c> | the workbook is damaged"
            })
    void cellCannotDemandMemory(String rows, String message) {
        Source workbook = new Workbooks().rawSheet("s", rows).source("x.xlsx");

        assertThatThrownBy(() -> FleetReader.read(List.of(workbook)))
                .isInstanceOf(FleetInvalid.class)
                .hasMessageContaining(message);
    }

    @Test
    void entitiesAreNotExpanded(@TempDir Path folder) throws IOException {
        Path secret = Files.writeString(folder.resolve("entity"), "a-secret");
        Map<String, String> parts =
                new Workbooks().sheet("s", "name\nplaceholder").parts();
        parts.compute(
                "xl/sharedStrings.xml",
                (name, xml) -> "<!DOCTYPE sst [<!ENTITY e SYSTEM \"" + secret.toUri() + "\">]>"
                        + xml.replace("placeholder", "&e;"));

        assertThatThrownBy(() -> FleetReader.read(List.of(Sources.bytes("x.xlsx", Workbooks.zip(parts)))))
                .isInstanceOf(FleetInvalid.class)
                .hasMessageNotContaining("a-secret");
    }

    @Test
    void otherSpreadsheetFormatsAreNamed() {
        byte[] whole = Workbooks.zip(new Workbooks().sheet("s", "name\na").parts());
        Map<String, byte[]> files = Map.of(
                "is an Excel 97-2003 workbook or an encrypted one",
                        HexFormat.of().parseHex("d0cf11e0a1b11ae1"),
                "a spreadsheet in another format", Workbooks.zip(Map.of("content.xml", "<a/>")),
                "unknown compression method", withDirectoryField(whole, METHOD_OFFSET, ZSTANDARD),
                "the workbook is damaged", Arrays.copyOf(whole, whole.length / 2));

        files.forEach((message, bytes) -> assertThatThrownBy(() -> FleetReader.read(List.of(Sources.bytes("x", bytes))))
                .hasMessageContaining(message));
    }

    /// A workbook whose part is `start`, and then `repeated` until it has this many MiB.
    private static byte[] expanding(String part, String start, String repeated, int mebibytes) throws IOException {
        Map<String, String> parts = new Workbooks().sheet("s", "name\na").parts();
        parts.put(part, start);
        byte[] block = repeated.repeat(Math.max(1, 65_536 / repeated.length())).getBytes(UTF_8);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.setLevel(Deflater.BEST_SPEED);
            for (Map.Entry<String, String> entry : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue().getBytes(UTF_8));
                for (long n = 0; entry.getKey().equals(part) && n < (long) mebibytes << 20; n += block.length) {
                    zip.write(block);
                }
            }
        }
        return bytes.toByteArray();
    }

    /// The same archive with four bytes replaced in the directory entry of every part.
    private static byte[] withDirectoryField(byte[] archive, int offset, int value) {
        ByteBuffer bytes = ByteBuffer.wrap(archive.clone()).order(ByteOrder.LITTLE_ENDIAN);
        for (int i = archive.length - 1_000; i < archive.length - SIZE_OFFSET - Integer.BYTES; i++) {
            if (bytes.getInt(i) == CENTRAL_HEADER) {
                bytes.putInt(i + offset, value);
            }
        }
        return bytes.array();
    }
}
