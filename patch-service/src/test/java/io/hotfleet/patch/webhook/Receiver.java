package io.hotfleet.patch.webhook;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import io.hotfleet.patch.testing.Api;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/// A server on loopback that keeps what it is sent.
final class Receiver implements AutoCloseable {

    final List<Call> calls = new CopyOnWriteArrayList<>();
    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);

    /// @param line method and path
    record Call(String line, Headers headers, String body) {
        String at(String pointer) {
            return Api.tree(body).at(pointer).asText();
        }
    }

    /// @param answers a status, JSON with single quotes, or an entry of both
    Receiver(Function<Call, Object> answers) throws IOException {
        server.createContext("/", exchange -> {
            try (exchange) {
                Call call = new Call(
                        exchange.getRequestMethod() + " "
                                + exchange.getRequestURI().getPath(),
                        exchange.getRequestHeaders(),
                        new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                calls.add(call);
                Object given = answers.apply(call);
                Object status = given instanceof Map.Entry<?, ?> both ? both.getKey() : given;
                Object answer = given instanceof Map.Entry<?, ?> both ? both.getValue() : given;
                exchange.sendResponseHeaders(status instanceof Integer code ? code : 200, 0);
                exchange.getResponseBody()
                        .write(answer.toString().replace('\'', '"').getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    List<Call> of(String line) {
        return calls.stream().filter(call -> call.line().startsWith(line)).toList();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
