package io.hotfleet.rest.limit;

import io.quarkus.runtime.annotations.RegisterResources;
import io.vertx.core.impl.VertxBuilder;
import io.vertx.core.spi.VertxServiceProvider;

/// Gives Vert.x the transport that tells of connections; it is found in `META-INF/services`.
@RegisterResources(globs = "META-INF/services/io.vertx.core.spi.VertxServiceProvider")
public final class TransportProvider implements VertxServiceProvider {
    @Override
    public void init(VertxBuilder builder) {
        builder.findTransport(new WatchedTransport());
    }
}
