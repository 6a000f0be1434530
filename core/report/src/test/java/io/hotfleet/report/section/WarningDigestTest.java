package io.hotfleet.report.section;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.report.wording.Language;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WarningDigestTest {
    @Test
    void equalWarningsAreOneLineAfterTheMoreHarmfulOnes() {
        List<Diagnostic> warnings = List.of(
                Diagnostic.of(DiagnosticCode.PLAN_ROLE_WITHOUT_PILOT, "erp").about("erp-1"),
                Diagnostic.of(DiagnosticCode.PLAN_ROLE_WITHOUT_PILOT, "wsus").about("wsus-1"),
                Diagnostic.of(DiagnosticCode.PLAN_ROLE_WITHOUT_PILOT, "dns").about("dns-1"),
                Diagnostic.of(DiagnosticCode.LATEST_UPDATE_NOT_IMPORTED, "windows-server-2019")
                        .about("old-1"));

        assertThat(digest(warnings))
                .isEqualTo(new WarningDigest(
                        List.of(
                                warnings.getLast().message(),
                                warnings.getFirst().message() + " (and 2 more like this: wsus, dns)"),
                        false));
        assertThat(Language.DE.render(() -> digest(warnings)).lines().getLast())
                .endsWith("(und 2 weitere dieser Art: wsus, dns)");
    }

    @Test
    void storedWarningsInAFormerWordingAreStillGroupedAndTranslated() {
        List<Diagnostic> diagnostics = List.of(
                Diagnostic.of(DiagnosticCode.PRODUCT_UNSUPPORTED, "Windows Server 2008")
                        .about("a"),
                Diagnostic.of(DiagnosticCode.PRODUCT_UNSUPPORTED, "Windows Server 2003")
                        .about("b"));
        List<String> stored = List.of(
                "Excluded because Windows Server 2008 does not support hotpatching: a",
                "Excluded because Windows Server 2003 does not support hotpatching: b");

        assertThat(WarningDigest.of(stored, diagnostics).lines())
                .containsExactly(diagnostics.getFirst().message() + " (and 1 more like this: b)");
        assertThat(Language.DE.render(() -> Language.warnings(stored, diagnostics)))
                .hasSize(2)
                .allMatch(warning -> warning.startsWith("Ausgeschlossen, weil"));
    }

    @Test
    void noLostProtectionIsOmittedHoweverManyThereAre() {
        List<Diagnostic> lost = sample(
                DiagnosticCode.WITNESS_OFFLINE,
                DiagnosticCode.NODE_NOT_UP,
                DiagnosticCode.PLAN_ONE_RING,
                DiagnosticCode.AZURE_MAY_PATCH,
                DiagnosticCode.DOMAIN_CONTROLLERS_NOT_GROUPED);
        List<Diagnostic> minor = sample(DiagnosticCode.CORES_UNKNOWN, DiagnosticCode.RELEASE_UNCERTAIN);

        assertThat(digest(Stream.concat(minor.stream(), lost.stream()).toList()).lines())
                .hasSize(6)
                .containsAll(Diagnostic.messages(lost))
                .endsWith("Less important warnings in the details: 2.");
    }

    @Test
    void differentKnownIssuesAndWarningsWithoutACodeStayApart() {
        List<Diagnostic> issues = List.of(
                Diagnostic.of(DiagnosticCode.KNOWN_ISSUE, "DHCP stops.").about("a"),
                Diagnostic.of(DiagnosticCode.KNOWN_ISSUE, "DNS stops.").about("a"));
        List<String> uncoded = List.of("a", "b", "c", "d", "e");

        assertThat(digest(issues)).isEqualTo(new WarningDigest(Diagnostic.messages(issues), true));
        assertThat(WarningDigest.of(List.of("a", issues.getFirst().message()), issues.subList(0, 1))
                        .lines())
                .containsExactly("a", issues.getFirst().message());
        assertThat(WarningDigest.of(uncoded, List.of())).isEqualTo(new WarningDigest(uncoded, true));
    }

    @Test
    void rowsThatAreLeftOutShareOneLineWithTheirReasons() {
        List<Diagnostic> rows = List.of(
                Diagnostic.of(DiagnosticCode.ROWS_LEFT_OUT, SetupText.CELL_LEFT_OUT.of("Status: Retired"))
                        .about(List.of("a", "b")),
                Diagnostic.of(DiagnosticCode.ROWS_LEFT_OUT, SetupText.MACHINES_LEFT_OUT.of())
                        .about("c"),
                Diagnostic.of(DiagnosticCode.PRODUCT_UNSUPPORTED, "Windows Server 2008")
                        .about("d"));

        assertThat(digest(rows))
                .isEqualTo(new WarningDigest(
                        List.of("Left out: a, b (Status: Retired); c; d (Windows Server 2008)"), false));
        assertThat(Language.DE.render(() -> digest(rows)).lines())
                .singleElement()
                .asString()
                .startsWith("Ausgelassen: a, b");
        assertThat(digest(rows.subList(0, 1)).lines())
                .containsExactly(rows.getFirst().message());
    }

    @Test
    void aTextIsCutAtItsLastFold() {
        String first = "title\n" + Fold.line() + "\na removal\n" + Fold.line() + "\n";

        assertThat(Fold.firstScreen(first + "details\n")).isEqualTo(first);
        assertThat(Fold.firstScreen("no\nfold\n")).isEqualTo("no\nfold\n");
    }

    private static WarningDigest digest(List<Diagnostic> warnings) {
        return WarningDigest.of(Diagnostic.messages(warnings), warnings);
    }

    private static List<Diagnostic> sample(DiagnosticCode... codes) {
        return Stream.of(codes)
                .map(code -> Diagnostic.of(
                                code,
                                Collections.nCopies(code.argumentNames().size(), "x")
                                        .toArray())
                        .about("a"))
                .toList();
    }
}
