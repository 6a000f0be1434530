package io.hotfleet.stack.imports;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.inventory.vendor.Section;
import io.hotfleet.inventory.vendor.VendorDocument;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.client.ServiceClient;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;

/// Sends imports to the services through their REST APIs, so that they are validated and audited like any other change.
public final class ImportDelivery {
    private static final int BATCH_ROWS_MAX = 1_000;

    private final Function<Service, ServiceClient> clients;

    public ImportDelivery(Function<Service, ServiceClient> clients) {
        this.clients = clients;
    }

    /// The service that stores a section.
    public static Service owner(Section<?> section) {
        return section == Section.PRICE_PLANS || section == Section.IMAGES ? Service.LICENSING : Service.PATCH;
    }

    /// The route that lists and imports a section.
    public static String route(Section<?> section) {
        return "/api/v1/" + section.noun().replace(' ', '-').toLowerCase(Locale.ROOT);
    }

    /// Whether a service refused the data itself, so that a retry cannot succeed.
    public static boolean isRejection(Failure failure) {
        return failure.exitCode() == 2;
    }

    /// Sends one section of a document. Each entry replaces the one with the same key, so a retry is harmless.
    ///
    /// @throws Failure if the service rejects it or is unavailable
    public <T> void send(Section<T> section, VendorDocument document) {
        List<T> batch = new ArrayList<>();
        for (List<T> entry : section.entries(document.rows(section)).values()) {
            if (!batch.isEmpty() && batch.size() + entry.size() > BATCH_ROWS_MAX) {
                request(section, section.json(batch));
                batch.clear();
            }
            batch.addAll(entry);
        }
        if (!batch.isEmpty()) {
            request(section, section.json(batch));
        }
    }

    /// Delivers the pending imports of a stack that has just become ready.
    ///
    /// An entry that its service rejects is dropped with a warning: it must neither keep the stack from starting
    /// nor stay visible to local commands alone.
    ///
    /// @param ready the services that can be called
    public void deliverPending(ImportFolder folder, List<Service> ready, Consumer<String> warn) {
        if (!folder.hasPending()) {
            return;
        }
        folder.locked(() -> {
            VendorDocument pending = folder.pending();
            for (Section<?> section : Section.ALL) {
                if (ready.contains(owner(section))) {
                    sendAccepted(section, pending, warn);
                    pending = pending.with(section, List.of());
                    folder.writePending(pending);
                }
            }
            return pending;
        });
    }

    private <T> void sendAccepted(Section<T> section, VendorDocument pending, Consumer<String> warn) {
        try {
            send(section, pending);
        } catch (Failure failure) {
            if (!isRejection(failure)) {
                throw failure;
            }
            section.entries(pending.rows(section)).forEach((key, rows) -> sendOrDrop(section, key, rows, warn));
        }
    }

    private <T> void sendOrDrop(Section<T> section, String key, List<T> rows, Consumer<String> warn) {
        try {
            request(section, section.json(rows));
        } catch (Failure failure) {
            if (!isRejection(failure)) {
                throw failure;
            }
            warn.accept("warning: the import of %s (%s) was discarded, because %s rejected it: %s"
                    .formatted(key, section.noun(), owner(section).module(), failure.getMessage()));
        }
    }

    private void request(Section<?> section, JsonNode rows) {
        ServiceClient client = clients.apply(owner(section));
        boolean releases = section == Section.RELEASES;
        try {
            client.send(client.request(route(section) + (releases ? "?replace=true" : ""))
                            .header("Content-Type", "application/json")
                            .method(releases ? "POST" : "PUT", BodyPublishers.ofString(rows.toString()))
                            .build())
                    .body()
                    .close();
        } catch (IOException e) {
            throw Failure.of("cannot read the response of " + owner(section).module(), e);
        }
    }
}
