package io.hotfleet.patch.webhook;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/// An issue by version 2 of the REST API, which Cloud and Data Center share but for the path of a search.
record Jira(Endpoint endpoint) implements Tickets {

    static final String PROJECT = "project";
    private static final String LABELS = "labels";
    private static final ObjectReader JSON = new JsonMapper().reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final String API = "/rest/api/2/";

    /// Many fields of Jira take an object or a list: a text that is one in JSON is sent as one.
    private static JsonNode value(String text) {
        try {
            return text.startsWith("{") || text.startsWith("[") ? JSON.readTree(text) : new TextNode(text);
        } catch (JsonProcessingException notJson) {
            return new TextNode(text);
        }
    }

    @Override
    public Optional<String> find(Notice notice) {
        String query = "?fields=key&jql="
                + URLEncoder.encode(
                        "labels = \"%s\" and statusCategory != Done".formatted(notice.correlation()),
                        StandardCharsets.UTF_8);
        return endpoint.find("GET", API + "search/jql" + query, null)
                .orElseGet(() -> endpoint.call("GET", API + "search" + query, null))
                .path("issues")
                .valueStream()
                .findFirst()
                .map(issue -> Endpoint.id(issue.path("key")));
    }

    @Override
    public String open(Notice notice) {
        Map<String, String> told = endpoint.target().fields();
        ObjectNode fields = endpoint.object()
                .put("summary", notice.title())
                .put("description", notice.description(endpoint.target()));
        told.forEach((name, text) -> fields.set(name, value(text)));
        fields.remove("transition");
        fields.putObject(PROJECT).put("key", told.get(PROJECT));
        fields.putObject("issuetype").put("name", told.getOrDefault("issuetype", "Task"));
        ArrayNode labels = fields.putArray(LABELS).add(notice.correlation()).add(notice.subject());
        Stream.of(told.getOrDefault(LABELS, "").split("[,\\s]+"))
                .filter(label -> !label.isEmpty())
                .forEach(labels::add);
        return Endpoint.id(
                endpoint.call("POST", API + "issue", endpoint.object().set("fields", fields))
                        .path("key"));
    }

    @Override
    public List<String> attached(String ticket) {
        return endpoint.call("GET", API + "issue/" + ticket + "?fields=attachment", null)
                .findValuesAsText("filename");
    }

    @Override
    public void attach(String ticket, String name, byte[] content) {
        String boundary = UUID.randomUUID().toString();
        String head =
                "--%s\r\nContent-Disposition: form-data; name=\"file\"; filename=\"%s\"\r\nContent-Type: %s\r\n\r\n"
                        .formatted(boundary, name, Attachments.mediaType(name));
        endpoint.upload(
                API + "issue/" + ticket + "/attachments",
                BodyPublishers.concat(
                        BodyPublishers.ofString(head),
                        BodyPublishers.ofByteArray(content),
                        BodyPublishers.ofString("\r\n--" + boundary + "--\r\n")),
                "Content-Type",
                "multipart/form-data; boundary=" + boundary,
                "X-Atlassian-Token",
                "no-check");
    }

    @Override
    public void close(String ticket, Notice notice) {
        String path = API + "issue/" + ticket;
        JsonNode issue = endpoint.call("GET", path + "?fields=status,comment&expand=transitions", null);
        if (!issue.at("/fields/comment").findValuesAsText("body").contains(notice.outcome())) {
            endpoint.call("POST", path + "/comment", endpoint.object().put("body", notice.outcome()));
        }
        if (!issue.at("/fields/status/statusCategory/key").asText().equals("done")) {
            String name = endpoint.target().fields().getOrDefault("transition", "Done");
            JsonNode transition = issue.path("transitions")
                    .valueStream()
                    .filter(each -> each.path("name").asText().equalsIgnoreCase(name))
                    .findFirst()
                    .orElseThrow(() -> new DeliveryFailed(
                            "%s has no transition '%s'; name another in fields.transition".formatted(ticket, name)));
            endpoint.call(
                    "POST",
                    path + "/transitions",
                    endpoint.object().set("transition", endpoint.object().set("id", transition.path("id"))));
        }
    }
}
