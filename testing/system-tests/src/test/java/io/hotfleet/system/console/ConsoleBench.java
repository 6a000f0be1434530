package io.hotfleet.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.RequestOptions;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Prints the figures of docs/console.md. Its name keeps it out of the suite: `-Dtest=ConsoleBench` runs it.
@ExtendWith({SharedStack.class, Visit.class})
class ConsoleBench {
    private static final int MACHINES = Integer.getInteger("hotfleet.machines", 250_000);
    private static final int SAMPLES_MAX = 100;
    private static final Duration SAMPLING_MAX = Duration.ofSeconds(10);
    private static final int WARM_UPS = 200;
    private static final int CHANGES = 20;
    private static final int OPEN_PAGES = 500;
    private static final int ROUNDS = 10;
    private static final int PAUSE_MS = 750;
    private static final int PAUSE_FACTOR = 4;
    private static final List<String> PAGES = List.of(
            "/calendar",
            "/simulations/example/nodes/web-2?step=7",
            "/fleets/large/machines?search=web-2",
            "/fleets/large/machines?status=BLOCKED&order=DESCENDING",
            "/fleets/large/machines/web-000010",
            "/fleets/large/machines?sort=VBS&order=DESCENDING",
            "/fleets/large",
            "/fleets/large/summary",
            "/fleets/large/costs",
            "/fleets/large/rollouts/2025-10-windows-server-2025",
            "/");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String console = SharedStack.url("console");
    private final String token = SharedStack.token(SharedStack.CLI);
    private final Map<Integer, Integer> statuses = new ConcurrentHashMap<>();

    @Test
    void measure(Visitor visitor) throws IOException, InterruptedException {
        SampleFleet.enterCluster("watched");
        Page page = visitor.signedIn("admin", new NewContextOptions());
        page.request().post("/simulations");
        Page fresh = visitor.signedOut(new NewContextOptions());
        fresh.context().addCookies(page.context().cookies());
        fresh.navigate(PAGES.get(1));
        System.out.println("first load of a node, bytes: "
                + fresh.evaluate(
                        "performance.getEntries().reduce((sum, entry) => sum + (entry.transferSize ?? 0), 0)"));
        changes(page);
        visitor.closeWindows();
        openPages();
        SampleFleet.enterMany("large", MACHINES);
        PAGES.forEach(this::sample);
        Path status = Path.of(
                "/proc",
                SharedStack.member(SharedStack.CLI, "console").path("pid").asText(),
                "status");
        Files.readAllLines(status).stream()
                .filter(line -> line.startsWith("VmHWM"))
                .forEach(System.out::println);
    }

    private void changes(Page page) {
        page.navigate("/fleets/watched");
        Visitor.follow(page, "Windows Server 2025");
        List<Long> times = new ArrayList<>();
        for (int change = 0; change < CHANGES; change++) {
            boolean pause = change % 2 == 0;
            page.request()
                    .post(
                            page.url() + (pause ? "/pause" : "/resume"),
                            RequestOptions.create().setMaxRedirects(0));
            long start = System.nanoTime();
            page.waitForFunction("pause => Boolean(document.querySelector('h1 .PAUSED')) === pause", pause);
            times.add(msSince(start));
        }
        print("from a change to the screen", times);
    }

    /// Each asks as live.js does.
    private void openPages() throws InterruptedException {
        List<Long> times = Collections.synchronizedList(new ArrayList<>());
        CountDownLatch open = new CountDownLatch(OPEN_PAGES);
        try (ScheduledExecutorService pages =
                Executors.newScheduledThreadPool(OPEN_PAGES, Thread.ofVirtual().factory())) {
            for (int page = 0; page < OPEN_PAGES; page++) {
                pages.schedule(() -> poll(pages, ROUNDS, times, open), page * 10L, TimeUnit.MILLISECONDS);
            }
            assertThat(open.await(10, TimeUnit.MINUTES)).isTrue();
        }
        print(OPEN_PAGES + " open pages", times);
    }

    private void poll(ScheduledExecutorService pages, int rounds, List<Long> times, CountDownLatch open) {
        long ms = ask("/fleets/watched/services");
        times.add(ms);
        if (rounds == 1) {
            open.countDown();
        } else {
            pages.schedule(
                    () -> poll(pages, rounds - 1, times, open),
                    Math.max(PAUSE_MS, PAUSE_FACTOR * ms),
                    TimeUnit.MILLISECONDS);
        }
    }

    private void sample(String page) {
        IntStream.range(0, WARM_UPS).forEach(_ -> ask(page));
        List<Long> times = new ArrayList<>();
        long start = System.nanoTime();
        while (times.size() < SAMPLES_MAX && msSince(start) < SAMPLING_MAX.toMillis()) {
            times.add(ask(page));
        }
        print(page, times);
    }

    private long ask(String page) {
        long start = System.nanoTime();
        HttpRequest request = HttpRequest.newBuilder(URI.create(console + page))
                .header("Authorization", "Bearer " + token)
                .timeout(Duration.ofMinutes(1))
                .build();
        statuses.merge(
                http.sendAsync(request, BodyHandlers.discarding())
                        .handle((answer, _) -> answer == null ? 0 : answer.statusCode())
                        .join(),
                1,
                Integer::sum);
        return msSince(start);
    }

    private void print(String what, List<Long> times) {
        List<Long> sorted = times.stream().sorted().toList();
        System.out.printf(
                "%-56s %5d times, median %5d ms, p95 %5d ms, answers %s%n",
                what,
                sorted.size(),
                sorted.get(sorted.size() / 2),
                sorted.get(Math.ceilDiv(sorted.size() * 95, 100) - 1),
                statuses);
        statuses.clear();
    }

    private static long msSince(long startNanos) {
        return Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
    }
}
