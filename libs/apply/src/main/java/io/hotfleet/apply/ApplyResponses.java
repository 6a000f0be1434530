package io.hotfleet.apply;

import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.domain.apply.DeclarationResult;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.client.CallRefused;
import io.quarkus.runtime.annotations.RegisterForReflection;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Variant;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The HTTP responses of `apply`.
@RegisterForReflection(
        targets = {ApplyResult.class, DeclarationResult.class},
        registerFullHierarchy = true)
public final class ApplyResponses {
    private static final List<Variant> FORMATS = Variant.mediaTypes(
                    MediaType.APPLICATION_JSON_TYPE, MediaType.TEXT_PLAIN_TYPE)
            .build();

    private ApplyResponses() {}

    public static Response of(ApplyResult result, Request http, HttpHeaders headers) {
        return FORMATS.getLast().equals(http.selectVariant(FORMATS))
                ? Response.ok(
                                new ApplyText(zone(headers)).render(result),
                                MediaType.TEXT_PLAIN_TYPE.withCharset("UTF-8"))
                        .build()
                : Response.ok(result, MediaType.APPLICATION_JSON_TYPE).build();
    }

    public static ProblemException tooLarge(RuntimeException cause) {
        return new ProblemException(
                ProblemType.TOO_LARGE,
                "The fleet is too large to be applied as one; split it into several fleets. " + cause.getMessage());
    }

    /// Passes on the refusal of another service.
    public static ProblemException problem(CallRefused refused) {
        for (ProblemType kept : List.of(
                ProblemType.MACHINE_BUSY,
                ProblemType.EDITED_AT_ONCE,
                ProblemType.FLEET_INVALID,
                ProblemType.CONFIRMATION_REQUIRED,
                ProblemType.PREVIEW_OUTDATED)) {
            if (kept.urn().equals(refused.type())) {
                return new ProblemException(kept, refused.detail());
            }
        }
        return switch (refused.status()) {
            case 400 -> new ProblemException(ProblemType.FLEET_INVALID, refused.detail());
            case 401, 403 -> new ProblemException(ProblemType.FORBIDDEN, String.valueOf(refused.getMessage()));
            case 409 -> new ProblemException(ProblemType.FLEET_DIFFERS, refused.detail());
            case 413 -> tooLarge(refused);
            case 422 -> new ProblemException(ProblemType.MACHINE_REFUSED, refused.detail());
            default -> new ProblemException(ProblemType.PATCH_SERVICE_REFUSED, String.valueOf(refused.getMessage()));
        };
    }

    /// The fleet has been applied by now, so a zone that is unknown here falls back to UTC, which the text names.
    private static @Nullable ZoneId zone(HttpHeaders headers) {
        String name = headers.getHeaderString("Time-Zone");
        try {
            return name == null ? null : ZoneId.of(name);
        } catch (DateTimeException unknown) {
            return ZoneOffset.UTC;
        }
    }
}
