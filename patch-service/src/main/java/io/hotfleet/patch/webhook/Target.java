package io.hotfleet.patch.webhook;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.hotfleet.rest.BodyRules;
import io.hotfleet.rest.Faults;
import io.hotfleet.rest.JsonBody;
import io.quarkus.runtime.annotations.RegisterForReflection;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// Whom a webhook calls, and how. All but `kind` and `url` may be null.
///
/// @param url of a CloudEvents receiver; of the others the root
/// @param signingSecret name of the secret that signs CloudEvents
/// @param authorizationSecret name of the secret that is the whole value of `authorizationHeader`
/// @param report address of a rehearsal's report, which tickets refer to
/// @param fields of a ticket, or the labels of a silence
@JsonBody
@JsonInclude(JsonInclude.Include.NON_NULL)
@RegisterForReflection(registerFullHierarchy = true)
record Target(
        @NotNull ReceiverKind kind,
        @NotNull String url,
        @Pattern(regexp = NAME) String signingSecret,
        @Pattern(regexp = NAME) String authorizationSecret,
        String report,
        @Size(max = FIELDS_MAX) Map<String, @NotNull String> fields,

        @Schema(
                description =
                        "The header that carries authorizationSecret, such as x-sn-apikey. The default is Authorization.")
        @Pattern(regexp = NAME)
        String authorizationHeader,

        @Schema(description = "OAuth client credentials, instead of authorizationSecret.") @Valid
        OAuthClient oauth,

        @Schema(description = "ServiceNow: whether to request approval by moving a new change to Assess.")
        Boolean submit,

        @Schema(
                description =
                        "Jira: the names of the transitions that close an issue, in order. The default is fields.transition, or Done.")
        @Size(min = 1, max = TRANSITIONS_MAX)
        List<@NotBlank String> transitions,

        @Schema(description = "Jira: fields, such as resolution, for each transition that has them on its screen.")
        @Size(max = FIELDS_MAX)
        Map<String, @NotNull String> transitionFields,

        @Schema(
                description =
                        "CloudEvents: whether it gets the events of rollouts, which is the default, or of restarts.")
        @Pattern(regexp = "rollouts|restarts")
        String events)
        implements BodyRules {

    static final String NAME = "[A-Za-z0-9][A-Za-z0-9._-]{0,63}";
    private static final int FIELDS_MAX = 50;
    private static final int TRANSITIONS_MAX = 10;
    private static final int PORT_MAX = 65_535;

    /// Headers that HTTP itself or a delivery sets.
    private static final String RESERVED_HEADER = "(?i)accept|connection|expect|host|te|upgrade|transfer-encoding"
            + "|x-atlassian-token|(content|proxy|webhook)-.*";

    enum ReceiverKind {
        @JsonProperty("cloudevents")
        CLOUDEVENTS,
        @JsonProperty("servicenow")
        SERVICENOW,
        @JsonProperty("jira")
        JIRA,
        @JsonProperty("alertmanager")
        ALERTMANAGER
    }

    Target {
        fields = fields == null ? Map.of() : fields;
    }

    @Override
    public void check(Faults faults) {
        checkAddress(faults, "/url", url);
        if (report != null && !isLink(report)) {
            faults.add("/report", "must be an http or https URL without user");
        }
        checkCredentials(faults);
        if (kind == ReceiverKind.JIRA && !fields.containsKey(Jira.PROJECT)) {
            faults.add("/fields/project", "is required for Jira: the key of the project, such as OPS");
        }
        if (transitions != null && fields.containsKey(Jira.TRANSITION)) {
            faults.add("/transitions", "cannot be combined with fields.transition; list all transitions here");
        }
        if (kind == ReceiverKind.SERVICENOW && (fields.containsKey("state") || fields.containsKey("approval"))) {
            faults.add("/fields", "must not set state or approval; to request approval, set submit to true");
        }
        if (kind == ReceiverKind.SERVICENOW
                && submits()
                && Stream.of(ServiceNow.GROUP, "cmdb_ci", "service_offering").noneMatch(fields::containsKey)) {
            faults.add(
                    "/fields/" + ServiceNow.GROUP,
                    "is required with submit, unless cmdb_ci or service_offering supplies the group");
        }
        if (kind == ReceiverKind.ALERTMANAGER) {
            fields.forEach((label, expression) -> checkExpression(faults, label, expression));
        }
        onlyFor(faults, ReceiverKind.CLOUDEVENTS, "/signingSecret", signingSecret);
        onlyFor(faults, ReceiverKind.CLOUDEVENTS, "/events", events);
        onlyFor(faults, ReceiverKind.SERVICENOW, "/submit", submit);
        onlyFor(faults, ReceiverKind.JIRA, "/transitions", transitions);
        onlyFor(faults, ReceiverKind.JIRA, "/transitionFields", transitionFields);
    }

    /// Whether it gets the events of restarts instead of those of rollouts.
    boolean followsRestarts() {
        return kind == ReceiverKind.ALERTMANAGER || "restarts".equals(events);
    }

    boolean submits() {
        return Boolean.TRUE.equals(submit);
    }

    /// The secrets that it names, by the JSON pointer of the name.
    Map<String, String> secretNames() {
        Map<String, String> names = new LinkedHashMap<>();
        names.put("/signingSecret", signingSecret);
        names.put("/authorizationSecret", authorizationSecret);
        names.put("/oauth/clientSecretFile", oauth == null ? null : oauth.clientSecretFile());
        names.values().removeIf(Objects::isNull);
        return names;
    }

    private void checkCredentials(Faults faults) {
        if (oauth != null) {
            checkAddress(faults, "/oauth/tokenUrl", oauth.tokenUrl());
            if (authorizationSecret != null) {
                faults.add("/oauth", "cannot be combined with authorizationSecret; remove one of them");
            }
        }
        if (authorizationHeader != null && authorizationSecret == null) {
            faults.add("/authorizationHeader", "requires authorizationSecret, which supplies the header's value");
        } else if (authorizationHeader != null && authorizationHeader.matches(RESERVED_HEADER)) {
            faults.add(
                    "/authorizationHeader",
                    "'%s' is reserved and cannot carry a secret".formatted(authorizationHeader));
        }
    }

    private void onlyFor(Faults faults, ReceiverKind wanted, String pointer, Object value) {
        if (value != null && kind != null && kind != wanted) {
            faults.add(pointer, "applies only to the kind " + wanted.name().toLowerCase(Locale.ROOT));
        }
    }

    private static void checkAddress(Faults faults, String pointer, String address) {
        if (address != null && !isPlain(address)) {
            faults.add(
                    pointer,
                    "must be an http or https URL without user, query or fragment; put credentials in a secret file");
        }
    }

    private static void checkExpression(Faults faults, String label, String expression) {
        try {
            java.util.regex.Pattern.compile(Objects.requireNonNullElse(expression, ""));
        } catch (PatternSyntaxException e) {
            faults.add("/fields/" + label, "must be a regular expression: " + e.getDescription());
        }
    }

    private static boolean isPlain(String url) {
        return url.matches("[^@?#]+") && isLink(url);
    }

    private static boolean isLink(String url) {
        try {
            URI link = new URI(url);
            return url.matches("https?://.+")
                    && link.getHost() != null
                    && link.getUserInfo() == null
                    && link.getPort() <= PORT_MAX;
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
