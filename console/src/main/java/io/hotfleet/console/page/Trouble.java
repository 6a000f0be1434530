package io.hotfleet.console.page;

import io.hotfleet.rest.client.CallRefused;
import io.quarkus.qute.TemplateInstance;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/// Why a person sees something else than they came for. Each has its own words, and says what to do.
public enum Trouble {
    SIGNED_OUT(401),
    LINK_USED(410),
    SIGN_IN_REFUSED(401),
    NO_GRANT(403),
    TOO_MANY_ATTEMPTS(429),
    DIRECTORY_AWAY(503),
    PROVIDER_FAILED(503),
    FORBIDDEN(403),
    NOT_FOUND(404),
    CONFLICT(409),
    EDITED_MEANWHILE(412),
    NOT_UNDERSTOOD(400),
    SERVICE_AWAY(503),
    OUTCOME_UNKNOWN(503),
    POD_AWAY(503),
    FAILED(500);

    private final int status;

    Trouble(int status) {
        this.status = status;
    }

    /// @param name of the texts that belong to it
    /// @param asksToSignIn whether a token would help
    record TroublePage(String name, boolean asksToSignIn, Rejection rejection) implements TemplateInstance {}

    /// For a part that a page can do without: what a service does not know is no trouble.
    public static <T> Optional<T> unlessMissing(Supplier<T> call) {
        try {
            return Optional.of(call.get());
        } catch (CallRefused e) {
            if (e.status() != NOT_FOUND.status) {
                throw e;
            }
            return Optional.empty();
        }
    }

    public Response answer() {
        return answer(Rejection.NONE);
    }

    Response answer(Rejection rejection) {
        return Response.status(status)
                .type(MediaType.TEXT_HTML_TYPE.withCharset("UTF-8"))
                .entity(page(rejection).render())
                .build();
    }

    private TemplateInstance page(Rejection rejection) {
        boolean asksToSignIn =
                switch (this) {
                    case SIGNED_OUT,
                            LINK_USED,
                            SIGN_IN_REFUSED,
                            NO_GRANT,
                            TOO_MANY_ATTEMPTS,
                            DIRECTORY_AWAY,
                            PROVIDER_FAILED -> true;
                    default -> false;
                };
        return new TroublePage(name().toLowerCase(Locale.ROOT), asksToSignIn, rejection);
    }
}
