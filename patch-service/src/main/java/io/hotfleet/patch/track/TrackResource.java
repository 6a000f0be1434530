package io.hotfleet.patch.track;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.track.Horizon;
import io.hotfleet.domain.track.Standing.Told;
import io.hotfleet.domain.track.TrackAnswer;
import io.hotfleet.domain.track.WhatIf;
import io.hotfleet.domain.track.WhatIfView;
import io.hotfleet.patch.catalog.Catalogues;
import io.hotfleet.patch.catalog.ReleaseNotFound;
import io.hotfleet.patch.catalog.ReleaseOverlay;
import io.hotfleet.rest.Batch;
import io.hotfleet.rest.Problem.Fault;
import io.hotfleet.rest.ProblemException;
import io.micrometer.core.instrument.MeterRegistry;
import io.smallrye.mutiny.Uni;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestQuery;

@Path("/api/v1")
@Consumes(MediaType.APPLICATION_JSON)
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Track", description = "Whether machines may take the next hotpatch")
class TrackResource {
    private final Catalogues catalogues;
    private final MeterRegistry metrics;

    TrackResource(Catalogues catalogues, MeterRegistry metrics) {
        this.catalogues = catalogues;
        this.metrics = metrics;
    }

    /// @param catalogueEnds the last month that the catalogue knows, by product
    record Answers(List<TrackAnswer> items, Map<String, YearMonth> catalogueEnds) {}

    @POST
    @Path("track")
    @Operation(
            summary = "Tells where machines stand, by the KBs they have",
            description =
                    "Stateless, up to 1,000 machines. `kb` is what decides, or `unknown`; in its place `installed`"
                            + " lists KBs in order of installation. Without both, the newest regular release before `at` counts;"
                            + " `eligible` then tells whether the machine has taken hotpatches. A track is on, off or unknown."
                            + " Beyond the catalogue's end planned baselines count. `releases` overlays the catalogue for this"
                            + " question alone.")
    @APIResponse(responseCode = "200", description = "Where they stand, in the order asked for")
    public Uni<Answers> track(@NotNull @Valid TrackRequest request) {
        check(request);
        List<Release> overlay = ReleaseOverlay.read(request.releases(), "/releases");
        metrics.counter("hotfleet.patch.track.machines")
                .increment(request.machines().size());
        return catalogues
                .current()
                .map(catalogue -> catalogue.overlaid(overlay))
                .map(catalogue -> answers(request, catalogue));
    }

    @GET
    @Path("releases/{product}/{kb}/what-if")
    @Operation(
            summary = "Tells what happens if a machine installs this release",
            description =
                    "The effect on its track, whether it restarts, and what follows until the next baseline, compared"
                            + " with leaving it out. machineKb is what the machine has, or unknown; without it, what machines on"
                            + " track have when the release appears. role may be repeated.")
    public Uni<WhatIfView> whatIf(
            @PathParam("product") String product,
            @PathParam("kb") String kb,
            @RestQuery String machineKb,
            @RestQuery List<String> role) {
        return catalogues.current().map(catalogue -> {
            Release release = require(catalogue, product, kb);
            WhatIf question = new WhatIf(catalogue, product, release, Set.copyOf(role));
            if (machineKb != null && !Told.UNKNOWN.equals(machineKb)) {
                require(catalogue, product, machineKb);
            }
            return WhatIfView.of(product, release, machineKb, question);
        });
    }

    private static Release require(Catalogue catalogue, String product, String kb) {
        return catalogue.find(product, kb).orElseThrow(() -> new ReleaseNotFound(product, kb));
    }

    private static Answers answers(TrackRequest request, Catalogue catalogue) {
        Set<String> products =
                request.machines().stream().map(TrackRequest.Machine::product).collect(Collectors.toSet());
        Horizon horizon = Horizon.of(catalogue, products, request.at());
        Map<String, YearMonth> ends = new TreeMap<>();
        products.forEach(product -> catalogue.newestMonth(product).ifPresent(month -> ends.put(product, month)));
        return new Answers(
                request.machines().stream()
                        .map(machine -> TrackAnswer.of(
                                machine.machine(),
                                machine.told(),
                                request.at(),
                                request.missedBaseline(machine.product()),
                                horizon))
                        .toList(),
                ends);
    }

    private static void check(TrackRequest request) {
        List<TrackRequest.Machine> machines = request.machines();
        if (machines.size() > Batch.ITEMS_MAX) {
            throw ProblemException.tooMany(Batch.ITEMS_MAX);
        }
        if (request.releases() != null
                && !request.releases().isNull()
                && !request.releases().isArray()) {
            throw ProblemException.invalid("/releases", "must be an array");
        }
        List<Fault> faults = IntStream.range(0, machines.size())
                .filter(i -> machines.get(i).kb() != null && machines.get(i).installed() != null)
                .mapToObj(i -> Fault.at("/machines/" + i + "/installed", "must be absent where kb is told"))
                .toList();
        if (!faults.isEmpty()) {
            throw ProblemException.invalid(faults);
        }
    }
}
