package io.hotfleet.stack.access;

import io.hotfleet.access.Caller;
import io.hotfleet.access.Role;
import io.hotfleet.access.SigningKey;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.process.PrivateFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/// The key that signs the tokens of this machine's stack. Its supervisor makes it at the first start, in a file that
/// its owner alone can read; who can read that may do everything.
public record StackKey(Home home) implements KeyStore {
    private static final Duration ONE_COMMAND = Duration.ofHours(12);

    /// What a service is told: whose tokens it believes, and with what it signs its calls to others.
    public Map<String, String> settings(Service service) {
        Map<String, String> settings = new HashMap<>();
        settings.put("HOTFLEET_ACCESS_KEYS", path(KeyFile.PUBLIC).toString());
        if (service == Service.SIMULATOR || service == Service.PATCH) {
            // licensing-service calls no other service
            settings.put("HOTFLEET_CALL_SIGNING_KEY", path(KeyFile.SIGNING).toString());
        }
        return settings;
    }

    /// Makes what is missing.
    public void prepare() {
        change(files -> {
            if (!files.containsKey(KeyFile.SIGNING)) {
                files.put(KeyFile.SIGNING, SigningKey.generate().secret());
                // what another key has signed holds no longer
                files.remove(KeyFile.TOKENS);
                files.remove(KeyFile.PUBLIC);
            }
            return IssuedTokens.published(files);
        });
    }

    /// For a command that works on this stack as its administrator.
    public String token() {
        return token(new Caller("hotfleet", Set.of(Role.ADMIN), Set.of(Caller.ALL_FLEETS)), ONE_COMMAND);
    }

    /// For what this command line does itself; [IssuedTokens] has those for others.
    ///
    /// @throws Failure if no stack has run here yet
    public String token(Caller caller, Duration validity) {
        return IssuedTokens.key(read()).token(caller, validity);
    }

    @Override
    public Map<KeyFile, String> read() {
        Map<KeyFile, String> files = new EnumMap<>(KeyFile.class);
        for (KeyFile each : KeyFile.values()) {
            try {
                if (Files.exists(path(each))) {
                    files.put(each, Files.readString(path(each)));
                }
            } catch (IOException e) {
                throw Failure.of("cannot read " + path(each), e);
            }
        }
        return files;
    }

    @Override
    public void change(UnaryOperator<Map<KeyFile, String>> change) {
        Path lock = home.folder().resolve("tokens.lock");
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            // closing the channel releases the lock
            channel.lock();
            PrivateFile.giveToOwnerOfFolder(lock);
            Map<KeyFile, String> before = read();
            Map<KeyFile, String> after = new EnumMap<>(change.apply(new EnumMap<>(before)));
            for (Map.Entry<KeyFile, String> each : after.entrySet()) {
                if (!each.getValue().equals(before.get(each.getKey()))) {
                    PrivateFile.write(path(each.getKey()), each.getValue());
                }
            }
        } catch (IOException e) {
            throw Failure.of("cannot write to " + home.folder(), e);
        }
    }

    @Override
    public void log(String event) {
        new AccessLog(home).append(event);
    }

    private Path path(KeyFile file) {
        return home.folder().resolve(file.file());
    }
}
