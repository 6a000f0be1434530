package io.hotfleet.stack.supervisor;

import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.postgres.DatabaseAddress;
import io.hotfleet.stack.process.ServiceJvm;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/// The services that run, or will start, with only Java's quick compiler for the sake of a new user's first scenario.
///
/// In a start and one small scenario, the optimising compiler costs more than it saves. Lasting work needs it, and Java
/// cannot switch it on later, so these services are restarted before any other work begins:
///
/// - Only the first start in a home folder is quick. The stack then has no live fleet, and no token has been issued.
/// - Every command that begins other work, or gives somebody the means to, first takes a lease with another [Purpose].
///   That lease waits for the small scenarios that are running, and then has these services restarted.
/// - A service that is started again for any reason, such as a crash, gets both compilers.
@NullMarked
final class QuickStart {
    private final Set<Service> services = ConcurrentHashMap.newKeySet();

    QuickStart(Home home) {
        // The first start saves the passwords of the databases.
        boolean isUnused = !Files.exists(home.secrets())
                && !Files.exists(home.settings())
                && DatabaseAddress.fromEnvironment().isEmpty();
        if (isUnused) {
            Service.keepingData().stream()
                    .filter(service -> !ServiceJvm.own(service.module()).contains(ServiceJvm.QUICK_COMPILER))
                    .forEach(services::add);
        }
    }

    boolean isActive() {
        return !services.isEmpty();
    }

    boolean includes(Service service) {
        return services.contains(service);
    }

    List<String> modules() {
        return services.stream().sorted().map(Service::module).toList();
    }

    void exclude(Service service) {
        services.remove(service);
    }

    void end() {
        services.clear();
    }
}
