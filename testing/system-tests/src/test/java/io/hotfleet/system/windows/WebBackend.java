package io.hotfleet.system.windows;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotfleet.system.stack.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/// The web server of one machine: a probe file, and an application at every other path.
final class WebBackend {
    private final String name;
    private final Path probeFile;
    private final int port = TestPorts.next();
    private final AtomicInteger probes = new AtomicInteger();
    private volatile boolean isBroken;
    private HttpServer listener;

    /// It does not listen until it is started.
    WebBackend(String name, Path folder) throws IOException {
        this.name = name;
        probeFile = Files.writeString(Files.createDirectories(folder).resolve("in-service.txt"), "");
    }

    void start() throws IOException {
        listener = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        listener.createContext("/", exchange -> respond(exchange, isBroken ? 500 : 200));
        listener.createContext("/pool/in-service.txt", exchange -> {
            probes.incrementAndGet();
            respond(exchange, Files.exists(probeFile) ? 200 : 404);
        });
        listener.start();
    }

    /// Closes the port and every connection.
    void stop() {
        if (listener != null) {
            listener.stop(0);
            listener = null;
        }
    }

    /// A broken application leaves the probe file available.
    void setBroken(boolean broken) {
        isBroken = broken;
    }

    String name() {
        return name;
    }

    Path probeFile() {
        return probeFile;
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    /// How often the probe file has been requested.
    int probes() {
        return probes.get();
    }

    private static void respond(HttpExchange exchange, int status) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, -1);
        }
    }
}
