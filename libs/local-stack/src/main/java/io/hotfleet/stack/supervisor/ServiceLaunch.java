package io.hotfleet.stack.supervisor;

import io.hotfleet.proxy.EnvironmentProxy;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.Setting;
import io.hotfleet.stack.access.SignInLink;
import io.hotfleet.stack.access.StackKey;
import io.hotfleet.stack.backup.Restore;
import io.hotfleet.stack.imports.ImportFolder;
import io.hotfleet.stack.postgres.ServiceDatabases.Account;
import io.hotfleet.stack.process.Child.Launch;
import io.hotfleet.stack.process.PortPlan;
import io.hotfleet.stack.process.ServiceJvm;
import io.hotfleet.stack.process.ServiceProgram;
import io.hotfleet.stack.process.WaitLimits;
import io.hotfleet.stack.server.ServerEnvironment;
import io.hotfleet.stack.server.ServiceSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// The command line and the environment of a service. Passwords go by environment: a command line can be read by every
/// user of the machine.
record ServiceLaunch(Home home, PortPlan ports, Path records, ServerEnvironment server) {
    private static final List<String> INHERITED = List.of("PATH", "HOME", "TMPDIR", "JAVA_TOOL_OPTIONS");
    private static final String FOR_AZURE = "(HOTFLEET_)?AZURE_.*|IDENTITY_(ENDPOINT|HEADER)|REQUESTS_CA_BUNDLE";
    private static final boolean LEARNING = Setting.isLearning();

    /// When a service that was asked to end is killed; one that learns writes down what.
    static final WaitLimits END =
            LEARNING ? WaitLimits.current() : new WaitLimits(Duration.ofSeconds(10), Duration.ofMinutes(1));

    /// @param account null for one that keeps no data
    /// @param isQuick whether a JVM gets only the quick compiler
    /// @param tell takes what a person should know of the choice between executable and JVM
    Launch of(Service service, Account account, boolean isQuick, Consumer<String> tell) {
        return new Launch(
                service.module(),
                records.resolve("1-" + service.module()),
                command(service, isQuick, tell),
                environment(service, account),
                "TERM",
                home.log(service.module()));
    }

    private List<String> command(Service service, boolean isQuick, Consumer<String> tell) {
        if (LEARNING) {
            return new ServiceJvm(service.module(), service.jar(home.checkout())).learning(home);
        }
        ServiceProgram program = ServiceProgram.of(service.module(), service.jar(home.checkout()));
        if (!program.note().isEmpty()) {
            tell.accept(program.note());
        }
        List<String> command = new ArrayList<>(program.command());
        command.addAll(1, SystemTrustStore.options(home));
        if (isQuick && !program.isNative()) {
            command.add(1, ServiceJvm.QUICK_COMPILER);
        }
        return command;
    }

    private Map<String, String> environment(Service service, Account account) {
        Map<String, String> environment = inherited(service, System.getenv());
        environment.putAll(settings(service, account));
        return environment;
    }

    /// The variables of this process that a service gets.
    static Map<String, String> inherited(Service service, Map<String, String> own) {
        boolean callsAzure =
                service == Service.PATCH || service == Service.LICENSING && own.containsKey("HOTFLEET_AZURE_SOURCES");
        Map<String, String> environment = new HashMap<>(own);
        environment
                .keySet()
                .removeIf(name -> !INHERITED.contains(name)
                        && !EnvironmentProxy.VARIABLES.contains(name)
                        && !(service == Service.PATCH && name.startsWith("QUARKUS_MAILER_"))
                        && !(callsAzure && name.matches(FOR_AZURE)));
        return environment;
    }

    /// What makes a service a member of this stack, wherever it runs.
    ///
    /// @param account null for one that keeps no data
    Map<String, String> settings(Service service, Account account) {
        Map<String, String> environment = new HashMap<>(server.variables());
        environment.replace(
                ServerEnvironment.FILE_VARIABLE, new ServiceSettings(home.activeSettings()).locations(service));
        environment.put("LC_ALL", "C.UTF-8");
        environment.put("TZ", "UTC");
        environment.put("HOTFLEET_HTTP_HOST", "127.0.0.1");
        // by default a folder that all users of the machine share, and that belongs to the first of them
        environment.put("QUARKUS_HTTP_BODY_UPLOADS_DIRECTORY", home.uploads().toString());
        environment.put("QUARKUS_HTTP_PORT", String.valueOf(ports.services().get(service)));
        environment.put("HOTFLEET_LICENSING_URL", ports.url(Service.LICENSING));
        environment.put("HOTFLEET_PATCH_URL", ports.url(Service.PATCH));
        environment.putAll(service.keepsData() ? keeper(service, account) : console());
        return environment;
    }

    private Map<String, String> keeper(Service service, Account account) {
        Map<String, String> environment = new HashMap<>();
        environment.put("HOTFLEET_DB_HOST", account.address().host());
        environment.put("HOTFLEET_DB_PORT", String.valueOf(account.address().port()));
        environment.put("HOTFLEET_DB_NAME", account.database());
        environment.put("HOTFLEET_DB_USER", account.address().user());
        environment.put("HOTFLEET_DB_PASSWORD", account.address().password());
        environment.putAll(account.address().encryption().environment());
        environment.putAll(new StackKey(home).settings(service));
        if (service == Service.LICENSING) {
            environment.put("HOTFLEET_LICENSING_ONBOARDING_LICENSING_URL", ports.url(Service.LICENSING));
            environment.put("HOTFLEET_LICENSING_ONBOARDING_PATCH_URL", ports.url(Service.PATCH));
        }
        if (service == Service.PATCH && ports.services().containsKey(Service.CONSOLE)) {
            environment.put("HOTFLEET_MESSAGES_CONSOLE_URL", ports.url(Service.CONSOLE));
        }
        new Restore(home).id().ifPresent(id -> environment.put("HOTFLEET_RESTORE_ID", id));
        if (ImportFolder.SERVICES.contains(service)) {
            environment.put(
                    "HOTFLEET_VENDOR_DATA_COPY_FILE",
                    new ImportFolder(home).copyFile(service).toString());
        }
        return environment;
    }

    /// It has no key: it calls the others as the person who looks.
    private Map<String, String> console() {
        return Map.of(
                "HOTFLEET_SIMULATOR_URL",
                ports.url(Service.SIMULATOR),
                "HOTFLEET_CONSOLE_SIGN_IN_FOLDER",
                new SignInLink(home).folder().toString());
    }
}
