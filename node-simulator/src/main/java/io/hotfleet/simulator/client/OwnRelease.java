package io.hotfleet.simulator.client;

import io.hotfleet.rest.filter.ReleaseCheck;
import jakarta.ws.rs.client.ClientRequestContext;
import jakarta.ws.rs.client.ClientRequestFilter;
import jakarta.ws.rs.ext.Provider;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.NullMarked;

/// Names this release in every call. A service of another release answers 503, and the simulation waits.
@NullMarked
@Provider
public final class OwnRelease implements ClientRequestFilter {
    private final String release = ConfigProvider.getConfig().getValue("quarkus.application.version", String.class);

    @Override
    public void filter(ClientRequestContext request) {
        request.getHeaders().putSingle(ReleaseCheck.HEADER, release);
    }
}
