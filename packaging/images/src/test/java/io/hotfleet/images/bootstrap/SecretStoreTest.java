package io.hotfleet.images.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.hotfleet.access.Caller;
import io.hotfleet.access.Role;
import io.hotfleet.access.TokenIssuer;
import io.hotfleet.access.TokenVerifier;
import io.hotfleet.stack.access.IssuedToken;
import io.hotfleet.stack.access.IssuedTokens;
import io.hotfleet.stack.postgres.DatabaseAddress;
import io.hotfleet.stack.postgres.Encryption;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(crud = true)
@Tag("service")
class SecretStoreTest {
    private static final Caller ANNA = new Caller("anna", Set.of(Role.ADMIN), Set.of(Caller.ALL_FLEETS));
    private static final Duration DAY = Duration.ofDays(1);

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

    @Test
    void aRestoredSecretVerifiesOnlyTheTokensThatAreAllowedAgain() {
        SecretStore secrets = new SecretStore(client);
        IssuedTokens tokens = new IssuedTokens(secrets);
        assertThat(runJob()).isFalse();
        String needed = tokens.issue(ANNA, DAY);
        String revokedSince = tokens.issue(ANNA, DAY);
        List<String> ids = tokens.list().stream().map(IssuedToken::id).toList();
        List<Secret> saved = client.secrets().list().getItems();
        tokens.revoke(ids.getLast());
        String createdSince = tokens.issue(ANNA, DAY);
        assertThat(runJob()).isFalse();
        assertThat(verify(createdSince)).isEqualTo(ANNA);

        restore(saved);
        assertThat(runJob()).isTrue();
        assertThat(tokens.suspended()).isEqualTo(ids);
        assertThatThrownBy(() -> verify(needed)).hasMessageContaining("restored from a backup");
        tokens.allow(ids.getFirst());
        assertThat(runJob()).isFalse();

        assertThat(tokens.suspended()).containsExactly(ids.getLast());
        assertThat(verify(needed)).isEqualTo(ANNA);
        assertThat(verify(tokens.issue(ANNA, DAY))).isEqualTo(ANNA);
        assertThat(verify(secrets.metricsToken(secrets.signingKey())).roles()).containsExactly(Role.VIEWER);
        assertThatThrownBy(() -> verify(revokedSince)).hasMessageContaining("restored from a backup");
        assertThatThrownBy(() -> verify(createdSince)).hasMessageContaining("restored from a backup");
    }

    @Test
    void aRevokedTokenCannotBeAllowed() {
        runJob();
        IssuedTokens tokens = new IssuedTokens(new SecretStore(client));
        tokens.issue(ANNA, DAY);
        String id = tokens.list().getFirst().id();
        tokens.revoke(id);
        restore(client.secrets().list().getItems());
        runJob();

        assertThat(tokens.suspended()).isEmpty();
        assertThatThrownBy(() -> tokens.allow(id)).hasMessageContaining("has been revoked");
    }

    private boolean runJob() {
        SecretStore secrets = new SecretStore(client);
        secrets.metricsToken(secrets.signingKey());
        return new RestoredKey(secrets).suspendTokens();
    }

    private void restore(List<Secret> saved) {
        client.secrets().delete();
        for (Secret secret : saved) {
            secret.getMetadata().setResourceVersion(null);
            client.secrets().resource(secret).create();
        }
    }

    private Caller verify(String token) {
        String keys = decoded(client.secrets().withName("hotfleet-access").get(), "public-keys.json");
        return new TokenVerifier(List.of(TokenIssuer.own(keys))).verify(token);
    }

    private static String decoded(Secret secret, String key) {
        return new String(Base64.getDecoder().decode(secret.getData().get(key)), StandardCharsets.UTF_8);
    }
}
