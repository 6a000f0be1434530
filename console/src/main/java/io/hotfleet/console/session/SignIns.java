package io.hotfleet.console.session;

import io.hotfleet.access.ConsoleSession;
import io.hotfleet.rest.client.CallRefused;
import io.quarkus.rest.client.reactive.ClientExceptionMapper;
import io.smallrye.mutiny.Uni;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// licensing-service, which checks passwords and audits sign-ins. No call is retried, because each attempt counts.
@RegisterRestClient(configKey = "licensing-service")
@NullMarked
interface SignIns {
    String BROWSER = "X-Forwarded-For";

    @POST
    @Path("sessions")
    Uni<ConsoleSession> begin(Credentials credentials, @HeaderParam(BROWSER) String address);

    @POST
    @Path("sessions/current/token")
    Uni<ConsoleSession.Token> token(@HeaderParam(HttpHeaders.AUTHORIZATION) String secret);

    @DELETE
    @Path("sessions/current")
    Uni<Void> end(@HeaderParam(HttpHeaders.AUTHORIZATION) String secret);

    @POST
    @Path("sign-ins")
    Uni<ConsoleSession> beginWithToken(
            @HeaderParam(HttpHeaders.AUTHORIZATION) String token, @HeaderParam(BROWSER) String address);

    @ClientExceptionMapper(priority = 1)
    static RuntimeException refused(Response response) {
        return new CallRefused(
                "licensing-service",
                "the request",
                response.getStatus(),
                response.getStatusInfo().getReasonPhrase());
    }

    record Credentials(@Nullable String user, @Nullable String password) {
        @Override
        public String toString() {
            return "Credentials[…]";
        }
    }
}
