package io.hotfleet.cli.command;

import io.hotfleet.cli.output.OutputFile;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.backup.BackupTarget;
import io.hotfleet.stack.backup.Recipients;
import io.hotfleet.stack.supervisor.HomeBackups;
import io.hotfleet.stack.terminal.Messages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@NullMarked
@Command(
        name = "backup",
        mixinStandardHelpOptions = true,
        description = "Save the local stack's databases, keys and imports to one file. A running stack keeps running.",
        footer = {"", "The file contains keys and passwords, so only its owner can read it."})
final class BackupCommand implements Runnable {
    @Parameters(paramLabel = "FILE", description = "the zip file to write")
    private String file = "";

    @Option(names = "--force", description = "replace the file if it exists")
    private boolean force;

    @Option(
            names = "--encrypt-to",
            paramLabel = "FILE",
            description =
                    "encrypt it to the OpenPGP public keys in this file, or off (default: those of up --backup-key)")
    private @Nullable String key;

    @Override
    public void run() {
        OutputFile output = OutputFile.of(file);
        if (output.standardOutput() || (Files.exists(output.path()) && !Files.isRegularFile(output.path()))) {
            throw Failure.badInput("a backup can only be written to a regular file");
        }
        if (Files.exists(output.path()) && !force) {
            throw Failure.badInput(file + " already exists; choose another name, or replace it with --force");
        }
        Home home = Home.current();
        BackupTarget target = key == null
                ? BackupTarget.of(home, output.path())
                : new BackupTarget(
                        output.path(),
                        Optional.of(key)
                                .filter(value -> !value.equals("off"))
                                .map(value -> Recipients.read(Path.of(value), Instant.now())));
        new HomeBackups(home).backUp(target);
        Messages.print("wrote " + file
                + target.recipients().map(keys -> ", encrypted to " + keys).orElse(""));
    }
}
