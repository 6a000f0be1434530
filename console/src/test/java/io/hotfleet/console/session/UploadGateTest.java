package io.hotfleet.console.session;

import static io.restassured.RestAssured.given;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;

import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A token and a sign-in link both leave their token in the session's cookie. [ProviderSignInTest] has the uploads of
/// an identity provider's users.
@QuarkusTest
@WithTestResource(ServicesDouble.class)
class UploadGateTest {
    private static final int FILE_BYTES = 3_000_000;

    ServicesDouble services;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/administration",
                "/start",
                "/start/rehearsal",
                "/start/download/csv",
                "/setup/table",
                "/setup/apply",
                "/administration/fleets/lab/removal",
                "/sign-in",
                "/sign-in/directory"
            })
    void onlyTheFormOfASignedInUserIsParsed(String path) {
        assertSignedOut(given(), path);
        assertSignedOut(given().cookie(Session.NAME, "expired.token.x"), path);
        assertSignedOut(given().cookie(Session.NAME, "hfs_ended"), path);
        assertSignedOut(given().header("Authorization", "Bearer expired.token.x"), path);
        cutOffForm(given().cookie(Session.NAME, ServicesDouble.OF_A_NODE), path).statusCode(403);

        assertParsed(given().cookie(Session.NAME, ServicesDouble.VALID), path);
    }

    @ParameterizedTest
    @CsvSource({
        "Cookie, hotfleet-session=" + ServicesDouble.VALID,
        "Cookie, hotfleet-session=" + ServicesDouble.DIRECTORY_SECRET,
        "Authorization, Bearer " + ServicesDouble.VALID
    })
    void theFileOfASignedInUserArrivesWhole(String header, String value) {
        assertImported(given().header(header, value));
    }

    @Test
    void everybodyCanUploadIfTheServicesRequireNoToken() {
        services.open = true;
        try {
            assertImported(given());
        } finally {
            services.open = false;
        }
    }

    @Test
    void nodeSimulatorChecksTheSenderWhilePatchServiceIsUnavailable() {
        assertParsed(given().cookie(Session.NAME, ServicesDouble.DURING_OUTAGE), "/start");
    }

    /// A browser reads the response only after it has sent the whole file.
    @Test
    void aUserWhoseSessionHasExpiredGetsThePageAfterALargeUpload() {
        given().cookie(Session.NAME, "expired.token.x")
                .header("Accept-Language", "de")
                .multiPart("releases", file(10 * FILE_BYTES))
                .post("/administration")
                .then()
                .statusCode(401)
                .body(containsString("<h1>Anmeldung erforderlich"));
    }

    @ParameterizedTest
    @CsvSource({
        "multipart/form-data; boundary=b, Content-Length: 100",
        "multipart/form-data; boundary=b, Transfer-Encoding: chunked",
        "application/x-www-form-urlencoded, Content-Length: 1000000",
        "application/x-www-form-urlencoded, Transfer-Encoding: chunked"
    })
    void theRefusalDoesNotWaitForTheBody(String type, String length) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), RestAssured.port)) {
            socket.getOutputStream()
                    .write("POST /sign-in HTTP/1.1\r\nHost: localhost\r\nContent-Type: %s\r\n%s\r\n\r\n"
                            .formatted(type, length)
                            .getBytes(US_ASCII));

            assertThat(new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII)).readLine())
                    .startsWith("HTTP/1.1 401");
        }
    }

    static void assertImported(RequestSpecification sender) {
        sender.multiPart("releases", file(FILE_BYTES))
                .post("/administration")
                .then()
                .body(containsString("Received " + FILE_BYTES + " bytes."));
    }

    /// REST Assured would format every byte of an array for its log.
    private static File file(int bytes) {
        try {
            return Files.write(Path.of("target", "upload.json"), new byte[bytes])
                    .toFile();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static ValidatableResponse assertSignedOut(RequestSpecification sender, String path) {
        return cutOffForm(sender, path)
                .statusCode(401)
                .body(allOf(containsString("class=\"trouble "), containsString("your session has expired")));
    }

    private static void assertParsed(RequestSpecification sender, String path) {
        cutOffForm(sender, path).statusCode(400).body(containsString("The form cannot be read"));
    }

    /// The parser rejects it, so any other response shows that the parser has not run.
    static ValidatableResponse cutOffForm(RequestSpecification sender, String path) {
        return sender.contentType("multipart/form-data; boundary=b")
                .body("--b\r\nContent-Disposition: form-data; name=\"files\"".getBytes(US_ASCII))
                .post(path)
                .then();
    }
}
