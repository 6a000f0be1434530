package io.hotfleet.images.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.hotfleet.access.Caller;
import io.hotfleet.access.Role;
import io.hotfleet.access.TokenIssuer;
import io.hotfleet.access.TokenVerifier;
import io.hotfleet.stack.postgres.DatabaseAddress;
import io.hotfleet.stack.postgres.Encryption;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(crud = true)
@Tag("service")
class SecretStoreTest {

    private KubernetesClient client;

    @Test
    void aPasswordIsMadeOnceAndKept() {
        SecretStore secrets = new SecretStore(client);

        String first = secrets.password("patch-database", "patch");

        assertThat(secrets.password("patch-database", "patch")).isEqualTo(first);
        assertThat(secrets.password("licensing-database", "licensing")).isNotEqualTo(first);
    }

    @Test
    void theSecretNamesTheUserBesideThePassword() {
        String password = new SecretStore(client).password("patch-database", "patch");

        Secret secret = client.secrets().withName("patch-database").get();

        assertThat(secret.getType()).isEqualTo("kubernetes.io/basic-auth");
        assertThat(decoded(secret, "username")).isEqualTo("patch");
        assertThat(decoded(secret, "password")).isEqualTo(password);
    }

    @Test
    void administratorOfAnExternalServerComesFromItsSecret() {
        SecretStore secrets = new SecretStore(client);
        String password = secrets.password("hotfleet-postgres", "dba");

        assertThat(secrets.administrator("db", 6432, Encryption.PREFERRED))
                .isEqualTo(new DatabaseAddress("db", 6432, "dba", password, Encryption.PREFERRED));
    }

    @Test
    void theKeyThatSignsTokensIsMadeOnceAndKept() {
        SecretStore secrets = new SecretStore(client);

        String first = secrets.signingKey().secret();

        assertThat(secrets.signingKey().secret()).isEqualTo(first);
    }

    @Test
    void servicesBelieveThePublicHalfOfTheKeyThatSignsTheTokenForMetrics() {
        SecretStore secrets = new SecretStore(client);
        String token = secrets.metricsToken(secrets.signingKey());

        Secret kept = client.secrets().withName("hotfleet-access").get();
        Caller caller = new TokenVerifier(List.of(TokenIssuer.own(decoded(kept, "public-keys.json")))).verify(token);

        assertThat(caller.roles()).containsExactly(Role.VIEWER);
        assertThat(secrets.metricsToken(secrets.signingKey())).isEqualTo(token);
    }

    private static String decoded(Secret secret, String key) {
        return new String(Base64.getDecoder().decode(secret.getData().get(key)), StandardCharsets.UTF_8);
    }
}
