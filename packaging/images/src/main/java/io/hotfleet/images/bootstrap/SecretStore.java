package io.hotfleet.images.bootstrap;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.hotfleet.access.Caller;
import io.hotfleet.access.Role;
import io.hotfleet.access.SigningKey;
import io.hotfleet.stack.access.ClusterKey;
import io.hotfleet.stack.access.KeyFile;
import io.hotfleet.stack.access.KeyStore;
import io.hotfleet.stack.postgres.DatabaseAddress;
import io.hotfleet.stack.postgres.Encryption;
import io.hotfleet.stack.postgres.Passwords;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// Keys and passwords as Secrets of the client's namespace. Each is made if it is not there. Only [RestoredKey]
/// changes one.
record SecretStore(KubernetesClient client) implements KeyStore {
    /// What Prometheus shows when it reads metrics.
    static final String METRICS = "hotfleet-metrics";

    static final String TOKEN = "token";
    private static final String SUPERUSER = "postgres";
    private static final String USERNAME = "username";
    private static final String PASSWORD = "password";
    private static final Duration TEN_YEARS = Duration.ofDays(3_652);

    /// The key that signs tokens.
    SigningKey signingKey() {
        SigningKey fresh = SigningKey.generate();
        Map<String, String> kept = kept(
                ClusterKey.SECRET,
                "Opaque",
                Map.of(KeyFile.SIGNING.file(), fresh.secret(), KeyFile.PUBLIC.file(), fresh.publicKeys()));
        return SigningKey.of(kept.get(KeyFile.SIGNING.file()));
    }

    /// The token with which metrics are read. It lies beside the key that signs it, so a short life would save nothing.
    String metricsToken(SigningKey key) {
        return kept(METRICS, "Opaque", forMetrics(key)).get(TOKEN);
    }

    void renewMetricsToken() {
        update(METRICS, secret -> with(secret, forMetrics(signingKey())));
    }

    private static Map<String, String> forMetrics(SigningKey key) {
        Caller prometheus = new Caller("prometheus", Set.of(Role.VIEWER), Set.of(Caller.ALL_FLEETS));
        return Map.of(TOKEN, key.token(prometheus, TEN_YEARS));
    }

    @Override
    public Map<KeyFile, String> read() {
        return keyFiles(named(ClusterKey.SECRET).require());
    }

    @Override
    public void change(UnaryOperator<Map<KeyFile, String>> change) {
        update(ClusterKey.SECRET, secret -> {
            Map<String, String> texts = new TreeMap<>();
            change.apply(keyFiles(secret)).forEach((file, text) -> texts.put(file.file(), text));
            return with(secret, texts);
        });
    }

    Resource<Secret> named(String name) {
        return client.secrets().withName(name);
    }

    /// The API server refuses it if somebody else has changed the Secret meanwhile.
    void update(String name, UnaryOperator<Secret> change) {
        client.secrets().resource(change.apply(named(name).require())).update();
    }

    private static Secret with(Secret secret, Map<String, String> texts) {
        return new SecretBuilder(secret)
                .addToData(each(texts, SecretStore::encode))
                .build();
    }

    private static Map<KeyFile, String> keyFiles(Secret secret) {
        Map<KeyFile, String> files = new EnumMap<>(KeyFile.class);
        for (KeyFile file : KeyFile.values()) {
            if (secret.getData().containsKey(file.file())) {
                files.put(file, decode(secret.getData().get(file.file())));
            }
        }
        return files;
    }

    /// The password in a Secret.
    String password(String name, String user) {
        return account(name, user).get(PASSWORD);
    }

    /// The user that creates roles and databases. For an external server, its owner has created the Secret.
    DatabaseAddress administrator(String host, int port, Encryption encryption) {
        Map<String, String> account = account("hotfleet-postgres", SUPERUSER);
        return new DatabaseAddress(
                host, port, account.getOrDefault(USERNAME, SUPERUSER), account.get(PASSWORD), encryption);
    }

    private Map<String, String> account(String name, String user) {
        return kept(name, "kubernetes.io/basic-auth", Map.of(USERNAME, user, PASSWORD, Passwords.generate()));
    }

    /// What a Secret has, which is the fresh text where there was none.
    private Map<String, String> kept(String name, String type, Map<String, String> fresh) {
        Secret secret = new SecretBuilder()
                .withType(type)
                .withNewMetadata()
                .withName(name)
                .addToLabels("app.kubernetes.io/part-of", "hotfleet")
                .endMetadata()
                .withData(each(fresh, SecretStore::encode))
                .build();
        return each(created(client.secrets().resource(secret)).getData(), SecretStore::decode);
    }

    private static Secret created(Resource<Secret> secret) {
        try {
            return secret.create();
        } catch (KubernetesClientException e) {
            // by somebody else, or by an earlier run
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return secret.require();
            }
            throw e;
        }
    }

    private static Map<String, String> each(Map<String, String> texts, UnaryOperator<String> change) {
        Map<String, String> changed = new TreeMap<>();
        texts.forEach((name, text) -> changed.put(name, change.apply(text)));
        return changed;
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String decode(String text) {
        return new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8);
    }
}
