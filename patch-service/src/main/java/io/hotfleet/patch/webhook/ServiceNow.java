package io.hotfleet.patch.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.planner.rollout.RolloutProgress;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A normal change by the Change Management API (`sn_chg_rest`), with the states of the default model.
///
/// Hotfleet makes the requester's moves: New to Assess if the webhook submits, Scheduled to Implement when the work
/// begins, and on to Review and Closed. The moves from Assess to Scheduled belong to the approvers.
record ServiceNow(Endpoint endpoint) implements Tickets {

    static final String CHANGES = "/api/sn_chg_rest/change/normal";
    static final String FILES = "/api/now/attachment";
    static final String GROUP = "assignment_group";
    static final String CORRELATION = "correlation_id";

    /// The API reads and writes times in UTC.
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss").withZone(ZoneOffset.UTC);

    private static final int NEW = -5;
    private static final int ASSESS = -4;
    private static final int SCHEDULED = -2;
    private static final int IMPLEMENT = -1;
    private static final int REVIEW = 0;
    private static final int CLOSED = 3;
    private static final int CANCELED = 4;
    private static final Map<Integer, String> STATE_NAMES =
            Map.of(ASSESS, "Assess", IMPLEMENT, "Implement", REVIEW, "Review", CLOSED, "Closed", CANCELED, "Canceled");

    @Override
    public Optional<String> find(Notice notice) {
        return endpoint.get(CHANGES + "?sysparm_query=active%3Dtrue%5Ecorrelation_id%3D" + notice.correlation())
                .path("result")
                .valueStream()
                .filter(change -> value(change, CORRELATION).asText().equals(notice.correlation()))
                .findFirst()
                .map(change -> Endpoint.id(value(change, "sys_id")));
    }

    @Override
    public String open(Notice notice, TicketContext context) {
        ObjectNode fields = endpoint.object()
                .put("short_description", notice.title())
                .put("description", notice.description(endpoint.target()));
        if (!notice.ends()) {
            context.plannedPeriod().ifPresent(period -> fields.put("start_date", TIME.format(period.start()))
                    .put("end_date", TIME.format(period.end())));
        }
        endpoint.target().fields().forEach(fields::put);
        fields.put(CORRELATION, notice.correlation()).put("correlation_display", notice.subject());
        JsonNode change = change(endpoint.call("POST", CHANGES, fields));
        String id = Endpoint.id(value(change, "sys_id"));
        context.recordNumber(id, value(change, "number").asText());
        warnOfIgnoredFields(change, fields, context);
        // A reference field stores any text, but has a display value only if the text identifies a record.
        if (fields.has(GROUP)
                && change.path(GROUP).path("display_value").asText().isEmpty()) {
            context.recordWarning(
                    "the change has no assignment group; set fields.assignment_group to a group's sys_id");
        }
        return id;
    }

    @Override
    public List<String> attached(String ticket) {
        return endpoint.get(FILES + "?sysparm_query=table_sys_id%3D" + ticket).findValuesAsText("file_name");
    }

    @Override
    public void attach(String ticket, String name, byte[] content) {
        endpoint.upload(
                FILES + "/file?table_name=change_request&table_sys_id=" + ticket + "&file_name=" + name,
                BodyPublishers.ofByteArray(content),
                "Content-Type",
                Attachments.mediaType(name));
    }

    /// A rejected change returns to New, and is not submitted again.
    @Override
    public void advance(String ticket, Notice notice, TicketContext context) {
        if (notice.starts() && endpoint.target().submits()) {
            JsonNode change = read(ticket);
            if (state(change) == NEW && !value(change, "approval").asText().equals("rejected")) {
                move(ticket, ASSESS, endpoint.object(), context);
            }
        } else if (notice.beginsWork()) {
            int state = state(read(ticket));
            if (state == SCHEDULED) {
                move(ticket, IMPLEMENT, endpoint.object(), context);
            } else if (state < SCHEDULED || state == CANCELED) {
                context.recordWarning("the rollout began to install although its change is not scheduled; set"
                        + " approvalRequired in the policy to make rollouts wait");
            }
        }
    }

