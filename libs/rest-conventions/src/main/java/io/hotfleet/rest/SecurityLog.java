package io.hotfleet.rest;

import io.hotfleet.access.Caller;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.RoutingContext;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jboss.logging.Logger;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Logs what an investigation needs and the audit trail omits: refused requests, and issued tokens. Anybody can cause
/// an entry, so their rate is limited.
@NullMarked
@Singleton
public class SecurityLog {
    private static final Logger LOG = Logger.getLogger("io.hotfleet.security");
    private static final long PERIOD_MS = 60_000;
    private static final int CHARACTERS_MAX = 500;
    private static final Set<Integer> REFUSED = Set.of(401, 403, 421, 429);
    private static final Set<ProblemType> MACHINE_REFUSED =
            Set.of(ProblemType.UNKNOWN_MACHINE, ProblemType.MACHINE_NAME_TAKEN, ProblemType.HARDWARE_KNOWN);

    /// The rest of a path, like its query, may be a secret, such as the code of a sign-in link.
    private static final Pattern RESOURCE = Pattern.compile("(/api/v1(/fleets/[\\w.-]{1,64})?|/q)?/[\\w.-]{0,40}");

    private final LogBudget refusals = new LogBudget("refusals", SecurityLog::log);
    private final LogBudget tokens = new LogBudget("issued tokens", SecurityLog::log);

    /// A large fleet renews its tokens all the time, which must not hide the others.
    private final LogBudget renewals = new LogBudget("renewed tokens", SecurityLog::log);

    private final Vertx vertx;
    private final long timer;

    SecurityLog(Vertx vertx) {
        this.vertx = vertx;
        this.timer = vertx.setPeriodic(PERIOD_MS, _ -> endPeriod());
    }

    @PreDestroy
    void stop() {
        vertx.cancelTimer(timer);
        endPeriod();
    }

    void endPeriod() {
        List.of(refusals, tokens, renewals).forEach(LogBudget::endPeriod);
    }

    /// Logs the response if it refuses the caller, rather than what was requested. An enrolment that is refused for
    /// its machine's name may come from a stolen package.
    public void answered(RoutingContext call, ProblemException problem) {
        boolean enrolment = "/api/v1/connect".equals(call.request().path());
        if (REFUSED.contains(problem.type().status()) || (enrolment && MACHINE_REFUSED.contains(problem.type()))) {
            refused(call, problem.type().status(), String.valueOf(problem.getMessage()));
        }
    }

    public void refused(RoutingContext call, int status, String reason) {
        String source = address(call.request())
                + CurrentCaller.of(call)
                        .map(Caller::subject)
                        .map(name -> " as " + name)
                        .orElse("");
        refusals.write(source, () -> "Refused %s %s from %s with %d: %s"
                .formatted(call.request().method(), resource(call.request().path()), source, status, reason));
    }

    /// @param token describes it, without its secret
    public void issued(String token, String receiver) {
        tokens.write(receiver, () -> "Issued %s to %s".formatted(token, receiver));
    }

    public void renewed(String token, String receiver) {
        renewals.write(receiver, () -> "Renewed %s for %s".formatted(token, receiver));
    }

    /// The client's, if a trusted proxy has named it.
    public static String address(HttpServerRequest request) {
        SocketAddress remote = request.remoteAddress();
        return remote == null ? "an unknown address" : remote.host();
    }

    private static String resource(@Nullable String path) {
        Matcher known = RESOURCE.matcher(path == null ? "" : path);
        return known.lookingAt() ? known.group() + (known.end() < known.regionEnd() ? "/..." : "") : "...";
    }

    /// Names come from callers, and must not forge a line of their own.
    private static void log(String entry) {
        LOG.info(
                entry.substring(0, Math.min(entry.length(), CHARACTERS_MAX)).replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?"));
    }
}
