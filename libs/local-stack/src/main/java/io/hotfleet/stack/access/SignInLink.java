package io.hotfleet.stack.access;

import io.hotfleet.access.Caller;
import io.hotfleet.access.Role;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.postgres.Passwords;
import io.hotfleet.stack.process.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Set;

/// Links that sign in to the console of this stack, once each. The console finds the person's token in a file that is
/// named after the SHA-256 of the link's code, and takes it away. It ignores a file that is older than 15 minutes.
public record SignInLink(Home home) {
    private static final Duration SESSION = Duration.ofHours(12);

    /// Where the console looks for tokens.
    public Path folder() {
        return home.folder().resolve("sign-in");
    }

    /// A new link for whoever runs this command.
    ///
    /// @param console its address
    public String make(String console, Role role) {
        return make(console, new Caller(AccessLog.shellUser(), Set.of(role), Set.of(Caller.ALL_FLEETS)));
    }

    public String make(String console, Caller person) {
        String code = Passwords.generate();
        try {
            Files.createDirectories(folder());
            PrivateFile.giveToOwnerOfFolder(folder());
            removeExpired();
            PrivateFile.write(folder().resolve(digest(code)), token(person));
        } catch (IOException e) {
            throw Failure.of("cannot write to " + folder(), e);
        }
        return console + "/sign-in/" + code;
    }

    /// One that can be listed and revoked, as any that somebody was given.
    private String token(Caller person) {
        return new IssuedTokens(new StackKey(home)).issueForLink(person, SESSION);
    }

    /// Links that nobody has followed while their tokens held.
    private void removeExpired() throws IOException {
        FileTime oldest = FileTime.from(Instant.now().minus(SESSION));
        try (DirectoryStream<Path> links = Files.newDirectoryStream(folder())) {
            for (Path link : links) {
                if (Files.getLastModifiedTime(link).compareTo(oldest) < 0) {
                    Files.deleteIfExists(link);
                }
            }
        }
    }

    private static String digest(String code) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(code.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
