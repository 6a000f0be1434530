package io.hotfleet.patch.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Optional;

/// A normal change by the Change Management API (`sn_chg_rest`), with the states of the default model.
record ServiceNow(Endpoint endpoint) implements Tickets {

    private static final String CHANGES = "/api/sn_chg_rest/change/normal";
    private static final String FILES = "/api/now/attachment";
    private static final int SCHEDULED = -2;
    private static final int IMPLEMENT = -1;
    private static final int REVIEW = 0;
    private static final int CLOSED = 3;
    private static final int CANCELED = 4;

    @Override
    public Optional<String> find(Notice notice) {
        return endpoint.call(
                        "GET",
                        CHANGES + "?sysparm_query=active%3Dtrue%5Ecorrelation_id%3D" + notice.correlation(),
                        null)
                .path("result")
                .valueStream()
                .filter(change -> change.at("/correlation_id/value").asText().equals(notice.correlation()))
                .findFirst()
                .map(change -> Endpoint.id(change.at("/sys_id/value")));
    }

    @Override
    public String open(Notice notice) {
        ObjectNode change = endpoint.object()
                .put("short_description", notice.title())
                .put("description", notice.description(endpoint.target()));
        endpoint.target().fields().forEach(change::put);
        change.put("correlation_id", notice.correlation()).put("correlation_display", notice.subject());
        return Endpoint.id(endpoint.call("POST", CHANGES, change).at("/result/sys_id/value"));
    }

    @Override
    public List<String> attached(String ticket) {
        return endpoint.call("GET", FILES + "?sysparm_query=table_sys_id%3D" + ticket, null)
                .findValuesAsText("file_name");
    }

    @Override
    public void attach(String ticket, String name, byte[] content) {
        endpoint.upload(
                FILES + "/file?table_name=change_request&table_sys_id=" + ticket + "&file_name=" + name,
                BodyPublishers.ofByteArray(content),
                "Content-Type",
                Attachments.mediaType(name));
    }

    /// The model lets no state be left out. Those before Scheduled are the change board's.
    @Override
    public void close(String ticket, Notice notice) {
        String path = CHANGES + "/" + ticket;
        int now = state(endpoint.call("GET", path, null));
        boolean cancels = notice.isAborted() || notice.totals().machines() == 0;
        if (!cancels && now < SCHEDULED) {
            throw new DeliveryFailed(
                    "the rollout has ended, but its change was never scheduled; approve or close it by hand");
        }
        if (!cancels && now == CANCELED) {
            throw new DeliveryFailed("the rollout has gone on to its end, although its change was cancelled");
        }
        String code = cancels || notice.totals().done() == 0
                ? "unsuccessful"
                : notice.totals().done() == notice.totals().machines() ? "successful" : "successful_issues";
        for (int state : cancels ? List.of(CANCELED) : List.of(IMPLEMENT, REVIEW, CLOSED)) {
            if (now < Math.min(state, CLOSED)) {
                move(path, state, endpoint.object().put("close_code", code).put("close_notes", notice.outcome()));
            }
        }
    }

    /// A rule of the instance may keep the change where it is, and answer 200 all the same.
    private void move(String path, int state, ObjectNode fields) {
        int reached = state(endpoint.call("PATCH", path, fields.put("state", Integer.toString(state))));
        if (reached < state) {
            throw new DeliveryFailed("the change has not taken state %d; close it by hand".formatted(state));
        }
    }

    /// Before Scheduled where the answer does not tell.
    private static int state(JsonNode answer) {
        return (int) answer.at("/result/state/value").asDouble(SCHEDULED - 1);
    }
}