    /// The model allows no state to be skipped, and a change in Review cannot be cancelled.
    @Override
    public void close(String ticket, Notice notice, TicketContext context) {
        int now = state(read(ticket));
        boolean abandoned = notice.isAborted() || notice.totals().machines() == 0;
        if (!abandoned && now < SCHEDULED) {
            throw new DeliveryFailed("the rollout has finished, but its change was never scheduled; approve the change"
                    + " and retry this delivery, or close the change in ServiceNow");
        }
        if (!abandoned && now == CANCELED) {
            throw new DeliveryFailed("the rollout has finished although its change was cancelled; review the change");
        }
        String code = abandoned ? "unsuccessful" : closeCode(notice.totals());
        for (int state : abandoned && now < REVIEW ? List.of(CANCELED) : List.of(IMPLEMENT, REVIEW, CLOSED)) {
            if (now < state) {
                ObjectNode fields = endpoint.object();
                if (state != IMPLEMENT) {
                    fields.put("close_code", code).put("close_notes", notice.outcome());
                }
                move(ticket, state, fields, context);
            }
        }
    }

    /// Weak evidence may pass by itself, so only strong evidence changes the close code.
    @Override
    public void amend(String ticket, Notice notice, TicketContext context) {
        RolloutProgress.Ring totals = notice.totals();
        ObjectNode fields = endpoint.object().put("work_notes", notice.outcome());
        if (totals.stopErrors() + totals.removals() > 0
                && value(read(ticket), "close_code").asText().startsWith("successful")) {
            fields.put("close_code", closeCode(totals));
        }
        warnOfIgnoredFields(change(endpoint.call("PATCH", CHANGES + "/" + ticket, fields)), fields, context);
    }

    /// A rollout is unsuccessful if no machine is healthy with its update.
    private static String closeCode(RolloutProgress.Ring totals) {
        if (totals.done() <= totals.stopErrors() + totals.suspected()) {
            return "unsuccessful";
        }
        return totals.done() == totals.machines() && totals.unhealthy() == 0 ? "successful" : "successful_issues";
    }

    private JsonNode read(String ticket) {
        return change(endpoint.get(CHANGES + "/" + ticket));
    }

    /// A rule of the instance may keep the change where it is, and respond with 200 all the same.
    private void move(String ticket, int state, ObjectNode fields, TicketContext context) {
        fields.put("state", Integer.toString(state));
        JsonNode change = change(endpoint.call("PATCH", CHANGES + "/" + ticket, fields));
        if (state(change) < state) {
            throw new DeliveryFailed(
                    "ServiceNow did not move the change to %s; check its mandatory fields, or move it in ServiceNow"
                            .formatted(STATE_NAMES.get(state)));
        }
        warnOfIgnoredFields(change, fields, context);
    }

    /// Unknown and read-only fields are dropped, and the response is 200 all the same.
    private static void warnOfIgnoredFields(JsonNode change, ObjectNode sent, TicketContext context) {
        List<String> ignored = change.at("/__meta/ignoredFields")
                .valueStream()
                .map(JsonNode::asText)
                .filter(sent::has)
                .toList();
        if (!ignored.isEmpty()) {
            context.recordWarning("ServiceNow ignored unknown or read-only fields: " + String.join(", ", ignored)
                    + (ignored.contains(CORRELATION)
                            ? " (without correlation_id, a retry can open a second change)"
                            : ""));
        }
    }

    /// The reference shows `result` as a list of one change, and instances return an object.
    private static JsonNode change(JsonNode response) {
        JsonNode result = response.path("result");
        return result.isArray() ? result.path(0) : result;
    }

    /// The reference shows some fields as plain text, and others as `value` and `display_value`.
    private static JsonNode value(JsonNode change, String field) {
        JsonNode node = change.path(field);
        return node.isObject() ? node.path("value") : node;
    }

    /// Before New if the response has no state.
    private static int state(JsonNode change) {
        return (int) value(change, "state").asDouble(NEW - 1);
    }
}
