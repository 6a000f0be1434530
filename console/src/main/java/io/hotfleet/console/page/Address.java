package io.hotfleet.console.page;

import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.time.Durations;
import io.hotfleet.rest.ProblemException;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Named;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriBuilder;
import jakarta.ws.rs.core.UriInfo;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Addresses of pages: this one with another parameter, and the one that follows a form.
@Named("address")
@RequestScoped
public class Address {
    private final UriInfo request;

    Address(UriInfo request) {
        this.request = request;
    }

    /// After a form the browser is sent to a page that may be reloaded.
    public static Response seeOther(String path, Object... values) {
        return Response.seeOther(UriBuilder.fromPath(path).build(values)).build();
    }

    /// The same, to a page that confirms that the change was saved.
    public static Response seeSaved(String path, Object... values) {
        return Response.seeOther(
                        UriBuilder.fromPath(path).queryParam("saved", true).build(values))
                .build();
    }

    /// A form sends its empty fields, too.
    public static String orNull(String text) {
        return text == null || text.isBlank() ? null : text.strip();
    }

    /// A field without which no service can be asked.
    public static String required(String pointer, String text) {
        if (orNull(text) == null) {
            throw new Mistake(pointer, Mistake.Kind.MISSING, "");
        }
        return text.strip();
    }

    /// An optional text that becomes part of an address, where a service could not say which field is wrong.
    public static String line(String pointer, String text) {
        String line = orNull(text);
        if (line != null && line.chars().anyMatch(Character::isISOControl)) {
            throw new Mistake(pointer, Mistake.Kind.NOT_ONE_LINE, line);
        }
        return line;
    }

    public static int minutes(String pointer, String text) {
        if (!text.matches("[0-9]{1,6}[mhd]")) {
            throw new Mistake(pointer, Mistake.Kind.NOT_DURATION, text);
        }
        return (int) (Durations.seconds(text) / 60);
    }

    public static Window window(String pointer, String text) {
        try {
            return Window.parse(required(pointer, text));
        } catch (IllegalArgumentException e) {
            throw ProblemException.invalid(pointer, String.valueOf(e.getMessage()));
        }
    }

    /// The query of this page with one parameter replaced; a list begins anew unless that is its cursor.
    public String with(String name, Object value) {
        return with(name, value, name, value);
    }

    public String with(String name, Object value, String otherName, Object otherValue) {
        Map<String, List<String>> query = new TreeMap<>(request.getQueryParameters());
        query.remove("after");
        query.put(name, List.of(String.valueOf(value)));
        query.put(otherName, List.of(String.valueOf(otherValue)));
        return query.entrySet().stream()
                .flatMap(field -> field.getValue().stream()
                        .filter(text -> !text.isEmpty())
                        .map(text -> encoded(field.getKey()) + "=" + encoded(text)))
                .collect(Collectors.joining("&", "?", ""));
    }

    /// The action of a form that is sent to its own page. The page's query would be refused there.
    public String path() {
        return request.getRequestUri().getRawPath();
    }

    /// The action of a form whose route reads the query too.
    public String pathAndQuery() {
        String query = request.getRequestUri().getRawQuery();
        return query == null ? path() : path() + "?" + query;
    }

    /// With a slash at its end.
    public String root() {
        return request.getBaseUri().toString();
    }

    public boolean isRoot() {
        return request.getPath().equals("/");
    }

    public boolean isUnder(String path) {
        return request.getPath().startsWith(path);
    }

    public static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /// The names in a field, separated by commas, semicolons or spaces.
    public static List<String> names(String text) {
        return Stream.of(Objects.toString(text, "").split("[,;\\s]+"))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    public boolean has(String name) {
        return request.getQueryParameters().containsKey(name);
    }
}
