package io.hotfleet.system.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// One request or command of a script, with these fields:
///
/// - `call` is `SERVICE METHOD PATH`; `run` has the arguments of `./hotfleet` instead.
/// - `body`, `headers` and `files` are the request. With `files` it is a form, and `body` holds the other fields. An
///   empty header is omitted.
/// - `hours` has `from` and `count`, and repeats each observation of the body for these hours.
/// - `note` distinguishes the step from others with the same line.
/// - `until` repeats the step until these JSON pointers have these values; `*` is any value.
/// - `keep` sets variables for `${name}` by JSON pointer, and `match` extracts the first group of a regular expression.
/// - `same` lists paths whose value or length must stay, and `ignore` paths that are not compared.
/// - For stored data, `growing` lists arrays that may gain items, `retry` sends the write again after the upgrade, and
///   `validDays` omits a check that uses a token once the recording is this old.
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

    boolean isRead() {
        return json.path("call").asText().contains(" GET ");
    }

    List<String> texts(String field) {
        return json.path(field).valueStream().map(JsonNode::asText).toList();
    }

    JsonNode body() {
        if (!json.has("hours")) {
            return json.path("body");
        }
        Instant from = Instant.parse(json.at("/hours/from").asText());
        ArrayNode observations = JsonNodeFactory.instance.arrayNode();
        for (int i = 0; i < json.at("/hours/count").asInt(); i++) {
            String hour = from.plus(Duration.ofHours(i)).toString();
            json.path("body")
                    .forEach(one -> observations.add(one.<ObjectNode>deepCopy().put("hour", hour)));
        }
        return observations;
    }
}
