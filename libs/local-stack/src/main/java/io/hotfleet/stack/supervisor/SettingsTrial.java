package io.hotfleet.stack.supervisor;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.postgres.DatabaseAddress;
import io.hotfleet.stack.postgres.ServiceDatabases;
import io.hotfleet.stack.postgres.ServiceDatabases.Account;
import io.hotfleet.stack.process.Child;
import io.hotfleet.stack.process.PortPlan;
import io.hotfleet.stack.server.ServerEnvironment;
import io.hotfleet.stack.server.ServiceSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Checks settings with the only code that knows every rule: it starts each service with them, beside the running one.
///
/// A service on trial has its own port and an empty database, never leads, and cannot reach the other services. They
/// run one at a time, so the trial needs the memory of one.
///
/// @param meanwhile is called while a service starts, and throws a [Failure] to cancel the trial
@NullMarked
record SettingsTrial(
        Home home, Path records, ServerEnvironment environment, Consumer<String> tell, Runnable meanwhile) {
    private static final String NAME = "settings-check";

    /// @throws Failure if a service does not become ready
    void run(Map<String, String> settings, DatabaseAddress admin, Map<Service, Account> accounts) {
        ServiceSettings file = new ServiceSettings(home.active().resolve(NAME + ".properties"));
        file.write(settings);
        try {
            // patch-service has the most settings.
            for (Service service : List.of(Service.PATCH, Service.CONSOLE, Service.LICENSING, Service.SIMULATOR)) {
                tell.accept("checking the changed settings with " + service.module());
                Account own = accounts.get(service);
                if (own == null) {
                    start(service, null, file);
                } else {
                    // Without the database, bad settings are withdrawn after the restart instead.
                    ServiceDatabases.withTemporary(admin, own, empty -> start(service, empty, file), tell);
                }
            }
        } finally {
            try {
                for (Path part : file.files()) {
                    Files.deleteIfExists(part);
                }
            } catch (IOException e) {
                Problems.log("cannot delete " + file.file() + ": " + e);
            }
        }
    }

    private void start(Service service, @Nullable Account account, ServiceSettings file) {
        PortPlan ports = PortPlan.anyFree();
        Child.Launch usual = new ServiceLaunch(home, ports, records, environment)
                .of(service, account, /* isQuick= */ false, unused -> {});
        Map<String, String> variables = new HashMap<>(usual.environment());
        variables.put(ServerEnvironment.FILE_VARIABLE, file.locations(service));
        // System properties take precedence over the file.
        List<String> command = new ArrayList<>(usual.command());
        command.addAll(
                1,
                List.of(
                        "-Dquarkus.http.port=" + ports.services().get(service),
                        "-Dhotfleet.vendor-data.copy-file=",
                        "-Dhotfleet.leader.by=nobody"));
        Child child = Child.start(new Child.Launch(
                service.module(), records.resolve("1-" + NAME), command, variables, "KILL", home.log(NAME)));
        try {
            Readiness.await(service, ports.url(service), child, tell, meanwhile);
        } finally {
            child.kill();
        }
    }
}
