package io.hotfleet.stack.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.access.Caller;
import io.hotfleet.access.Role;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.access.IssuedToken;
import io.hotfleet.stack.access.IssuedTokens;
import io.hotfleet.stack.access.StackKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RevocationsTest {
    @TempDir
    private Path folder;

    private Home home;
    private Home backup;
    private String id;

    @BeforeEach
    void backUpAndThenRevoke() throws IOException {
        home = new Home(folder.resolve("home"), folder).prepare();
        backup = new Home(folder.resolve("backup"), folder).prepare();
        Files.writeString(home.secrets(), "{\"patch\": \"one\"}");
        new StackKey(home).prepare();
        tokens(home).issue(new Caller("anna", Set.of(Role.ADMIN), Set.of("*")), Duration.ofDays(1));
        id = tokens(home).list().getFirst().id();
        for (String file : new Backup(home).files()) {
            Files.copy(home.folder().resolve(file), backup.folder().resolve(file));
        }
        tokens(home).revoke(id);
    }

    @Test
    void theSameInstallationKeepsItsRevocations() throws IOException {
        assertThat(new Revocations(home).keepIn(backup.folder())).isTrue();

        assertThat(tokens(backup).list()).extracting(IssuedToken::revoked).containsExactly(true);
        assertThat(backup.folder().resolve("public-keys.json")).content().contains(id);
    }

    @Test
    void anotherInstallationTakesTheBackupsTokensAndListsThem() throws IOException {
        Files.writeString(home.secrets(), "{\"patch\": \"another\"}");
        List<String> messages = new ArrayList<>();

        assertThat(new Revocations(home).keepIn(backup.folder())).isFalse();
        new Revocations(backup).listValidTokens(messages::add);

        assertThat(messages).hasSize(3).contains("  " + id + "  anna (admin)");
        assertThat(messages.getLast()).contains("any other token", "is refused", "after the backup");
    }

    private static IssuedTokens tokens(Home of) {
        return new IssuedTokens(new StackKey(of));
    }
}
