package io.hotfleet.console.fleet;

import io.hotfleet.api.FleetView;
import io.hotfleet.api.MachineRow;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.CsvDownload;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.domain.fleet.PatchNight;
import io.hotfleet.domain.fleet.ServerState;
import io.hotfleet.domain.fleet.ServerStatus;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.report.Format;
import io.hotfleet.report.plan.PlanReport;
import io.hotfleet.report.section.Section;
import io.hotfleet.report.wording.Language;
import io.hotfleet.report.wording.Sentence;
import io.hotfleet.rest.Limit;
import io.quarkus.qute.TemplateInstance;
import io.quarkus.runtime.annotations.RegisterForReflection;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Which machine of a fleet gets which update when.
@NullMarked
@Path("/fleets/{fleet}/plan")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
@RegisterForReflection(
        targets = {Section.class, Sentence.class},
        registerFullHierarchy = true) // the template of the downloaded page reads them
class PlanResource {

    private static final int ROWS_MAX = 200;

    /// A larger fleet is planned only on request, and not for each visit to one of its machines.
    private static final int UNASKED_MACHINES_MAX = 5_000;

    private final Restraints service;
    private final Rollouts rollouts;
    private final Inventory inventory;

    PlanResource(@RestClient Restraints service, @RestClient Rollouts rollouts, @RestClient Inventory inventory) {
        this.inventory = inventory;
        this.rollouts = rollouts;
        this.service = service;
    }

    /// @param requested the plan before it was extended to the coming release, which gives held machines a night
    /// @param rows the entries of each machine
    /// @param states by machine
    /// @param next the position of the next page's first row
    record Schedule(
            String fleet,
            UpdatePlan plan,
            UpdatePlan requested,
            YearMonth nextMonth,
            List<PatchNight> nights,
            String night,
            String search,
            String application,
            List<List<UpdatePlan.Entry>> rows,
            Map<String, ServerStatus> states,
            @Nullable String next)
            implements TemplateInstance {}

    @GET
    public TemplateInstance show(
            @PathParam("fleet") String fleet,
            @RestQuery @Nullable String month,
            @RestQuery @DefaultValue("") String search,
            @RestQuery @DefaultValue("") String night,
            @RestQuery @DefaultValue("") String application,
            @RestQuery int after) {
        String selected = Address.orNull(application);
        UpdatePlan requested = service.plan(fleet, month, selected).received();
        YearMonth coming = PatchTuesday.nextMonth(requested.from());
        boolean extend = month == null
                && requested.totals().machines() <= UNASKED_MACHINES_MAX
                && hasNoNightBefore(requested, coming);
        UpdatePlan plan =
                extend ? service.plan(fleet, coming.toString(), selected).received() : requested;
        String wanted = search.strip().toLowerCase(Locale.ROOT);

        Map<String, List<UpdatePlan.Entry>> byMachine = plan.machines().stream()
                .filter(entry -> entry.name().toLowerCase(Locale.ROOT).contains(wanted)
                        || wanted.equalsIgnoreCase(entry.cluster()))
                .filter(entry -> night.isEmpty()
                        || (entry.start() != null
                                && night.equals(entry.evening().toString())))
                .collect(Collectors.groupingBy(UpdatePlan.Entry::name, LinkedHashMap::new, Collectors.toList()));
        // Held machines need attention, so they come first.
        List<List<UpdatePlan.Entry>> rows = byMachine.values().stream()
                .sorted(Comparator.comparing(own -> own.stream().allMatch(entry -> entry.held() == null)))
                .toList();
        int from = Math.clamp(after, 0, rows.size());
        int to = Math.min(rows.size(), from + ROWS_MAX);
        return new Schedule(
                fleet,
                plan,
                requested,
                plan.month().plusMonths(1),
                PatchNight.of(plan),
                night,
                search,
                application,
                rows.subList(from, to),
                states(fleet, plan, search),
                to < rows.size() ? String.valueOf(to) : null);
    }

    /// One page of the machine list. In a fleet that has more, only the waiting servers get their state.
    private Map<String, ServerStatus> states(String fleet, UpdatePlan plan, String search) {
        Map<String, String> query = new HashMap<>(Map.of("limit", String.valueOf(Limit.MAX)));
        if (!search.isBlank()) {
            query.put("search", search);
        } else if (plan.totals().machines() > Limit.MAX) {
            query.put("state", ServerState.WAITING.name());
        }
        return inventory.machines(fleet, query).items().stream()
                .collect(Collectors.toMap(MachineRow::machine, MachineRow::shownStatus));
    }

