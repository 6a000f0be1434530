package io.hotfleet.rest;

import io.hotfleet.access.Caller;
import io.hotfleet.access.Role;
import io.quarkus.vertx.http.runtime.CurrentVertxRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/// Who sent the request that is being answered.
@Singleton
public class CurrentCaller {
    /// A query parameter of whatever is only read: who follows a link in a browser can send no header.
    public static final String TOKEN_PARAMETER = "access_token";

    private static final String KEY = "hotfleet.caller";
    static final Caller ANONYMOUS = new Caller("anonymous", Set.of(), Set.of(Caller.ALL_FLEETS));

    private final CurrentVertxRequest request;

    CurrentCaller(CurrentVertxRequest request) {
        this.request = request;
    }

    public static void set(RoutingContext call, Caller caller) {
        call.put(KEY, caller);
    }

    /// Nothing where no token was asked for.
    public static Optional<Caller> of(RoutingContext call) {
        return Optional.ofNullable(call.get(KEY));
    }

    /// The only fleets that the caller may know of; nothing where that is all of them.
    public Optional<Set<String>> onlyFleets() {
        Caller caller = get();
        return caller.seesAll() ? Optional.empty() : Optional.of(caller.fleets());
    }

    /// Real machines' history and enrolments cannot be made again.
    ///
    /// @throws ProblemException unless the caller is an administrator of the fleet
    public void requireRightToDeleteReal(FleetId fleet) {
        boolean administers = authenticated()
                .map(caller -> caller.has(Role.ADMIN)
                        && caller.actingAs(Set.of(Role.ADMIN)).sees(fleet.value()))
                .orElse(true);
        if (!administers) {
            throw new ProblemException(
                    ProblemType.FORBIDDEN,
                    "Only an administrator can delete fleet '%s', because it is not simulated.".formatted(fleet));
        }
    }

    /// Empty where no token is asked for.
    public Optional<Caller> authenticated() {
        return Optional.ofNullable(request.getCurrent()).flatMap(CurrentCaller::of);
    }

    /// Becomes true when the caller's connection ends, so that no response can reach it. Any thread may ask.
    public BooleanSupplier hasLeft() {
        RoutingContext call = request.getCurrent();
        return call == null ? () -> false : call.response()::closed;
    }

    /// Runs the action, which must not block, if the caller's connection ends before the response or has ended.
    public void whenLeft(Runnable action) {
        RoutingContext call = request.getCurrent();
        if (call != null) {
            call.addEndHandler(end -> {
                if (end.failed()) {
                    action.run();
                }
            });
            if (call.response().closed()) {
                action.run();
            }
        }
    }

    /// Where no token is asked for, somebody without a name from whom nothing is hidden.
    public Caller get() {
        return authenticated().orElse(ANONYMOUS);
    }
}
