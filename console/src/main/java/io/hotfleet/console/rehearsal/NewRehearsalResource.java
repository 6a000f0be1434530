package io.hotfleet.console.rehearsal;

import io.hotfleet.console.fleet.Explanations.Explanation;
import io.hotfleet.console.fleet.Prices;
import io.hotfleet.console.page.Address;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/// From files to a rehearsal. Nothing is kept between the preview and the start: the browser sends the files again.
@Path("/rehearsals/new")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class NewRehearsalResource {
    private final Rehearsals rehearsals;
    private final Prices prices;

    NewRehearsalResource(@RestClient Rehearsals rehearsals, @RestClient Prices prices) {
        this.rehearsals = rehearsals;
        this.prices = prices;
    }

    /// @param check null before files were sent
    record NewRehearsal(List<Prices.Plan> plans, Rehearsals.Check check, List<Explanation> explanations)
            implements TemplateInstance {}

    @GET
    public TemplateInstance ask() {
        return new NewRehearsal(prices.plans().items(), null, List.of());
    }

    @POST
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    public TemplateInstance preview(@BeanParam RehearsalForm form) {
        return new NewRehearsal(
                prices.plans().items(),
                rehearsals.check(form.check()),
                form.question().map(rehearsals::explain).orElse(List.of()));
    }

    @POST
    @Path("start")
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    public Response start(@BeanParam RehearsalForm form) {
        return Address.seeOther(
                "/rehearsals/{id}",
                rehearsals.begin(UUID.randomUUID().toString(), form.rehearsal()).id());
    }
}
