package io.hotfleet.images.bootstrap;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.postgres.DatabaseAddress;
import io.hotfleet.stack.postgres.Encryption;
import io.hotfleet.stack.postgres.ServiceDatabases;
import io.hotfleet.stack.process.Activity;
import io.hotfleet.stack.process.ProgressWait;
import io.hotfleet.stack.terminal.Messages;
import java.util.EnumMap;
import java.util.Map;

/// Where the Job arrives.
public final class Bootstrap {
    /// Kubernetes restarts the Job. The client's ten retries would only delay the error by minutes.
    private static final int RETRIES_MAX = 2;

    private final SecretStore secrets;

    Bootstrap(SecretStore secrets) {
        this.secrets = secrets;
    }

    public static void main(String[] args) {
        // what the client has to say is in its exceptions
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        Config config =
                new ConfigBuilder().withRequestRetryBackoffLimit(RETRIES_MAX).build();
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(config).build()) {
            new Bootstrap(new SecretStore(client)).run(environment("HOTFLEET_DB_HOST"), port());
        } catch (Failure e) {
            Messages.print(e.getMessage());
            System.exit(e.exitCode());
        } catch (KubernetesClientException e) {
            Messages.print(explain(e, config.getMasterUrl()));
            System.exit(1);
        }
    }

    /// A failure without an HTTP status never reached the API server, and only its innermost cause says why.
    static String explain(KubernetesClientException failure, String address) {
        if (failure.getCode() > 0) {
            return "cannot store the keys and passwords as Secrets: " + failure.getMessage();
        }
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return ("cannot reach the Kubernetes API at %s: %s. Check that the NetworkPolicy kubernetes-api allows the port that"
                        + " `kubectl -n default get endpointslice kubernetes` shows (docs/kubernetes.md#network-policies)")
                .formatted(address, cause);
    }

    private void run(String host, int port) {
        DatabaseAddress address = secrets.administrator(host, port, Encryption.ofEnvironment(System.getenv()));
        Map<Service, String> passwords = new EnumMap<>(Service.class);
        for (Service service : Service.keepingData()) {
            passwords.put(service, secrets.password(service.database() + "-database", service.database()));
        }
        // last: a pod waits for the key first of all, and then finds its password as well
        secrets.metricsToken(secrets.signingKey());
        if (new RestoredKey(secrets).suspendTokens()) {
            Messages.print("the signing key was restored from a copy, so it has been replaced; its tokens are suspended"
                    + " until you allow them (docs/backup.md#on-kubernetes)");
        }
        // it starts when its password is there: it comes after us
        new ProgressWait("the database on " + host, Activity.UNSEEN).until(() -> prepared(address, passwords));
        Messages.print("keys, passwords, roles and databases are ready");
    }

    private static boolean prepared(DatabaseAddress address, Map<Service, String> passwords) {
        try {
            ServiceDatabases.prepare(address, passwords::get);
            return true;
        } catch (Failure e) {
            Messages.print(e.getMessage());
            return false;
        }
    }

    private static int port() {
        String port = System.getenv().getOrDefault("HOTFLEET_DB_PORT", "5432");
        if (!port.matches("\\d{1,5}")) {
            throw Failure.badInput("HOTFLEET_DB_PORT must be a port number, not '%s'".formatted(port));
        }
        return Integer.parseInt(port);
    }

    private static String environment(String name) {
        String value = System.getenv(name);
        if (value == null || value.isBlank()) {
            throw Failure.badInput(name + " is not set");
        }
        return value;
    }
}
