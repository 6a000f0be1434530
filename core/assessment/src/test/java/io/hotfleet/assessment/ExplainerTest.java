package io.hotfleet.assessment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.groups.Tuple.tuple;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.KnownIssue;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Step;
import io.hotfleet.domain.message.CheckText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.merge.OmittedFacts;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.report.TextReport;
import io.hotfleet.report.check.Explanation;
import io.hotfleet.report.check.Explanation.Fact;
import io.hotfleet.report.check.Explanation.Gate;
import io.hotfleet.report.check.Explanation.Installed;
import io.hotfleet.report.check.Explanation.Told;
import io.hotfleet.report.check.Explanation.Track;
import io.hotfleet.report.check.Explanation.Update;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExplainerTest {
    private static final Instant AT = Instant.parse("2025-11-20T00:00:00Z");
    private static final Catalogue CATALOGUE = VendorFiles.shipped().catalogue();
    private static final Source FLEET = source("fleet.yaml", """
            fleet: f
            defaults: {edition: standard}
            servers:
              - {name: web-1, vbs: configured}
              - {name: db-1, kb: KB5066835}
            """);
    private static final Source GUARD = source("guard.json", """
            [{"PSComputerName": "WEB-1", "VirtualizationBasedSecurityStatus": 2, "RequiredSecurityProperties": [0]}]""");

    @Test
    void aDomainFromATableIsNotShownAsAssumed() {
        Source table = source(
                "list.csv", "name,product,roles,domain\ndc-1,windows-server-2025,domain-controller,north.test\n");

        assertThat(fact(explain(List.of("dc-1"), table).getFirst(), "domain").told())
                .containsExactly(Told.of(CheckText.FROM_DOMAIN_SOURCES.of(), "north.test", true));
        assertThat(TextReport.render(explain(List.of("dc-1"), table))).doesNotContain("not read");
    }

    @Test
    void saysWhoToldWhatAndWhichOfThemHolds() {
        Explanation one = explain(List.of("WEB-1"), FLEET, GUARD).getFirst();

        assertThat(one.gates()).extracting(Gate::gate).doesNotContain("VBS_NOT_RUNNING");
        assertThat(fact(one, "vbs").value()).isEqualTo("running");
        assertThat(fact(one, "vbs").told())
                .containsExactly(
                        Told.of(Message.verbatim("fleet.yaml:4"), "configured", false),
                        Told.of(Message.verbatim("guard.json:1"), "running", true));
        assertThat(fact(one, "edition").told())
                .containsExactly(Told.of(CheckText.FROM_DEFAULTS.of(), "standard", true));
        assertThat(one.remarks()).anyMatch(line -> line.contains("vbs is running (guard.json), not configured"));
    }

    @Test
    void whatFollowsFromTheBuildIsSaidToFollow() {
        Source registry = source("db.registry.json", """
                {"ComputerName": "DB-1", "CurrentBuild": "26100", "UBR": 6899, "EditionID": "ServerStandard"}""");

        Explanation one = explain(
                        List.of("db-1"),
                        source("fleet.yaml", "fleet: f\nservers: [{name: db-1, vbs: running}]"),
                        registry)
                .getFirst();

        assertThat(fact(one, "kb").told())
                .containsExactly(Told.of(CheckText.FROM_UPDATES_AND_BUILD.of(), "KB5066835", true));
        assertThat(fact(one, "osBuild").told()).containsExactly(Told.of(CheckText.FROM_BUILD.of(), "released", true));
        assertThat(fact(one, "build").told())
                .containsExactly(Told.of(Message.verbatim("db.registry.json:1"), "26100.6899", true));
    }

    @Test
    void anEmptyCellTellsNothingOtherwise() {
        Source table = source("t.csv", "name;build;kb;vbs;edition\ndb-1;26100.6899;;;standard\n");
        Source guard = source("guard.json", """
                [{"PSComputerName": "DB-1", "VirtualizationBasedSecurityStatus": 2,
                  "RequiredSecurityProperties": [0]}]""");

        Explanation one = explain(List.of("db-1"), table, guard).getFirst();

        assertThat(fact(one, "kb").told())
                .containsExactly(Told.of(CheckText.FROM_UPDATES_AND_BUILD.of(), "KB5066835", true));
        assertThat(fact(one, "vbs").told()).containsExactly(Told.of(Message.verbatim("guard.json:1"), "running", true));
        assertThat(fact(one, "product").told())
                .containsExactly(Told.of(CheckText.FROM_EDITION_AND_BUILD.of(), "windows-server-2025", true));
        assertThat(TextReport.render(List.of(one))).doesNotContain("the fleet file omits it");
    }

    @Test
    void aReleaseOfLaterMonthsIsToldAndDoesNotHold() {
        Explanation one = explain(Instant.parse("2025-09-30T00:00:00Z"), List.of("db-1"), FLEET)
                .getFirst();

        assertThat(fact(one, "kb").value()).isEqualTo("unknown");
        assertThat(fact(one, "kb").told())
                .containsExactly(Told.of(Message.verbatim("fleet.yaml:5"), "KB5066835", false));
        assertThat(one.remarks()).anyMatch(line -> line.contains("KB5066835 appeared in 2025-10"));
    }

    @Test
    void theOrderOfTheNamesIsThatOfTheFleet() {
        List<Explanation> both = explain(List.of("db-1", "web-1"), FLEET);

        assertThat(both).extracting(Explanation::machine).containsExactly("web-1", "db-1");
    }

    @Test
    void theFirstGateIsTheVerdictAndItsRemedyTheNextStep() {
        Explanation one = explain(List.of("web-1"), FLEET).getFirst();

        assertThat(one.verdict())
                .isEqualTo(
                        "web-1 cannot be hotpatched: virtualization-based security is not running (gate VBS_NOT_RUNNING;"
                                + " found: configured; required: running). Other gates not passed: BASELINE.");
        assertThat(one.next().step()).isEqualTo("Enable VBS");
        assertThat(one.next().cost()).isEqualTo("one restart");
        assertThat(TextReport.render(List.of(one)))
                .contains("Enable VBS. Effort: one restart.", "EnableVirtualizationBasedSecurity", "fleet.yaml:4");
    }

    @Test
    void whatNobodyKnowsIsNoFailure() {
        Source unknown = source("fleet.yaml", "fleet: f\nservers: [{name: web-1, vbs: unknown}]");

        Explanation one = explain(List.of("web-1"), unknown).getFirst();

        assertThat(one.gates().getFirst().meaning())
                .isEqualTo("the files do not show whether virtualization-based security is running");
        assertThat(one.next().cost()).startsWith("no change");
    }

    @Test
    void unknownFirmwareIsOnlyReadEvenIfVbsIsOff() {
        Source fleet = source("fleet.yaml", "fleet: f\nservers: [{name: web-1, vbs: off, firmware: unknown}]");

        Explanation one = explain(List.of("web-1"), fleet).getFirst();

        assertThat(one.next().step()).isEqualTo("Check the firmware");
        assertThat(one.next().cost()).isEqualTo("no change to the machine");
        assertThat(one.next().steps()).extracting(Step::kind).containsExactly(Step.StepKind.READ, Step.StepKind.MANUAL);
        assertThat(one.verdict()).endsWith("Other gates not passed: FIRMWARE, BASELINE.");
    }

    @Test
    void tablesDoNotSplitWords() {
        Source table = source("servers-of-the-branch-offices.csv", "name;product;vbs\nweb-1;windows-server-2025;off\n");

        String text = TextReport.render(explain(List.of("web-1"), table));

        assertThat(text.substring(text.indexOf("Gates not passed\n")))
                .contains(
                        "virtualization-based",
                        "datacenter-azure-edition",
                        "uefi-secure-boot",
                        "servers-of-the-branch-offices.csv:2");
        assertThat(text.lines().filter(line -> !line.startsWith("    "))).allMatch(line -> line.length() <= 100);
    }

    @Test
    void theReleaseThatDecidesTheTrackStandsOut() {
        Explanation one = explain(List.of("db-1"), FLEET).getFirst();

        assertThat(one.track().answer()).isEqualTo("on");
        assertThat(one.track().history())
                .extracting(Installed::kb, Installed::decides)
                .containsExactly(tuple("KB5066835", true));
    }

    @Test
    void aMachineThatWasLeftOutIsToldWhy() {
        Source registry = source("x.registry.json", """
                {"ComputerName": "PIX-LT01", "CurrentBuild": "28000", "UBR": 1575, "EditionID": "Enterprise",
                 "InstallationType": "Client"}""");

        assertThatThrownBy(() -> explain(List.of("PIX-LT01"), FLEET, registry))
                .isInstanceOf(UnknownMachine.class)
                .hasMessageContaining(
                        "'PIX-LT01' is not a machine in these files: Excluded because Hotfleet does not support Windows 11 26H1 build 28000");
    }

    @Test
    void noUpdateIsWhyABaselineWasMissed() {
        Gate missed = new Gate(
                "BASELINE",
                "FAIL",
                null,
                "KB5065474 is older than the baseline KB5066835.",
                null,
                null,
                false,
                null,
                null,
                null);
        Track off = new Track(
                "off", "KB5065474", List.of(new Installed("KB5065474", "2025-09-09", "HOTPATCH", "KEEPS", true)));

        assertThat(track(off, missed))
                .contains("The machine is off the hotpatch track. KB5065474 is older than the baseline");
    }

    @Test
    void whatNeverHotpatchesHasNoTrackToWaitFor() {
        Gate edition = new Gate("EDITION", "FAIL", null, null, null, null, false, null, null, null);

        assertThat(track(new Track("none", "KB5066782", List.of()), edition))
                .contains("No update can put this installation on the hotpatch track");
    }

    @Test
    void aKnownIssueIsToldToWhomItConcerns() {
        Catalogue catalogue = CATALOGUE.withKnownIssues(List.of(new KnownIssue(
                "windows-server-2025", "KB5066835", "logons hang", List.of("rds"), List.of(), List.of("KB5070881"))));
        Source farm = source("farm.yaml", """
                fleet: f
                servers:
                  - {name: rds-1, kb: KB5066835, roles: [rds]}
                  - {name: web-1, kb: KB5066835}
                """);

        List<Explanation> both = explain(catalogue, AT, List.of("rds-1", "web-1"), farm);

        assertThat(both).extracting(one -> one.knownIssues().size()).containsExactly(1, 0);
        assertThat(TextReport.render(both))
                .containsOnlyOnce("Known issues")
                .contains("- KB5066835: logons hang (role rds). KB5070881 fixes it");
    }

    @Test
    void aBaselineByHandIsToldWithItsChannels() {
        Source behind = source("fleet.yaml", "fleet: f\nservers: [{name: db-1, kb: KB5065474}]");

        Explanation one = explain(Instant.parse("2025-10-20T00:00:00Z"), List.of("db-1"), behind)
                .getFirst();

        assertThat(one.next().update()).isEqualTo(new Update("KB5066835", "2025-10-14", null, "yes"));
        assertThat(TextReport.render(List.of(one)).replaceAll("\\s+", " "))
                .contains(
                        "KB5066835 was released on 2025-10-14 through the usual channels; this machine's update source offers it");
    }

    @Test
    void machineDoesNotGetTheWarningsOfOneWithALongerName() {
        Source fleet = source("fleet.yaml", "fleet: f\nservers: [{name: web-1}, {name: web-10, vbs: configured}]");
        Source guard = source("guard.json", """
                [{"PSComputerName": "WEB-10", "VirtualizationBasedSecurityStatus": 2, "RequiredSecurityProperties": [0]}]""");

        List<Explanation> both = explain(List.of("web-1", "web-10"), fleet, guard);

        assertThat(both.getFirst().remarks()).isEmpty();
        assertThat(both.getFirst().diagnostics()).isEmpty();
        assertThat(both.getLast().remarks()).anyMatch(line -> line.startsWith("web-10: vbs is running"));
        assertThat(both.getLast().diagnostics())
                .flatExtracting(Diagnostic::machines)
                .containsOnly("web-10");
    }

    @Test
    void machineThatAWarningOnlyCountsGetsThatWarning() {
        Source fleet = source("fleet.yaml", "fleet: f\nservers: [{name: \"web-[1-9]\", roles: [wsuss]}]");
        assertThat(FleetReader.read(List.of(fleet)).conflicts())
                .singleElement()
                .asString()
                .contains("and 4 more")
                .doesNotContain("web-9");

        Explanation one = explain(List.of("web-9"), fleet).getFirst();

        assertThat(one.remarks()).singleElement().asString().contains("wsuss", "web-9");
        assertThat(one.diagnostics())
                .extracting(Diagnostic::code, Diagnostic::machines)
                .containsExactly(tuple(DiagnosticCode.ROLE_UNKNOWN, List.of("web-9")));
    }

    private static String track(Track track, Gate gate) {
        return TextReport.render(List.of(new Explanation(
                "a",
                null,
                "windows-server-2025",
                AT.toString(),
                "BLOCKED",
                "a cannot hotpatch.",
                List.of(),
                track,
                List.of(gate),
                null,
                List.of(),
                List.of(),
                List.of(),
                null)));
    }

    private static List<Explanation> explain(List<String> names, Source... files) {
        return explain(AT, names, files);
    }

    private static List<Explanation> explain(Instant at, List<String> names, Source... files) {
        return explain(CATALOGUE, at, names, files);
    }

    private static List<Explanation> explain(Catalogue catalogue, Instant at, List<String> names, Source... files) {
        return Explainer.explain(
                FleetReader.evidence(
                        List.of(files), false, VendorFiles.shipped(), names, OmittedFacts.PASS_IN_FLEET_FILES),
                names,
                catalogue,
                at);
    }

    private static Fact fact(Explanation one, String name) {
        return one.facts().stream()
                .filter(fact -> fact.fact().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static Source source(String name, String text) {
        return new Source(name, () -> new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }
}
