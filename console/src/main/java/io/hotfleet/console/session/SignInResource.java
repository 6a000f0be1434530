package io.hotfleet.console.session;

import io.hotfleet.access.ConsoleSession;
import io.hotfleet.console.page.Trouble;
import io.hotfleet.rest.SecurityLog;
import io.hotfleet.rest.client.CallRefused;
import io.quarkus.logging.Log;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.smallrye.mutiny.Uni;
import io.vertx.ext.web.RoutingContext;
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
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.RestQuery;

/// The way in and out.
@Path("/sign-in")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class SignInResource {
    private static final URI FIRST_PAGE = URI.create("/");
    private static final URI WAY_IN = URI.create("/sign-in");
    private static final Pattern TOKEN = Pattern.compile("[\\w.~+/=-]{1,4000}");
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int UNAVAILABLE = 503;

    private final SignInLinks links;
    private final UriInfo address;
    private final SignIn signIn;
    private final SignIns licensing;
    private final SessionTokens tokens;
    private final RoutingContext call;
    private final SecurityLog security;

    SignInResource(
            SignInLinks links,
            UriInfo address,
            SignIn signIn,
            @RestClient SignIns licensing,
            SessionTokens tokens,
            RoutingContext call,
            SecurityLog security) {
        this.security = security;
        this.links = links;
        this.address = address;
        this.signIn = signIn;
        this.licensing = licensing;
        this.tokens = tokens;
        this.call = call;
    }

    /// @param next the page that follows, which [SignIn] reads
    @GET
    public Response ask(@RestQuery String next) {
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
        return links.redeem(code).map(token -> begin(token, first)).orElseGet(this::refuseLink);
    }

    private Response refuseLink() {
        Response page = Trouble.LINK_USED.answer();
        security.refused(call, page.getStatus(), "The sign-in link is unknown, used or expired.");
        return page;
    }

    /// For a console that is deployed, where no launcher prints links.
    @POST
    public Response enter(@RestForm String token, @RestQuery String next) {
        return begin(token, URI.create(signIn.next()));
    }

    @POST
    @Path("directory")
    public Response enterWithPassword(@RestForm String user, @RestForm String password, @RestQuery String next) {
        try {
            ConsoleSession session = await(licensing.begin(new SignIns.Credentials(user, password), caller()));
            return seeOther(URI.create(signIn.next()), session.secret());
        } catch (CallRefused e) {
            return switch (e.status()) {
                case 400, 401 -> Trouble.SIGN_IN_REFUSED.answer();
                case 403 -> Trouble.NO_GRANT.answer();
                case 429 -> Trouble.TOO_MANY_ATTEMPTS.answer();
                default -> Trouble.DIRECTORY_AWAY.answer();
            };
        }
    }

    private Response begin(String token, URI first) {
        String told = token == null ? "" : token.strip();
        if (!TOKEN.matcher(told).matches()) {
            return Trouble.SIGNED_OUT.answer();
        }
        try {
            return seeOther(
                    first,
                    await(licensing.beginWithToken("Bearer " + told, caller())).secret());
        } catch (CallRefused e) {
            // The next page explains an invalid token. An outage must not lock out the person who comes to repair it.
            if (e.status() >= TOO_MANY_REQUESTS) {
                Log.warnf("A sign-in with a token or link from %s is missing from the audit trail: %s", caller(), e);
            }
            return seeOther(first, told);
        }
    }

    private Response seeOther(URI first, String session) {
        return Response.seeOther(first)
                .cookie(Session.begin(session, isSecure()))
                .build();
    }

    @POST
    @Path("end")
    public Response leave() {
        SessionTokens.secret(call).ifPresent(secret -> {
            tokens.forget(secret);
            try {
                await(licensing.end("Bearer " + secret));
            } catch (CallRefused e) {
                Log.warnf("A browser has signed out, but its session could not be deleted: %s", e.toString());
            }
        });
        return Response.seeOther(WAY_IN).cookie(Session.end(isSecure())).build();
    }

    /// Where an identity provider sends people back after they have signed out. The session is ended once more,
    /// because a late response to the previous page can have renewed its cookie.
    ///
    /// @param state which it adds to the address; nothing depends on it
    @GET
    @Path("ended")
    public Response ended(@RestQuery String state) {
        return Response.seeOther(FIRST_PAGE)
                .cookie(Session.endAtProvider(call, isSecure()))
                .build();
    }

    /// The browser's address, as `X-Forwarded-For` has it.
    private String caller() {
        String host = call.request().remoteAddress().host();
        return host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
    }

    /// @throws CallRefused also if there is no response
    private static <T> T await(Uni<T> response) {
        return response.onFailure(failure -> !(failure instanceof CallRefused))
                .transform(
                        failure -> new CallRefused("licensing-service", "the request", UNAVAILABLE, failure.toString()))
                .await()
                .indefinitely();
    }

    private boolean isSecure() {
        return "https".equals(address.getBaseUri().getScheme());
    }
}
