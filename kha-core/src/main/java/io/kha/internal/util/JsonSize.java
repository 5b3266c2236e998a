package io.kha.internal.util;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

/** Tells whether JSON fits into the heap as a tree, which can take thirty times the room of the text. */
public final class JsonSize {
    private static final int PER_TOKEN = 80;

    private JsonSize() {}

    /**
     * Returns whether three quarters of a heap of this size would do.
     *
     * @throws JacksonException if the text is not JSON
     */
    public static boolean fits(ObjectMapper reader, String json, long heap) {
        long left = heap / 4 * 3 - 3L * json.length();
        try (var parser = reader.createParser(json)) {
            while (left > 0 && parser.nextToken() != null) {
                left -= PER_TOKEN;
            }
        }
        return left > 0;
    }
}
