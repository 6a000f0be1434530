package io.hotfleet.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.hotfleet.cli.connection.CaCertOption;
import io.hotfleet.cli.connection.ConnectionOptions;
import io.hotfleet.cli.connection.SharedAddress;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.client.Http;
import io.hotfleet.stack.client.InputFile;
import io.hotfleet.stack.client.ServiceClient;
import io.hotfleet.stack.client.Simulator;
import io.hotfleet.stack.terminal.Messages;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Where the work is done: in this process, or by a node-simulator that is deployed somewhere.
final class ServerOption {
    // a pod is there again well before that
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Option(
            names = "--server",
            paramLabel = "URL",
            description = "run on this deployment or node-simulator, with the token in HOTFLEET_TOKEN"
                    + " (default: run locally)")
    private String server;

    @Mixin
    private CaCertOption caCert = new CaCertOption();

    /// A connection to node-simulator.
    ///
    /// @param ifInterrupted takes what is to be done should the work be interrupted from then on
    record Session(Simulator simulator, Consumer<Runnable> ifInterrupted) {}

    /// Whether the work is done in this process.
    boolean isLocal() {
        return server == null;
    }

    ConnectionOptions connection(boolean local) {
        return ConnectionOptions.of(server, caCert, local);
    }

    /// The merged inventory of the files, as JSON.
    JsonNode inventory(List<InputFile> files, boolean strict) {
        return isLocal()
                ? new JsonMapper().valueToTree(LocalFiles.assessments().inventory(LocalFiles.sources(files), strict))
                : simulator().inventory(files, strict);
    }

    /// Refuses an address that is none, before anything else is done.
    void check() {
        caCert.apply(server != null);
        if (server != null) {
            Http.requireServer(server);
        }
    }

    /// Does the work with the node-simulator of `--server`.
    void use(Consumer<Session> work) {
        AtomicReference<Runnable> parting = new AtomicReference<>(() -> {});
        Thread whenEnded = new Thread(() -> {
            Messages.mute();
            parting.get().run();
        });
        Runtime.getRuntime().addShutdownHook(whenEnded);
        work.accept(new Session(simulator(), parting::set));
        parting.set(() -> {});
    }

    private Simulator simulator() {
        return new Simulator(ServiceClient.deployed(
                Service.SIMULATOR.module(), SharedAddress.resolve(server, Service.SIMULATOR), PATIENCE));
    }
}
