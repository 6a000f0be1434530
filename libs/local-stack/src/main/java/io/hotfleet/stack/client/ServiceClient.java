package io.hotfleet.stack.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.hotfleet.proxy.ProxyRefused;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Setting;
import io.hotfleet.stack.terminal.Messages;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Calls one service. A call ends at once when the supervisor tells that a member has died, whichever member that is.
/// Where no supervisor tells, a client may have patience with a service that is started again.
public final class ServiceClient {

    private static final Duration PAGE_MAX = Duration.ofSeconds(5);
    // the supervisor sees an end some milliseconds after the connection breaks
    private static final long ENDING_WAIT_MS = 3_000;
    private static final long LAST_CALL_MS = 2_000;
    // a rehearsal of the largest fleet may be in the way
    private static final Duration BUSY_MAX = Duration.ofMinutes(10);
    private static final int BUSY = 503;
    private static final int TOO_MANY_REQUESTS = 429;
    /// What stands in front of a service answers for one that is away.
    private static final Set<Integer> AWAY = Set.of(502, BUSY, 504);

    private static final long RETRY_AFTER_SECONDS_MAX = 30;
    private static final Set<Integer> INPUT_IS_WRONG = Set.of(400, 404, 409, 413, 415, 422, 428);
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final String name;
    private final Supplier<URI> root;
    private final CompletableFuture<String> died;
    private final Duration patience;
    private final Supplier<Optional<String>> token;

    /// For one that asks nobody who calls.
    ///
    /// @param died completes with one line when a member has ended
    public ServiceClient(String name, String url, CompletableFuture<String> died) {
        this(name, () -> URI.create(url + "/"), Optional::empty, died, Duration.ZERO);
    }

    /// @param token tells who calls
    /// @param died completes with one line when a member has ended
    public ServiceClient(String name, String url, String token, CompletableFuture<String> died) {
        this(name, () -> URI.create(url + "/"), () -> Optional.of(token), died, Duration.ZERO);
    }

    private ServiceClient(
            String name,
            Supplier<URI> root,
            Supplier<Optional<String>> token,
            CompletableFuture<String> died,
            Duration patience) {
        this.name = name;
        this.token = token;
        this.root = root;
        this.died = died;
        this.patience = patience;
    }

    /// For a service that others look after.
    ///
    /// @param patience for how long it may be away while something is under way
    public static ServiceClient deployed(String name, String url, Duration patience) {
        return deployed(name, () -> URI.create(url + "/"), Setting.HOTFLEET_TOKEN::value, patience);
    }

    /// For one whose address and key change.
    ///
    /// @param root is asked for the address at each request
    /// @param token tells who calls, at each request
    public static ServiceClient deployed(
            String name, Supplier<URI> root, Supplier<Optional<String>> token, Duration patience) {
        return new ServiceClient(name, root, token, new CompletableFuture<>(), patience);
    }

