package io.hotfleet.stack.backup;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.access.IssuedTokens;
import io.hotfleet.stack.access.StackKey;
import io.hotfleet.stack.process.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A restored key may have signed tokens after the backup, which could be neither listed nor revoked. The first start
/// after a restore ends them. It follows [Restore#id], so it also covers files that were restored by hand.
@NullMarked
public record RestoredTokens(Home home) {
    /// Holds the id of the last restore whose tokens were ended. It is not part of a backup.
    private static final String DONE_FILE = "restore-id.tokens";

    /// The caller holds the home's lock, and has not started a service yet.
    public void endUnlisted() {
        Optional<String> restore = new Restore(home).id();
        Path done = home.folder().resolve(DONE_FILE);
        try {
            if (restore.isEmpty()
                    || (Files.exists(done) && Files.readString(done).equals(restore.get()))) {
                return;
            }
            new IssuedTokens(new StackKey(home)).endUnlisted();
            PrivateFile.write(done, restore.get());
        } catch (IOException e) {
            throw Failure.of("cannot update " + done, e);
        }
    }
}
