package io.hotfleet.stack.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.stack.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Hotfleet and the real GnuPG read what the other has encrypted.
@Tag("service")
class EncryptionTest {
    private static final String PASSPHRASE = "open sesame";

    private final byte[] content = new byte[200_000];

    @TempDir
    private Path folder;

    private Gpg gpg;

    @BeforeEach
    void start() throws IOException {
        new Random(1).nextBytes(content);
        gpg = new Gpg(folder);
    }

    @AfterEach
    void stop() throws IOException {
        gpg.close();
    }

    @ParameterizedTest
    @CsvSource({"future-default, default", "rsa2048, 'sign,encr'"})
    void bothDirections(String algorithm, String usage) throws IOException {
        Path key = gpg.generate("ops", algorithm, usage, "1y", PASSPHRASE);
        Path own = gpg.exportPrivate("ops", PASSPHRASE);
        Path plain = folder.resolve("plain");
        Path encrypted = encrypt(key);

        gpg.run("--passphrase", PASSPHRASE, "--output", plain, "--decrypt", encrypted);
        assertThat(plain).hasBinaryContent(content);

        for (String option : List.of("--no-armor", "--armor", "--sign", "--compress-algo=none")) {
            gpg.run("--passphrase", PASSPHRASE, "--output", encrypted, "-r", "ops", option, "--encrypt", plain);
            assertThat(decrypt(encrypted, own, PASSPHRASE)).as(option).isEqualTo(content);
        }
    }

    @Test
    void eachOfSeveralExportsInOneFileIsARecipient() throws IOException {
        String exports = Files.readString(generate("first")) + Files.readString(generate("second"));
        Path encrypted =
                encrypt(Files.writeString(folder.resolve("keys"), "\uFEFF" + exports, StandardCharsets.UTF_16LE));

        for (String name : List.of("first", "second")) {
            assertThat(decrypt(encrypted, gpg.exportPrivate(name, PASSPHRASE), PASSPHRASE))
                    .isEqualTo(content);
        }
    }

    @Test
    void unusablePublicKeyIsRefused() throws IOException {
        Path key = generate("ops");

        assertRefused(key, Instant.now().plus(Duration.ofDays(400)), "has expired");
        assertRefused(gpg.generate("signer", "ed25519", "sign", "never", ""), Instant.now(), "cannot encrypt");
        assertRefused(gpg.exportPrivate("ops", PASSPHRASE), Instant.now(), "contains a private key");
        for (byte[] other : List.of(new byte[0], content, "ssh-ed25519 AAAA".getBytes(StandardCharsets.UTF_8))) {
            assertRefused(Files.write(key, other), Instant.now(), "is not an OpenPGP key");
        }
    }

    @Test
    void wrongKeyOrPassphraseAndDamageAreNamed() throws IOException {
        Path key = generate("ops");
        generate("other");
        Path own = gpg.exportPrivate("ops", PASSPHRASE);
        Path other = gpg.exportPrivate("other", PASSPHRASE);
        Path encrypted = encrypt(key);
        byte[] whole = Files.readAllBytes(encrypted);
        byte[] changed = whole.clone();
        changed[whole.length / 2] ^= 1;

        assertThatThrownBy(() -> decrypt(encrypted, own, "wrong")).hasMessageContaining("passphrase");
        assertThatThrownBy(() -> decrypt(encrypted, key, "")).hasMessageContaining("only a public key");
        assertThatThrownBy(() -> decrypt(encrypted, other, "")).hasMessageContaining("has no private key");
        for (byte[] damaged : List.of(changed, Arrays.copyOf(whole, 50), Arrays.copyOf(whole, whole.length - 1))) {
            Files.write(encrypted, damaged);
            assertThatThrownBy(() -> decrypt(encrypted, own, PASSPHRASE)).hasMessageContaining("damaged or incomplete");
        }
    }

    private Path generate(String name) throws IOException {
        return gpg.generate(name, "future-default", "default", "1y", PASSPHRASE);
    }

    private Path encrypt(Path key) throws IOException {
        Path file = folder.resolve("backup.gpg");
        try (OutputStream out = Files.newOutputStream(file)) {
            Recipients.read(key, Instant.now()).encrypt(out, plain -> plain.write(content));
        }
        return file;
    }

    private static byte[] decrypt(Path file, Path key, String passphrase) throws IOException {
        return new BackupSource(file, Optional.of(new PrivateKeys(key, passphrase::toCharArray)))
                .read(InputStream::readAllBytes);
    }

    private static void assertRefused(Path key, Instant now, String message) {
        assertThatThrownBy(() -> Recipients.read(key, now))
                .isInstanceOf(Failure.class)
                .hasMessageContaining(message);
    }
}
