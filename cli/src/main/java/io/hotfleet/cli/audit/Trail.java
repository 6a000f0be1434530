package io.hotfleet.cli.audit;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.cli.connection.Responses;
import io.hotfleet.domain.audit.AuditHead;
import io.hotfleet.stack.client.ServiceClient;
import java.util.function.Consumer;

/// The audit trail of one service.
record Trail(String service, ServiceClient client) {
    AuditHead head() {
        return Responses.read(get("/head"), AuditHead.class);
    }

    /// Page by page, to the end.
    ///
    /// @param filters further query parameters, each after an ampersand
    void read(String filters, Consumer<JsonNode> reader) {
        String after = "0";
        while (after != null) {
            JsonNode page = get("?limit=1000&after=" + after + filters);
            page.path("items").forEach(reader);
            after = page.path("next").textValue();
        }
    }

    private JsonNode get(String rest) {
        return ServiceClient.json(
                client.send(client.request("api/v1/audit" + rest).build()));
    }
}
