package io.hotfleet.stack.backup;

import io.hotfleet.stack.Home;
import io.hotfleet.stack.access.IssuedToken;
import io.hotfleet.stack.access.IssuedTokens;
import io.hotfleet.stack.access.KeyFile;
import io.hotfleet.stack.access.StackKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Keeps a restore from reviving tokens that were revoked, or keys that were retired, after the backup.
@NullMarked
record Revocations(Home home) {

    /// If the home belongs to the installation that wrote the backup, its keys and tokens are the newer ones, and take
    /// the place of the unpacked ones. The passwords of the databases identify an installation.
    ///
    /// @return whether they did
    boolean keepIn(Path unpacked) throws IOException {
        Path passwords = unpacked.resolve(home.secrets().getFileName());
        boolean isSameInstallation = Files.exists(passwords)
                && Files.exists(home.secrets())
                && Files.mismatch(passwords, home.secrets()) < 0;
        if (!isSameInstallation || !Files.exists(home.folder().resolve(KeyFile.SIGNING.file()))) {
            return false;
        }
        for (KeyFile each : KeyFile.values()) {
            Files.deleteIfExists(unpacked.resolve(each.file()));
            if (Files.exists(home.folder().resolve(each.file()))) {
                Files.copy(home.folder().resolve(each.file()), unpacked.resolve(each.file()));
            }
        }
        return true;
    }

    /// For a restore that knows nothing of later revocations.
    void listValidTokens(Consumer<String> progress) {
        List<IssuedToken> valid = new IssuedTokens(new StackKey(home))
                .list().stream().filter(token -> !token.revoked()).toList();
        if (!valid.isEmpty()) {
            progress.accept("warning: these tokens are valid again; to end one, run: hotfleet token --revoke ID");
        }
        for (IssuedToken token : valid) {
            progress.accept("  %s  %s (%s)".formatted(token.id(), token.name(), String.join(", ", token.roles())));
        }
        progress.accept("warning: any other token of hotfleet token is refused; give a new one to each script, gateway"
                + " or agent that got its token after the backup");
    }
}
