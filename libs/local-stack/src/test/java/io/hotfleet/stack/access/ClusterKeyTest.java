package io.hotfleet.stack.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.access.Caller;
import io.hotfleet.access.Role;
import io.hotfleet.access.SigningKey;
import io.hotfleet.access.TokenIssuer;
import io.hotfleet.access.TokenRefused;
import io.hotfleet.access.TokenVerifier;
import io.hotfleet.stack.process.Kubectl;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterKeyTest {
    private static final Caller ANNA = new Caller("anna", Set.of(Role.VIEWER), Set.of("contoso"));

    @Test
    void tokensAreMadeAndRevokedWithWhatTheSecretHas(@TempDir Path folder) throws IOException {
        SigningKey key = SigningKey.generate();
        Files.writeString(folder.resolve("secret.json"), """
                {"kind": "Secret", "metadata": {"name": "hotfleet-access", "resourceVersion": "7"},
                 "data": {"signing-key.json": "%s", "public-keys.json": "%s"}}
                """.formatted(encode(key.secret()), encode(key.publicKeys())));
        ClusterKey cluster = new ClusterKey(kubectl(folder));
        IssuedTokens tokens = new IssuedTokens(cluster);

        String token = tokens.issue(ANNA, Duration.ofDays(1));
        assertThat(verifier(cluster).verify(token)).isEqualTo(ANNA);

        tokens.revoke(tokens.list().getFirst().id());
        assertThatThrownBy(() -> verifier(cluster).verify(token)).isInstanceOf(TokenRefused.class);
        assertThat(folder.resolve("secret.json")).content().contains("\"resourceVersion\":\"7\"");
    }

    private static TokenVerifier verifier(ClusterKey cluster) {
        return new TokenVerifier(List.of(TokenIssuer.own(cluster.read().get(KeyFile.PUBLIC))));
    }

    /// One object in a file is all of its cluster.
    private static Kubectl kubectl(Path folder) throws IOException {
        Path program = Files.writeString(folder.resolve("kubectl"), """
                #!/bin/sh
                cd "$(dirname "$0")"
                case "$1 $2 $3" in
                  "get secret hotfleet-access") exec cat secret.json ;;
                  "replace -f -") cat > new.json && exec mv new.json secret.json ;;
                esac
                exit 1
                """);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        return Kubectl.of(program.toString());
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
