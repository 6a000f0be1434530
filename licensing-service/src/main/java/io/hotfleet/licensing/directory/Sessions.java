package io.hotfleet.licensing.directory;

import io.hotfleet.access.ConsoleSession;
import io.hotfleet.access.Grants;
import io.hotfleet.licensing.directory.Attempts.Limit;
import io.hotfleet.licensing.directory.SessionStore.Session;
import io.hotfleet.licensing.entitlement.SigningKeys;
import io.hotfleet.postgres.audit.AuditedRequest;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.Turns;
import io.hotfleet.rest.filter.IdentityProviders;
import io.quarkus.logging.Log;
import io.quarkus.runtime.Startup;
import io.quarkus.runtime.configuration.ConfigurationException;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jose4j.base64url.Base64Url;
import org.jose4j.lang.ByteUtil;

/// Begins, continues and ends the sessions of Active Directory's users. Its methods block.
///
/// No token is valid for longer than [#UNCHECKED_MAX] after the directory last confirmed its account. That bounds
/// the access of a disabled user whichever component fails.
@Singleton
@Startup
class Sessions {
    static final Duration UNCHECKED_MAX = Duration.ofMinutes(10);
    private static final int SECRET_BYTES = 32;
    private static final int SIGN_INS_AT_ONCE = 8;
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final Turns turns = new Turns(SIGN_INS_AT_ONCE, "Too many users are signing in at once; try again.");
    private final Optional<Directory> configured;
    private final SessionStore store;
    private final Attempts attempts;
    private final SigningKeys keys;
    private final Clock clock;

    private record Directory(Accounts accounts, Grants grants) {}

    Sessions(
            DirectoryConfig config,
            IdentityProviders providers,
            SessionStore store,
            Attempts attempts,
            SigningKeys keys,
            Clock clock) {
        if (config.urls().isPresent() && providers.directory().isEmpty()) {
            throw new ConfigurationException(
                    "Sign-in with Active Directory also needs hotfleet.access.directory.grants (docs/access.md)");
        }
        this.configured = providers
                .directory()
                .map(grants -> new Directory(new Accounts(new Controllers(config, clock), grants.holders()), grants));
        this.store = store;
        this.attempts = attempts;
        this.keys = keys;
        this.clock = clock;
    }

    ConsoleSession begin(String user, String password, AuditedRequest request) {
        Directory directory = directory();
        Limit address = Limit.ofAddress(request.address());
        attempts.count(address);
        Optional<Account> authenticated;
        try {
            authenticated = turns.take(PATIENCE, () -> authenticate(directory.accounts(), user, password, request));
        } catch (ProblemException e) {
            // An outage must not lock out those who keep trying.
            if (e.type() != ProblemType.TOO_MANY_REQUESTS) {
                attempts.refund(address);
            }
            throw e;
        }
        Account account = authenticated.orElseThrow(
                () -> refused("The user name or password is wrong, or the account cannot sign in."));
        String subject = directory.grants().subject(account.sid(), Optional.of(account.name()));
        if (account.groups().isEmpty()) {
            Log.infof("Refused the sign-in of %s from %s: no group has a grant", subject, request.address());
            throw new ProblemException(ProblemType.FORBIDDEN, "None of the user's groups has a grant in Hotfleet.");
        }
        attempts.refund(address);
        String secret = newSecret();
        store.add(secret, account, request.by(subject));
        Log.infof("Signed in %s from %s", subject, request.address());
        return new ConsoleSession(secret);
    }

    /// An unknown name is not logged, because it may be a password.
    private Optional<Account> authenticate(Accounts accounts, String user, String password, AuditedRequest request) {
        Optional<Account> found = accounts.byName(user);
        Limit limit = Limit.ofAccount(found.map(Account::sid)
                .orElseGet(() -> Accounts.withoutDomain(user).toLowerCase(Locale.ROOT)));
        attempts.count(limit);
        Optional<String> reason = found.isEmpty()
                ? Optional.of("the domain has no user with that name, or the name is of another domain")
                : refusal(accounts, found.get(), password);
        if (reason.isEmpty()) {
            attempts.refund(limit);
            return found;
        }
        Log.infof("Refused a sign-in from %s: %s", request.address(), reason.get());
        return Optional.empty();
    }

    private Optional<String> refusal(Accounts accounts, Account account, String password) {
        if (!account.isEnabled(clock.instant())) {
            return Optional.of("the account %s is disabled or has expired".formatted(account.name()));
        }
        String remark = account.isProtected() ? "; members of Protected Users cannot sign in with a password here" : "";
        return accounts.refusal(account, password)
                .map(refusal -> "for %s, %s%s".formatted(account.name(), refusal.reason(), remark));
    }

    ConsoleSession.Token token(String secret) {
        Instant now = clock.instant();
        Session session = store.find(secret, now).orElseThrow(Sessions::ended);
        Accounts accounts = directory().accounts();
        if (!now.isBefore(session.checkedAt().plus(ConsoleSession.RECHECK_AFTER))) {
            session = recheck(accounts, secret, session, now);
        }
        Instant end = Collections.min(List.of(session.checkedAt().plus(UNCHECKED_MAX), session.end()));
        return new ConsoleSession.Token(
                keys.directoryToken(session.sid(), session.name(), session.groups(), end),
                Duration.between(now, end).toSeconds());
    }

    private Session recheck(Accounts accounts, String secret, Session session, Instant now) {
        Optional<Account> found;
        try {
            found = accounts.bySid(session.sid());
        } catch (Controllers.Unavailable e) {
            if (now.isBefore(session.checkedAt().plus(UNCHECKED_MAX))) {
                return session;
            }
            throw end(secret, session, "the account could not be rechecked");
        }
        Account account = found.filter(candidate -> candidate.isEnabled(now))
                .orElseThrow(() -> end(secret, session, "the account is disabled, expired or deleted"));
        if (account.passwordSet() != session.passwordSet()) {
            throw end(secret, session, "the password has changed");
        }
        if (account.groups().isEmpty()) {
            throw end(secret, session, "no group has a grant");
        }
        Session checked =
                new Session(account.name(), account.sid(), account.groups(), account.passwordSet(), now, session.end());
        store.checked(secret, checked);
        return checked;
    }

    private ProblemException end(String secret, Session session, String reason) {
        store.remove(secret);
        Log.infof("Ended a session of %s: %s", session.name(), reason);
        return ended();
    }

    private Directory directory() {
        return configured.orElseThrow(
                () -> refused("Sign-in with Active Directory is not configured (docs/access.md)."));
    }

    static String newSecret() {
        return ConsoleSession.PREFIX + Base64Url.encode(ByteUtil.randomBytes(SECRET_BYTES));
    }

    static ProblemException ended() {
        return refused("The session does not exist or has ended. Sign in again.");
    }

    private static ProblemException refused(String detail) {
        return new ProblemException(ProblemType.SIGN_IN_REFUSED, detail);
    }
}
