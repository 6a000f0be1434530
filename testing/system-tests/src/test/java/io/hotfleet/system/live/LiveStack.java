package io.hotfleet.system.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.access.Api;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.OwnStack;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// The stack of the lane for live fleets and scenarios, whose services can be suspended and restarted.
public final class LiveStack implements BeforeAllCallback, AfterAllCallback {
    static final String LICENSING = "licensing-service";
    static final String PATCH = "patch-service";
    static final String SIMULATOR = "node-simulator";

    public static final Cli CLI = Cli.inTarget("live home");

    private final Cli cli;
    private final boolean spoilt;
    private final Map<String, Api> apis = new HashMap<>();
    private final Map<String, Long> suspended = new HashMap<>();

    private LiveStack(Cli cli, boolean spoilt) {
        this.cli = cli;
        this.spoilt = spoilt;
    }

    /// For a class that leaves nothing behind but its fleets.
    static LiveStack shared() {
        return new LiveStack(CLI, false);
    }

    /// For a class that changes the catalogue: see [SharedStack#SPOILS_ITS_STACK].
    static LiveStack toSpoil() {
        return new LiveStack(CLI, true);
    }

    /// A new stack for this class alone.
    static LiveStack own(String home) {
        return new LiveStack(Cli.inTarget(home), true);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        SharedStack.upUntilTheEnd(cli, context);
        String token = SharedStack.token(cli);
        for (String service : new String[] {LICENSING, PATCH, SIMULATOR}) {
            apis.put(service, new Api(new OwnStack(cli).member(service).address(), token, null));
        }
    }

    void resumeAll() {
        Map.copyOf(suspended).keySet().forEach(this::resume);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        resumeAll();
        if (spoilt) {
            SharedStack.discard(cli, context);
        } else {
            SharedStack.removeFleets(this::api);
        }
    }

    Cli cli() {
        return cli;
    }

    Api api(String service) {
        return apis.get(service);
    }

    /// The process stands still: connections are accepted, and nothing is answered.
    void suspend(String service) {
        suspended.put(service, new OwnStack(cli).member(service).pid());
        signal("STOP", suspended.get(service));
    }

    void resume(String service) {
        signal("CONT", suspended.remove(service));
    }

    /// Kills the process, and returns when another one is ready in its place.
    void restart(String service) {
        suspended.remove(service);
        new OwnStack(cli).kill(service);
        Cli.Result up = cli.run("up");
        assertThat(up.exitCode()).as("up says %s", up.err()).isZero();
        eventually(() -> assertThat(
                        api(service).ask("GET", "/q/health/ready", null).status())
                .isEqualTo(200));
    }

    /// The sum of the series at a path whose line begins with a text.
    double metric(String service, String path, String series) {
        return api(service)
                .ask("GET", path, null)
                .body()
                .lines()
                .filter(line -> line.startsWith(series))
                .map(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .reduce(Double::sum)
                .orElseThrow(() -> new AssertionError(service + " has no metric " + series));
    }

    double metric(String service, String series) {
        return metric(service, "/q/metrics", series);
    }

    /// Returns when the leader has begun and ended a whole round.
    void awaitRound() {
        double before = metric(PATCH, "hotfleet_patch_round_seconds_count");
        eventually(() ->
                assertThat(metric(PATCH, "hotfleet_patch_round_seconds_count")).isGreaterThanOrEqualTo(before + 2));
    }

    public static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .pollDelay(Duration.ZERO)
                .pollInterval(OwnStack.POLL_INTERVAL)
                .pollInSameThread()
                .ignoreException(UncheckedIOException.class)
                .untilAsserted(assertion);
    }

    private static void signal(String name, long pid) {
        try {
            Process kill = new ProcessBuilder("sh", "-c", "kill -%s %d".formatted(name, pid)).start();
            assertThat(kill.onExit().join().exitValue()).isZero();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