    /// If so, its nights would lack the restarts of the coming release.
    private static boolean hasNoNightBefore(UpdatePlan plan, YearMonth coming) {
        return plan.month().isBefore(coming)
                && plan.timed().stream()
                        .noneMatch(entry -> entry.localStart().toLocalDate().isBefore(PatchTuesday.of(coming)));
    }

    /// @param entries the machine's first timed entry and its first held one; null if the fleet was not planned
    record NextUpdate(
            String fleet,
            String machine,
            boolean paused,
            @Nullable List<UpdatePlan.Entry> entries) implements TemplateInstance {}

    /// A part of a machine's page.
    @GET
    @Path("next")
    public TemplateInstance next(@PathParam("fleet") String fleet, @RestQuery @DefaultValue("") String machine) {
        UpdatePlan plan = throughComingRelease(fleet);
        if (plan == null) {
            return new NextUpdate(fleet, machine, false, null);
        }
        List<UpdatePlan.Entry> own = plan.machines().stream()
                .filter(entry -> entry.name().equals(machine))
                .toList();
        return new NextUpdate(
                fleet,
                machine,
                plan.paused(),
                Stream.concat(
                                own.stream()
                                        .filter(entry -> entry.start() != null)
                                        .limit(1),
                                own.stream()
                                        .filter(entry -> entry.held() != null)
                                        .limit(1))
                        .toList());
    }

    /// @param held by machine, the code of what keeps an update from it that is already released
    record NextNights(
            String fleet,
            boolean paused,
            Collection<List<UpdatePlan.Entry>> machines,
            Map<String, String> held,
            List<FleetProblem> problems)
            implements TemplateInstance {}

    /// A part of the machine list.
    @GET
    @Path("nights")
    public TemplateInstance nights(@PathParam("fleet") String fleet) {
        UpdatePlan plan = throughComingRelease(fleet);
        if (plan == null) {
            return new NextNights(fleet, false, List.of(), Map.of(), List.of());
        }
        // The coming release gives a held machine a night, so only the plan without it shows the hold.
        UpdatePlan released = plan.problems().isEmpty()
                ? plan
                : service.plan(fleet, plan.month().minusMonths(1).toString());
        Map<String, String> held = new HashMap<>();
        for (UpdatePlan.Entry entry : released.machines()) {
            if (entry.held() != null) {
                held.putIfAbsent(entry.name(), entry.held());
            }
        }
        released.timed().forEach(entry -> held.remove(entry.name()));
        return new NextNights(
                fleet,
                plan.paused(),
                plan.machines().stream()
                        .collect(Collectors.groupingBy(UpdatePlan.Entry::name))
                        .values(),
                held,
                plan.problems());
    }

    private @Nullable UpdatePlan throughComingRelease(String fleet) {
        FleetView view = rollouts.fleet(fleet);
        YearMonth coming = PatchTuesday.monthOf(LocalDate.ofInstant(view.at(), PatchTuesday.ZONE))
                .plusMonths(1);
        return view.machines() > UNASKED_MACHINES_MAX ? null : service.plan(fleet, coming.toString());
    }

    @GET
    @Path("csv")
    @Produces(CsvDownload.MEDIA_TYPE)
    public Response export(
            @PathParam("fleet") String fleet,
            @RestQuery @Nullable String month,
            @RestQuery @Nullable String application) {
        return CsvDownload.attachment(
                fleet + "-plan.csv",
                CsvDownload.MEDIA_TYPE,
                PlanReport.of(
                                service.plan(fleet, month, Address.orNull(application))
                                        .received(),
                                Language.EN)
                        .render(Format.CSV));
    }

    @GET
    @Path("html")
    public Response page(
            @PathParam("fleet") String fleet,
            @RestQuery @Nullable String month,
            @RestQuery @Nullable String application,
            @RestQuery @DefaultValue("en") String lang) {
        return CsvDownload.attachment(
                fleet + "-plan.html",
                "text/html;charset=UTF-8",
                PlanReport.of(
                                service.plan(fleet, month, Address.orNull(application))
                                        .received(),
                                Language.ofCode(lang).orElse(Language.EN))
                        .render(Format.HTML));
    }
}
