package io.hotfleet.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Tells with a 405, and to OPTIONS, which methods the path has (RFC 9110, 15.5.6), as they are described.
@Singleton
class AllowedMethods {
    private static final int LATE = 10;

    private final DescribedPaths paths;
    private volatile Map<Pattern, List<String>> byPath;

    AllowedMethods(DescribedPaths paths) {
        this.paths = paths;
    }

    /// The framework would answer with the methods of all paths that begin alike.
    void register(@Observes Filters filters) {
        filters.register(this::answerOptions, LATE);
    }

    private void answerOptions(RoutingContext call) {
        if (call.request().method().equals(HttpMethod.OPTIONS)
                && !described(call.normalizedPath()).contains("OPTIONS")) {
            call.response().putHeader("Allow", at(call.normalizedPath())).end();
            call.request().resume();
        } else {
            call.next();
        }
    }

    /// The value of `Allow`.
    String at(String path) {
        Set<String> methods = described(path);
        methods.add("OPTIONS");
        if (methods.contains("GET")) {
            methods.add("HEAD");
        }
        return String.join(", ", methods);
    }

    private Set<String> described(String path) {
        if (byPath == null) {
            byPath = read();
        }
        Set<String> methods = new TreeSet<>();
        byPath.forEach((template, described) -> {
            if (template.matcher(path).matches()) {
                methods.addAll(described);
            }
        });
        return methods;
    }

    private Map<Pattern, List<String>> read() {
        Map<Pattern, List<String>> found = new HashMap<>();
        for (Map.Entry<String, JsonNode> path : paths.read()) {
            found.put(
                    Pattern.compile(path.getKey().replaceAll("\\{[^}]+}", "[^/]+") + "/?"),
                    path.getValue()
                            .propertyStream()
                            .map(method -> method.getKey().toUpperCase(Locale.ROOT))
                            .toList());
        }
        return found;
    }
}
