package io.hotfleet.rehearsal.stress;

import static io.hotfleet.rehearsal.stress.StressRuns.DEFAULTS;
import static io.hotfleet.rehearsal.stress.StressRuns.MONTH;
import static io.hotfleet.rehearsal.stress.StressRuns.VENDOR;
import static io.hotfleet.rehearsal.stress.StressRuns.assumed;
import static io.hotfleet.rehearsal.stress.StressRuns.subject;
import static io.hotfleet.rehearsal.stress.StressRuns.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Sources;
import io.hotfleet.rehearsal.stress.FleetStress.Detail;
import io.hotfleet.report.stress.StressOmission;
import io.hotfleet.report.stress.StressOmission.Part;
import io.hotfleet.report.stress.StressReport;
import io.hotfleet.report.stress.StressReport.Subject;
import io.hotfleet.report.stress.StressSections;
import io.hotfleet.report.wording.Language;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A test that ends early, on request or because its time has run out, agrees with the whole one in all that it has.
class PartialStressTest {
    private static final Fleet TWO_ENDANGERED = Sources.read(DEFAULTS + """
            servers:
              - {name: [a, b], runsOn: vh-1}
              - {name: [c, d, e], runsOn: vh-2}
            neverTogether:
              - {name: web, machines: [a, b]}
              - {name: app, machines: [c, d, e]}
            """);
    private static final StressReport WHOLE = StressRuns.run(TWO_ENDANGERED);

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.getInteger("hotfleet.seeds", 2));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theVerdictsAloneAreThoseOfTheWholeTest(int seed) {
        Fleet estate = Sources.read(new VirtualEstate(seed).file());

        assertSameSummary(verdicts(estate), run(estate, Detail.TEXT, (percent, name) -> {}));
    }

    @Test
    void theVerdictsClaimNothingAboutWhatWasNotTried() {
        StressReport verdicts = verdicts(TWO_ENDANGERED);

        assertSameSummary(verdicts, WHOLE);
        assertThat(WHOLE.omitted()).isNull();
        assertThat(verdicts.omitted()).isEqualTo(StressOmission.of(Part.REMEDIES, false));
        assertThat(verdicts.year()).isNull();
        assertThat(verdicts.subjects()).map(Subject::survivesFaultyUpdate).containsOnlyNulls();
        assertThat(text(verdicts))
                .contains("Remedies and faulty updates were not tested.", "unknown")
                .doesNotContain("none found", "time ran out");
    }

    @Test
    void theOnlyEndangeredServiceKeepsItsFreeRemedy() {
        Fleet fleet = Sources.read(DEFAULTS + """
                servers: [{name: [a, b], runsOn: vh-1}, {name: c, runsOn: vh-2}, {name: d, runsOn: vh-3}]
                neverTogether: [{name: web, machines: [a, b]}, {name: pair, machines: [c, d]}]
                """);
        StressReport verdicts = verdicts(fleet);
        StressReport whole = StressRuns.run(fleet);

        assertSameSummary(verdicts, whole);
        assertThat(subject(verdicts, "web").freeRemedy())
                .isNotNull()
                .isEqualTo(subject(whole, "web").freeRemedy());
        assertThat(verdicts.omitted()).isEqualTo(StressOmission.of(Part.FAULTY_UPDATES, false));
    }

    @Test
    void aRuleThatARemedyNamesIsNoAssumptionOfTheVerdictsEither() {
        Fleet fleet = Sources.read(DEFAULTS + """
                servers:
                  - {name: [a, b, x, y], runsOn: vh-1}
                  - {name: c, runsOn: vh-2}
                  - {name: d, runsOn: vh-3}
                  - {name: e, runsOn: vh-4}
                neverTogether:
                  - {name: web, machines: [a, b, c], minAvailable: 2}
                  - {name: app, machines: [x, y]}
                """);
        StressReport whole = StressRuns.run(fleet);

        assertThat(subject(whole, "web").freeRemedy().antiAffinity()).isTrue();
        assertThat(assumed(subject(whole, "web"))).isEmpty();
        assertSameSummary(verdicts(fleet), whole);
    }

    @Test
    void aServiceForWhichNoTimeIsLeftIsNotTested() {
        StressReport report = outOfTimeAt(15);

        assertThat(report.omitted()).isEqualTo(StressOmission.of(Part.VERDICTS, true));
        assertThat(report.subjects()).map(Subject::survives).containsExactlyInAnyOrder(false, null);
        assertThat(report.passes()).isFalse();
        assertThat(text(report)).contains("Not tested", "Some services were not tested");
    }

    @Test
    void movesThatWereNotTestedTogetherAreOmitted() {
        StressReport report = outOfTimeAt(35);

        assertSameSummary(report, WHOLE);
        assertThat(report.omitted()).isEqualTo(StressOmission.of(Part.REMEDIES, true));
        assertThat(report.subjects()).map(Subject::freeRemedy).containsOnlyNulls();
        assertThat(report.moves()).isEmpty();
        assertThat(Language.DE.render(new StressSections(report)::verdict).getFirst())
                .startsWith("Die Zeit ist abgelaufen")
                .contains("Abhilfen und fehlerhafte Updates wurden nicht getestet.");
    }

    @Test
    void theMostEndangeredServicesGetTheirFaultyUpdatesFirst() {
        StressReport report = outOfTimeAt(60);

        assertThat(report.omitted()).isEqualTo(StressOmission.of(Part.FAULTY_UPDATES, true));
        assertThat(report.moves()).isNotEmpty().isEqualTo(WHOLE.moves());
        assertThat(report.subjects())
                .map(Subject::survivesFaultyUpdate)
                .containsExactly(WHOLE.subjects().getFirst().survivesFaultyUpdate(), null);
        assertThat(report.year()).isNull();
        assertThat(text(report))
                .contains("Not tested: " + report.subjects().getLast().name());
    }

    @Test
    void thePicturesComeLast() {
        StressReport report = outOfTimeAt(97);

        assertThat(report.omitted()).isEqualTo(StressOmission.of(Part.EVIDENCE, true));
        assertThat(report.year()).isEqualTo(WHOLE.year());
        assertThat(report.subjects())
                .containsExactly(
                        WHOLE.subjects().getFirst(), WHOLE.subjects().getLast().with(null));
    }

    private static void assertSameSummary(StressReport part, StressReport whole) {
        assertThat(part.subjects().stream().map(PartialStressTest::summary))
                .isNotEmpty()
                .containsExactlyElementsOf(whole.subjects().stream()
                        .map(PartialStressTest::summary)
                        .toList());
        assertThat(part.proposedGroups()).isEqualTo(whole.proposedGroups());
        assertThat(part.serversWithoutService()).isEqualTo(whole.serversWithoutService());
    }

    private static List<Object> summary(Subject one) {
        return Arrays.asList(
                one.name(),
                one.auxiliary(),
                one.survives(),
                one.pair(),
                one.notTested(),
                one.minutesAtRisk(),
                one.assumes().isEmpty(),
                one.failure() == null ? null : one.failure().message());
    }

    private static StressReport verdicts(Fleet fleet) {
        return run(fleet, Detail.VERDICTS, (percent, name) -> {});
    }

    /// Each stage has two subjects, so the progress shows when the first of them is done.
    private static StressReport outOfTimeAt(int lastPercent) {
        return run(TWO_ENDANGERED, Detail.EVIDENCE, new FleetStress.Progress() {
            private int reached;

            @Override
            public void reached(int percent, String subject) {
                reached = percent;
            }

            @Override
            public boolean isOutOfTime() {
                return reached >= lastPercent;
            }
        });
    }

    private static StressReport run(Fleet fleet, Detail detail, FleetStress.Progress progress) {
        return FleetStress.run(StressedFleet.of(fleet), Optional.of(MONTH), VENDOR, detail, progress);
    }
}
