package io.hotfleet.console.session;

import io.hotfleet.console.page.Trouble;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HEAD;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriBuilder;
import jakarta.ws.rs.core.UriInfo;
import java.net.URI;
import java.util.regex.Pattern;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.RestQuery;

/// The way in and out.
@Path("/sign-in")
@Produces(MediaType.TEXT_HTML)
class SignInResource {
    private static final URI FIRST_PAGE = URI.create("/");
    private static final URI WAY_IN = URI.create("/sign-in");
    private static final Pattern TOKEN = Pattern.compile("[\\w.~+/=-]{1,4000}");

    private final SignInLinks links;
    private final UriInfo address;

    SignInResource(SignInLinks links, UriInfo address) {
        this.links = links;
        this.address = address;
    }

    @GET
    public Response ask() {
        return Trouble.SIGNED_OUT.answer();
    }

    /// Programs that only look whether a link works must not use it up.
    @HEAD
    @Path("{code}")
    public Response look() {
        return Response.noContent().build();
    }

    /// @param fleet whose map is shown first; null for the overview
    @GET
    @Path("{code}")
    public Response follow(@PathParam("code") String code, @RestQuery String fleet) {
        URI first = fleet == null
                ? FIRST_PAGE
                : UriBuilder.fromPath("/fleets/{fleet}").build(fleet);
        return links.redeem(code).map(token -> enter(token, first)).orElseGet(Trouble.LINK_USED::answer);
    }

    /// For a console that is deployed, where no launcher prints links.
    @POST
    public Response enter(@RestForm String token) {
        return enter(token, FIRST_PAGE);
    }

    private Response enter(String token, URI first) {
        String told = token == null ? "" : token.strip();
        return TOKEN.matcher(told).matches()
                ? Response.seeOther(first)
                        .cookie(Session.begin(told, isSecure()))
                        .build()
                : Trouble.SIGNED_OUT.answer();
    }

    @POST
    @Path("end")
    public Response leave() {
        return Response.seeOther(WAY_IN).cookie(Session.end(isSecure())).build();
    }

    /// Where an identity provider sends people back after they have signed out.
    ///
    /// @param state which it adds to the address; nothing depends on it
    @GET
    @Path("ended")
    public Response ended(@RestQuery String state) {
        return Response.seeOther(FIRST_PAGE).build();
    }

    private boolean isSecure() {
        return "https".equals(address.getBaseUri().getScheme());
    }
}
