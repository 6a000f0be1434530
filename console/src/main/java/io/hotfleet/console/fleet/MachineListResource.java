package io.hotfleet.console.fleet;

import io.hotfleet.api.MachinePage;
import io.hotfleet.api.MachineRow;
import io.hotfleet.console.page.CsvDownload;
import io.hotfleet.console.page.Trouble;
import io.hotfleet.domain.eligibility.Gate;
import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.domain.fleet.Exposure;
import io.hotfleet.domain.fleet.ServerState;
import io.hotfleet.rest.Limit;
import io.hotfleet.rest.Page;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;

/// The machines of a fleet, and the remedies that they need.
@Path("/fleets/{fleet}")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class MachineListResource {
    private static final Map<String, List<String>> CHOICES = Map.of(
            "state",
            Stream.of(ServerState.values()).map(ServerState::name).toList(),
            "status",
            List.of("ELIGIBLE", MachineRow.BASELINE_DUE, "BLOCKED", "UNKNOWN"),
            "track",
            List.of("on", "off", "unknown", "none"),
            "compliance",
            List.of("SUFFICES", "MISSING", "UNKNOWN"),
            "security",
            List.of("UP_TO_DATE", "MISSING", "UNKNOWN"),
            "contact",
            List.of("ONLINE", "OFFLINE", "NEVER"),
            "gate",
            Stream.of(Gate.values()).map(Gate::name).toList(),
            "remedy",
            Stream.of(Remedy.values()).map(Remedy::name).toList());
    private static final Set<String> FURTHER_FILTERS = Set.of(
            "status",
            "baselineDue",
            "security",
            "contact",
            "gate",
            "remedy",
            "track",
            "kb",
            "failed",
            "unhealthy",
            "product",
            "cluster",
            "role",
            "application",
            "ring",
            "compliance",
            "missing",
            "restartPending");

    /// A list shows the column by which it is filtered.
    private static final Map<String, Column> FILTERED = Map.of(
            "status",
            Column.STATUS,
            "baselineDue",
            Column.STATUS,
            "gate",
            Column.STATUS,
            "remedy",
            Column.STATUS,
            "track",
            Column.TRACK,
            "kb",
            Column.KB,
            "security",
            Column.SECURITY,
            "missing",
            Column.KB,
            "contact",
            Column.LAST_SEEN);

    private final Inventory inventory;

    MachineListResource(@RestClient Inventory inventory) {
        this.inventory = inventory;
    }

    /// @param expanded whether one of the filters that are hidden at first is in use
    /// @param fix the KB or CVE that the listed machines lack; or null
    record MachineList(
            String fleet,
            Map<String, String> wanted,
            Map<String, List<String>> choices,
            boolean expanded,
            List<Column> offered,
            List<Column> columns,
            MachinePage page,
            String fix,
            boolean isFixUnknown)
            implements TemplateInstance {}

    @GET
    @Path("machines")
    public TemplateInstance show(
            @PathParam("fleet") String fleet, @RestQuery List<Column> column, @BeanParam MachineFilter filter) {
        Map<String, String> wanted = filter.query();
        String fix = MachineFilter.forService(wanted).get("lacks");
        Optional<MachinePage> found =
                Trouble.unlessMissing(() -> page(fleet, filter, wanted.get("after"), Limit.DEFAULT.items()));
        return new MachineList(
                fleet,
                wanted,
                CHOICES,
                wanted.keySet().stream().anyMatch(FURTHER_FILTERS::contains),
                Stream.of(Column.values()).filter(one -> one != Column.PRODUCT).toList(),
                Stream.concat(column.stream(), wanted.keySet().stream().map(FILTERED::get))
                        .filter(one -> one != null && one != Column.PRODUCT)
                        .distinct()
                        .sorted()
                        .toList(),
                // This fails too if it is the fleet that is unknown.
                found.orElseGet(() -> inventory.machines(fleet, Map.of("limit", "1"))),
                fix,
                found.isEmpty());
    }

    @GET
    @Path("machines.csv")
    @Produces(CsvDownload.MEDIA_TYPE)
    public Response export(
            @PathParam("fleet") String fleet, @RestQuery List<Column> column, @BeanParam MachineFilter filter) {
        List<Column> columns = column.stream().allMatch(Column::isAlwaysExported)
                ? List.of(Column.CLUSTER, Column.PRODUCT)
                : column.stream()
                        .filter(one -> !one.isAlwaysExported())
                        .distinct()
                        .toList();
        List<String> header = new ArrayList<>(List.of("machine", "status", "gates"));
        columns.forEach(one -> header.add(one.name().toLowerCase(Locale.ROOT)));
        header.addAll(List.of("track", "kb", "compliance", "contact", "lastSeen", "unhealthy", "ring"));
        header.addAll(List.of("security", "missing", "restartPending", "cause", "reason"));
        return CsvDownload.of(
                fleet + "-machines", header, after -> rows(fleet, filter, after).map(machine -> row(machine, columns)));
    }

    /// The former list of installed updates is part of the machine list.
    @GET
    @Path("installed")
    public TemplateInstance installed(@PathParam("fleet") String fleet, @BeanParam MachineFilter filter) {
        return show(fleet, List.of(), filter);
    }

    @GET
    @Path("installed.csv")
    @Produces(CsvDownload.MEDIA_TYPE)
    public Response exportInstalled(@PathParam("fleet") String fleet, @BeanParam MachineFilter filter) {
        return CsvDownload.of(
                fleet + "-installed",
                List.of("machine", "kb", "track", "hotpatches", "restarts", "online"),
                after -> rows(fleet, filter, after)
                        .map(one -> Arrays.asList(
                                one.machine(),
                                one.kb(),
                                one.track(),
                                one.hotpatches(),
                                one.restarts(),
                                !one.contact().equals("OFFLINE"))));
    }

    @GET
    @Path("work.csv")
    @Produces(CsvDownload.MEDIA_TYPE)
    public Response exportWork(@PathParam("fleet") String fleet) {
        return CsvDownload.of(
                fleet + "-work-list",
                List.of("remedy", "machines", "restart", "command"),
                inventory.counts(fleet).remedies().stream()
                        .map(work -> Arrays.asList(work.remedy(), work.machines(), work.restart(), work.command())));
    }

    private Page<MachineRow> rows(String fleet, MachineFilter filter, String after) {
        MachinePage page = page(fleet, filter, after, Limit.MAX);
        return new Page<>(page.items(), page.next());
    }

    private MachinePage page(String fleet, MachineFilter filter, String after, int limit) {
        Map<String, String> query = MachineFilter.forService(filter.query());
        query.compute("after", (_, _) -> after);
        query.put("limit", String.valueOf(limit));
        return inventory.machines(fleet, query);
    }

    private static List<?> row(MachineRow one, List<Column> columns) {
        List<Object> row = new ArrayList<>(List.of(
                one.machine(),
                one.status(),
                one.gates().stream().map(MachineRow.ClosedGate::gate).toList()));
        columns.forEach(column -> row.add(column.of(one)));
        row.addAll(Arrays.asList(
                one.track(),
                one.kb(),
                one.compliance(),
                one.contact(),
                one.lastSeen(),
                one.unhealthy(),
                one.ringLabel()));
        row.addAll(List.of(
                one.security().state(), one.security().missing(), one.security().restartPending()));
        Exposure why = one.exposure();
        row.addAll(
                why == null
                        ? List.of("", "")
                        : List.of(why.cause(), why.reason().text()));
        return row;
    }
}
