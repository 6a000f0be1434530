package io.hotfleet.console.fleet;

import io.hotfleet.api.BlockView;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.Mistake;
import io.hotfleet.console.preview.ActionForm;
import io.hotfleet.console.preview.Confirmations;
import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.planner.action.PreviewRequest;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.rest.Page;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.List;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;

/// What people and alerts keep from being updated, and the updates that they have blocked.
@Path("/fleets/{fleet}/holds")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class HoldResource {
    private static final String PAGE = "/fleets/{fleet}/holds";

    private final Restraints restraints;
    private final Confirmations confirmations;

    HoldResource(@RestClient Restraints restraints, Confirmations confirmations) {
        this.confirmations = confirmations;
        this.restraints = restraints;
    }

    record HoldList(String fleet, Page<FleetHold> page, List<Freeze> freezes, List<BlockView> blocks, String machine)
            implements TemplateInstance {}

    @GET
    public TemplateInstance list(@PathParam("fleet") String fleet, @RestQuery String after, @RestQuery String machine) {
        return new HoldList(
                fleet,
                restraints.holds(fleet, after),
                restraints.policy(fleet).allFreezes(),
                restraints.blocks(fleet).items(),
                machine);
    }

    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response place(@PathParam("fleet") String fleet, MultivaluedMap<String, String> submitted) {
        ActionForm form = new ActionForm(submitted);
        String hold = identifier(form.required("name"));
        // Replacing another hold would release the machines that it covers.
        if (restraints.allHolds(fleet).items().stream()
                .anyMatch(other -> other.hold().equals(hold))) {
            throw new Mistake("/name", Mistake.Kind.NAME_TAKEN, hold);
        }
        Restraints.HoldRequest request = new Restraints.HoldRequest(
                form.text("ring"),
                form.text("cluster"),
                form.text("role"),
                form.required("reason"),
                end(form.text("until"), form.text("zone")),
                form.text("machine"),
                form.isSet("letRingsContinue"),
                form.text("application"));
        return confirmations.orSave(fleet, submitted, PreviewRequest.placeHold(hold, request), () -> {
            restraints.place(fleet, hold, request);
            return Address.seeOther(PAGE, fleet);
        });
    }

    @POST
    @Path("removal")
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response lift(@PathParam("fleet") String fleet, MultivaluedMap<String, String> submitted) {
        String hold = new ActionForm(submitted).required("hold");
        return confirmations.orSave(fleet, submitted, PreviewRequest.liftHold(hold), () -> {
            restraints.lift(fleet, hold);
            return Address.seeOther(PAGE, fleet);
        });
    }

    /// `Year end freeze` becomes `Year-end-freeze`: the name is part of a URL.
    static String identifier(String name) {
        String plain = Normalizer.normalize(name.replace("ß", "ss"), Normalizer.Form.NFD)
                .replaceAll("\\p{M}", "")
                .replaceAll("[^\\w.-]+", "-")
                .replaceAll("^[._-]+|-+$", "");
        if (plain.isEmpty()) {
            throw new Mistake("/name", Mistake.Kind.NO_LETTER, name);
        }
        return plain;
    }

    private static Instant end(String until, String zone) {
        try {
            return Address.orNull(until) == null
                    ? null
                    : LocalDateTime.parse(until.strip())
                            .atZone(zone == null ? ZoneOffset.UTC : ZoneId.of(zone.strip()))
                            .withLaterOffsetAtOverlap()
                            .toInstant();
        } catch (DateTimeParseException e) {
            throw new Mistake("/until", Mistake.Kind.NOT_DATE, until);
        } catch (DateTimeException e) {
            throw new Mistake("/zone", Mistake.Kind.NOT_ZONE, zone);
        }
    }
}