    /// @param path below the service's address, which may have a path of its own
    public HttpRequest.Builder request(String path) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(root.get().resolve(path.startsWith("/") ? path.substring(1) : path));
        token.get().ifPresent(told -> request.header("Authorization", "Bearer " + told));
        return request;
    }

    /// Whether a page is there, by now.
    public boolean answers(String path) {
        return status(path).filter(status -> status < 300).isPresent();
    }

    /// Empty if there is no response.
    public Optional<Integer> status(String path) {
        try {
            return Optional.of(Http.send(request(path).timeout(PAGE_MAX).build(), BodyHandlers.discarding())
                    .statusCode());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /// Sends, and returns an answer of success. A service that is busy and says when to ask again is asked again, for
    /// ten minutes at most, and the user is told.
    ///
    /// @throws Failure with the problem's detail for any other answer
    public HttpResponse<InputStream> send(HttpRequest request) {
        long start = System.nanoTime();
        while (true) {
            HttpResponse<InputStream> response = await(Http.sendAsync(request, BodyHandlers.ofInputStream()));
            if (response.statusCode() < 300) {
                return response;
            }
            Failure problem = problem(response).withStatus(response.statusCode());
            OptionalLong seconds = retryAfter(response);
            if (seconds.isEmpty() || System.nanoTime() - start > BUSY_MAX.toNanos()) {
                throw problem;
            }
            Messages.print(
                    "%s is busy; retrying in %d s: %s".formatted(name, seconds.getAsLong(), problem.getMessage()));
            pause(TimeUnit.SECONDS.toMillis(seconds.getAsLong()));
        }
    }

    /// Sends what may be sent twice: again and again while nobody answers, for as long as there is patience.
    HttpResponse<InputStream> ask(HttpRequest request) {
        return patiently(() -> send(request));
    }

    /// Does what may be done twice: again and again while nobody answers, for as long as there is patience.
    public <T> T patiently(Supplier<T> attempt) {
        Backoff backoff = new Backoff(patience);
        while (true) {
            try {
                return attempt.get();
            } catch (Failure e) {
                if (!e.isUnanswered() || !backoff.allowsAnother()) {
                    throw e;
                }
                if (backoff.isFirst()) {
                    Messages.print("%s; retrying for up to %d s".formatted(e.getMessage(), patience.toSeconds()));
                }
            }
            pause(backoff.next().toMillis());
        }
    }

    /// Waits for the end of a stream. One that breaks has ended, too, for whoever has the patience to ask again.
    void awaitEnd(CompletableFuture<Void> stream) {
        try {
            await(stream);
        } catch (Failure e) {
            if (!e.isUnanswered() || patience.isZero()) {
                throw e;
            }
        }
    }

    /// Sends, also when a member has died, and does not care for the answer.
    void sendWithoutAnswer(HttpRequest request) {
        try {
            Http.sendAsync(request, BodyHandlers.discarding()).get(LAST_CALL_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            // whoever did not hear it finds out by itself
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public static JsonNode json(HttpResponse<InputStream> response) {
        try (InputStream body = response.body()) {
            return JSON.readTree(body);
        } catch (IOException e) {
            throw Failure.of("the response is not valid JSON", e).withStatus(response.statusCode());
        }
    }

    /// Waits for a result or for the death of a member, whichever comes first.
    <T> T await(CompletableFuture<T> result) {
        try {
            CompletableFuture.anyOf(result, died).get();
            if (result.isDone()) {
                return result.get();
            }
            result.cancel(true);
            throw Failure.of(died.get());
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Failure failure ? failure : unreachable(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Failure.of("interrupted");
        }
    }

    /// Seconds to wait where the service is busy; nothing for any other answer.
    static OptionalLong retryAfter(HttpResponse<?> response) {
        String seconds = response.headers().firstValue("Retry-After").orElse("");
        boolean isBusy = response.statusCode() == BUSY || response.statusCode() == TOO_MANY_REQUESTS;
        if (!isBusy || !seconds.matches("[0-9]{1,9}")) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(Math.clamp(Long.parseLong(seconds), 1, RETRY_AFTER_SECONDS_MAX));
    }

    /// Ends early when a member dies: waiting for it would be in vain.
    private void pause(long ms) {
        try {
            throw Failure.of(died.get(ms, TimeUnit.MILLISECONDS));
        } catch (TimeoutException e) {
            // none has died
        } catch (ExecutionException e) {
            throw Failure.of(name + " is not responding", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Failure.of("interrupted");
        }
    }

    private Failure unreachable(Throwable cause) {
        if (Stream.iterate(cause, Objects::nonNull, Throwable::getCause)
                .anyMatch(CertificateException.class::isInstance)) {
            return Failure.of(
                    "the certificate of %s is not trusted (name a private authority with --ca-cert FILE)"
                            .formatted(name),
                    cause);
        }
        if (cause instanceof ProxyRefused) {
            return Failure.of("cannot reach " + name, cause);
        }
        try {
            return Failure.of(died.get(patience.isZero() ? ENDING_WAIT_MS : 0, TimeUnit.MILLISECONDS));
        } catch (TimeoutException | ExecutionException e) {
            return Failure.of(name + " is not responding", cause).unanswered();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Failure.of("interrupted");
        }
    }

    private Failure problem(HttpResponse<InputStream> response) {
        int status = response.statusCode();
        String detail;
        try (InputStream body = response.body()) {
            JsonNode problem = JSON.readTree(body);
            detail = problem.path("detail").asText(problem.path("title").asText(""));
        } catch (IOException e) {
            detail = "";
        }
        String text = detail.isBlank() ? "%s responded with status %d".formatted(name, status) : detail;
        if (AWAY.contains(status)) {
            return Failure.of(text).unanswered();
        }
        return INPUT_IS_WRONG.contains(status) ? Failure.badInput(text) : Failure.of(text);
    }
}
