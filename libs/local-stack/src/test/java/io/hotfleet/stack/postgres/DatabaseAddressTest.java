package io.hotfleet.stack.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.stack.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseAddressTest {

    @Test
    void readsHostPortAndAccount() {
        DatabaseAddress address = DatabaseAddress.parse("postgresql://ad%40min:a%3Ab%2Fc+d@db.example:6432/");

        assertThat(address)
                .isEqualTo(new DatabaseAddress("db.example", 6432, "ad@min", "a:b/c+d", Encryption.PREFERRED));
    }

    @Test
    void portAndPasswordMayBeLeftOut() {
        DatabaseAddress address = DatabaseAddress.parse("postgres://admin@localhost");

        assertThat(address).isEqualTo(new DatabaseAddress("localhost", 5432, "admin", "", Encryption.PREFERRED));
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "mysql://a:b@c/", "postgresql://host/", "postgresql://a b@c/"})
    void saysWhatItExpects(String url) {
        assertThatThrownBy(() -> DatabaseAddress.parse(url))
                .isInstanceOf(Failure.class)
                .hasMessage("HOTFLEET_DATABASE_URL must have the form postgresql://user:password@host:port/");
    }

    @Test
    void modeAndAuthorityReachTheServices(@TempDir Path folder) throws IOException {
        Path authority = Files.createFile(folder.resolve("root ca.pem"));
        String query = "?sslmode=verify-full&sslrootcert=" + authority.toUri().getRawPath();

        Encryption encryption =
                DatabaseAddress.parse("postgresql://a:b@c/" + query).encryption();

        assertThat(encryption).isEqualTo(new Encryption("verify-full", authority));
        assertThat(Encryption.ofEnvironment(encryption.environment())).isEqualTo(encryption);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ssl=true                                     | unknown parameter; only sslmode and sslrootcert
            sslmode=require&password=secret              | unknown parameter
            sslmode=required                             | sslmode must be one of disable, prefer, require,
            sslmode                                      | sslmode must be one of
            sslmode=verify-full                          | needs the authority's PEM file in sslrootcert
            sslmode=require&sslrootcert=/ca.pem          | takes effect only with sslmode=verify-full
            sslmode=verify-ca&sslrootcert=/no/such/file  | must be the absolute path of a file
            """)
    void noParameterIsIgnored(String query, String message) {
        assertThatThrownBy(() -> DatabaseAddress.parse("postgresql://a:b@c/?" + query))
                .isInstanceOf(Failure.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("secret");
    }

    @Test
    void neverShowsThePassword() {
        assertThat(new DatabaseAddress("host", 5432, "admin", "secret", Encryption.PREFERRED))
                .hasToString("admin@host:5432")
                .extracting(DatabaseAddress::shown)
                .isEqualTo("host:5432");
    }
}
