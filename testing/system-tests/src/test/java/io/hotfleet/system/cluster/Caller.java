package io.hotfleet.system.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Base64;

/// The program in the pod of [Inside]. It needs only the module `java.base`, and sends requests concurrently.
///
/// Each line of its input is `ID METHOD URL TOKEN CONTENT_TYPE LAST_COMMAND BODY`, and each line of its output is
/// `ID STATUS BODY`. The bodies are in Base64, and the status is 0 if there was no response.
final class Caller {
    private static final int CONNECT_MILLIS = 2_000;
    private static final int READ_MILLIS = 60_000;

    private Caller() {}

    public static void main(String[] arguments) {
        new BufferedReader(new InputStreamReader(System.in, UTF_8))
                .lines()
                .map(line -> line.split(" ", -1))
                .forEach(request ->
                        Thread.startVirtualThread(() -> System.out.println(request[0] + " " + send(request))));
    }

    private static String send(String[] request) {
        try {
            HttpURLConnection call =
                    (HttpURLConnection) URI.create(request[2]).toURL().openConnection();
            call.setConnectTimeout(CONNECT_MILLIS);
            call.setReadTimeout(READ_MILLIS);
            call.setRequestMethod(request[1]);
            call.setRequestProperty("Authorization", "Bearer " + request[3]);
            call.setRequestProperty("Accept", "application/json");
            call.setRequestProperty("Hotfleet-Last-Command", request[5]);
            if (!request[6].isEmpty()) {
                call.setRequestProperty("Content-Type", request[4]);
                call.setDoOutput(true);
                call.getOutputStream().write(Base64.getDecoder().decode(request[6]));
            }
            int status = call.getResponseCode();
            try (InputStream body = status < 400 ? call.getInputStream() : call.getErrorStream()) {
                return status + " "
                        + Base64.getEncoder().encodeToString(body == null ? new byte[0] : body.readAllBytes());
            }
        } catch (IOException e) {
            return "0 " + Base64.getEncoder().encodeToString(e.toString().getBytes(UTF_8));
        }
    }
}
