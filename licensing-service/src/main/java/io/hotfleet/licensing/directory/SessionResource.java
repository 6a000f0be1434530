package io.hotfleet.licensing.directory;

import io.hotfleet.access.ConsoleSession;
import io.hotfleet.access.Role;
import io.hotfleet.postgres.audit.AuditTrail;
import io.hotfleet.postgres.audit.AuditedRequest;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.JsonBody;
import io.quarkus.logging.Log;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestHeader;
import org.jspecify.annotations.Nullable;

@Path("/api/v1")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "sessions")
class SessionResource {
    private static final String SCHEME = "Bearer ";
    private static final int TEXT_CHARS_MAX = 256;

    private final Sessions sessions;
    private final TokenSessions tokenSessions;
    private final SessionStore store;
    private final AuditTrail trail;
    private final CurrentCaller caller;

    SessionResource(
            Sessions sessions,
            TokenSessions tokenSessions,
            SessionStore store,
            AuditTrail trail,
            CurrentCaller caller) {
        this.sessions = sessions;
        this.tokenSessions = tokenSessions;
        this.store = store;
        this.trail = trail;
        this.caller = caller;
    }

    @JsonBody
    record Credentials(
            @NotBlank @Size(max = TEXT_CHARS_MAX) String user,
            @NotEmpty @Size(max = TEXT_CHARS_MAX) String password) {
        @Override
        public String toString() {
            return "Credentials[…]";
        }
    }

    @POST
    @Path("sessions")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Sign in with Active Directory",
            description = "Begins a session of at most 12 hours. `user` is a logon name or a user principal name.")
    @APIResponse(responseCode = "200", description = "The session's secret")
    @APIResponse(responseCode = "401", description = "The directory did not accept the user name and password")
    @APIResponse(responseCode = "403", description = "None of the user's groups has a grant")
    @APIResponse(responseCode = "429", description = "Too many attempts have failed for the account or address")
    public ConsoleSession begin(Credentials credentials) {
        return sessions.begin(credentials.user().strip(), credentials.password(), trail.request());
    }

    @POST
    @Path("sessions/current/token")
    @Operation(
            summary = "Get a token for a session",
            description = "Send the session's secret as the bearer token. With Active Directory, the account is"
                    + " rechecked, and the token is valid for at most 10 minutes. Any other session returns the token"
                    + " that began it.")
    public ConsoleSession.Token token(@RestHeader(HttpHeaders.AUTHORIZATION) @Nullable String authorization) {
        String secret = secret(authorization);
        return tokenSessions.token(secret).orElseGet(() -> sessions.token(secret));
    }

    @DELETE
    @Path("sessions/current")
    @Operation(summary = "End a session", description = "Send the session's secret as the bearer token.")
    public void end(@RestHeader(HttpHeaders.AUTHORIZATION) @Nullable String authorization) {
        String secret = secret(authorization);
        tokenSessions.end(secret);
        store.remove(secret);
    }

    @POST
    @Path("sign-ins")
    @Operation(
            summary = "Begin a session with a token or link",
            description = "The console calls this. The audit trail gets one entry for each token and address.")
    @APIResponse(responseCode = "200", description = "The session's secret")
    public ConsoleSession record(@RestHeader(HttpHeaders.AUTHORIZATION) @Nullable String authorization) {
        AuditedRequest request = trail.request();
        List<String> roles =
                caller.get().roles().stream().map(Role::word).sorted().toList();
        // Only the signed claims identify a token, because its signature can be encoded in several ways.
        String claims = String.valueOf(authorization).replaceFirst("^[^.]*\\.([^.]*).*", "$1");
        if (store.addToken(claims, roles, request)) {
            Log.infof("Signed in %s from %s with a token or link", request.caller(), request.address());
        }
        return tokenSessions.begin(String.valueOf(authorization).replaceFirst("^(?i)" + SCHEME, ""), request.caller());
    }

    private static String secret(@Nullable String authorization) {
        if (authorization == null || !authorization.startsWith(SCHEME + ConsoleSession.PREFIX)) {
            throw Sessions.ended();
        }
        return authorization.substring(SCHEME.length());
    }
}
