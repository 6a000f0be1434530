package io.hotfleet.rest;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Serves the files of Swagger UI from memory. Quarkus would unpack them into a folder that all users of the machine
/// may write to, which is switched off: people paste their tokens into this page.
@Singleton
class SwaggerFiles {
    private static final String ROOT = "/q/swagger-ui/";
    private static final int AFTER_THE_FILTERS = -1;
    private static final Pattern NAME = Pattern.compile("[a-z0-9-]+\\.(html|css|js|png|ico)");
    private static final Map<String, String> TYPES = Map.of(
            "html",
            "text/html;charset=UTF-8",
            "css",
            "text/css;charset=UTF-8",
            "js",
            "text/javascript;charset=UTF-8",
            "png",
            "image/png",
            "ico",
            "image/x-icon");

    /// No more than there are files.
    private final Map<String, Buffer> files = new ConcurrentHashMap<>();

    void register(@Observes Router router) {
        router.get(ROOT + "*").order(AFTER_THE_FILTERS).handler(this::serve);
    }

    private void serve(RoutingContext call) {
        String path = call.normalizedPath();
        Matcher name = NAME.matcher(path.equals(ROOT) ? "index.html" : path.replace(ROOT, ""));
        Buffer file = name.matches() ? files.computeIfAbsent(name.group(), SwaggerFiles::read) : null;
        if (file == null) {
            call.next();
        } else {
            call.response()
                    .putHeader(HttpHeaders.CONTENT_TYPE, TYPES.get(name.group(1)))
                    .end(file);
        }
    }

    /// @return null where there is none
    private static Buffer read(String name) {
        try (InputStream file = SwaggerFiles.class.getResourceAsStream(
                "/META-INF/io.smallrye_smallrye-open-api-ui__jar/META-INF/resources/openapi-ui/" + name)) {
            return file == null ? null : Buffer.buffer(file.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
