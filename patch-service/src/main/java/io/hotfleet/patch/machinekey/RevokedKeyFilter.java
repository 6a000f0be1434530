package io.hotfleet.patch.machinekey;

import io.hotfleet.access.Caller;
import io.hotfleet.access.Onboarding;
import io.hotfleet.patch.entitlement.LicensingApi;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.Periodic;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.rest.filter.Refusals;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.annotations.RegisterForReflection;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/// Refuses the access tokens of keys that licensing-service has revoked, and ends their streams and long polls.
///
/// Each instance reads the list in the background, so a request costs one lookup in memory and calls no other service.
/// While licensing-service is unavailable, the last list stays in use; no key can be revoked during that time.
@Singleton
@RegisterForReflection(targets = {Onboarding.RevokedKeys.class, Onboarding.RevokedKey.class})
class RevokedKeyFilter {
    private static final int AFTER_THE_LIMITS = 998;
    private static final int NOT_FOUND = 404;

    private final LicensingApi licensing;
    private final Refusals refusals;
    private final Periodic refresh = new Periodic("revoked-keys", Duration.ofSeconds(1));
    private final Map<RoutingContext, Caller> readers = new ConcurrentHashMap<>();
    private volatile Set<Caller> revoked = Set.of();

    RevokedKeyFilter(@RestClient LicensingApi licensing, Refusals refusals) {
        this.licensing = licensing;
        this.refusals = refusals;
    }

    void register(@Observes Filters filters) {
        filters.register(this::admit, AFTER_THE_LIMITS);
    }

    void start(@Observes StartupEvent event) {
        refresh.start(() -> {
            readList();
            return false;
        });
    }

    void stop(@Observes ShutdownEvent event) {
        refresh.stop();
    }

    private void admit(RoutingContext call) {
        Caller caller = CurrentCaller.of(call).orElse(null);
        if (caller == null || caller.boundTo().isEmpty()) {
            call.next();
        } else if (revoked.contains(caller)) {
            call.response().putHeader("WWW-Authenticate", "DPoP algs=\"ES256\", error=\"invalid_token\"");
            refusals.answer(
                    call,
                    new ProblemException(
                            ProblemType.UNAUTHENTICATED,
                            "The machine's key has been revoked. Install its agent from a new package."));
        } else {
            if (call.request().method().equals(HttpMethod.GET)
                    && !call.response().closed()) {
                readers.put(call, caller);
                call.addEndHandler(_ -> readers.remove(call));
            }
            call.next();
        }
    }

    private void readList() {
        try {
            revoked = licensing.revokedKeys().items().stream()
                    .map(key -> Caller.node(key.fleet(), key.machine(), key.thumbprint()))
                    .collect(Collectors.toUnmodifiableSet());
        } catch (CallRefused refused) {
            // During an upgrade, licensing-service may not have the list yet.
            if (refused.status() != NOT_FOUND) {
                throw refused;
            }
        }
        // The framework can replace an end handler, so calls that have ended are also removed here.
        readers.keySet()
                .removeIf(call -> call.response().ended() || call.response().closed());
        readers.forEach((call, caller) -> {
            if (revoked.contains(caller)) {
                call.response().reset();
            }
        });
    }
}
