package io.hotfleet.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.fixtures.ServerKeys;
import io.hotfleet.stack.Version;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// The chart on a PostgreSQL that accepts only TLS.
@ExtendWith(Cluster.class)
@EnabledIfEnvironmentVariable(named = DerivedImage.LOADER, matches = ".+")
@Isolated
@Tag("cluster")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class ExternalDatabaseTest {
    private static final String DATABASE = """
            apiVersion: v1
            kind: Pod
            metadata: {name: database, labels: {app: database}}
            spec:
              securityContext: {fsGroup: 999}
              containers:
                - name: postgres
                  image: hotfleet/postgres:VERSION
                  args: [--ssl=on, --ssl_cert_file=/tls/own.crt, --ssl_key_file=/tls/own.key, --hba_file=/tls/hba]
                  env:
                    - {name: PGDATA, value: /tmp/data}
                    - {name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: hotfleet-postgres, key: password}}}
                  readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 1}
                  resources: {requests: {cpu: 100m}}
                  volumeMounts: [{name: tmp, mountPath: /tmp}, {name: tls, mountPath: /tls}]
              volumes:
                - {name: tmp, emptyDir: {}}
                - {name: tls, secret: {secretName: database-tls, defaultMode: 0440}}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: database}
            spec: {selector: {app: database}, ports: [{port: 5432}]}
            """;

    @TempDir
    Path folder;

    @AfterEach
    void remove() {
        Deployed.remove();
    }

    @Test
    void servicesWorkWithTheRightAuthorityAndRefuseAnother() throws IOException, GeneralSecurityException {
        ChartRelease.createNamespace();
        ServerKeys own = ServerKeys.create(folder, "own", "dns:database");
        ServerKeys other = ServerKeys.create(folder, "other", "dns:database");
        secret("own", "--from-file=ca.crt=" + own.certificate());
        secret("other", "--from-file=ca.crt=" + other.certificate());
        secret("hotfleet-postgres", "--from-literal=username=postgres", "--from-literal=password=test");
        secret(
                "database-tls",
                "--from-file=" + own.certificate(),
                "--from-file=" + own.key(),
                "--from-literal=hba=hostssl all all all scram-sha-256\n");
        Cluster.apply(DATABASE.replace("VERSION", Version.number()));

        ChartRelease.deploy(
                "--wait",
                "--set=database.type=external,database.external.host=database,database.external.caSecret=own");

        try (Inside inside = new Inside(folder);
                PatchNight night = new PatchNight(inside)) {
            night.awaitHostDown();
            assertThat(inside.require("GET", "http://patch-service/api/v1/leader", "")
                            .required("leader")
                            .asText())
                    .startsWith("patch-service-");
            Pauses.SERVICES.forEach(service -> inside.require("GET", "http://%s/api/v1/fleets".formatted(service), ""));
        }

        ChartRelease.deploy("--set=database.external.caSecret=other");

        for (String program : List.of("bootstrap", "patch-service")) {
            Cluster.patiently().untilAsserted(() -> assertThat(
                            Cluster.inNamespace("logs", "--selector=app=" + program, "--tail=100", "--ignore-errors"))
                    .contains("PKIX path"));
        }
    }

    private static void secret(String name, String... entries) {
        Cluster.inNamespace(Stream.concat(Stream.of("create", "secret", "generic", name), Stream.of(entries))
                .toArray(String[]::new));
    }
}
