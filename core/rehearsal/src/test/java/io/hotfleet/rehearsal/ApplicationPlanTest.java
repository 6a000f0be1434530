package io.hotfleet.rehearsal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.hotfleet.domain.application.ApplicationOutage;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.planner.action.AgentModes;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.ahead.RunAhead;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.report.Format;
import io.hotfleet.report.plan.PlanReport;
import io.hotfleet.report.wording.Language;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What plans say about applications.
class ApplicationPlanTest {
    private static final VendorData VENDOR = VendorFiles.shipped();
    private static final YearMonth BASELINE = YearMonth.of(2026, 10);
    private static final YearMonth HOTPATCH = YearMonth.of(2026, 11);

    /// Its database cannot be hotpatched, and its other servers can.
    private static final String ERP = """
            fleet: erp
            zone: Europe/Berlin
            defaults: {kb: up-to-date, window: "saturday 20:00-04:00"}
            policy: {rings: [{name: all, share: 100%}], otherUpdates: report}
            assumptions: {restart: {fixed: 8m}}
            servers:
              - {name: erp-db, application: erp, product: windows-server-2022, edition: standard}
              - {name: erp-app, application: erp, needs: [erp-db]}
              - {name: erp-web, application: erp, needs: [erp-app]}
            """;

    /// One application is patched a week before the database that it shares with another.
    private static final String SHARED = """
            fleet: shared
            zone: Europe/Berlin
            defaults: {product: windows-server-2022, edition: standard, kb: up-to-date}
            servers:
              - {name: bi-app, ring: wave-1, application: bi, needs: [shared-db]}
              - {name: crm-app, ring: wave-2, application: crm, needs: [shared-db]}
              - {name: shared-db, ring: wave-2}
            policy:
              rings:
                - {name: wave-1, window: "patch-tuesday+4d 20:00-04:00", soak: 1d}
                - {name: wave-2, share: 100%, window: "patch-tuesday+11d 20:00-04:00"}
            """;

    private static final String COMMON = """
            defaults: {kb: up-to-date, window: "saturday 20:00-06:00 UTC"}
            policy: {rings: [{name: all, share: 100%}], otherUpdates: report}
            """;

    @Test
    void inABaselineMonthEachTierRestartsAfterTheOneThatItNeeds() {
        UpdatePlan plan = plan(ERP, BASELINE);

        assertThat(plan.timed()).extracting(UpdatePlan.Entry::name).containsExactly("erp-db", "erp-app", "erp-web");
        assertThat(plan.outages())
                .extracting(ApplicationOutage::causes, ApplicationOutage::interrupted, ApplicationOutage::minutes)
                .containsExactly(
                        tuple(List.of("erp-db"), List.of("erp-app", "erp-web"), 8L),
                        tuple(List.of("erp-app"), List.of("erp-web"), 8L),
                        tuple(List.of("erp-web"), List.of(), 8L));
        assertThat(warnings(plan, DiagnosticCode.PLAN_NOT_RECONNECTED)).isEmpty();
        assertThat(warnings(plan, DiagnosticCode.PLAN_INTERRUPTED_OUTSIDE_WINDOW))
                .isEmpty();
    }

    /// The pilot restarts a week before the servers that it needs, so even a baseline does not reconnect it.
    @Test
    void aRestartInAnotherNightDoesNotCount() {
        UpdatePlan plan = plan(ERP.replace("rings: [{name: all, share: 100%}], ", ""), BASELINE);

        assertThat(plan.timed()).extracting(UpdatePlan.Entry::name).containsExactly("erp-web", "erp-db", "erp-app");
        assertThat(warnings(plan, DiagnosticCode.PLAN_NOT_RECONNECTED))
                .containsExactly("erp-app: [erp-web]", "erp-db: [erp-web]");
    }

    @Test
    void inAHotpatchMonthThePlanNamesTheServersThatNothingReconnects() {
        UpdatePlan plan = plan(ERP, HOTPATCH);

        assertThat(plan.totals().restarts()).isEqualTo(1);
        assertThat(plan.outages()).singleElement().satisfies(outage -> {
            assertThat(outage.to()).isEqualTo(entry(plan, "erp-db").end());
            assertThat(outage.minutes()).isEqualTo(8);
        });
        assertThat(warnings(plan, DiagnosticCode.PLAN_NOT_RECONNECTED)).containsExactly("erp-db: [erp-app, erp-web]");
    }

    @Test
    void reconnectScriptsLengthenTheOutageButAreNoWorkOfThePlan() {
        UpdatePlan plan = withScripts(ERP, HOTPATCH, "erp-app", "erp-web");

        assertThat(plan.totals()).isEqualTo(plan(ERP, HOTPATCH).totals());
        assertThat(plan.machines()).extracting(UpdatePlan.Entry::action).containsOnly(UpdatePlan.Action.INSTALL);
        assertThat(plan.outages()).singleElement().satisfies(outage -> assertThat(outage.minutes())
                .isBetween(10L, 20L));
        assertThat(warnings(plan, DiagnosticCode.PLAN_NOT_RECONNECTED)).isEmpty();
        assertThat(warnings(withScripts(ERP, HOTPATCH, "erp-app"), DiagnosticCode.PLAN_NOT_RECONNECTED))
                .containsExactly("erp-db: [erp-web]");
    }

