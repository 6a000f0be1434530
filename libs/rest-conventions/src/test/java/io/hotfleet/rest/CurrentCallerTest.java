package io.hotfleet.rest;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import org.jboss.resteasy.reactive.RestForm;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@QuarkusTest
@Timeout(120)
class CurrentCallerTest {
    record Work(BooleanSupplier callerHasLeft, CompletableFuture<Boolean> ended) {}

    /// Like an upload whose plan goes on until the caller leaves.
    @Path("/long-work")
    @Singleton
    public static class LongWorkResource {
        private final BlockingQueue<Work> begun = new LinkedBlockingQueue<>();

        @Inject
        CurrentCaller caller;

        @POST
        @Consumes(MediaType.MULTIPART_FORM_DATA)
        @RunOnVirtualThread
        public void work(@RestForm boolean endless) {
            Work work = new Work(caller.hasLeft(), new CompletableFuture<>());
            caller.whenLeft(() -> work.ended().complete(true));
            begun.add(work);
            if (endless) {
                work.ended().join();
            }
        }
    }

    @Inject
    LongWorkResource resource;

    @TestHTTPResource
    URI service;

    @Test
    void workLearnsThatItsConnectionHasEnded() throws Exception {
        String form = "--b\r\nContent-Disposition: form-data; name=\"endless\"\r\n\r\ntrue\r\n--b--\r\n";
        String request = "POST /long-work HTTP/1.1\r\nHost: localhost\r\n"
                + "Content-Type: multipart/form-data; boundary=b\r\nContent-Length: " + form.length() + "\r\n\r\n";
        Work work;
        try (Socket connection = new Socket(service.getHost(), service.getPort())) {
            connection.getOutputStream().write((request + form).getBytes(StandardCharsets.US_ASCII));
            work = resource.begun.take();
            assertThat(work.callerHasLeft().getAsBoolean()).isFalse();
        }

        assertThat(work.ended().get()).isTrue();
        assertThat(work.callerHasLeft().getAsBoolean()).isTrue();
    }

    @Test
    void callerThatGetsItsResponseHasNotLeft() throws InterruptedException {
        given().multiPart("endless", "false").post("/long-work").then().statusCode(204);

        assertThat(resource.begun.take().ended()).isNotDone();
    }
}
