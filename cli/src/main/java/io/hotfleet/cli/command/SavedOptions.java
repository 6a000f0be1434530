package io.hotfleet.cli.command;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.backup.Recipients;
import io.hotfleet.stack.server.BackupSchedule;
import io.hotfleet.stack.server.ServerCertificate;
import io.hotfleet.stack.server.ServerSetting;
import io.hotfleet.stack.server.ServerSettings;
import io.hotfleet.stack.supervisor.HomeBackups;
import io.hotfleet.stack.terminal.Messages;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `up` that later starts keep.
@NullMarked
final class SavedOptions {
    @Option(names = "--renew-certificate", description = "issue a new certificate from Hotfleet's own authority now")
    private boolean renew;

    @Option(names = "--url", paramLabel = "URL", description = "serve the console and the APIs at this https address")
    private @Nullable String url;

    @Option(
            names = "--tls-cert",
            paramLabel = "FILE",
            description = "the certificate with its chain, as PEM or PFX (default: one from Hotfleet's own authority)")
    private @Nullable String tlsCert;

    @Option(
            names = "--tls-key",
            paramLabel = "FILE",
            description = "the private key as PEM, unless it is in the certificate's file")
    private @Nullable String tlsKey;

    @Option(names = "--tls-password-file", paramLabel = "FILE", description = "a file with the password of the PFX")
    private @Nullable String tlsPasswordFile;

    @Option(
            names = "--tls-ca",
            paramLabel = "FILE",
            description = "the private authority for agents to trust, unless it is in the certificate's file")
    private @Nullable String tlsCa;

    @Option(
            names = "--backup-every",
            paramLabel = "TIME",
            description =
                    "write a backup at this interval (15m or more), or never with off (default: 1d, once there is a real fleet)")
    private @Nullable String backupEvery;

    @Option(
            names = "--backup-folder",
            paramLabel = "FOLDER",
            description = "where scheduled backups are written (default: backups in the data folder)")
    private @Nullable String backupFolder;

    @Option(names = "--backup-keep", paramLabel = "N", description = "how many scheduled backups are kept (default: 7)")
    private @Nullable String backupKeep;

    @Option(
            names = "--backup-key",
            paramLabel = "FILE",
            description = "encrypt all backups to the OpenPGP public keys in this file")
    private @Nullable String backupKey;

    @Option(
            names = "--import-every",
            paramLabel = "TIME",
            description = "download and import Microsoft's releases at this interval, such as 6h")
    private @Nullable String importEvery;

    /// Validates the options and saves them. Files that were saved earlier are not checked, so that a server still
    /// starts while one of them is missing.
    ServerSettings save(Home home, ServerSettings before) {
        Map<ServerSetting, String> given = new EnumMap<>(ServerSetting.class);
        for (ServerSetting setting : ServerSetting.values()) {
            Optional.ofNullable(value(setting)).ifPresent(value -> given.put(setting, value));
        }
        ServerSettings settings = before.with(given);
        if (!Collections.disjoint(given.keySet(), EnumSet.range(ServerSetting.URL, ServerSetting.TLS_CA))) {
            ServerCertificate.validate(settings, Instant.now());
        }
        if (given.containsKey(ServerSetting.BACKUP_EVERY) || given.containsKey(ServerSetting.BACKUP_FOLDER)) {
            BackupSchedule.of(home, settings, () -> true).ifPresent(schedule -> {
                new HomeBackups(home).requireEmbeddedDatabase();
                schedule.prepare();
            });
        }
        if (given.containsKey(ServerSetting.BACKUP_KEY)) {
            settings.path(ServerSetting.BACKUP_KEY)
                    .map(file -> Recipients.read(file, Instant.now()))
                    .ifPresent(keys -> Messages.print("backups are encrypted to " + keys));
        }
        if (new ServerCertificate(home).changesAuthority(before, settings)) {
            Messages.print(
                    "this name has its own certificate authority: give browsers the new ca.crt, and install the agents again (see docs/tls.md)");
        }
        if (renew) {
            if (settings.url().isEmpty()
                    || settings.path(ServerSetting.TLS_CERT).isPresent()) {
                throw Failure.badInput(
                        "--renew-certificate requires --url without --tls-cert; to renew your own certificate, replace its file");
            }
            new ServerCertificate(home).discard();
        }
        if (!settings.equals(before)) {
            settings.save(home);
        }
        return settings;
    }

    private @Nullable String value(ServerSetting setting) {
        return switch (setting) {
            case URL -> url;
            case TLS_CERT -> tlsCert;
            case TLS_KEY -> tlsKey;
            case TLS_PASSWORD_FILE -> tlsPasswordFile;
            case TLS_CA -> tlsCa;
            case BACKUP_EVERY -> backupEvery;
            case BACKUP_FOLDER -> backupFolder;
            case BACKUP_KEEP -> backupKeep;
            case BACKUP_KEY -> backupKey;
            case IMPORT_EVERY -> importEvery;
        };
    }
}
