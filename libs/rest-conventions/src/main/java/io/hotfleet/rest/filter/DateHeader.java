package io.hotfleet.rest.filter;

import io.netty.handler.codec.DateFormatter;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.Date;
import org.jspecify.annotations.NullMarked;

/// Adds the `Date` header, which Vert.x omits, to health responses and to those with status 401. DPoP proofs fail if
/// the clocks differ, so the self-tests compare their clock with it, and an agent takes its next proof's time from it.
@NullMarked
@Singleton
class DateHeader {
    private static final int BEFORE_THE_CHECKS = 1_002;
    private static final int UNAUTHORIZED = 401;

    /// @param clocks empty only in the tests of libraries
    void register(@Observes Filters filters, Instance<Clock> clocks) {
        clocks.forEach(clock -> filters.register(call -> add(call, clock), BEFORE_THE_CHECKS));
    }

    private static void add(RoutingContext call, Clock clock) {
        call.addHeadersEndHandler(_ -> {
            String path = call.request().path();
            if (call.response().getStatusCode() == UNAUTHORIZED || (path != null && path.startsWith("/q/health"))) {
                call.response().putHeader(HttpHeaders.DATE, DateFormatter.format(Date.from(clock.instant())));
            }
        });
        call.next();
    }
}
