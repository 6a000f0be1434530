package io.hotfleet.stack.supervisor;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.process.PortPlan;
import io.hotfleet.stack.process.PrivateFile;
import io.hotfleet.stack.process.ProcessMark;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

/// Stands in for the background process of release e824d9d: it holds the home's lock and the services' ports, and has
/// that release's state file and responses.
public final class Format1Launcher {
    private static final JsonMapper JSON = new JsonMapper();

    private Format1Launcher() {}

    static Process start(Home home, PortPlan ports, int leases) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Format1Launcher.class.getName(),
                        home.prepare().folder().toString(),
                        ports.text(),
                        String.valueOf(leases))
                .redirectErrorStream(true)
                .redirectOutput(home.log("keeper").toFile())
                .start();
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Home home = new Home(Path.of(arguments[0]), Path.of("."));
        PortPlan ports = PortPlan.parse(arguments[1]);
        InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
        long pid = ProcessHandle.current().pid();
        List<ServerSocket> listening = new ArrayList<>();
        List<StackStatus.Member> members = new ArrayList<>();
        members.add(new StackStatus.Member("postgresql", "ready", "127.0.0.1:" + ports.database(), pid, 1, 1, ""));
        for (Service service : Service.keepingData()) {
            listening.add(new ServerSocket(ports.services().get(service), 1, loopback));
            members.add(new StackStatus.Member(service.module(), "ready", ports.url(service), pid, 1, 1, ""));
        }
        Map<String, Object> status =
                Map.of("stays", true, "leases", Integer.parseInt(arguments[2]), "keeperPid", pid, "members", members);
        CountDownLatch stop = new CountDownLatch(1);
        HttpServer control = HttpServer.create(new InetSocketAddress(loopback, 0), 0);
        control.createContext("/status", exchange -> respond(exchange, status));
        control.createContext("/stop", exchange -> {
            respond(exchange, true);
            stop.countDown();
        });
        try (FileChannel lock = FileChannel.open(home.lock(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            control.start();
            Map<String, Object> state = Map.of(
                    "keeper", ProcessMark.of(pid).orElseThrow(),
                    "port", control.getAddress().getPort(),
                    "secret", "for this test");
            PrivateFile.write(home.state(), JSON.writeValueAsString(state));
            stop.await();
            Files.delete(home.state());
            for (ServerSocket socket : listening) {
                socket.close();
            }
        } finally {
            control.stop(0);
        }
    }

    private static void respond(HttpExchange exchange, Object value) throws IOException {
        try (exchange) {
            byte[] body = JSON.writeValueAsBytes(value);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
