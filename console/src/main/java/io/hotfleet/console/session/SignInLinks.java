package io.hotfleet.console.session;

import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/// One-time links. Whoever makes one leaves a token in a file that is named after the SHA-256 of the link's code, so
/// that the folder's listing opens nothing; the first to come with the code takes the file away.
@Singleton
class SignInLinks {
    private final Optional<Path> folder;

    SignInLinks(SignInConfig config) {
        this.folder = config.signInFolder();
    }

    /// The token behind the code; nothing if there is none, or somebody was faster.
    Optional<String> redeem(String code) {
        return folder.flatMap(links -> take(links.resolve(Sha256.of(code))));
    }

    private static Optional<String> take(Path link) {
        try {
            String token = Files.readString(link).strip();
            return Files.deleteIfExists(link) ? Optional.of(token) : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
