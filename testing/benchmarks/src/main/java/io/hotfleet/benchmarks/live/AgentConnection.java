package io.hotfleet.benchmarks.live;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.hotfleet.stack.Failure;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One agent's TLS connection to the gateway, which it opens again if the gateway has closed it. Unlike an
/// `HttpClient` it needs no thread, so that one process can hold ten thousand.
@NullMarked
final class AgentConnection {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Pattern LENGTH = Pattern.compile("(?i)\r\ncontent-length: *(\\d+)");
    private static final Pattern CLOSE = Pattern.compile("(?i)\r\nconnection: *close");
    private static final int REFUSALS_MAX = 20;
    private static final int RESPONSE_MS_MAX = 120_000;

    private final SSLContext tls;
    private final Counts counts;
    private @Nullable Socket socket;

    record Counts(LongAdder calls, LongAdder handshakes, LongAdder refusals) {}

    AgentConnection(SSLContext tls, Counts counts) {
        this.tls = tls;
        this.counts = counts;
    }

    /// @param body ASCII; empty for a GET
    /// @throws Failure unless the status is 2xx
    JsonNode call(AgentIdentity agent, URI url, String body) throws IOException, GeneralSecurityException {
        counts.calls().increment();
        if (socket != null) {
            try {
                return exchange(socket, agent, url, body);
            } catch (IOException closedByGateway) {
                close();
            }
        }
        counts.handshakes().increment();
        socket = tls.getSocketFactory().createSocket(url.getHost(), url.getPort());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(RESPONSE_MS_MAX);
        return exchange(socket, agent, url, body);
    }

    void close() throws IOException {
        try (Socket _ = socket) {
            socket = null;
        }
    }

    private JsonNode exchange(Socket open, AgentIdentity agent, URI url, String body)
            throws IOException, GeneralSecurityException {
        String method = body.isEmpty() ? "GET" : "POST";
        String target = url.getRawPath() + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery());
        String content =
                body.isEmpty() ? "" : "Content-Type: application/json\r\nContent-Length: " + body.length() + "\r\n";
        open.getOutputStream()
                .write(("%s %s HTTP/1.1\r\nHost: %s\r\nAccept: application/json\r\n"
                                + "Hotfleet-Capabilities: uninstall, uninstall-cumulative\r\n%s%s\r\n%s")
                        .formatted(method, target, url.getAuthority(), agent.headers(method, url), content, body)
                        .getBytes(US_ASCII));
        InputStream in = open.getInputStream();
        String head = head(in);
        Matcher length = LENGTH.matcher(head);
        String text = length.find() ? new String(in.readNBytes(Integer.parseInt(length.group(1))), US_ASCII) : "";
        if (head.startsWith("HTTP/1.1 401") && counts.refusals().sum() < REFUSALS_MAX) {
            // 0.4.0 occasionally refuses a valid proof. The agent tries again too.
            counts.refusals().increment();
            System.err.println("Refused: " + text);
            close();
            return call(agent, url, body);
        }
        if (!head.startsWith("HTTP/1.1 2") || text.isEmpty()) {
            throw Failure.of("%s %s returned %s%s".formatted(method, target, head, text));
        }
        if (CLOSE.matcher(head).find()) {
            close();
        }
        return JSON.readTree(text);
    }

    private static String head(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            head.append((char) next);
        }
        return head.toString();
    }
}
