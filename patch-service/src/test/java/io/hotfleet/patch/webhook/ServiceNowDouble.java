package io.hotfleet.patch.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.patch.webhook.Receiver.Call;
import io.hotfleet.patch.webhook.Receiver.Reply;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;

/// A newly provisioned ServiceNow instance, after the repository ServiceNow/ServiceNowDocs. Each behaviour names the
/// page that describes it.
final class ServiceNowDouble implements Function<Call, Object> {
    static final String GROUP_ID = "5d2a91c04f7e4b63a8c1e90b7f36d2aa";
    static final String CLIENT_ID = "hotfleet";

    /// c_ChangeStateModel.md: a normal change passes through all states, and cannot be cancelled from Review or
    /// Closed. The moves from Assess (-4) to Scheduled (-2) follow approvals, so a client cannot make them.
    private static final Map<Integer, Set<Integer>> MOVES = Map.of(
            -5, Set.of(-4, 4), -4, Set.of(-5, 4), -3, Set.of(4), -2, Set.of(-1, 4), -1, Set.of(0, 4), 0, Set.of(3));

    /// configure-an-oauth-client-credential-grant.md
    private static final Duration TOKEN_LIFETIME = Duration.ofMinutes(30);

    private static final String CHANGES = "/api/sn_chg_rest/change/normal";
    private static final List<String> COLUMNS = List.of(
            "sys_id",
            "number",
            "state",
            "approval",
            "short_description",
            "description",
            "start_date",
            "end_date",
            "assignment_group",
            "correlation_id",
            "correlation_display",
            "close_code",
            "close_notes",
            "work_notes",
            "risk");

    final List<Map<String, String>> changes = new ArrayList<>();
    final List<String> files = new ArrayList<>();
    final Set<String> readOnly = new TreeSet<>();
    final Map<String, Instant> tokens = new HashMap<>();
    String role = "itil";

    /// change-management-api.md shows the result of a POST as a list, with `sys_id` as text; its other samples have an
    /// object, with `sys_id` like any field.
    boolean resultsAsInTheSample;

    private final String secret;
    private final Clock clock;

    /// @param secret both the API key and the OAuth client's secret
    ServiceNowDouble(String secret, Clock clock) {
        this.secret = secret;
        this.clock = clock;
    }

    synchronized Map<String, String> change() {
        assertThat(changes).hasSize(1);
        return changes.getFirst();
    }

    /// What the approvers do.
    synchronized void approve() {
        assertThat(change()).as("only a submitted change reaches its approvers").containsEntry("state", "-4");
        change().putAll(Map.of("state", "-2", "approval", "approved"));
    }

    /// c_ChangeStateModel.md: a rejected change returns to New.
    synchronized void reject() {
        change().putAll(Map.of("state", "-5", "approval", "rejected"));
    }

    synchronized Map<String, String> add() {
        Map<String, String> change = new HashMap<>();
        COLUMNS.forEach(column -> change.put(column, ""));
        change.putAll(Map.of(
                "sys_id",
                "c" + changes.size(),
                "number",
                "CHG003000" + changes.size(),
                "state",
                "-5",
                "approval",
                "not requested"));
        changes.add(change);
        return change;
    }

    @Override
    public synchronized Object apply(Call call) {
        if (call.line().equals("POST /oauth_token.do")) {
            return token(call);
        }
        if (!isAuthenticated(call)) {
            return error(401, "User Not Authenticated");
        }
        // change-management-api.md: GET takes itil or sn_change_read, and POST and PATCH take itil.
        if (!role.equals("itil")
                && !(role.equals("sn_change_read") && call.line().startsWith("GET"))) {
            return error(403, "User Not Authorized");
        }
        return switch (call.line().replace(CHANGES, "")) {
            case "GET " -> result(list(call));
            case "POST " -> write(add(), call);
            case "GET /c0" -> result(view(changes.getFirst()));
            case "PATCH /c0" -> write(changes.getFirst(), call);
            case "GET /api/now/attachment" ->
                result(files.stream().map(name -> Map.of("file_name", name)).toList());
            case "POST /api/now/attachment/file" -> {
                files.add(call.parameter("file_name"));
                yield Reply.of(201, "{}");
            }
            default -> error(400, "Requested URI does not represent any resource");
        };
    }

    /// "OAuth API request parameters": a form, not JSON, with the client's id and secret in it.
    private Reply token(Call call) {
        Map<String, String> form = Receiver.form(call.body());
        if (!"application/x-www-form-urlencoded".equals(call.headers().getFirst("Content-Type"))
                || !form.equals(
                        Map.of("grant_type", "client_credentials", "client_id", CLIENT_ID, "client_secret", secret))) {
            return Reply.of(401, Map.of("error", "access_denied", "error_description", call.body()));
        }
        String token = UUID.randomUUID().toString();
        tokens.put("Bearer " + token, clock.instant().plus(TOKEN_LIFETIME));
        return Reply.of(
                200, Map.of("access_token", token, "token_type", "Bearer", "expires_in", TOKEN_LIFETIME.toSeconds()));
    }

    /// basic-authentication.md: new instances restrict Basic. configure-api-key.md: a key goes into `x-sn-apikey`.
    private boolean isAuthenticated(Call call) {
        return secret.equals(call.headers().getFirst("x-sn-apikey"))
                || tokens.getOrDefault(call.headers().getFirst("Authorization"), Instant.MIN)
                        .isAfter(clock.instant());
    }

    private List<Map<String, Object>> list(Call call) {
        String query = call.parameter("sysparm_query");
        return changes.stream()
                .filter(change -> query.isEmpty()
                        || (query.equals("active=true^correlation_id=" + change.get("correlation_id"))
                                && Integer.parseInt(change.get("state")) < 3))
                .map(ServiceNowDouble::view)
                .toList();
    }

    /// change-management-api.md: unknown and read-only fields are dropped and listed in `__meta.ignoredFields`.
    private Reply write(Map<String, String> change, Call call) {
        JsonNode body = Api.tree(call.body());
        int state = Integer.parseInt(change.get("state"));
        if (body.has("state")
                && !MOVES.getOrDefault(state, Set.of())
                        .contains(body.get("state").asInt())) {
            return error(400, "The state transition is not allowed");
        }
        List<String> ignored = new ArrayList<>();
        body.properties().forEach(field -> {
            if (COLUMNS.contains(field.getKey()) && !readOnly.contains(field.getKey())) {
                change.put(field.getKey(), field.getValue().asText());
            } else {
                ignored.add(field.getKey());
            }
        });
        Map<String, Object> view = view(change);
        view.put("__meta", Map.of("ignoredFields", ignored));
        if (resultsAsInTheSample) {
            view.put("sys_id", change.get("sys_id"));
            return result(List.of(view));
        }
        return result(view);
    }

    /// change-management-api.md: values are set as they are, so a reference needs a `sys_id`; only `encrypted_fields`
    /// takes display values.
    private static Map<String, Object> view(Map<String, String> change) {
        Map<String, Object> view = new HashMap<>();
        change.forEach((name, value) -> view.put(name, Map.of("value", value, "display_value", value)));
        String group = change.get("assignment_group");
        view.put("assignment_group", Map.of("value", group, "display_value", group.equals(GROUP_ID) ? "Windows" : ""));
        return view;
    }

    private static Reply result(Object result) {
        return Reply.of(200, Map.of("result", result));
    }

    private static Reply error(int status, String message) {
        return Reply.of(status, Map.of("error", Map.of("message", message), "status", "failure"));
    }
}
