package io.hotfleet.stack.backup;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.server.ServerSetting;
import io.hotfleet.stack.server.ServerSettings;
import io.hotfleet.stack.server.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Names the settings of a home that a restore sets back to those of the backup.
@NullMarked
record RevertedSettings(Home home, Path unpacked) {
    private static final String PROPERTIES = "settings.properties";

    /// The caller has not yet replaced the home's files.
    List<String> warnings() throws IOException {
        List<String> warnings = new ArrayList<>(options());
        Path now = home.folder().resolve(PROPERTIES);
        Path then = unpacked.resolve(PROPERTIES);
        if (Files.exists(now) && (!Files.exists(then) || Files.mismatch(now, then) >= 0)) {
            warnings.add("warning: %s is now as it was at the time of the backup; repeat your later changes%s"
                    .formatted(PROPERTIES, changedNames(now, then)));
        }
        return warnings;
    }

    private List<String> options() {
        ServerSettings now = ServerSettings.read(home);
        if (now.equals(ServerSettings.NONE)) {
            return List.of();
        }
        ServerSettings then = ServerSettings.read(new Home(unpacked, home.checkout()));
        List<String> warnings = new ArrayList<>();
        for (ServerSetting setting : ServerSetting.values()) {
            Optional<String> before = now.get(setting);
            Optional<String> after = then.get(setting);
            boolean isKept = setting == ServerSetting.BACKUP_KEY && before.isPresent();
            if (!isKept && !before.equals(after)) {
                warnings.add("warning: the option --%s of hotfleet up is now %s, as in the backup; it was %s"
                        .formatted(setting.key(), after.orElse("not set"), before.orElse("not set")));
            }
        }
        return warnings;
    }

    /// Without the values, which can be passwords.
    private static String changedNames(Path now, Path then) {
        try {
            Map<String, String> before = SettingsFile.read(now).values();
            Map<String, String> after = SettingsFile.read(then).values();
            String names = Stream.concat(before.keySet().stream(), after.keySet().stream())
                    .distinct()
                    .filter(name -> !Objects.equals(before.get(name), after.get(name)))
                    .sorted()
                    .collect(Collectors.joining(", "));
            return names.isEmpty() ? "" : " of " + names;
        } catch (Failure unreadable) {
            // A broken setting must not prevent the restore that repairs it.
            return "";
        }
    }
}
