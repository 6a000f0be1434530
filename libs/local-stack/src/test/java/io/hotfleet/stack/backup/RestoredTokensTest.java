package io.hotfleet.stack.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.access.Caller;
import io.hotfleet.access.Role;
import io.hotfleet.access.TokenIssuer;
import io.hotfleet.access.TokenRefused;
import io.hotfleet.access.TokenVerifier;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.access.IssuedTokens;
import io.hotfleet.stack.access.KeyFile;
import io.hotfleet.stack.access.KeyRotation;
import io.hotfleet.stack.access.StackKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoredTokensTest {
    private static final Caller ANNA = new Caller("anna", Set.of(Role.ADMIN), Set.of("*"));

    @TempDir
    private Path folder;

    private Home restored;
    private String beforeBackup;
    private String afterBackup;

    @BeforeEach
    void restoreIntoAnEmptyHome() throws IOException {
        Home lost = new Home(folder.resolve("lost"), folder).prepare();
        restored = new Home(folder.resolve("restored"), folder).prepare();
        new StackKey(lost).prepare();
        beforeBackup = issue(lost);
        for (String file : new Backup(lost).files()) {
            Files.copy(lost.folder().resolve(file), restored.folder().resolve(file));
        }
        afterBackup = issue(lost);
        Files.writeString(restored.folder().resolve("restore-id"), "first\n");
    }

    @Test
    void onlyListedTokensStayValid() {
        String beforeStart = issue(restored);
        start();

        assertThat(List.of(beforeBackup, beforeStart, issue(restored), new StackKey(restored).token()))
                .allSatisfy(token -> assertThat(verify(token).has(Role.ADMIN)).isTrue());
        assertRefused(afterBackup, "restored from a backup that does not list this token");
    }

    @Test
    void aRestoredTokenCanBeRevoked() {
        start();
        tokens(restored).revoke(tokens(restored).list().getFirst().id());

        assertRefused(beforeBackup, "revoked");
    }

    @Test
    void theKeyIsReplacedOnceForEachRestore() throws IOException {
        start();
        Map<KeyFile, String> first = new StackKey(restored).read();
        start();
        assertThat(new StackKey(restored).read()).isEqualTo(first);

        String betweenRestores = issue(restored);
        Files.writeString(restored.folder().resolve("restore-id"), "second\n");
        start();

        assertThat(new StackKey(restored).read().get(KeyFile.SIGNING)).isNotEqualTo(first.get(KeyFile.SIGNING));
        assertThat(verify(beforeBackup)).isEqualTo(ANNA);
        assertThat(verify(betweenRestores)).isEqualTo(ANNA);
        assertRefused(afterBackup, "restored");
    }

    @Test
    void aRotationRevivesNoToken() {
        start();
        new KeyRotation(new StackKey(restored), Duration.ZERO).rotate();

        assertThat(verify(beforeBackup)).isEqualTo(ANNA);
        assertRefused(afterBackup, "restored");
    }

    @Test
    void aListedTokenWithoutItsKeysIdStaysValid() throws IOException {
        Path list = restored.folder().resolve(KeyFile.TOKENS.file());
        Files.writeString(list, Files.readString(list).replaceAll(",\"key\":\"[^\"]+\"", ""));
        start();

        assertThat(tokens(restored).list().getFirst().key()).isNull();
        assertThat(verify(beforeBackup)).isEqualTo(ANNA);
    }

    @Test
    void filesWithoutAListKeepNoToken() throws IOException {
        Files.delete(restored.folder().resolve(KeyFile.TOKENS.file()));
        start();

        assertRefused(beforeBackup, "does not list this token");
        assertThat(verify(issue(restored))).isEqualTo(ANNA);
    }

    @Test
    void aHomeThatWasNeverRestoredKeepsItsKey() throws IOException {
        Files.delete(restored.folder().resolve("restore-id"));
        Map<KeyFile, String> before = new StackKey(restored).read();
        start();

        assertThat(new StackKey(restored).read()).isEqualTo(before);
    }

    private void start() {
        new StackKey(restored).prepare();
        new RestoredTokens(restored).endUnlisted();
    }

    private void assertRefused(String token, String reason) {
        assertThatThrownBy(() -> verify(token)).isInstanceOf(TokenRefused.class).hasMessageContaining(reason);
    }

    private Caller verify(String token) {
        String keys = new StackKey(restored).read().get(KeyFile.PUBLIC);
        return new TokenVerifier(List.of(TokenIssuer.own(keys))).verify(token);
    }

    private static String issue(Home home) {
        return tokens(home).issue(ANNA, Duration.ofDays(1));
    }

    private static IssuedTokens tokens(Home home) {
        return new IssuedTokens(new StackKey(home));
    }
}
