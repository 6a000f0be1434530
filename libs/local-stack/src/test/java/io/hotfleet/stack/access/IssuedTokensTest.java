package io.hotfleet.stack.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.access.Caller;
import io.hotfleet.access.Role;
import io.hotfleet.access.TokenIssuer;
import io.hotfleet.access.TokenRefused;
import io.hotfleet.access.TokenVerifier;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IssuedTokensTest {
    private static final Caller ANNA = new Caller("anna", Set.of(Role.OPERATOR), Set.of("contoso"));
    private static final Caller BEN = new Caller("ben", Set.of(Role.VIEWER), Set.of("fabrikam"));
    private static final Duration DAY = Duration.ofDays(1);

    @TempDir
    private Path folder;

    private StackKey stack;
    private IssuedTokens tokens;

    @BeforeEach
    void start() {
        stack = new StackKey(new Home(folder, folder));
        tokens = new IssuedTokens(stack);
    }

    @Test
    void issuedAndRevokedTokensAreLoggedWithoutTheirSecret() throws IOException {
        stack.prepare();
        String token = tokens.issue(new Caller("anna\nforged", Set.of(Role.ADMIN), Set.of("lab")), DAY);
        String id = tokens.list().getFirst().id();
        tokens.revoke(id);
        String link = new SignInLink(stack.home()).make("https://console", BEN);

        assertThat(Files.readAllLines(stack.home().log("tokens")))
                .noneMatch(line -> line.contains(token) || line.contains(link.substring(link.lastIndexOf('/') + 1)))
                .allMatch(line -> line.contains("Z " + AccessLog.shellUser() + " "))
                .satisfiesExactly(
                        line -> assertThat(line).contains(id + " for anna forged: roles [admin], fleets [lab]"),
                        line -> assertThat(line).endsWith("revoked the token " + id),
                        line -> assertThat(line).contains("issued a sign-in link", "for " + BEN.subject()));
    }

    @Test
    void aFullLogIsRotated() throws IOException {
        stack.prepare();
        Path log = stack.home().log("tokens");
        Files.createDirectories(log.getParent());
        Files.write(log, new byte[(int) AccessLog.BYTES_MAX]);

        tokens.issue(ANNA, DAY);

        assertThat(Files.readAllLines(log)).hasSize(1);
        assertThat(log.resolveSibling("tokens.log.1")).hasSize(AccessLog.BYTES_MAX);
    }

    @Test
    void aSignInLinkIsCreatedEvenAtTheLimitOfTokens() throws IOException {
        stack.prepare();
        tokens.issue(ANNA, DAY);
        String one = stack.read().get(KeyFile.TOKENS).replaceAll("^\\[|]$", "");
        Files.writeString(
                folder.resolve("tokens.json"),
                Collections.nCopies(IssuedTokens.IN_FORCE_MAX, one).toString());

        assertThatThrownBy(() -> tokens.issue(BEN, DAY)).hasMessageContaining("limit");
        assertThat(new SignInLink(stack.home()).make("https://console", BEN)).startsWith("https://console/sign-in/");
    }

    @Test
    void aRevokedTokenStaysSoUnderANewKeyAndFormerKeysEndWhenRetired() {
        stack.prepare();
        String revoked = tokens.issue(ANNA, DAY);
        tokens.revoke(tokens.list().getFirst().id());
        String former = tokens.issue(BEN, DAY);
        KeyRotation keys = new KeyRotation(stack, Duration.ZERO);

        keys.rotate();
        stack.prepare();
        tokens.issue(ANNA, DAY);
        TokenVerifier both =
                new TokenVerifier(List.of(TokenIssuer.own(stack.read().get(KeyFile.PUBLIC))));
        keys.retire();

        assertThat(both.verify(former)).isEqualTo(BEN);
        assertThatThrownBy(() -> both.verify(revoked)).hasMessageContaining("has been revoked");
        assertThat(tokens.list()).extracting(IssuedToken::revoked).containsExactly(true, true, false);
        assertThat(PublicKeys.of(stack.read()).byId()).hasSize(1);
    }

    @Test
    void withoutAKeyThereAreNoTokens() {
        assertThatThrownBy(() -> tokens.issue(ANNA, DAY)).isInstanceOf(Failure.class);
    }

    @Test
    void aRevokedTokenIsRefusedByWhoeverReadsThePublicKeysAlsoAfterTheNextStart() {
        stack.prepare();
        String annas = tokens.issue(ANNA, DAY);
        String bens = tokens.issue(BEN, DAY);
        assertThat(believed(annas)).isTrue();

        tokens.revoke(tokens.list().getFirst().id());
        assertThat(believed(annas)).isFalse();
        assertThat(believed(bens)).isTrue();

        stack.prepare();
        assertThat(believed(annas)).isFalse();
        assertThat(tokens.list()).extracting(IssuedToken::name).containsExactly("anna", "ben");
        assertThat(tokens.list()).extracting(IssuedToken::revoked).containsExactly(true, false);
    }

    @Test
    void whatHasEndedIsForgotten() {
        stack.prepare();
        tokens.issue(ANNA, DAY.negated());
        tokens.issue(BEN, DAY);

        assertThat(tokens.list()).extracting(IssuedToken::name).containsExactly("ben");
        assertThat(stack.read().get(KeyFile.TOKENS)).doesNotContain("anna");
    }

    @Test
    void anotherKeyKnowsNoTokensOfTheLastOne() throws IOException {
        stack.prepare();
        String token = tokens.issue(ANNA, DAY);
        Files.delete(folder.resolve("signing-key.json"));

        stack.prepare();

        assertThat(believed(token)).isFalse();
        assertThat(tokens.list()).isEmpty();
    }

    @Test
    void anUnknownIdIsTheCallersMistake() {
        stack.prepare();

        assertThatThrownBy(() -> tokens.revoke("none"))
                .isInstanceOf(Failure.class)
                .hasMessageContaining("--list");
    }

    private boolean believed(String token) {
        TokenIssuer issuer = TokenIssuer.own(stack.read().get(KeyFile.PUBLIC));
        try {
            new TokenVerifier(List.of(issuer)).verify(token);
            return true;
        } catch (TokenRefused e) {
            return false;
        }
    }
}
