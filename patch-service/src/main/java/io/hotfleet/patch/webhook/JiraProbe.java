package io.hotfleet.patch.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.api.ProbeCheck;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The checks of a Jira webhook, for Cloud and for Data Center from version 8.4.
@NullMarked
record JiraProbe(Jira jira) {

    private static final String PROJECT = "project";
    private static final List<String> PERMISSIONS =
            List.of("BROWSE_PROJECTS", "CREATE_ISSUES", "CREATE_ATTACHMENTS", "ADD_COMMENTS", "TRANSITION_ISSUES");

    /// Jira fills these in, or accepts them although they are not on the screen.
    private static final Set<String> IMPLICIT = Set.of(PROJECT, "issuetype", "reporter");

    private static final int FIELDS_MAX = 200;

    void run(Prober prober) {
        String advice = "Cloud takes 'Basic' with the Base64 of EMAIL:TOKEN, and Data Center 'Bearer TOKEN'."
                + " A token with scopes needs the url https://api.atlassian.com/ex/jira/CLOUD_ID.";
        prober.signIn(advice, () -> {
            // Other paths treat wrong credentials as an anonymous user.
            get("myself");
            return ProbeCheck.pass(Prober.SIGN_IN, "Jira accepts the credentials.");
        });
        prober.require(
                PROJECT, "Set fields.project to the key of a project that the account can browse.", this::project);
        prober.check(Prober.ROLE, "Check the account's permissions in the project.", this::role);
        prober.check(Prober.FIELDS, "Give the account the permission to create issues.", this::fields);
        prober.check(Prober.TRANSITIONS, "Give the account the permission to browse issues.", this::transitions);
    }

    private ProbeCheck project() {
        return issueTypeId().isPresent()
                ? ProbeCheck.pass(PROJECT, "Project %s has the issue type '%s'.".formatted(key(), jira.issueType()))
                : ProbeCheck.fail(
                        PROJECT,
                        "Project %s has no issue type '%s'.".formatted(key(), jira.issueType()),
                        "Set fields.issuetype to one of the project's issue types.");
    }

    private ProbeCheck role() {
        JsonNode granted = get("mypermissions?projectKey=%s&permissions=%s"
                        .formatted(Endpoint.encode(key()), String.join(",", PERMISSIONS)))
                .path("permissions");
        List<String> missing = PERMISSIONS.stream()
                .filter(name -> !granted.path(name).path("havePermission").asBoolean())
                .toList();
        return missing.isEmpty()
                ? ProbeCheck.pass(
                        Prober.ROLE, "The account can browse, create, attach to, comment on and transition issues.")
                : ProbeCheck.fail(
                        Prober.ROLE,
                        "The account lacks these permissions: %s.".formatted(String.join(", ", missing)),
                        "Grant them in the project's permission scheme.");
    }

    private ProbeCheck fields() {
        Optional<JsonNode> page = issueTypeId().flatMap(type -> jira.endpoint()
                .find(
                        "GET",
                        Jira.API
                                + "issue/createmeta/%s/issuetypes/%s?maxResults=%d"
                                        .formatted(Endpoint.encode(key()), type, FIELDS_MAX),
                        null));
        // Data Center calls the list `values`, and Cloud `fields` or `results`.
        Map<String, JsonNode> screen = new TreeMap<>();
        page.ifPresent(found -> Stream.of("values", "fields", "results")
                .flatMap(list -> found.path(list).valueStream())
                .forEach(field -> screen.put(field.path("fieldId").asText(), field)));
        if (screen.isEmpty() || page.orElseThrow().path("total").asInt() > screen.size()) {
            return ProbeCheck.skipped(Prober.FIELDS, "Jira did not list all fields of the create screen.", null);
        }
        ObjectNode sent = jira.fields("", "");
        List<String> unknown = sent.propertyStream()
                .map(Map.Entry::getKey)
                .filter(name -> !screen.containsKey(name) && !IMPLICIT.contains(name))
                .sorted()
                .toList();
        if (!unknown.isEmpty()) {
            return ProbeCheck.fail(
                    Prober.FIELDS,
                    "These fields are not on the create screen: %s.".formatted(String.join(", ", unknown)),
                    "Add them to the screen, or correct their ids in fields.");
        }
        String missing = Endpoint.fieldNames(screen.keySet().stream()
                .filter(name -> needsValue(screen.get(name)) && !sent.has(name) && !IMPLICIT.contains(name)));
        return missing.isEmpty()
                ? ProbeCheck.pass(Prober.FIELDS, "The create screen has all configured fields and requires no others.")
                : ProbeCheck.fail(
                        Prober.FIELDS,
                        "A new issue requires these fields: %s.".formatted(missing),
                        "Set them in fields.");
    }

    /// Jira lists transitions only for an existing issue and its present status, so only the first one can be tried.
    private ProbeCheck transitions() {
        Optional<String> sample = issueTypeId()
                .flatMap(type ->
                        jira.search("project = \"%s\" and issuetype = %s and statusCategory = new order by created desc"
                                .formatted(key(), type)));
        if (sample.isEmpty()) {
            return ProbeCheck.skipped(
                    Prober.TRANSITIONS, "The project has no new issue to read transitions from.", null);
        }
        List<String> names = jira.transitionNames();
        Optional<JsonNode> first = Jira.named(jira.transitions(sample.get()), names.getFirst());
        if (first.isEmpty()) {
            return ProbeCheck.fail(
                    Prober.TRANSITIONS,
                    "Issue %s does not offer the transition '%s'.".formatted(sample.get(), names.getFirst()),
                    "List the steps from a new issue to a finished one in transitions.");
        }
        ObjectNode created = jira.fields("", "");
        String missing = Endpoint.fieldNames(first.get()
                .path("fields")
                .propertyStream()
                .filter(field -> needsValue(field.getValue()))
                .map(Map.Entry::getKey)
                .filter(name ->
                        !jira.transitionFields().containsKey(name) && !created.has(name) && !IMPLICIT.contains(name)));
        if (!missing.isEmpty()) {
            return ProbeCheck.fail(
                    Prober.TRANSITIONS,
                    "The transition '%s' requires these fields: %s.".formatted(names.getFirst(), missing),
                    "Set them in transitionFields.");
        }
        String detail = "Issue %s offers the transition '%s'.".formatted(sample.get(), names.getFirst());
        return names.size() == 1
                ? ProbeCheck.pass(Prober.TRANSITIONS, detail)
                : ProbeCheck.skipped(
                        Prober.TRANSITIONS, detail + " Only moving an issue can show the later ones.", null);
    }

    private Optional<String> issueTypeId() {
        return Jira.named(get("project/" + Endpoint.encode(key())).path("issueTypes"), jira.issueType())
                .map(type -> Endpoint.id(type.path("id")));
    }

    private static boolean needsValue(@Nullable JsonNode field) {
        return field != null
                && field.path("required").asBoolean()
                && !field.path("hasDefaultValue").asBoolean();
    }

    private String key() {
        return jira.endpoint().target().fields().getOrDefault(Jira.PROJECT, "");
    }

    private JsonNode get(String path) {
        return jira.endpoint().get(Jira.API + path);
    }
}
