package io.hotfleet.system.windows;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.hotfleet.system.stack.OwnStack;
import io.hotfleet.system.stack.TestPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A real HAProxy before some backends, configured as in the manual, and a client that sends requests all the time.
/// Neither of them retries a request.
///
/// The manual's scripts wait for the balancer. To keep that independent of this machine's load, their time is counted
/// in probes: `Start-Sleep` returns when HAProxy has probed the backend as often as it would in those seconds at the
/// manual's interval. A wait that is too short for the manual's `fall` is therefore too short here.
final class BalancedFarm implements AutoCloseable {
    static final Path HAPROXY = Path.of("/usr/sbin/haproxy");

    private static final Pattern INTERVAL = Pattern.compile("inter (\\d+)s");
    private static final Pattern STATE_CHANGE = Pattern.compile("Server shop/(\\S+) is (UP|DOWN).* (\\d+) active and");

    private final String manual = AgentGuideTest.guide("load-balancer.md");
    private final int port = TestPorts.next();
    private final HttpServer clock = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final ScheduledExecutorService client = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger requests = new AtomicInteger();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final List<WebBackend> backends;
    private final Path log;
    private final Process haproxy;

    BalancedFarm(Path folder, List<WebBackend> backends) throws IOException {
        this.backends = backends;
        log = folder.resolve("haproxy.log");
        Path configuration = Files.writeString(folder.resolve("haproxy.cfg"), configuration());
        backends.forEach(backend -> clock.createContext("/" + backend.name(), exchange -> {
            try (exchange) {
                sleep(backend, Integer.parseInt(exchange.getRequestURI().getQuery()));
                exchange.sendResponseHeaders(204, -1);
            }
        }));
        clock.start();
        haproxy = new ProcessBuilder(HAPROXY.toString(), "-db", "-f", configuration.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    /// Begins once HAProxy, which assumes at first that all backends are up, has found the dead ones.
    void startRequests(int living) {
        OwnStack.await(() -> {
            assertThat(haproxy.isAlive()).as(log()).isTrue();
            return backends.stream().anyMatch(backend -> backend.probes() > 0) && serving() == living;
        });
        var _ = client.scheduleWithFixedDelay(this::request, 0, 20, TimeUnit.MILLISECONDS);
    }

    Path preScript(WebBackend backend) throws IOException {
        return script(backend, "leave-pool.ps1", blocks("powershell").getFirst(), "");
    }

    Path postScript(WebBackend backend) throws IOException {
        String url = "-HealthUrl http://%s/health".formatted(backend.address());
        return script(backend, "join-pool.ps1", blocks("powershell").getLast(), url);
    }

    /// The requests that have failed, once the client has gone round all backends again.
    List<String> failures() {
        awaitRequests(backends.size() + 1);
        return List.copyOf(failures);
    }

    /// Such as `web-1 DOWN`, in order.
    List<String> stateChanges() {
        return changes().map(change -> change.group(1) + " " + change.group(2)).toList();
    }

    int serving() {
        return poolSizes().getLast();
    }

    /// The number of backends in the pool: at the start, and after every change.
    List<Integer> poolSizes() {
        return Stream.concat(Stream.of(backends.size()), changes().map(change -> Integer.valueOf(change.group(3))))
                .toList();
    }

    @Override
    public void close() {
        client.shutdownNow();
        haproxy.destroyForcibly().onExit().join();
        clock.stop(0);
        backends.forEach(WebBackend::stop);
    }

    /// With `timeout check`, a short interval is no time limit for the probe.
    private String configuration() {
        String section = blocks("haproxy").getFirst().replaceAll("(?m)^ +server .*\n", "");
        String servers = backends.stream()
                .map(backend -> "    server %s %s\n".formatted(backend.name(), backend.address()))
                .collect(Collectors.joining());
        return """
                global
                    nbthread 1
                    maxconn 100
                defaults
                    mode http
                    retries 0
                    option http-server-close
                    timeout connect 5m
                    timeout check 5m
                    timeout client 5m
                    timeout server 5m
                frontend visitors
                    bind 127.0.0.1:%d
                    default_backend shop
                """.formatted(port) + INTERVAL.matcher(section).replaceFirst("inter 100ms") + servers;
    }

    private Path script(WebBackend backend, String file, String text, String options) throws IOException {
        return Files.writeString(backend.probeFile().resolveSibling(file), """
                function Start-Sleep([int] $Seconds) { $null = Invoke-WebRequest "http://127.0.0.1:%d/%s?$Seconds" }
                & {
                %s
                } -ProbeFile '%s' %s
                """.formatted(
                        clock.getAddress().getPort(), backend.name(), text, backend.probeFile(), options));
    }

    /// Requests take no time by this clock, so the one in progress ends too.
    private void sleep(WebBackend backend, int seconds) {
        int interval = Integer.parseInt(
                INTERVAL.matcher(manual).results().findFirst().orElseThrow().group(1));
        int end = backend.probes() + seconds / interval;
        OwnStack.await(() -> backend.probes() >= end);
        awaitRequests(1);
    }

    private void awaitRequests(int count) {
        int end = requests.get() + count;
        OwnStack.await(() -> requests.get() >= end);
    }

    /// Java's HTTP clients would repeat a request whose connection was closed.
    private void request() {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(US_ASCII));
            String response = new String(socket.getInputStream().readAllBytes(), US_ASCII);
            if (!response.matches("(?s)HTTP/1\\.[01] 200 .*")) {
                failures.add(response.lines().findFirst().orElse("no response"));
            }
        } catch (IOException e) {
            failures.add(e.toString());
        }
        requests.incrementAndGet();
    }

    private Stream<MatchResult> changes() {
        return STATE_CHANGE.matcher(log()).results();
    }

    private String log() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> blocks(String language) {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(manual)
                .results()
                .map(block -> block.group(1))
                .toList();
    }
}
