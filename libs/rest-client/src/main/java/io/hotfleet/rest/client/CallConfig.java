package io.hotfleet.rest.client;

import io.smallrye.config.ConfigMapping;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/// How long a call to another service may take. Each service has its own figures.
@ConfigMapping(prefix = "hotfleet.call")
interface CallConfig {
    /// One attempt, from the first byte sent to the last one received.
    Duration timeout();

    /// The same for what goes over a whole fleet.
    Optional<Duration> wholeFleetTimeout();

    /// No attempt begins later than this after the call.
    Duration patience();

    /// Connections that may break under one call, once it was sent: a service that dies of a call is not asked for
    /// ever.
    int breaksMax();

    Duration firstPause();

    Duration longestPause();

    /// A file with the key (a JWK) that signs who calls; without it nobody is told.
    Optional<Path> signingKey();

    /// A file with a token that somebody else renews, shown in place of one that is signed here.
    Optional<Path> tokenFile();
}
