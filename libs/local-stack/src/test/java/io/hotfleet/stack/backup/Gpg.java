package io.hotfleet.stack.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The machine's GnuPG with a keyring of its own. A test that uses it is skipped where it is not installed.
final class Gpg implements AutoCloseable {
    private final Path home;

    Gpg(Path folder) throws IOException {
        home = Files.createTempDirectory(folder, "");
        // The default would spend a tenth of a second on each use of a passphrase.
        Files.writeString(home.resolve("gpg-agent.conf"), "s2k-count 65536\n");
    }

    /// @return the file with the public key
    Path generate(String name, String algorithm, String usage, String expiry, String passphrase) throws IOException {
        run("--passphrase", passphrase, "--quick-generate-key", name, algorithm, usage, expiry);
        Path file = home.resolve(name + ".asc");
        run("--armor", "--output", file, "--export", "=" + name);
        return file;
    }

    Path exportPrivate(String name, String passphrase) throws IOException {
        Path file = home.resolve(name + ".key");
        run("--passphrase", passphrase, "--output", file, "--export-secret-keys", "=" + name);
        return file;
    }

    void run(Object... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("gpg", "--batch", "--yes", "--pinentry-mode", "loopback"));
        for (Object argument : arguments) {
            command.add(argument.toString());
        }
        execute(command);
    }

    @Override
    public void close() throws IOException {
        execute(List.of("gpgconf", "--kill", "gpg-agent"));
    }

    private void execute(List<String> command) throws IOException {
        Path log = home.resolve("output");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().put("GNUPGHOME", home.toString());
        int status;
        try {
            status = builder.start().onExit().join().exitValue();
        } catch (IOException e) {
            status = abort("GnuPG is not installed");
        }
        assertThat(status)
                .as(Files.readString(log, StandardCharsets.ISO_8859_1))
                .isZero();
    }
}
