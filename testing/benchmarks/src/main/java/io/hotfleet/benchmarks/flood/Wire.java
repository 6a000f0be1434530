package io.hotfleet.benchmarks.flood;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;

/// One connection that is written to byte by byte: a client of a library would not misbehave.
final class Wire implements AutoCloseable {
    private static final int ANSWER_MS_MAX = 30_000;
    private static final String LENGTH = "content-length: ";

    private final Socket socket;
    private final InputStream in;

    record Answer(int status, String body) {}

    Wire(URI service) throws IOException {
        this.socket = new Socket(service.getHost(), service.getPort());
        socket.setSoTimeout(ANSWER_MS_MAX);
        this.in = new BufferedInputStream(socket.getInputStream());
    }

    /// @param line method and path
    /// @param length the header that says how long the body is
    static String head(String line, String token, String length) {
        return "%s HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\nContent-Type: application/json\r\n%s\r\n\r\n"
                .formatted(line, token, length);
    }

    static String request(String line, String token, String body) {
        return head(line, token, LENGTH + body.length()) + body;
    }

    void write(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }

    Answer ask(String request) throws IOException {
        write(request);
        return read();
    }

    Answer read() throws IOException {
        int status = Integer.parseInt(line().split(" ")[1]);
        int length = -1;
        for (String header = line(); !header.isEmpty(); header = line()) {
            if (header.toLowerCase(Locale.ROOT).startsWith(LENGTH)) {
                length = Integer.parseInt(header.substring(LENGTH.length()));
            }
        }
        return new Answer(status, length < 0 ? chunks() : text(length));
    }

    /// Whether the service has closed it; what it said before is passed over.
    boolean isCutOff() {
        try {
            socket.setSoTimeout(1);
            in.readAllBytes();
            return true;
        } catch (IOException e) {
            return !(e instanceof SocketTimeoutException);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private String chunks() throws IOException {
        StringBuilder body = new StringBuilder();
        int length;
        do {
            length = HexFormat.fromHexDigits(line());
            body.append(text(length));
            line();
        } while (length > 0);
        return body.toString();
    }

    private String text(int length) throws IOException {
        return new String(in.readNBytes(length), StandardCharsets.UTF_8);
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int read = in.read(); read != '\n'; read = in.read()) {
            if (read < 0) {
                throw new EOFException();
            }
            line.append((char) read);
        }
        return line.toString().strip();
    }
}
