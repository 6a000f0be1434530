package io.hotfleet.stack.server;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Installation;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.process.Child;
import io.hotfleet.stack.process.PortPlan;
import io.hotfleet.stack.process.ProgressWait;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The command line of the gateway, which serves the stack at its public address.
public record GatewayLaunch(Home home, URI url, PortPlan ports) {
    public static final String NAME = "gateway";

    /// The service of each path prefix. The console gets all other paths.
    public static Map<String, Service> routes() {
        Map<String, Service> routes = new TreeMap<>();
        Service.keepingData().forEach(service -> routes.put(service.prefix(), service));
        return routes;
    }

    public int port() {
        return url.getPort() < 0 ? 443 : url.getPort();
    }

    /// Decided by the name alone: many systems resolve their own host name to a loopback address.
    String listenAddress() {
        String host = url.getHost();
        if (host.matches("(.+\\.)?localhost")) {
            return "127.0.0.1";
        }
        return host.matches("127(\\.\\d+){3}|\\[[0:]+1]") ? host.replaceAll("[\\[\\]]", "") : "0.0.0.0";
    }

    /// Returns when the gateway listens.
    ///
    /// @throws Failure if it cannot
    public Child start(Path records) {
        Child child = Child.start(new Child.Launch(
                NAME,
                records.resolve("1-" + NAME),
                command(),
                Map.of("LC_ALL", "C.UTF-8", "TZ", "UTC"),
                "TERM",
                home.log(NAME)));
        try {
            new ProgressWait("the gateway to listen", child.activity()).until(() -> {
                if (!child.alive()) {
                    throw Failure.of("cannot serve %s: %s".formatted(url, explain(child.lastError())));
                }
                return child.listensOn(port());
            });
            return child;
        } catch (Failure e) {
            child.mark().kill();
            child.forget();
            throw e;
        }
    }

    private String explain(String error) {
        if (error.contains("BindException: Permission denied")) {
            return "this user may not listen on port %d; start the systemd unit first, or add a port such as :8443 to --url (see docs/server.md)"
                    .formatted(port());
        }
        return error.contains("Address already in use") ? "port %d is already in use".formatted(port()) : error;
    }

    private List<String> command() {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms32m",
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                // CVE-2026-114938, see SECURITY.md
                "-XX:-UseBASE64Intrinsics",
                "--sun-misc-unsafe-memory-access=allow",
                "-Djdk.tls.rejectClientInitiatedRenegotiation=true",
                "-jar",
                Installation.gateway(home.checkout()).toString(),
                listenAddress(),
                String.valueOf(port()),
                new ServerCertificate(home).served().toString(),
                String.valueOf(ports.services().get(Service.CONSOLE))));
        routes().forEach((prefix, service) ->
                command.add(prefix + "=" + ports.services().get(service)));
        return command;
    }
}
