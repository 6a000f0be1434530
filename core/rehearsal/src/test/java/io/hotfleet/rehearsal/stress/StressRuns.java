package io.hotfleet.rehearsal.stress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.assessment.SimulatedStart;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.rehearsal.scenario.CheckedScenario;
import io.hotfleet.rehearsal.scenario.EndedScenario;
import io.hotfleet.rehearsal.scenario.InMemoryScenario;
import io.hotfleet.report.Format;
import io.hotfleet.report.HtmlReport;
import io.hotfleet.report.scenario.ScenarioVerdict;
import io.hotfleet.report.stress.StressReport;
import io.hotfleet.report.stress.StressReport.Subject;
import io.hotfleet.report.stress.StressSections;
import io.hotfleet.report.wording.Language;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;

/// Runs stress tests and scenarios of October 2026 from the text of a fleet file.
final class StressRuns {
    static final VendorData VENDOR = VendorFiles.shipped();
    static final YearMonth MONTH = YearMonth.of(2026, 10);
    static final String DEFAULTS = "defaults: {kb: up-to-date, window: \"saturday 20:00-04:00 UTC\"}\n";

    private StressRuns() {}

    static StressReport run(String file) {
        return run(Sources.read(DEFAULTS + file));
    }

    static StressReport run(Fleet files) {
        return FleetStress.run(files, Optional.of(MONTH), VENDOR, (percent, subject) -> {});
    }

    static Subject only(String file) {
        return run(file).subjects().getFirst();
    }

    static Subject subject(StressReport report, String name) {
        return report.subjects().stream()
                .filter(subject -> subject.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    static List<TestBed> beds(Fleet files) {
        return new TestBeds(
                        StressedFleet.of(files),
                        SimulatedStart.of(files, VENDOR.catalogue(), MONTH).assessment(),
                        false)
                .all();
    }

    static FailureGrid grid(TestBed bed) {
        return FailureGrid.of(new PatchNight(bed, MONTH, VENDOR));
    }

    static ScenarioVerdict replay(String file) {
        return InMemoryScenario.verdict(Sources.read(file), VENDOR.catalogue());
    }

    static EndedScenario simulate(String file) {
        return new InMemoryScenario(CheckedScenario.of(Sources.read(file), VENDOR.catalogue()), VENDOR.catalogue())
                .run();
    }

    static List<String> assumed(Subject subject) {
        return subject.assumes().stream().map(StressReport.Assumption::kind).toList();
    }

    static String page(StressReport report) {
        return Language.EN
                .render(() -> HtmlReport.fragment(new StressSections(report).withPictures()))
                .toString();
    }

    /// Without its line breaks and indentation.
    static String text(StressReport report) {
        return new String(new StressSections(report).document(Language.EN).render(Format.TEXT), UTF_8)
                .replaceAll("\\s+", " ");
    }

    static void assertEvidence(StressReport.Weakness weakness) {
        assertThat(replay(weakness.scenario()).failures())
                .as(weakness.scenario())
                .anyMatch(failure -> failure.figure() != null);
        if (weakness.remedy() != null && weakness.remaining() == null) {
            assertThat(weakness.fixedScenario())
                    .as(weakness.remedy() + weakness.scenario())
                    .isNotNull();
        }
        if (weakness.fixedScenario() != null) {
            assertThat(replay(weakness.fixedScenario()).failures()).isEmpty();
        }
    }
}
