package io.hotfleet.stack.supervisor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.process.PrivateFile;
import io.hotfleet.stack.process.ProcessMark;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;

/// How to reach the supervisor; the file is readable by its owner alone.
///
/// @param secret without which the supervisor answers nobody
record SupervisorState(ProcessMark supervisor, int port, String secret) {
    /// Created on first use: most commands only find that there is no state file.
    private static final class Mapper {
        static final JsonMapper JSON = JsonMapper.builder().build();
    }

    /// The state of a supervisor that lives.
    static Optional<SupervisorState> read(Home home) {
        try {
            if (!Files.exists(home.state())) {
                return Optional.empty();
            }
            JsonNode file = Mapper.JSON.readTree(home.state().toFile());
            return Optional.ofNullable(Mapper.JSON.treeToValue(file.get("supervisor"), ProcessMark.class))
                    .filter(ProcessMark::alive)
                    .map(mark -> new SupervisorState(
                            mark, file.path("port").asInt(), file.path("secret").asText()));
        } catch (IOException e) {
            // half a file cannot be; one of another version can
            return Optional.empty();
        }
    }

    void write(Home home) throws IOException {
        PrivateFile.write(
                home.state(),
                Mapper.JSON.writeValueAsString(Map.of("supervisor", supervisor, "port", port, "secret", secret)));
    }
}
