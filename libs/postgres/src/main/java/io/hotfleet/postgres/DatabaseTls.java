package io.hotfleet.postgres;

import io.quarkus.runtime.configuration.ConfigurationException;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.SslMode;
import jakarta.inject.Singleton;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.NullMarked;

/// How connections to PostgreSQL are encrypted, with the modes of libpq. Flyway's JDBC driver reads the same settings.
@NullMarked
@Singleton
final class DatabaseTls {
    private final SslMode mode;
    private final Optional<String> authority;

    /// @param authority the path of a PEM file
    DatabaseTls(
            @ConfigProperty(name = "hotfleet.db.ssl-mode") SslMode mode,
            @ConfigProperty(name = "hotfleet.db.ssl-root-cert") Optional<String> authority) {
        boolean verifies = mode == SslMode.VERIFY_CA || mode == SslMode.VERIFY_FULL;
        if (verifies != authority.isPresent()) {
            throw new ConfigurationException("The database's TLS modes verify-ca and verify-full need the authority's"
                    + " certificate (sslrootcert, hotfleet.db.ssl-root-cert), and the other modes would ignore it."
                    + " The mode (sslmode, hotfleet.db.ssl-mode) is " + mode.value + ".");
        }
        this.mode = mode;
        this.authority = authority;
    }

    void applyTo(PgConnectOptions options) {
        options.setSslMode(mode)
                .setTrustAll(authority.isEmpty())
                .setHostnameVerificationAlgorithm(mode == SslMode.VERIFY_FULL ? "HTTPS" : "");
        authority.ifPresent(file -> options.setTrustOptions(new PemTrustOptions().addCertPath(file)));
    }
}
