package io.hotfleet.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// A webhook of a live fleet.
///
/// @param failing the delivery that was tried last, if it has failed; only in a list
public record Webhook(
        String webhook,
        @Schema(ref = "Target") Receiver target,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Delivery failing) {

    /// Whom it calls, and how. It has the names of secrets, never their values.
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Receiver(
            String kind,
            String url,
            @Nullable String signingSecret,
            @Nullable String authorizationSecret,
            @Nullable String report,
            Map<String, String> fields,
            @Nullable String authorizationHeader,
            @Nullable Map<String, String> oauth,
            @Nullable Boolean submit,
            @Nullable List<String> transitions,
            @Nullable Map<String, String> transitionFields,
            @Nullable String events) {

        /// With only the settings of the console's form.
        public static Receiver of(
                String kind,
                String url,
                @Nullable String signingSecret,
                @Nullable String authorizationSecret,
                @Nullable String report,
                Map<String, String> fields,
                @Nullable String events) {
            return new Receiver(
                    kind,
                    url,
                    signingSecret,
                    authorizationSecret,
                    report,
                    fields,
                    null,
                    null,
                    null,
                    null,
                    null,
                    events);
        }

        /// The same with those settings of another receiver that the console's form lacks.
        public Receiver completedBy(Receiver other) {
            return new Receiver(
                    kind,
                    url,
                    signingSecret,
                    authorizationSecret,
                    report,
                    fields,
                    other.authorizationHeader,
                    other.oauth,
                    other.submit,
                    other.transitions,
                    other.transitionFields,
                    events);
        }
    }
}
