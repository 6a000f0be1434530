package io.hotfleet.system.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/// One request or command of a script; `docs/releasing.md` lists the fields.
record Step(JsonNode json) {
    static List<Step> listOf(JsonNode steps) {
        return steps.valueStream().map(Step::new).toList();
    }

    /// The request line or the command line, with the step's note if it has one.
    String name() {
        String line = json.has("run")
                ? "hotfleet " + json.path("run").asText()
                : json.path("call").asText();
        return json.has("note") ? line + " (" + json.path("note").asText() + ")" : line;
    }

    List<String> texts(String field) {
        return json.path(field).valueStream().map(JsonNode::asText).toList();
    }

    boolean appliesTo(int format) {
        return json.path("since").asInt(0) <= format;
    }
}