    @Test
    void aSharedDatabaseKeepsItsNightAndThePlanNamesTheOutageOutsideAWindow() {
        UpdatePlan plan = plan(SHARED, BASELINE);

        assertThat(plan.timed())
                .extracting(UpdatePlan.Entry::name, UpdatePlan.Entry::night)
                .containsExactly(
                        tuple("bi-app", LocalDate.of(2026, 10, 17)),
                        tuple("shared-db", LocalDate.of(2026, 10, 24)),
                        tuple("crm-app", LocalDate.of(2026, 10, 24)));
        assertThat(causes(plan)).containsExactly("bi [bi-app]", "bi [shared-db]", "crm [shared-db]", "crm [crm-app]");
        assertThat(warnings(plan, DiagnosticCode.PLAN_INTERRUPTED_OUTSIDE_WINDOW))
                .containsExactly("shared-db: [bi-app]");
        assertThat(warnings(plan, DiagnosticCode.PLAN_NOT_RECONNECTED)).containsExactly("shared-db: [bi-app]");
    }

    @Test
    void clustersAndGroupsThatKeepServingAreNoOutage() {
        UpdatePlan plan = plan(COMMON + """
                clusters: [{name: sql, nodes: 2, witness: cloud, application: shop}]
                servers: [{name: "web-[1-2]", application: shop, needs: [sql]}]
                neverTogether: [{name: web, machines: [web-1, web-2]}]
                """, BASELINE);

        assertThat(plan.totals().restarts()).isEqualTo(4);
        assertThat(plan.outages()).isEmpty();
        assertThat(warnings(plan, DiagnosticCode.PLAN_NOT_RECONNECTED)).isEmpty();
    }

    @Test
    void aServerOfAnotherApplicationIsNoSubstitute() {
        UpdatePlan plan = plan(COMMON + """
                servers: [{name: a, application: one}, {name: b, application: two}]
                neverTogether: [{name: apart, machines: [a, b]}]
                """, BASELINE);

        assertThat(causes(plan)).containsExactlyInAnyOrder("one [a]", "two [b]");
    }

    @Test
    void aHostsRestartIsAnOutageOfWhatNeedsItsGuest() {
        UpdatePlan plan = plan(COMMON + """
                servers:
                  - {name: host, product: windows-server-2022, edition: standard}
                  - {name: db, runsOn: host}
                  - {name: app, application: crm, needs: [db]}
                  - {name: saved, application: bi, needs: [db], runsOn: host}
                """, HOTPATCH);

        assertThat(causes(plan)).containsExactly("bi [host]", "crm [host]");
        assertThat(warnings(plan, DiagnosticCode.PLAN_NOT_RECONNECTED)).containsExactly("host: [app, saved]");
    }

    @Test
    void everyFormatShowsTheOutages() {
        UpdatePlan plan = plan(SHARED, BASELINE);

        assertThat(rendered(plan, Format.TEXT, Language.EN))
                .contains("The restarts stop 2 applications: bi, crm.", "Outages of applications", "-ReconnectScript")
                .containsPattern("bi 24 Oct 2026, 20:\\d\\d CEST \\d+ minutes shared-db bi-app");
        assertThat(rendered(plan, Format.HTML, Language.DE))
                .contains(
                        "Die Neustarts stoppen 2 Anwendungen", "Ausfälle von Anwendungen", "außerhalb ihres Fensters");
        assertThat(rendered(plan, Format.JSON, Language.EN)).contains("\"outages\"", "\"interrupted\"");
        assertThat(new String(PlanReport.of(plan, Language.EN).render(Format.CSV), UTF_8)
                        .lines()
                        .map(line -> line.substring(line.lastIndexOf(',') + 1)))
                .containsExactly("stopsApplications", "bi", "bi; crm", "crm");
    }

    @Test
    void aFleetWithoutApplicationsHasNoSuchPart() {
        UpdatePlan plan = plan(COMMON + "servers: [a, b]", BASELINE);

        assertThat(rendered(plan, Format.JSON, Language.EN)).doesNotContain("outages");
        assertThat(rendered(plan, Format.TEXT, Language.EN)).doesNotContain("application");
    }

    private static UpdatePlan plan(String file, YearMonth month) {
        return MonthPlan.of(Sources.read(file), month, 1, VENDOR, List.of());
    }

    private static InMemoryLiveFleet fleet(String file, YearMonth month) {
        return MonthPlan.fleet(MonthPlan.prepare(Sources.read(file), month, 1, VENDOR, List.of()));
    }

    private static UpdatePlan withScripts(String file, YearMonth month, String... servers) {
        InMemoryLiveFleet fleet = fleet(file, month);
        for (String server : servers) {
            int number = fleet.model().topology().find(server).orElseThrow().number();
            new AgentModes(fleet.context()).recordReconnectScript(number, true);
        }
        return RunAhead.plan(fleet, new PlanScope.Through(month), () -> false);
    }

    private static UpdatePlan.Entry entry(UpdatePlan plan, String server) {
        return plan.timed().stream()
                .filter(entry -> entry.name().equals(server))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> causes(UpdatePlan plan) {
        return plan.outages().stream()
                .map(outage -> outage.application() + " " + outage.causes())
                .toList();
    }

    private static List<String> warnings(UpdatePlan plan, DiagnosticCode code) {
        return plan.diagnostics().stream()
                .filter(warning -> warning.code() == code)
                .map(warning -> warning.arguments().get("server") + ": " + warning.machines())
                .toList();
    }

    private static String rendered(UpdatePlan plan, Format format, Language language) {
        return new String(PlanReport.of(plan, language).render(format), UTF_8).replaceAll("[\\s\\u00a0]+", " ");
    }
}
