package io.hotfleet.console.session;

import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// One-time links. Whoever makes one leaves a token in a file that is named after the SHA-256 of the link's code, so
/// that the folder's listing opens nothing; the first to come with the code takes the file away.
@Singleton
class SignInLinks {
    static final Duration VALIDITY = Duration.ofMinutes(15);

    private final Optional<Path> folder;
    private final Clock clock;

    SignInLinks(SignInConfig config, Clock clock) {
        this.clock = clock;
        this.folder = config.signInFolder();
    }

    /// The token behind the code; nothing if there is none, it has expired, or somebody was faster.
    Optional<String> redeem(String code) {
        return folder.flatMap(links -> take(links.resolve(Sha256.of(code))));
    }

    private Optional<String> take(Path link) {
        try {
            String token = Files.readString(link).strip();
            Instant end = Files.getLastModifiedTime(link).toInstant().plus(VALIDITY);
            return Files.deleteIfExists(link) && clock.instant().isBefore(end) ? Optional.of(token) : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
