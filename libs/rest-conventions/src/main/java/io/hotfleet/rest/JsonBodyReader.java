package io.hotfleet.rest;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import jakarta.validation.Validator;
import jakarta.ws.rs.ConstrainedTo;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.RuntimeType;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.Provider;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jboss.resteasy.reactive.server.spi.ResteasyReactiveResourceInfo;
import org.jboss.resteasy.reactive.server.spi.ServerMessageBodyReader;
import org.jboss.resteasy.reactive.server.spi.ServerRequestContext;

/// Reads bodies into records, or lists of them, as [StrictJson] does.
///
/// One that is marked as [JsonBody] is read again without the value that could not be, until it can: one fault after
/// the other, so that all are told.
///
/// Answers of other services are not for it: they may tell more than their caller knows.
@Provider
@ConstrainedTo(RuntimeType.SERVER)
@Consumes({MediaType.APPLICATION_JSON, Batch.NDJSON})
public class JsonBodyReader implements ServerMessageBodyReader<Object> {
    private final Validator validator;

    JsonBodyReader(Validator validator) {
        this.validator = validator;
    }

    @Override
    public boolean isReadable(Class<?> type, Type generic, ResteasyReactiveResourceInfo method, MediaType media) {
        return record(generic).isRecord() || record(generic) == JsonNode.class;
    }

    @Override
    public boolean isReadable(Class<?> type, Type generic, Annotation[] annotations, MediaType media) {
        return record(generic).isRecord() || record(generic) == JsonNode.class;
    }

    @Override
    public Object readFrom(Class<Object> type, Type generic, MediaType media, ServerRequestContext context)
            throws IOException {
        return read(generic, media, context.getInputStream());
    }

    @Override
    public Object readFrom(
            Class<Object> type,
            Type generic,
            Annotation[] annotations,
            MediaType media,
            MultivaluedMap<String, String> headers,
            InputStream body)
            throws IOException {
        return read(generic, media, body);
    }

    private static boolean marked(Type generic) {
        return record(generic).isAnnotationPresent(JsonBody.class);
    }

    private static Class<?> record(Type generic) {
        Type type = generic instanceof ParameterizedType list ? list.getActualTypeArguments()[0] : generic;
        return type instanceof Class<?> record ? record : Object.class;
    }

    private Object read(Type generic, MediaType media, InputStream body) throws IOException {
        Class<?> type = record(generic);
        boolean isBatch = generic instanceof ParameterizedType;
        boolean isLines = Batch.NDJSON.equals(media.getType() + "/" + media.getSubtype());
        if (type.isAnnotationPresent(OptionalBody.class)) {
            PushbackInputStream peeked = new PushbackInputStream(body);
            int first = peeked.read();
            if (first < 0) {
                return null;
            }
            peeked.unread(first);
            body = peeked;
        }
        int itemsMax =
                marked(generic) && !isBatch ? type.getAnnotation(JsonBody.class).itemsMax() : Batch.ITEMS_MAX;
        try (JsonParser parser = StrictJson.parser(body, itemsMax)) {
            if (marked(generic)) {
                Faults faults = new Faults();
                Object read = isBatch ? batch(type, new Items(parser, isLines), faults) : single(type, parser, faults);
                faults.throwIfAny();
                return read;
            }
            return isBatch
                    ? StrictJson.items(StrictJson.MAPPER.readerFor(type), new Items(parser, isLines))
                    : valid(StrictJson.single(parser, type));
        } catch (JsonProcessingException e) {
            throw JsonFaults.of(e);
        } catch (CharConversionException e) {
            throw JsonFaults.of(e);
        }
    }

    /// A method that forgets `@Valid` gets no invalid body for it.
    private Object valid(Object body) {
        Faults faults = new Faults();
        check(body, faults);
        faults.throwIfAny();
        return body;
    }

    private Object single(Class<?> type, JsonParser parser, Faults faults) throws IOException {
        JsonNode value = StrictJson.single(parser, JsonNode.class);
        return one(StrictJson.MAPPER.readerFor(type), value, faults).orElse(null);
    }

    /// Each item is bound before the next one is read.
    private List<Object> batch(Class<?> type, Items items, Faults faults) throws IOException {
        ObjectReader reader = StrictJson.MAPPER.readerFor(type);
        String key = type.getAnnotation(JsonBody.class).key();
        Set<JsonNode> keys = new HashSet<>();
        List<Object> read = new ArrayList<>();
        for (int index = 0; faults.size() < ProblemException.FAULTS_SHOWN_MAX && items.next(); index++) {
            Faults here = faults.under("/" + index);
            JsonNode item = StrictJson.MAPPER.readTree(items.parser());
            JsonNode told = item.get(key);
            if (told != null && !keys.add(told)) {
                here.add("/" + key, "'" + told.asText() + "' occurs more than once in this batch.");
            }
            one(reader, item, here).ifPresent(read::add);
        }
        return read;
    }

    private Optional<Object> one(ObjectReader reader, JsonNode node, Faults faults) {
        if (!node.isObject()) {
            faults.add("", "must be a JSON object.");
            return Optional.empty();
        }
        Optional<Object> bound = bound(reader, node, faults);
        bound.ifPresent(value -> check(value, faults));
        return bound;
    }

    /// Each round but the last takes one value away, so it comes to an end.
    private static Optional<Object> bound(ObjectReader reader, JsonNode node, Faults faults) {
        while (faults.size() < ProblemException.FAULTS_SHOWN_MAX) {
            try {
                return Optional.of(reader.readValue(node));
            } catch (JsonMappingException e) {
                faults.add(JsonFaults.pointer(e), JsonFaults.describe(e));
                if (!removed(node, e.getPath())) {
                    return Optional.empty();
                }
            } catch (IOException impossible) {
                throw new IllegalStateException(impossible);
            }
        }
        return Optional.empty();
    }

    private static boolean removed(JsonNode root, List<JsonMappingException.Reference> path) {
        if (path.isEmpty()) {
            return false;
        }
        JsonNode parent = root;
        for (JsonMappingException.Reference step : path.subList(0, path.size() - 1)) {
            parent = step.getFieldName() == null ? parent.path(step.getIndex()) : parent.path(step.getFieldName());
        }
        JsonMappingException.Reference last = path.getLast();
        return switch (parent) {
            case ObjectNode object -> object.remove(last.getFieldName()) != null;
            case ArrayNode array -> !array.path(last.getIndex()).isNull() && array.setNull(last.getIndex()) != null;
            default -> false;
        };
    }

    private void check(Object value, Faults faults) {
        validator.validate(value).stream()
                .sorted(Comparator.comparing(Violations::pointer))
                .forEach(violation -> faults.addUnlessKnown(Violations.pointer(violation), violation.getMessage()));
        if (value instanceof BodyRules rules) {
            rules.check(faults);
        }
    }
}
