package io.hotfleet.stack.server;

import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// What the services and the console need to know of the server's settings. They are restarted when it changes.
public record ServerEnvironment(Map<String, String> variables) {
    public static final ServerEnvironment NONE = new ServerEnvironment(Map.of());
    public static final String FILE_VARIABLE = "QUARKUS_CONFIG_LOCATIONS";

    public static ServerEnvironment of(Home home, ServerSettings settings) {
        Map<String, String> variables = new HashMap<>();
        variables.put("HOTFLEET_DISK_FOLDER", home.folder().toString());
        settings.url().ifPresent(url -> {
            variables.put("HOTFLEET_PUBLIC_URL", url.toString());
            variables.put(
                    "HOTFLEET_PUBLIC_ISSUER_FILE",
                    new ServerCertificate(home).issuer().toString());
            variables.put("HOTFLEET_LICENSING_ONBOARDING_PUBLIC_URL", url + Service.LICENSING.prefix());
            // The gateway replaces these headers, and only this machine reaches the services without it.
            variables.put("QUARKUS_HTTP_PROXY_PROXY_ADDRESS_FORWARDING", "true");
            variables.put("QUARKUS_HTTP_PROXY_ALLOW_X_FORWARDED", "true");
        });
        settings.interval(ServerSetting.IMPORT_EVERY)
                .ifPresent(interval -> variables.put("HOTFLEET_RELEASES_IMPORT_EVERY", interval.toString()));
        variables.put("HOTFLEET_MONITORING_PROBLEMS_FILE", home.problems().toString());
        variables.put(FILE_VARIABLE, location(home.activeSettings()));
        return new ServerEnvironment(variables);
    }

    /// A file as the value of [#FILE_VARIABLE], which is a list.
    public static String location(Path file) {
        return file.toUri().toString().replace(",", "%2C");
    }
}
