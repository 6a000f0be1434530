package io.hotfleet.stack.supervisor;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.client.ServiceClient;
import io.hotfleet.stack.process.Child;
import io.hotfleet.stack.process.ProgressWait;
import io.hotfleet.stack.process.WaitLimits;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Asks services whether they are ready.
final class Readiness {
    private static final CompletableFuture<String> NOBODY_DIES = new CompletableFuture<>();

    private Readiness() {}

    static boolean isReady(Service service, String url) {
        return new ServiceClient(service.module(), url, NOBODY_DIES).answers("/q/health/ready");
    }

    /// The state of a running service, as `status` shows it.
    static String state(Service service, String url) {
        if (!isReady(service, url)) {
            return StackStatus.NOT_READY;
        }
        return new ServiceClient(service.module(), url, NOBODY_DIES)
                        .status("/q/health/well")
                        .equals(Optional.of(503))
                ? StackStatus.DISK_FULL
                : StackStatus.READY;
    }

    /// Waits until the service is ready.
    ///
    /// @param tell takes a line now and then while it starts
    /// @param needed is called again and again meanwhile, to start what the service needs, should it end
    /// @throws Failure if it ends first, or comes to a standstill
    static void await(Service service, String url, Child child, Consumer<String> tell, Runnable needed) {
        int port = URI.create(url).getPort();
        new ProgressWait(service.module() + " to be ready", child.activity(), WaitLimits.current(), tell).until(() -> {
            needed.run();
            if (!child.alive()) {
                throw Failure.of(child.ending() + " (" + child.lastError() + ")");
            }
            // what answers there may be somebody else's
            return accepts(URI.create(url)) && child.listensOn(port) && isReady(service, url);
        });
    }

    /// Reading the kernel's tables of sockets at every poll would take processor time from the starting services.
    private static boolean accepts(URI url) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(url.getHost(), url.getPort()), 1_000);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
