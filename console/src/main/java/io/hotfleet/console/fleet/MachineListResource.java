package io.hotfleet.console.fleet;

import io.hotfleet.console.page.Address;
import io.hotfleet.domain.eligibility.Gate;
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
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;

/// The machines of a fleet, page by page, and which of them can hotpatch.
@Path("/fleets/{fleet}")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class MachineListResource {
    private static final List<String> STATUSES = List.of("ELIGIBLE", "BLOCKED", "UNKNOWN");
    private static final List<String> GATES =
            Gate.DECIDED_BY_FACTS.stream().map(Gate::name).toList();

    private final Licensing licensing;
    private final Rollouts rollouts;

    MachineListResource(@RestClient Licensing licensing, @RestClient Rollouts rollouts) {
        this.rollouts = rollouts;
        this.licensing = licensing;
    }

    record MachineList(
            String fleet,
            Map<String, String> wanted,
            List<String> statuses,
            List<String> gates,
            List<String> remedies,
            List<Column> offered,
            List<Column> columns,
            Page<Licensing.Machine> page)
            implements TemplateInstance {}

    record WorkPage(String fleet, Licensing.WorkList work) implements TemplateInstance {}

    /// @param kb null for any, as `track`
    record InstalledList(String fleet, Rollouts.Status status, String kb, String track, Page<Rollouts.Reported> page)
            implements TemplateInstance {}

    @GET
    @Path("machines")
    public TemplateInstance show(
            @PathParam("fleet") String fleet, @RestQuery List<Column> column, @BeanParam MachineFilter filter) {
        Map<String, String> wanted = filter.query();
        Map<String, String> onePage = filter.query();
        onePage.put("limit", String.valueOf(Limit.DEFAULT.items()));
        return new MachineList(
                fleet,
                wanted,
                STATUSES,
                GATES,
                remedies(wanted.get("remedy")),
                List.of(Column.values()),
                shown(column),
                licensing.machines(fleet, onePage));
    }

    @GET
    @Path("machines.csv")
    @Produces("text/csv;charset=UTF-8")
    public Response export(
            @PathParam("fleet") String fleet, @RestQuery List<Column> column, @BeanParam MachineFilter filter) {
        Map<String, String> wanted = filter.query();
        wanted.put("limit", String.valueOf(MachineCsv.PAGE_SIZE));
        List<Column> columns = shown(column);
        Stream<String> chosen = columns.stream().map(one -> one.name().toLowerCase(Locale.ROOT));
        return MachineCsv.answer(
                Stream.concat(Stream.of("machine", "status", "gates"), chosen).toList(), after -> {
                    wanted.compute("after", (_, _) -> after);
                    return licensing.machines(fleet, wanted).map(machine -> row(machine, columns));
                });
    }

    @GET
    @Path("installed.csv")
    @Produces("text/csv;charset=UTF-8")
    public Response exportInstalled(@PathParam("fleet") String fleet, @RestQuery String kb, @RestQuery String track) {
        return MachineCsv.answer(
                List.of("machine", "kb", "track", "hotpatches", "restarts", "online"), after -> rollouts.machines(
                                fleet, Address.orNull(kb), Address.orNull(track), after, MachineCsv.PAGE_SIZE)
                        .map(MachineListResource::row));
    }

    @GET
    @Path("work")
    public TemplateInstance work(@PathParam("fleet") String fleet) {
        return new WorkPage(fleet, licensing.workList(fleet));
    }

    @GET
    @Path("installed")
    public TemplateInstance installed(
            @PathParam("fleet") String fleet, @RestQuery String kb, @RestQuery String track, @RestQuery String after) {
        return new InstalledList(
                fleet,
                rollouts.status(fleet),
                kb,
                track,
                rollouts.machines(fleet, Address.orNull(kb), Address.orNull(track), after, null));
    }

    private static List<?> row(Rollouts.Reported one) {
        return Arrays.asList(one.machine(), one.kb(), one.track(), one.hotpatches(), one.restarts(), one.online());
    }

    private static List<?> row(Licensing.Machine one, List<Column> columns) {
        String gates =
                one.eligibility().gates().stream().map(Licensing.Finding::gate).collect(Collectors.joining(" "));
        return Stream.concat(
                        Stream.of(one.machine(), one.eligibility().status(), gates),
                        columns.stream().map(column -> column.of(one)))
                .toList();
    }

    /// A fact is unknown where the remedy is to find it out. The work list leads here with other remedies.
    private static List<String> remedies(String chosen) {
        return Stream.concat(
                        Stream.ofNullable(chosen),
                        Gate.DECIDED_BY_FACTS.stream()
                                .map(gate -> gate.reading().name()))
                .distinct()
                .toList();
    }

    private static List<Column> shown(List<Column> chosen) {
        return chosen.isEmpty()
                ? List.of(Column.CLUSTER, Column.PRODUCT)
                : chosen.stream().distinct().toList();
    }
}
