package io.hotfleet.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.qute.RawString;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InternalNamesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Stopped: 2026-11-windows-server-2025 | Stopped: November 2026, Windows Server 2025
        It guessed names.web, partners.File-cluster. | It guessed web (similar names), File-cluster (partners).
        The group app.shop.iis waits | The group shop.iis (application) waits
        It stops domain-controllers.corp.example. | It stops Controllers of corp.example.
        Assumed: edition, osBuild | Assumed: edition, Windows build
        """)
    void aSentenceGetsWords(String sentence, String shown) {
        assertThat(InternalNames.withoutIds(sentence, Locale.ENGLISH)).isEqualTo(shown);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "app.corp.example and partners.corp.example restart",
                "myServer costs $1 on \\\\files\\share",
                "State `product: windows-server-2025`"
            })
    void theUsersNamesAndWhatIsToBeTypedStay(String sentence) {
        assertThat(InternalNames.withoutIds(sentence, Locale.ENGLISH)).isEqualTo(sentence);
    }

    @Test
    void markupKeepsItsAttributes() {
        assertThat(InternalNames.withoutIdsInMarkup(
                        new RawString("<a href=\"#names.web\">names.web</a>"), Locale.GERMAN))
                .hasToString("<a href=\"#names.web\">web (ähnliche Namen)</a>");
    }
}
