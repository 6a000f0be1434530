package io.hotfleet.cli.command;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.backup.BackupSource;
import io.hotfleet.stack.backup.PrivateKeys;
import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that decrypt a backup.
@NullMarked
final class PrivateKeyOptions {
    @Option(names = "--key", paramLabel = "FILE", description = "the OpenPGP private key of an encrypted backup")
    private @Nullable Path key;

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description = "a file with the key's passphrase (default: prompt for it)")
    private @Nullable Path passphraseFile;

    BackupSource source(Path file) {
        if (key == null && passphraseFile != null) {
            throw Failure.badInput("--passphrase-file requires --key");
        }
        return new BackupSource(file, Optional.ofNullable(key).map(path -> new PrivateKeys(path, this::passphrase)));
    }

    private char[] passphrase() {
        if (passphraseFile != null) {
            try (BufferedReader lines = Files.newBufferedReader(passphraseFile)) {
                return Objects.requireNonNullElse(lines.readLine(), "").toCharArray();
            } catch (IOException e) {
                throw Failure.badInput(passphraseFile + " is not a readable file in UTF-8");
            }
        }
        return Optional.<Console>ofNullable(System.console())
                .map(console -> console.readPassword("Passphrase of %s: ", key))
                .orElseThrow(() -> Failure.badInput(
                        key + " has a passphrase; name a file that contains it with --passphrase-file"));
    }
}
