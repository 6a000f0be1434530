package io.hotfleet.postgres;

import io.vertx.core.VertxException;
import io.vertx.core.impl.NoStackTraceThrowable;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.pgclient.PgException;
import io.vertx.sqlclient.ClosedConnectionException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/// What a failure says about the database, told from the SQLSTATE at the bottom of its causes.
public enum DatabaseFault {
    /// It does not answer, or has no room now: the same request may succeed later.
    UNREACHABLE,
    /// Its disk is full.
    FULL,
    /// Two transactions waited for each other, and this one gave way: it may be repeated at once.
    DEADLOCK,
    /// Another transaction held a lock for longer than this one was willing to wait.
    LOCKED,
    /// It cannot hold a value that came in, such as a text with a NUL.
    UNSTORABLE,
    /// Somebody else was first to take a key.
    DUPLICATE,
    /// What a row belongs to was removed meanwhile: a fleet, to which every foreign key leads.
    ORPHANED,
    /// Nothing that the sender could mend or wait for.
    OTHER;

    private static final int CAUSES_MAX = 16;
    /// How often a transaction is tried that gives way to others: there is always one that gets through.
    public static final int DEADLOCK_ATTEMPTS_MAX = 5;

    /// Connection failure, a refused login, a missing database, insufficient resources, operator intervention. The
    /// login and the database are missing between the loss of a volume and its restore.
    private static final Set<String> CLASSES_UNREACHABLE = Set.of("08", "28", "3D", "53", "57");

    private static final String CLASS_ROLLED_BACK = "40";
    private static final String CLASS_UNSTORABLE = "22";
    private static final String DISK_FULL = "53100";
    private static final String LOCK_NOT_AVAILABLE = "55P03";
    private static final String UNIQUE_VIOLATION = "23505";
    private static final String FOREIGN_KEY_VIOLATION = "23503";

    public static boolean isDeadlock(Throwable e) {
        return of(e) == DEADLOCK;
    }

    public static boolean isLocked(Throwable e) {
        return of(e) == LOCKED;
    }

    public static boolean isUnreachable(Throwable e) {
        return of(e) == UNREACHABLE;
    }

    static DatabaseFault of(Throwable e) {
        Throwable cause = e;
        for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++) {
            DatabaseFault fault = one(cause);
            if (fault != OTHER) {
                return fault;
            }
            cause = cause.getCause();
        }
        return OTHER;
    }

    private static DatabaseFault one(Throwable e) {
        return switch (e) {
            case SocketException _, UnknownHostException _, ClosedConnectionException _, ClosedChannelException _ ->
                UNREACHABLE;
            // its certificate has expired or has been replaced
            case SSLException _ -> UNREACHABLE;
            // the database said nothing for too long, or the service is about to end
            case TimeoutException _, InterruptedException _ -> UNREACHABLE;
            // the pool's words where it has no connection to give
            case NoStackTraceThrowable pool when "Timeout".equals(pool.getMessage()) -> UNREACHABLE;
            // and a connection's, where it broke before the statement was sent
            case NoStackTraceThrowable broken
            when String.valueOf(broken.getMessage()).startsWith("Connection is not active") -> UNREACHABLE;
            // a new connection was closed before the pool could hand it out
            case VertxException closed when closed.equals(ConnectionBase.CLOSED_EXCEPTION) -> UNREACHABLE;
            case PgException pg -> ofState(pg.getSqlState());
            case SQLException sql -> ofState(sql.getSQLState());
            default -> OTHER;
        };
    }

    private static DatabaseFault ofState(String state) {
        if (state == null || state.length() < 2) {
            return OTHER;
        }
        if (state.equals(DISK_FULL)) {
            return FULL;
        }
        if (CLASSES_UNREACHABLE.contains(state.substring(0, 2))) {
            return UNREACHABLE;
        }
        if (state.startsWith(CLASS_ROLLED_BACK)) {
            return DEADLOCK;
        }
        return switch (state) {
            case LOCK_NOT_AVAILABLE -> LOCKED;
            case UNIQUE_VIOLATION -> DUPLICATE;
            case FOREIGN_KEY_VIOLATION -> ORPHANED;
            default -> state.startsWith(CLASS_UNSTORABLE) ? UNSTORABLE : OTHER;
        };
    }
}
