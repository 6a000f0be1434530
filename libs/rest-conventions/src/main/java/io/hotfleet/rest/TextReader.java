package io.hotfleet.rest;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.ContextualDeserializer;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import com.fasterxml.jackson.databind.deser.std.StringDeserializer;
import jakarta.validation.constraints.Size;
import java.io.IOException;

/// No text of a body is without a limit: a field that needs more than the usual one says so with [Size].
final class TextReader extends StdScalarDeserializer<String> implements ContextualDeserializer {
    private static final long serialVersionUID = 1L;

    TextReader() {
        super(String.class);
    }

    @Override
    public JsonDeserializer<?> createContextual(DeserializationContext context, BeanProperty field) {
        boolean hasOwnLimit =
                field != null && field.getType().hasRawClass(String.class) && field.getAnnotation(Size.class) != null;
        return hasOwnLimit ? StringDeserializer.instance : this;
    }

    @Override
    public String deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        String text = StringDeserializer.instance.deserialize(parser, context);
        if (text.codePointCount(0, text.length()) > StrictJson.USUAL_CHARACTERS_MAX) {
            throw ProblemException.invalid(
                    "", "has more than %,d characters".formatted(StrictJson.USUAL_CHARACTERS_MAX));
        }
        return text;
    }
}
