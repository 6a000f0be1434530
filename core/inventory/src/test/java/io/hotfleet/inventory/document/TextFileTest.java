package io.hotfleet.inventory.document;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.inventory.Sources;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
    private static final String ROW = "app-01;Windows Server 2025;the one that we use for all of the tests\r\n";
    private static final List<String> TEXTS = List.of(
            "web-1\n",
            "name\nköln\n",
            "Name;Größe\nKÖLN-01;8\n",
            "Nom|Rôle|Fenêtre\nsrv-été|système|à 22h\n",
            "Nombre,Año\nespaña-1,€ 5\n",
            ROW.repeat(5_000) + "zürich-01;Windows Server 2022;\r\n");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UTF-8",
                "UTF-16",
                "UTF-16LE",
                "UTF-16BE",
                "x-UTF-16LE-BOM",
                "X-UTF-32LE-BOM",
                "windows-1252",
            })
    void textSurvivesItsEncoding(String encoding) throws IOException {
        for (String text : TEXTS) {
            assertThat(read(text.getBytes(Charset.forName(encoding)))).isEqualTo(text);
        }
    }

    @Test
    void byteOrderMarkIsNoPartOfTheText() throws IOException {
        assertThat(read("\uFEFFname\n".getBytes(StandardCharsets.UTF_8))).isEqualTo("name\n");
    }

    @Test
    void firstAccentMayComeAfterTheSample() throws IOException {
        String text = ROW.repeat(Encodings.SAMPLE_BYTES_MAX / ROW.length() + 1) + "zürich-01";

        assertThat(read(text.getBytes(StandardCharsets.UTF_8)))
                .hasSameSizeAs(text)
                .endsWith("zürich-01");
    }

    @Test
    void anotherCodePageCostsOnlyItsAccentsAndIsNamed() {
        byte[] dos = "name;Stück\nweb-01;8\n".getBytes(Charset.forName("IBM850"));

        try (TextFile file = TextFile.open(Sources.bytes("t.csv", dos))) {
            assertThat(file.head()).isEqualTo("name;St\uFFFDck\nweb-01;8\n");
            assertThat(file.codePage()).contains(Charset.forName("windows-1252"));
        }
    }

    private static String read(byte[] content) throws IOException {
        try (TextFile file = TextFile.open(Sources.bytes("t.csv", content))) {
            StringWriter text = new StringWriter();
            file.reader().transferTo(text);
            return text.toString();
        }
    }
}
