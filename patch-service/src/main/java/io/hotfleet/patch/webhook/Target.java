package io.hotfleet.patch.webhook;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.hotfleet.rest.BodyRules;
import io.hotfleet.rest.Faults;
import io.hotfleet.rest.JsonBody;
import io.quarkus.runtime.annotations.RegisterForReflection;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import java.util.Objects;
import java.util.regex.PatternSyntaxException;

/// Whom a webhook calls, and how. All but `kind` and `url` may be null.
///
/// @param url of a CloudEvents receiver; of the others the root
/// @param signingSecret name of the secret that signs CloudEvents
/// @param authorizationSecret name of the secret that is the whole value of the header `Authorization`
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
        @Size(max = FIELDS_MAX) Map<String, @NotNull String> fields)
        implements BodyRules {

    static final String NAME = "[A-Za-z0-9][A-Za-z0-9._-]{0,63}";
    private static final int FIELDS_MAX = 50;
    private static final int PORT_MAX = 65_535;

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
        if (url != null && !isPlain(url)) {
            faults.add(
                    "/url",
                    "an http or https address without user, query and fragment is needed: it is stored, so secrets go by name");
        }
        if (kind == ReceiverKind.JIRA && !fields.containsKey(Jira.PROJECT)) {
            faults.add("/fields/project", "Jira needs the key of a project");
        }
        if (kind == ReceiverKind.SERVICENOW && (fields.containsKey("state") || fields.containsKey("approval"))) {
            faults.add("/fields", "state and approval are for the change board to set");
        }
        if (kind == ReceiverKind.ALERTMANAGER) {
            fields.forEach((label, expression) -> checkExpression(faults, label, expression));
        }
        if (kind != ReceiverKind.CLOUDEVENTS && signingSecret != null) {
            faults.add("/signingSecret", "only CloudEvents are signed");
        }
    }

    private static void checkExpression(Faults faults, String label, String expression) {
        try {
            java.util.regex.Pattern.compile(Objects.requireNonNullElse(expression, ""));
        } catch (PatternSyntaxException e) {
            faults.add("/fields/" + label, "a regular expression is needed: " + e.getDescription());
        }
    }

    private static boolean isPlain(String url) {
        try {
            return url.matches("https?://[^@?#]+")
                    && new URI(url).getHost() != null
                    && new URI(url).getPort() <= PORT_MAX;
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
