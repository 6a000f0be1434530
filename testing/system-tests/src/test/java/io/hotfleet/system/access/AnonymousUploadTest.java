package io.hotfleet.system.access;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.access.Operation;
import io.hotfleet.access.Operations;
import io.hotfleet.system.stack.SharedStack;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The parser of multipart forms is open only to callers with a valid token (CVE-2026-16308).
@ExtendWith(SharedStack.class)
class AnonymousUploadTest {
    private static final String CUT_OFF_FORM = "--b\r\nContent-Disposition: form-data; name=\"files\"";

    /// The body is never sent, so a parser would wait until the connection is closed.
    @ParameterizedTest
    @ValueSource(strings = {"licensing-service", "patch-service", "node-simulator"})
    void noOperationWaitsForAnAnonymousForm(String service) throws IOException {
        for (Operation operation : Operations.of(service).rows()) {
            if (!operation.method().equals("GET")) {
                String request = operation.method() + " " + operation.path().replaceAll("\\{\\w+}", "x");

                assertThat(status(service, request, "", "")).as(request).isIn("401", "415");
            }
        }
    }

    /// Status 400 shows that the parser has run.
    @ParameterizedTest
    @CsvSource({
        "console, POST /administration",
        "console, POST /start",
        "console, POST /setup/table",
        "patch-service, POST /api/v1/apply",
        "node-simulator, POST /api/v1/checks"
    })
    void uploadIsParsedOnlyWithAValidToken(String member, String request) throws IOException {
        assertThat(status(member, request, "", CUT_OFF_FORM)).isEqualTo("401");
        assertThat(status(member, request, "not.a.token", CUT_OFF_FORM)).isEqualTo("401");
        assertThat(status(member, request, SharedStack.token(SharedStack.CLI), CUT_OFF_FORM))
                .isEqualTo("400");
    }

    private static String status(String member, String request, String token, String body) throws IOException {
        URI url = URI.create(SharedStack.url(member));
        String head = String.join(
                "\r\n",
                request + " HTTP/1.1",
                "Host: " + url.getAuthority(),
                "Content-Type: multipart/form-data; boundary=b",
                "Content-Length: " + CUT_OFF_FORM.length(),
                token.isEmpty() ? "" : "Authorization: Bearer " + token + "\r\n");
        try (Socket socket = new Socket(url.getHost(), url.getPort())) {
            socket.getOutputStream().write((head + "\r\n" + body).getBytes(US_ASCII));
            String line = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII)).readLine();
            return line == null ? "no response" : line.split(" ", -1)[1];
        }
    }
}
