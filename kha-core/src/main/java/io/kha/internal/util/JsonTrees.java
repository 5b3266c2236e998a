package io.kha.internal.util;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

/** JSON with Jackson's defaults. */
public final class JsonTrees {
    /** Shared, so it is never configured. */
    public static final ObjectMapper JSON = new ObjectMapper();

    private JsonTrees() {}

    /** A missing node if the text is not JSON. */
    public static JsonNode orMissing(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) { // its message would quote the text
            return JSON.missingNode();
        }
    }
}
