package io.hotfleet.stack;

import java.util.Map;
import java.util.Optional;

/// The environment variables of the command. `docs/settings/cli.md` is generated from their comments.
public enum Setting {
    /// The folder for data, logs and state. The default depends on the [installation](../install.md).
    HOTFLEET_HOME(""),
    /// Your own PostgreSQL server, as `postgresql://user:password@host:port/`, instead of the embedded one.
    HOTFLEET_DATABASE_URL(""),
    /// Additional JVM options for the command and each service that it starts, such as `-Xmx1g`. By default, the
    /// command's heap may grow to 75% of the memory; [Scaling](../scale.md) gives the heaps of the services. Native
    /// executables get only `-Xmx`, `-Xms`, `-Xmn` and `-D`.
    HOTFLEET_JAVA_OPTIONS(""),
    /// How the services are started: `jvm`, `native`, or `auto`, which uses a native executable if there is one that
    /// is not older than the jar.
    HOTFLEET_PACKAGE("auto"),
    /// How long a starting or stopping process may be idle before the command gives up. A process is idle if it
    /// writes no log and uses less than 2% of a processor.
    HOTFLEET_IDLE_SECONDS("120"),
    /// The longest wait for a process, even if it is making progress.
    HOTFLEET_WAIT_SECONDS("1800"),
    /// The access token for `--server`, instead of the one that `hotfleet login` saved. The local stack needs none.
    HOTFLEET_TOKEN(""),
    /// `off` suppresses the warning that the catalogue is out of date.
    HOTFLEET_CATALOGUE_WARNING(""),
    /// `0` turns the training of the services' start caches in the background off. Hotfleet sets `1` for the stack that
    /// trains them.
    HOTFLEET_LEARN("");

    private final String fallback;

    Setting(String fallback) {
        this.fallback = fallback;
    }

    /// Whether this process belongs to a stack that trains the start caches.
    public static boolean isLearning() {
        return HOTFLEET_LEARN.value().equals(Optional.of("1"));
    }

    /// What holds where the environment says nothing; empty for nothing.
    public String fallback() {
        return fallback;
    }

    /// What the environment says, else what holds without; nothing where that is nothing.
    public Optional<String> value() {
        return in(System.getenv());
    }

    public Optional<String> in(Map<String, String> environment) {
        return Optional.of(environment.getOrDefault(name(), ""))
                .map(String::strip)
                .map(said -> said.isEmpty() ? fallback : said)
                .filter(said -> !said.isEmpty());
    }
}
