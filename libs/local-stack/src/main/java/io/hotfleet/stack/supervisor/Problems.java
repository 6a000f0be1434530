package io.hotfleet.stack.supervisor;

import io.hotfleet.stack.Home;
import io.hotfleet.stack.server.PropertiesFile;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.NullMarked;

/// What `status` reports besides the state of the processes. Each new problem is also logged.
@NullMarked
final class Problems {
    /// patch-service knows these names.
    enum Topic {
        RECOVERY,
        CERTIFICATE,
        BACKUP,
        SETTINGS
    }

    private final Map<Topic, String> open = new ConcurrentSkipListMap<>();

    /// @param problem empty if there is none any longer
    void set(Topic topic, Optional<String> problem) {
        if (problem.isEmpty()) {
            open.remove(topic);
        } else if (!problem.get().equals(open.put(topic, problem.get()))) {
            log(problem.get());
        }
    }

    Optional<String> get(Topic topic) {
        return Optional.ofNullable(open.get(topic));
    }

    List<String> list() {
        return List.copyOf(open.values());
    }

    /// Hands them to patch-service.
    void publish(Home home) {
        Map<String, String> named = new HashMap<>();
        open.forEach((topic, text) -> named.put(topic.name(), text));
        new PropertiesFile(home.problems()).write(named);
    }

    static void log(String text) {
        System.out.println(Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + text);
    }
}
