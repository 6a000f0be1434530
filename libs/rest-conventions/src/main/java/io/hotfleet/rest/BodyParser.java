package io.hotfleet.rest;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import java.io.IOException;

/// Refuses while it reads what no body may have, before it fills the memory: items beyond those of a batch, which is a
/// body that is an array, and each array that is a field of the body; and texts that are none.
final class BodyParser extends JsonParserDelegate {
    private static final int FIELD_OF_BODY = 2;

    private final int itemsMax;

    private int depth;
    /// Of the batch that is being read; 0 outside of one.
    private int batchDepth;
    private int items;

    BodyParser(JsonParser parser, int itemsMax) {
        super(parser);
        this.itemsMax = itemsMax;
    }

    @Override
    public JsonToken nextToken() throws IOException {
        JsonToken token = delegate.nextToken();
        if (token == null) {
            return null;
        }
        if ((token == JsonToken.VALUE_STRING || token == JsonToken.FIELD_NAME) && !isText(delegate.getText())) {
            throw ProblemException.invalid("", "contains a string with an unpaired surrogate or the character U+0000");
        }
        if (token.isStructEnd()) {
            batchDepth = depth == batchDepth ? 0 : batchDepth;
            depth--;
            return token;
        }
        if (batchDepth > 0 && depth == batchDepth && ++items > itemsMax) {
            throw ProblemException.tooMany(itemsMax);
        }
        if (token.isStructStart()) {
            depth++;
            if (token == JsonToken.START_ARRAY && batchDepth == 0 && depth <= FIELD_OF_BODY) {
                batchDepth = depth;
                items = 0;
            }
        }
        return token;
    }

    /// A database keeps neither halves of characters, by which two names would become one, nor U+0000.
    private static boolean isText(String text) {
        boolean isHalf = false;
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (character == 0 || Character.isLowSurrogate(character) != isHalf) {
                return false;
            }
            isHalf = Character.isHighSurrogate(character);
        }
        return !isHalf;
    }

    @Override
    public JsonToken nextValue() throws IOException {
        JsonToken token = nextToken();
        return token == JsonToken.FIELD_NAME ? nextToken() : token;
    }

    @Override
    public JsonParser skipChildren() throws IOException {
        int outside = depth - 1;
        if (currentToken() != null && currentToken().isStructStart()) {
            while (depth > outside && nextToken() != null) {
                // counted
            }
        }
        return this;
    }
}
