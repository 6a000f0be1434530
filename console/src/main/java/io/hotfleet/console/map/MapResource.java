package io.hotfleet.console.map;

import io.hotfleet.api.DemoStory;
import io.hotfleet.api.FleetMap;
import io.hotfleet.api.ProtectionTotals;
import io.hotfleet.api.RolloutView;
import io.hotfleet.api.ServicePage;
import io.hotfleet.console.decision.Decision;
import io.hotfleet.console.fleet.FleetServices;
import io.hotfleet.console.fleet.MonthlyReports;
import io.hotfleet.console.fleet.Rollouts;
import io.hotfleet.console.fleet.ShownFleet;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.Trouble;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyMachine;
import io.hotfleet.report.monthly.MonthlyReport.ReportedMonth;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.YearMonth;
import java.util.List;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.Nullable;

/// A fleet's first page: this month, or an earlier one.
@Path("/fleets/{fleet}")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class MapResource {
    private static final int ENDANGERED_NAMED_MAX = 2;

    private final Maps maps;
    private final ShownFleet shown;
    private final Rollouts rollouts;
    private final FleetServices services;
    private final MonthlyReports reports;

    MapResource(
            @RestClient Maps maps,
            @RestClient Rollouts rollouts,
            @RestClient FleetServices services,
            @RestClient MonthlyReports reports,
            ShownFleet shown) {
        this.reports = reports;
        this.services = services;
        this.shown = shown;
        this.maps = maps;
        this.rollouts = rollouts;
    }

    /// @param earlier the month before; null in the fleet's first
    /// @param nights the address of the part with the nights; null if the fleet is too large
    /// @param story null for any fleet but the demo's
    /// @param advice the services that one failure would stop; null if patch-service is too old to list them
    record MapPage(
            String fleet,
            FleetMap map,
            @Nullable YearMonth earlier,
            List<Need> needs,
            List<Band> bands,
            @Nullable String nights,
            @Nullable DemoStory story,
            @Nullable ServicePage advice)
            implements TemplateInstance {}

    /// @param totals null if the month's report is too large
    record EarlierMonth(
            String fleet,
            YearMonth month,
            @Nullable YearMonth earlier,
            YearMonth later,
            @Nullable ProtectionTotals totals,
            int crashed,
            List<Band> bands,
            List<RolloutView> rollouts)
            implements TemplateInstance {}

    @GET
    public TemplateInstance show(@PathParam("fleet") String fleet, @RestQuery @Nullable String month) {
        if (Address.orNull(month) == null) {
            return thisMonth(fleet);
        }
        List<ReportedMonth> months = reports.months(fleet).items();
        ReportedMonth chosen = months.stream()
                .filter(one -> one.month().toString().equals(month))
                .findFirst()
                .orElseThrow(NotFoundException::new);
        return chosen.equals(months.getLast())
                ? thisMonth(fleet)
                : earlierMonth(fleet, chosen, chosen.equals(months.getFirst()));
    }

    private MapPage thisMonth(String fleet) {
        FleetMap map = maps.map(fleet, false);
        DemoStory story = DemoStory.isAbout(map)
                ? DemoStory.of(rollouts.rollouts(fleet).items(), map).orElse(null)
                : null;
        ServicePage advice = Trouble.unlessMissing(() -> services.endangered(fleet, ENDANGERED_NAMED_MAX))
                .orElse(null);
        boolean hasEarlierMonth = map.firstMonth() != null && map.firstMonth().isBefore(map.month());
        return new MapPage(
                fleet,
                map,
                hasEarlierMonth ? map.month().minusMonths(1) : null,
                Need.asNeeds(Decision.otherProblems(map), fleet),
                Band.of(map, shown.tables()),
                NightsResource.address(map).orElse(null),
                story,
                advice);
    }

    /// A fleet's first month also has the rollouts of the months that it has caught up on.
    private EarlierMonth earlierMonth(String fleet, ReportedMonth chosen, boolean isFirst) {
        YearMonth month = chosen.month();
        boolean fits = chosen.machines() <= MonthlyReports.MACHINES_MAX;
        List<MonthlyMachine> servers = !fits
                ? List.of()
                : reports.report(fleet, month.toString()).machines().stream()
                        .filter(server -> server.left() == null)
                        .toList();
        return new EarlierMonth(
                fleet,
                month,
                isFirst ? null : month.minusMonths(1),
                month.plusMonths(1),
                fits ? new ProtectionTotals(Band.states(servers), null) : null,
                (int) servers.stream()
                        .filter(server -> server.shownStatus().harm() != null)
                        .count(),
                Band.of(servers, shown.rings()),
                rollouts.rollouts(fleet).items().reversed().stream()
                        .filter(one -> one.month().equals(month)
                                || (isFirst && one.month().isBefore(month)))
                        .toList());
    }
}
