package io.hotfleet.stack.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.process.PrivateFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The saved options of `hotfleet up`, which every later start uses.
public record ServerSettings(Map<ServerSetting, String> values) {
    public static final ServerSettings NONE = new ServerSettings(Map.of());

    private static final String OFF = "off";
    private static final JsonMapper JSON = JsonMapper.builder().build();

    public static ServerSettings read(Home home) {
        if (!Files.exists(file(home))) {
            return NONE;
        }
        try {
            JsonNode saved = JSON.readTree(file(home).toFile());
            if (!saved.isObject()) {
                throw new IOException("it is not a JSON object");
            }
            return NONE.with(Stream.of(ServerSetting.values())
                    .filter(setting -> saved.has(setting.key()))
                    .collect(Collectors.toMap(setting -> setting, setting -> saved.path(setting.key())
                            .asText())));
        } catch (IOException | Failure e) {
            throw Failure.of("cannot read %s (correct or delete it)".formatted(file(home)), e);
        }
    }

    public void save(Home home) {
        ObjectNode saved = JSON.createObjectNode();
        values.forEach((setting, value) -> saved.put(setting.key(), value));
        try {
            PrivateFile.write(file(home.prepare()), saved.toPrettyString() + "\n");
        } catch (IOException e) {
            throw Failure.of("cannot write " + file(home), e);
        }
    }

    /// `off` removes a setting and those that depend on it. For the interval of backups, which has a default, `off` is
    /// saved instead. Another certificate file also replaces its companions.
    ///
    /// @throws Failure if a value is invalid, or would have no effect
    public ServerSettings with(Map<ServerSetting, String> options) {
        Map<ServerSetting, String> next = new EnumMap<>(ServerSetting.class);
        for (ServerSetting setting : ServerSetting.values()) {
            String given = options.get(setting);
            Optional<ServerSetting> missing = setting.parent().filter(parent -> !next.containsKey(parent));
            if (given == null) {
                boolean ofEarlierCertificate = setting.parent()
                        .filter(parent -> parent == ServerSetting.TLS_CERT
                                && !Objects.equals(next.get(parent), values.get(parent)))
                        .isPresent();
                if (missing.isEmpty() && !ofEarlierCertificate) {
                    get(setting).ifPresent(value -> next.put(setting, value));
                }
            } else if (given.equals(OFF) && setting == ServerSetting.BACKUP_EVERY) {
                next.put(setting, OFF);
            } else if (!given.equals(OFF)) {
                if (missing.isPresent()) {
                    throw Failure.badInput("--%s requires --%s"
                            .formatted(setting.key(), missing.get().key()));
                }
                next.put(setting, setting.normalise(given));
            }
        }
        return new ServerSettings(next);
    }

    public Optional<URI> url() {
        return get(ServerSetting.URL).map(URI::create);
    }

    public Optional<Path> path(ServerSetting setting) {
        return get(setting).map(Path::of);
    }

    public Optional<Duration> interval(ServerSetting setting) {
        return get(setting).filter(value -> !value.equals(OFF)).map(ServerSetting::interval);
    }

    public Optional<String> get(ServerSetting setting) {
        return Optional.ofNullable(values.get(setting));
    }

    /// As the options that set them.
    @Override
    public String toString() {
        return values.entrySet().stream()
                .map(entry -> "--" + entry.getKey().key() + " " + entry.getValue())
                .collect(Collectors.joining(" "));
    }

    private static Path file(Home home) {
        return home.folder().resolve("server.json");
    }
}
