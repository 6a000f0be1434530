package io.hotfleet.access;

import io.hotfleet.proxy.EnvironmentProxy;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jose4j.http.Response;
import org.jose4j.http.SimpleGet;
import org.jose4j.http.SimpleResponse;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Fetches an identity provider's public keys, through the proxy that the environment names, if any.
@NullMarked
final class ProviderKeysClient implements SimpleGet {
    static final int BYTES_MAX = 512 * 1024;
    private static final int REDIRECTS_MAX = 3;
    private static final Duration TIMEOUT = Duration.ofMillis(2L * TokenIssuer.ANSWER_MAX_MS);

    private final Map<String, String> environment;
    private final Duration timeout;
    private final AtomicBoolean failing = new AtomicBoolean();
    private @Nullable HttpClient client;

    ProviderKeysClient(Map<String, String> environment) {
        this(environment, TIMEOUT);
    }

    /// @param timeout for a whole fetch, with its redirects
    ProviderKeysClient(Map<String, String> environment, Duration timeout) {
        EnvironmentProxy.allowBasicAuthentication();
        this.environment = environment;
        this.timeout = timeout;
    }

    /// Only the first of a series of failures is logged, because any caller can trigger a fetch.
    @Override
    public SimpleResponse get(String address) throws IOException {
        try {
            SimpleResponse response = follow(address);
            failing.set(false);
            return response;
        } catch (IOException e) {
            if (!failing.getAndSet(true)) {
                System.getLogger(ProviderKeysClient.class.getName())
                        .log(Level.WARNING, "Fetching the identity provider's keys from " + address + " failed", e);
            }
            throw e;
        }
    }

    private SimpleResponse follow(String address) throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            URI target = URI.create(address);
            for (int redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
                ByteArrayOutputStream body = new ByteArrayOutputStream();
                HttpResponse<Void> response = send(target, body, deadline);
                if (response.statusCode() == 200) {
                    return new Response(200, "OK", response.headers().map(), body.toString(StandardCharsets.UTF_8));
                }
                target = redirected(target, response);
            }
            throw new IOException("more than " + REDIRECTS_MAX + " redirects");
        } catch (IllegalArgumentException malformedAddressOrProxy) {
            throw new IOException(malformedAddressOrProxy.getMessage(), malformedAddressOrProxy);
        }
    }

    /// A redirect may not change the scheme, so that keys requested over HTTPS never arrive over plain HTTP.
    private static URI redirected(URI from, HttpResponse<Void> response) throws IOException {
        Optional<URI> next = response.headers().firstValue("Location").map(from::resolve);
        if (response.statusCode() / 100 != 3 || next.isEmpty()) {
            throw new IOException("the provider responded with HTTP " + response.statusCode());
        }
        if (!from.getScheme().equalsIgnoreCase(next.get().getScheme())) {
            throw new IOException("the provider redirected to another scheme: " + next.get());
        }
        return next.get();
    }

    private HttpResponse<Void> send(URI target, ByteArrayOutputStream body, long deadline) throws IOException {
        Future<HttpResponse<Void>> response = client().sendAsync(
                        HttpRequest.newBuilder(target).build(),
                        BodyHandlers.ofByteArrayConsumer(chunk -> chunk.ifPresent(bytes -> append(body, bytes))));
        try {
            return response.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } catch (TimeoutException e) {
            throw new IOException("no complete response within " + timeout.toMillis() + " ms", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        } finally {
            response.cancel(true);
        }
    }

    private static void append(ByteArrayOutputStream body, byte[] chunk) {
        if (body.size() + chunk.length > BYTES_MAX) {
            throw new UncheckedIOException(new IOException("the response exceeds " + BYTES_MAX + " bytes"));
        }
        body.writeBytes(chunk);
    }

    /// Built on first use, so that a malformed proxy variable cannot prevent the service from starting.
    private synchronized HttpClient client() {
        if (client == null) {
            client = EnvironmentProxy.clientBuilder(environment)
                    .version(HttpClient.Version.HTTP_1_1)
                    .build();
        }
        return client;
    }
}
