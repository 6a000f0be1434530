package io.hotfleet.cli.publication;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.client.InputFile;
import io.hotfleet.stack.client.ServiceClient;
import java.io.FileNotFoundException;
import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// The release catalogue of patch-service.
public final class Catalogue {

    private final ServiceClient client;

    public Catalogue(ServiceClient client) {
        this.client = client;
    }

    /// Everything that it holds, under the products' own names.
    public List<JsonNode> rows() {
        List<JsonNode> rows = new ArrayList<>();
        String after = "";
        do {
            JsonNode page = ServiceClient.json(client.send(
                    client.request("/api/v1/releases?limit=1000" + after).GET().build()));
            page.path("items").forEach(rows::add);
            String next = page.path("next").asText("");
            after = next.isEmpty() || next.equals("null")
                    ? ""
                    : "&after=" + URLEncoder.encode(next, StandardCharsets.UTF_8);
        } while (!after.isEmpty());
        return rows;
    }

    /// @param rows in the catalogue's form; those that it has are replaced
    /// @return the service's counts
    public JsonNode take(List<JsonNode> rows) {
        return ServiceClient.json(client.send(client.request("/api/v1/releases?replace=true")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(rows.toString()))
                .build()));
    }

    /// @return the service's counts
    public JsonNode add(InputFile releases, boolean replace) {
        boolean lines = releases.shown().endsWith(".ndjson");
        try {
            return ServiceClient.json(client.send(client.request("/api/v1/releases?replace=" + replace)
                    .header("Content-Type", lines ? "application/x-ndjson" : "application/json")
                    .POST(BodyPublishers.ofFile(releases.path()))
                    .build()));
        } catch (FileNotFoundException e) {
            throw Failure.badInput(releases.shown() + " does not exist any more");
        }
    }
}
