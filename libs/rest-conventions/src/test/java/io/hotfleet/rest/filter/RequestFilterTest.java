package io.hotfleet.rest.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.rest.Problem;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What a hostile client writes, byte by byte: clients of a library would correct it.
@QuarkusTest
class RequestFilterTest {
    private static final int LONGEST_MS = (int) Duration.ofMinutes(1).toMillis();
    private static final String JSON = "Content-Type: application/json";
    private static final String ORDER = "{\"name\": \"a\", \"items\": [{\"name\": \"b\"}]}";

    @TestHTTPResource
    URI service;

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"/samples", "/q/openapi", "/nowhere", "/q/health/live/../../openapi"})
    void aPageWhoseNameLeadsHereIsNotAnswered(String path) throws IOException {
        String answer = send("GET " + path, "Host: evil.example");

        assertRefused(answer, 421, "misdirected");
    }

    @Test
    void aProbeMayUseAnyHostNameWithoutOpeningOtherPaths() throws IOException {
        assertThat(send("GET /q/health/live", "Host: balancer.example")).doesNotContain("misdirected");

        assertRefused(send("GET /samples", "Host: balancer.example"), 421, "misdirected");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            POST | Origin: http://evil.example
            POST | Origin: null
            POST | Origin: http://localhost:1
            POST | Sec-Fetch-Site: cross-site
            POST | Sec-Fetch-Site: same-site
            GET  | Sec-Fetch-Site: cross-site
            POST | Sec-Fetch-Site: cross-site\\r\\nSec-Fetch-Mode: navigate\\r\\nSec-Fetch-Dest: document
            """)
    void aPageOfAnotherSiteIsNotAnswered(String method, String headers) throws IOException {
        String path = method.equals("GET") ? "/samples" : "/samples/restart";

        String answer = send(method + " " + path, host(), headers.replace("\\r\\n", "\r\n"));

        assertRefused(answer, 403, "foreign-page");
    }

    @Test
    void noOtherSiteIsToldThatItMayAsk() throws IOException {
        String answer =
                send("OPTIONS /samples", host(), "Origin: http://evil.example", "Access-Control-Request-Method: POST");

        assertThat(answer).startsWith("HTTP/1.1 403").doesNotContainIgnoringCase("access-control-allow");
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(
            strings = {
                "Sec-Fetch-Site: same-origin",
                "Sec-Fetch-Site: none",
                "Sec-Fetch-Site: cross-site\r\nSec-Fetch-Mode: navigate\r\nSec-Fetch-Dest: document",
                "Accept: text/html, application/xhtml+xml;q=0.9, */*;q=0.8",
                "Accept: */*;q=\"1\" , ,application/json"
            })
    void pagesOfOurOwnAndLinksToThemAreAnswered(String headers) throws IOException {
        String answer = send("GET /q/openapi", host(), headers);

        assertThat(answer).startsWith("HTTP/1.1 200").containsIgnoringCase("X-Content-Type-Options: nosniff");
    }

    @Test
    void aPageOfOurOwnMayWrite() throws IOException {
        String origin = "Origin: http://" + service.getAuthority();

        assertThat(send("POST /samples/restart", host(), origin)).startsWith("HTTP/1.1 204");
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(
            strings = {
                "X-None: 1",
                "Content-Type: text/plain",
                "Content-Type: application/x-www-form-urlencoded",
                "Content-Type: multipart/form-data; boundary=x",
                "Content-Type: json",
                "Content-Type: application/json; charset",
                "Content-Type: ;",
                "Content-Type: "
            })
    void aBodyOfATypeThatABrowserSendsWithoutAskingIsRefused(String type) throws IOException {
        String answer = sendOrder(type);

        assertRefused(answer, 415, "unsupported-media-type");
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"text/html", "image/png", "json", "a/b/c", "application/json;q"})
    void whatIsNotServedIsNotAcceptable(String accept) throws IOException {
        String answer = send("GET /samples/view", host(), "Accept: " + accept);

        assertRefused(answer, 406, "not-acceptable");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "/samples?after=a%00b, 400, invalid",
        "/samples/x/.., 400, invalid",
        "/x/%2E./samples, 400, invalid",
        "/samples/failures/%0d%0aX:1, 400, invalid",
        "/samples/failures/%7F, 400, invalid",
        "*, 400, invalid"
    })
    void anAddressThatNobodyMeansIsRefused(String address, int status, String type) throws IOException {
        assertRefused(send("GET " + address, host()), status, type);
    }

    @Test
    void aRequestToNobodyIsRefused() throws IOException {
        assertRefused(send("GET /samples", JSON), 400, "invalid");
    }

    @Test
    void anAddressWithoutAnEndIsRefused() throws IOException {
        String answer = send("GET /samples?after=" + "a".repeat(5_000), host());

        assertRefused(answer, 414, "address-too-long");
    }

    @Test
    void aBodyThatIsAnnouncedTooLargeIsRefusedBeforeItComes() throws IOException {
        String answer = send("POST /samples", host(), JSON, "Content-Length: 1048577");

        assertRefused(answer, 413, "too-large");
    }

    @Test
    void aBodyThatDoesNotComeIsNotWaitedFor() throws IOException {
        String answer = send("POST /samples/order", host(), JSON, "Content-Length: 100");

        assertThat(answer).isEmpty();
    }

    /// The stalled upload starts later, so once it is cut off, the time for the complete one has passed too.
    @ParameterizedTest
    @CsvSource({"HTTP_1_1, true", "HTTP_1_1, false", "HTTP_2, true", "HTTP_2, false"})
    void onlyTheSendingOfAnUploadIsTimed(HttpClient.Version version, boolean announced) throws Exception {
        String type = "multipart/form-data; boundary=b";
        String part = "--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"f\"\r\n\r\nabc";
        HttpRequest.BodyPublisher body = BodyPublishers.ofString(part + "\r\n--b--\r\n");
        try (HttpClient client = HttpClient.newBuilder().version(version).build()) {
            // The first request upgrades the connection.
            client.send(HttpRequest.newBuilder(service.resolve("/samples")).build(), BodyHandlers.discarding());
            var answer = client.sendAsync(
                    HttpRequest.newBuilder(service.resolve("/samples/upload"))
                            .header("Content-Type", type)
                            .POST(announced ? body : BodyPublishers.fromPublisher(body))
                            .build(),
                    BodyHandlers.ofString());
            assertThat(SlowUploadResource.STARTED.tryAcquire(LONGEST_MS, TimeUnit.MILLISECONDS))
                    .isTrue();

            String stalled = exchange("POST /samples/upload HTTP/1.1\r\n" + host() + "\r\nContent-Type: " + type
                    + (announced ? "\r\nContent-Length: 999\r\n\r\n" : "\r\nTransfer-Encoding: chunked\r\n\r\n999\r\n")
                    + part);
            SlowUploadResource.MAY_FINISH.release();

            assertThat(stalled).isEmpty();
            assertThat(answer.get().body()).isEqualTo("3");
        }
    }

    @Test
    void whoNamesOnlyTheTypeOfProblemsTakesAnyAnswer() throws IOException {
        assertThat(send("GET /samples/view", host(), "Accept: " + Problem.MEDIA_TYPE))
                .startsWith("HTTP/1.1 200");
    }

    @Test
    void aBodyOfUntoldLengthIsRefusedOnceItIsTooLarge() throws IOException {
        String chunk = "200000\r\n" + "]".repeat(1_048_577);

        String answer = exchange("POST /samples/parts HTTP/1.1\r\n" + host() + "\r\n" + JSON
                + "\r\nTransfer-Encoding: chunked\r\n\r\n" + chunk);

        assertRefused(answer, 413, "too-large");
    }

    @Test
    void aRefusalReachesWhoSpeaksHttp2() throws Exception {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(service.resolve("samples")).timeout(Duration.ofMillis(LONGEST_MS));
        try (HttpClient client = HttpClient.newHttpClient()) {
            client.send(request.build(), BodyHandlers.discarding());

            HttpResponse<String> answer =
                    client.send(request.POST(BodyPublishers.ofString(ORDER)).build(), BodyHandlers.ofString());

            assertThat(answer.version()).isEqualTo(HttpClient.Version.HTTP_2);
            assertThat(answer.statusCode()).isEqualTo(415);
        }
    }

    @Test
    void noBodyIsUnpacked() throws IOException {
        assertRefused(sendOrder(JSON + "\r\nContent-Encoding: gzip"), 415, "unsupported-media-type");
    }

    @Test
    void whoUsesAnotherMethodIsToldWhichThereAre() throws IOException {
        String answer = send("DELETE /samples", host());

        assertRefused(answer, 405, "method-not-allowed");
        assertThat(answer).contains("Allow: GET, HEAD, OPTIONS, POST");
        assertThat(send("OPTIONS /samples/restart", host())).contains("Allow: OPTIONS, POST\r\n");
    }

    /// Of two lengths a proxy in between may believe the other one, and take the rest for a request of somebody else's.
    @Test
    void nothingIsReadBehindABodyWithTwoLengths() throws IOException {
        String chunk = Integer.toHexString(ORDER.length()) + "\r\n" + ORDER + "\r\n0\r\n\r\n";
        String next = "POST /samples/restart HTTP/1.1\r\n" + host() + "\r\n\r\n";

        String answer = exchange("POST /samples/order HTTP/1.1\r\n" + host() + "\r\n" + JSON
                + "\r\nContent-Length: 4\r\nTransfer-Encoding: chunked\r\n\r\n" + chunk + next);

        assertThat(answer).startsWith("HTTP/1.1 ").containsOnlyOnce("HTTP/1.1");
    }

    private String host() {
        return "Host: " + service.getAuthority();
    }

    private String send(String line, String... headers) throws IOException {
        return exchange(line + " HTTP/1.1\r\n" + String.join("\r\n", headers) + "\r\nConnection: close\r\n\r\n");
    }

    private String sendOrder(String type) throws IOException {
        return exchange("POST /samples/order HTTP/1.1\r\n" + host() + "\r\n" + type
                + "\r\nConnection: close\r\nContent-Length: " + ORDER.length() + "\r\n\r\n" + ORDER);
    }

    private String exchange(String request) throws IOException {
        try (Socket socket = new Socket(service.getHost(), service.getPort())) {
            socket.setSoTimeout(LONGEST_MS);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static void assertRefused(String answer, int status, String type) {
        assertThat(answer)
                .startsWith("HTTP/1.1 " + status)
                .containsIgnoringCase("Content-Type: " + Problem.MEDIA_TYPE)
                .contains("urn:hotfleet:problem:" + type);
    }
}
