package io.hotfleet.system.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.SharedStack;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The form is cut off, so any other status than 401 shows that the parser has run.
@ExtendWith(SharedStack.class)
class AnonymousUploadTest {
    @ParameterizedTest
    @CsvSource({
        "console, /administration",
        "console, /sign-in",
        "patch-service, /api/v1/apply",
        "node-simulator, /api/v1/checks"
    })
    void uploadIsNotParsedWithoutAValidToken(String member, String path) throws Exception {
        String admin = SharedStack.CLI.run("token", "--role=admin").out().strip();

        assertThat(upload(member, path, "")).isEqualTo(401);
        assertThat(upload(member, path, "not.a.token")).isEqualTo(401);
        assertThat(upload(member, path, admin)).isNotEqualTo(401);
    }

    private static int upload(String member, String path, String token) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(SharedStack.url(member) + path))
                .header("Content-Type", "multipart/form-data; boundary=b")
                .POST(BodyPublishers.ofString("--b\r\nContent-Disposition: form-data; name=\"files\""));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        try (HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return http.send(request.build(), BodyHandlers.discarding()).statusCode();
        }
    }
}
