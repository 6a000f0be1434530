package io.hotfleet.rest.limit;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// What one instance of a service takes on; `docs/limits.md` tells all limits.
@ConfigMapping(prefix = "hotfleet.limits")
interface LimitsConfig {
    /// Requests a second of one caller, who may send those of one second at once.
    @WithDefault("5000")
    int callerRate();

    /// Requests in flight of one caller: others wait for the database behind no more than these.
    @WithDefault("64")
    int callerRequestsMax();

    /// The same of all who need no token, together.
    @WithDefault("256")
    int anonymousRequestsMax();

    /// Reports and polls a second of one caller, whose token may be that of a whole fleet.
    @WithDefault("100000")
    int nodeRate();

    /// Requests a second of all callers together.
    @WithDefault("20000")
    int totalRate();

    /// Requests in flight of all callers; the reports of one may be half of them.
    @WithDefault("4000")
    int requestsMax();

    /// Bytes of their bodies; one caller may have half of them.
    @WithDefault("33554432")
    long bodyBytesMax();

    /// Regular expressions for paths to which nodes POST their reports.
    Optional<List<String>> reports();

    /// Regular expressions for paths at which a GET waits under a limit of its own, and does not count as in flight.
    Optional<List<String>> longPolls();

    /// Open connections; a further one takes the place of an idle one.
    @WithDefault("25000")
    int connectionsMax();

    /// From the start of a connection until the head of its first request is complete.
    @WithDefault("60s")
    Duration headTime();

    /// From an answer until the head of the next request is complete: longer than clients and load balancers keep a
    /// connection, so that it is they who close it.
    @WithDefault("75s")
    Duration idleTime();
}
