package io.hotfleet.console.administration;

import io.hotfleet.api.MessageTarget;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.Mistake;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriBuilder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Who gets e-mail and Teams messages about a fleet, and whether they arrive.
@NullMarked
@Path("/fleets/{fleet}/messages")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class MessageResource {
    private static final String PAGE = "/fleets/{fleet}/messages";
    private static final MessageTarget.Settings NEW = new MessageTarget.Settings(
            MessageTarget.EMAIL, List.of(), null, "en", MessageTarget.EVENTS, "", "15:00", null);

    private final MessageTargets targets;

    MessageResource(@RestClient MessageTargets targets) {
        this.targets = targets;
    }

    /// @param form never contains a Workflows address
    /// @param tested the target whose test message was just accepted, or empty
    /// @param edited the target that the form replaces; empty if it adds one
    record MessagePage(
            String fleet,
            List<MessageTarget> targets,
            List<String> events,
            String edited,
            MessageTarget.Settings form,
            String tested)
            implements TemplateInstance {}

    @GET
    public TemplateInstance show(
            @PathParam("fleet") String fleet, @RestQuery @Nullable String edit, @RestQuery @Nullable String tested) {
        List<MessageTarget> all = targets.list(fleet).items();
        Optional<MessageTarget> edited =
                all.stream().filter(one -> one.target().equals(edit)).findFirst();
        return new MessagePage(
                fleet,
                all,
                MessageTarget.EVENTS,
                edited.map(MessageTarget::target).orElse(""),
                edited.map(MessageTarget::settings).orElse(NEW),
                text(tested));
    }

    @POST
    public Response put(
            @PathParam("fleet") String fleet,
            @RestForm @Nullable String name,
            @RestForm @Nullable String edited,
            @RestForm @Nullable String kind,
            @RestForm @Nullable String to,
            @RestForm @Nullable String url,
            @RestForm @Nullable String urlSecret,
            @RestForm @Nullable String language,
            @RestForm List<String> events,
            @RestForm @Nullable String zone,
            @RestForm @Nullable String restartsAt,
            @RestForm @Nullable String application) {
        List<String> recipients = Stream.of(text(to).split("[,;\\s]+"))
                .filter(one -> !one.isEmpty())
                .toList();
        String address = Address.orNull(text(url));
        String keptSecret = address == null && recipients.isEmpty() ? Address.orNull(urlSecret) : null;
        boolean isTaken = !text(name).equals(edited)
                && targets.list(fleet).items().stream()
                        .anyMatch(other -> other.target().equals(text(name)));
        if (isTaken) {
            throw new Mistake("/name", Mistake.Kind.NAME_TAKEN, text(name));
        }
        targets.put(
                fleet,
                Address.required("/name", name),
                new MessageTargets.TargetBody(
                        text(kind),
                        recipients,
                        address,
                        keptSecret,
                        text(language),
                        events,
                        text(zone),
                        text(restartsAt),
                        Address.orNull(application)));
        return Address.seeOther(PAGE, fleet);
    }

    /// A failure is stored with the target, where the page shows it.
    @POST
    @Path("{target}/test")
    public Response test(@PathParam("fleet") String fleet, @PathParam("target") String target) {
        String tested = targets.test(fleet, target).delivered() ? target : "";
        return Response.seeOther(UriBuilder.fromPath(PAGE)
                        .queryParam("tested", "{target}")
                        .build(fleet, tested))
                .build();
    }

    @POST
    @Path("{target}/removal")
    public Response remove(@PathParam("fleet") String fleet, @PathParam("target") String target) {
        targets.remove(fleet, target);
        return Address.seeOther(PAGE, fleet);
    }

    private static String text(@Nullable String field) {
        return field == null ? "" : field.strip();
    }
}
