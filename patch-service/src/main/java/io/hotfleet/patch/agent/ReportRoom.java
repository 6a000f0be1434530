package io.hotfleet.patch.agent;

import io.hotfleet.rest.FleetId;
import io.quarkus.arc.WithCaching;
import jakarta.enterprise.inject.Instance;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.ReaderInterceptor;
import jakarta.ws.rs.ext.ReaderInterceptorContext;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/// Sends reports away unread where they would have no room: when they are announced, and again when they have arrived,
/// as many may have been on their way at once.
@Provider
@ReportRoom.Needed
class ReportRoom implements ContainerRequestFilter, ReaderInterceptor {
    private static final String CHECK = "hotfleet.room";

    private final Instance<ReportWriter> writer;

    /// @param writer asked for late: filters are made before there is a configuration
    ReportRoom(@WithCaching Instance<ReportWriter> writer) {
        this.writer = writer;
    }

    /// On whatever takes reports.
    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    @interface Needed {}

    @Override
    public void filter(ContainerRequestContext request) {
        FleetId fleet = new FleetId(request.getUriInfo().getPathParameters().getFirst("fleet"));
        long bytes = Math.max(0, request.getLength());
        Runnable check = () -> writer.get().requireRoom(fleet, bytes);
        check.run();
        request.setProperty(CHECK, check);
    }

    @Override
    public Object aroundReadFrom(ReaderInterceptorContext body) throws IOException {
        ((Runnable) body.getProperty(CHECK)).run();
        return body.proceed();
    }
}
