package io.hotfleet.simulator.compliance;

import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.LeftOut;
import io.hotfleet.inventory.Machine;
import io.hotfleet.report.ComplianceReport;
import io.hotfleet.report.ComplianceReport.Line;
import io.hotfleet.report.ComplianceReport.Needed;
import io.hotfleet.report.ComplianceReport.State;
import io.hotfleet.report.ComplianceReport.Suffices;
import io.hotfleet.report.CsvReport;
import io.hotfleet.report.JsonReport;
import io.hotfleet.report.TextReport;
import io.hotfleet.simulator.assessment.AskedInstant;
import io.hotfleet.simulator.client.KnownReleases;
import io.hotfleet.simulator.client.Patch;
import io.hotfleet.simulator.client.Release;
import io.hotfleet.simulator.upload.Uploads;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Variant;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.eclipse.microprofile.rest.client.inject.RestClient;

@Path("/api/v1/compliance")
@Tag(name = "checks")
class ComplianceResource {
    private static final MediaType TEXT = new MediaType("text", "plain", "UTF-8");
    private static final MediaType CSV = new MediaType("text", "csv", "UTF-8");

    private final Patch patch;
    private final Clock clock;

    ComplianceResource(@RestClient Patch patch, Clock clock) {
        this.patch = patch;
        this.clock = clock;
    }

    @POST
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces({MediaType.APPLICATION_JSON, MediaType.TEXT_PLAIN, "text/csv"})
    @RunOnVirtualThread
    @Operation(
            summary = "Tells of each machine whether it has the newest month's security content",
            description = "A hotpatch or a cumulative update suffices. Parts: files (one or more), optionally releases,"
                    + " at, strict. By Accept: application/json, text/csv (one row a machine) or text/plain.")
    @APIResponse(
            responseCode = "200",
            description = "Who has the content",
            content = {
                @Content(
                        mediaType = MediaType.APPLICATION_JSON,
                        schema = @Schema(implementation = ComplianceReport.class)),
                @Content(mediaType = MediaType.TEXT_PLAIN),
                @Content(mediaType = "text/csv")
            })
    public Response comply(@BeanParam ComplianceForm form, @Context Request request) {
        Fleet fleet = Uploads.fleet(Uploads.sources(form.files), form.strict);
        Instant at = AskedInstant.of(form.at, clock);
        ComplianceReport report = report(fleet, at, Uploads.releases(form.releases));
        Variant chosen = request.selectVariant(
                Variant.mediaTypes(MediaType.APPLICATION_JSON_TYPE, TEXT, CSV).build());
        if (chosen != null && TEXT.isCompatible(chosen.getMediaType())) {
            return Response.ok(TextReport.render(report), TEXT).build();
        }
        return chosen != null && CSV.isCompatible(chosen.getMediaType())
                ? Response.ok(CsvReport.render(report), CSV).build()
                : Response.ok(JsonReport.render(report), MediaType.APPLICATION_JSON_TYPE)
                        .build();
    }

    private ComplianceReport report(Fleet fleet, Instant at, List<Release> overlay) {
        List<String> products = fleet.machines().stream()
                .map(machine -> machine.facts().product())
                .distinct()
                .toList();
        KnownReleases known = KnownReleases.ask(patch, products, overlay);
        return report(fleet, at, known);
    }

    static ComplianceReport report(Fleet fleet, Instant at, KnownReleases known) {
        Map<String, Needed> needed = new TreeMap<>();
        Map<String, Optional<Sufficient>> sufficient = new HashMap<>();
        Map<String, List<Release>> dated = new HashMap<>();
        List<Line> lines = new ArrayList<>(fleet.machines().size());
        for (Machine machine : fleet.machines()) {
            String product = machine.facts().product();
            Optional<Sufficient> suffices = sufficient.computeIfAbsent(product, one -> Sufficient.of(one, at, known));
            suffices.ifPresent(one -> needed.computeIfAbsent(product, _ -> shown(one)));
            MachineCompliance found = MachineCompliance.of(
                    machine.facts(),
                    suffices,
                    dated.computeIfAbsent(
                            product, one -> Sufficient.dated(one, known).toList()),
                    LocalDate.ofInstant(at, ZoneOffset.UTC));
            lines.add(new Line(
                    machine.name(), machine.cluster(), product, found.kb(), found.build(), found.state(), found.why()));
        }
        for (LeftOut one : fleet.leftOut()) {
            lines.add(new Line(one.machine(), null, null, null, null, State.UNKNOWN, one.why()));
        }
        return new ComplianceReport(fleet.name(), at.toString(), needed, fleet.conflicts(), fleet.inputs(), lines);
    }

    private static Needed shown(Sufficient one) {
        return new Needed(
                one.month().toString(),
                one.overtaken(),
                one.hotpatch().map(ComplianceResource::shown).orElse(null),
                one.cumulative().map(ComplianceResource::shown).orElse(null));
    }

    private static Suffices shown(Release release) {
        String build = release.build() == null || release.revision() == null
                ? null
                : release.build() + "." + release.revision();
        return new Suffices(release.kb(), build);
    }
}
