package io.hotfleet.licensing.directory;

import jakarta.inject.Singleton;
import org.jspecify.annotations.NullMarked;

/// Derives the id of a session's row from its secret. Each restore changes the ids, because a backup holds sessions
/// whose users have signed out since.
@Singleton
@NullMarked
class SessionIds {
    private final RestoreConfig restore;

    SessionIds(RestoreConfig restore) {
        this.restore = restore;
    }

    String of(String secret) {
        String hash = SessionStore.hash(secret);
        return restore.id().map(id -> SessionStore.hash(hash + id)).orElse(hash);
    }
}
