package io.hotfleet.patch.webhook;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/// The receiver of a webhook, over HTTP. Follows no redirect.
record Endpoint(Target target, HttpClient http, Secrets secrets, ObjectMapper json) {

    static final Duration ANSWER_MAX = Duration.ofSeconds(15);
    private static final int ANSWER_BYTES_MAX = 1 << 20;
    private static final int BLAMED_MAX = 10;

    ObjectNode object() {
        return json.createObjectNode();
    }

    /// @param body null for none
    JsonNode call(String method, String path, JsonNode body) {
        return find(method, path, body).orElseThrow(() -> new DeliveryFailed(method + " was answered with 404"));
    }

    /// Empty where the answer is 404.
    Optional<JsonNode> find(String method, String path, JsonNode body) {
        HttpResponse<String> answer = send(request(path)
                .header("Content-Type", "application/json")
                .method(method, body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body.toString())));
        try {
            return answer.statusCode() == 404 ? Optional.empty() : Optional.of(json.readTree(successful(answer)));
        } catch (JsonProcessingException e) {
            throw new DeliveryFailed("the answer is no JSON");
        }
    }

    /// @param headers names and values in turn
    void upload(String path, HttpRequest.BodyPublisher body, String... headers) {
        int status = send(request(path).headers(headers).POST(body)).statusCode();
        if (status / 100 != 2) {
            throw new DeliveryFailed("an attachment was answered with " + status);
        }
    }

    void post(String body, Map<String, String> headers) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(target.url())).POST(BodyPublishers.ofString(body));
        headers.forEach(request::header);
        successful(send(request));
    }

    /// It becomes a part of later addresses.
    static String id(JsonNode value) {
        if (!value.isTextual() || !value.asText().matches("[\\w-]{1,100}")) {
            throw new DeliveryFailed("the answer has no id");
        }
        return value.asText();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(target.url().replaceAll("/+$", "") + path))
                .header("Accept", "application/json");
    }

    private String successful(HttpResponse<String> answer) {
        if (answer.statusCode() / 100 != 2) {
            throw new DeliveryFailed(
                    answer.request().method() + " was answered with " + answer.statusCode() + blamed(answer.body()));
        }
        return answer.body();
    }

    /// The names of the fields that a refusal is about, as Jira lists them. Its words are not passed on: they may
    /// quote what was sent, the header `Authorization` included.
    private String blamed(String refusal) {
        try {
            List<String> names = json.readTree(refusal)
                    .path("errors")
                    .propertyStream()
                    .map(Map.Entry::getKey)
                    .filter(name -> name.matches("\\w{1,40}"))
                    .limit(BLAMED_MAX)
                    .toList();
            return names.isEmpty() ? "" : ", because of the fields " + String.join(", ", names);
        } catch (JsonProcessingException notJson) {
            return "";
        }
    }

    /// The time-out of a request alone would end with the headers of its answer.
    private HttpResponse<String> send(HttpRequest.Builder request) {
        if (target.authorizationSecret() != null) {
            request.header("Authorization", secrets.read(target.authorizationSecret()));
        }
        CompletableFuture<HttpResponse<String>> answer =
                http.sendAsync(request.build(), BodyHandlers.limiting(BodyHandlers.ofString(), ANSWER_BYTES_MAX));
        try {
            return answer.copy()
                    .orTimeout(ANSWER_MAX.toSeconds(), TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            answer.cancel(true);
            throw new DeliveryFailed("no answer: " + e.getCause().getClass().getSimpleName());
        }
    }
}
