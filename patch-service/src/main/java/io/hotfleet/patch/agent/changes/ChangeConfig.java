package io.hotfleet.patch.agent.changes;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/// How many wait for commands, and how this instance hears of them.
@ConfigMapping(prefix = "hotfleet.changes")
interface ChangeConfig {
    /// Calls that wait for commands, some 8 KiB each; one more is answered at once.
    @WithDefault("10000")
    int waitingMax();

    /// Commands of a fleet that are remembered, so that whoever has seen an earlier one is answered without the
    /// database.
    @WithDefault("10000")
    int recentMax();

    /// Listening wants a session of its own on the primary: a pooler in between must pool sessions.
    @WithDefault("${hotfleet.leader.database-url:${quarkus.datasource.reactive.url}}")
    String databaseUrl();

    @WithDefault("${quarkus.datasource.username}")
    String databaseUser();

    @WithDefault("${quarkus.datasource.password}")
    String databasePassword();
}
