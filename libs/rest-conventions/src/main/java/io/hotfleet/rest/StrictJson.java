package io.hotfleet.rest;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.LogicalType;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// JSON as callers send it: nothing is taken for something else, nothing is passed over, and nothing can fill the
/// memory.
///
/// No text is a number, no number a text, no fraction a whole number. Unknown and doubled fields are refused, and
/// whatever follows the body.
public final class StrictJson {
    /// A batch of 1,000 clusters of 64 nodes has 1.4 MiB, one of 1,000 machines with all their facts 1 MiB.
    public static final int BYTES_MAX = 4 * 1024 * 1024;

    /// The same batch has 80,000 values and fields; with more, small ones would take many times their bytes.
    static final int VALUES_MAX = 250_000;

    static final int DEPTH_MAX = 32;
    /// A signed list of 1,000 entitlements is one text.
    public static final int TEXT_CHARACTERS_MAX = 2 * 1024 * 1024;

    /// Of a text whose field names no limit of its own.
    public static final int USUAL_CHARACTERS_MAX = 4_096;
    static final int FIELD_CHARACTERS_MAX = 500;
    static final int DIGITS_MAX = 40;

    static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxTokenCount(VALUES_MAX)
                            .maxNestingDepth(DEPTH_MAX)
                            .maxStringLength(TEXT_CHARACTERS_MAX)
                            .maxNameLength(FIELD_CHARACTERS_MAX)
                            .maxNumberLength(DIGITS_MAX)
                            .build())
                    .build())
            .addModule(new JavaTimeModule())
            .addModule(Times.module())
            .addModule(new SimpleModule("texts").addDeserializer(String.class, new TextReader()))
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .withCoercionConfig(
                    LogicalType.Textual, config -> config.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
            .build();

    private StrictJson() {}

    /// The body as one value.
    ///
    /// @param type a record with one component a field
    public static <T> T read(InputStream body, Class<T> type) {
        return parsed(body, parser -> single(parser, type));
    }

    /// What reads a body that is a JSON array.
    public static <T> Function<byte[], List<T>> arraysOf(Class<T> type) {
        ObjectReader item = MAPPER.readerFor(type);
        return body -> parsed(new ByteArrayInputStream(body), parser -> items(item, new Items(parser, false)));
    }

    static <T> List<T> items(ObjectReader item, Items items) throws IOException {
        List<T> read = new ArrayList<>();
        while (items.next()) {
            try {
                read.add(item.readValue(items.parser()));
            } catch (JsonMappingException e) {
                throw JsonFaults.inItem(read.size(), e);
            }
        }
        return read;
    }

    private interface Reading<T> {
        T from(JsonParser parser) throws IOException;
    }

    private static <T> T parsed(InputStream body, Reading<T> reading) {
        try (JsonParser parser = parser(body, Batch.ITEMS_MAX)) {
            return reading.from(parser);
        } catch (JsonProcessingException e) {
            throw JsonFaults.of(e);
        } catch (CharConversionException e) {
            throw JsonFaults.of(e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static <T> T single(JsonParser parser, Class<T> type) throws IOException {
        if (parser.nextToken() == null) {
            throw ProblemException.invalid("", "the body must be a JSON object, but is empty.");
        }
        T value = MAPPER.readValue(parser, type);
        if (parser.nextToken() != null) {
            throw ProblemException.invalid("", "the body must be one JSON object, but more content follows it.");
        }
        if (value == null) {
            throw ProblemException.invalid("", "the body must be a JSON object, not null.");
        }
        return value;
    }

    static JsonParser parser(InputStream body, int itemsMax) throws IOException {
        return new BodyParser(MAPPER.createParser(new LimitedStream(body, BYTES_MAX)), itemsMax);
    }
}
