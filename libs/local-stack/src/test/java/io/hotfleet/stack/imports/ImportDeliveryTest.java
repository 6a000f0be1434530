package io.hotfleet.stack.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotfleet.domain.vendor.AzureImage;
import io.hotfleet.inventory.vendor.Section;
import io.hotfleet.inventory.vendor.VendorDocument;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.client.ServiceClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The service of this test rejects a request with the SKU `rejected`, and fails one with the SKU `failing`.
class ImportDeliveryTest {
    private final List<List<String>> accepted = new CopyOnWriteArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private HttpServer service;
    private ImportFolder folder;
    private ImportDelivery delivery;

    @BeforeEach
    void start(@TempDir Path parent) throws IOException {
        service = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        service.createContext("/api/v1/images", this::respond);
        service.start();
        String url = "http://127.0.0.1:" + service.getAddress().getPort();
        folder = new ImportFolder(new Home(parent.resolve("home"), parent));
        delivery = new ImportDelivery(owner -> new ServiceClient(owner.module(), url, new CompletableFuture<>()));
    }

    @AfterEach
    void stop() {
        service.stop(0);
    }

    @Test
    void sendsBatchesOfAThousandRowsAndThenRemovesThePendingFile() {
        deliver(IntStream.range(0, 1_001).mapToObj(number -> "sku-" + number).toList(), ImportFolder.SERVICES);

        assertThat(accepted).extracting(List::size).containsExactly(1_000, 1);
        assertThat(folder.hasPending()).isFalse();
    }

    @Test
    void dropsOnlyTheRejectedEntryAndWarns() {
        deliver(List.of("first", "rejected", "third"), ImportFolder.SERVICES);

        assertThat(accepted).containsExactly(List.of("first"), List.of("third"));
        assertThat(warnings).singleElement().asString().contains("p/o/rejected");
        assertThat(folder.hasPending()).isFalse();
    }

    @Test
    void keepsWhatAServiceFailedToStore() {
        assertThatThrownBy(() -> deliver(List.of("failing"), ImportFolder.SERVICES))
                .isInstanceOf(Failure.class);

        assertThat(folder.pending().rows(Section.IMAGES)).hasSize(1);
    }

    @Test
    void keepsWhatBelongsToAServiceThatIsNotReady() {
        deliver(List.of("first"), List.of(Service.PATCH));

        assertThat(accepted).isEmpty();
        assertThat(folder.pending().rows(Section.IMAGES)).hasSize(1);
    }

    private void deliver(List<String> skus, List<Service> ready) {
        folder.writePending(VendorDocument.EMPTY.with(
                Section.IMAGES,
                skus.stream().map(sku -> new AzureImage("p", "o", sku, true)).toList()));
        delivery.deliverPending(folder, ready, warnings::add);
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            JsonNode rows =
                    VendorFiles.parse(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            List<String> skus = rows.findValuesAsText("sku");
            int status = skus.contains("rejected") ? 409 : skus.contains("failing") ? 500 : 204;
            if (status == 204) {
                accepted.add(skus);
            }
            exchange.sendResponseHeaders(status, -1);
        }
    }
}
