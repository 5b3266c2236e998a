package io.kha.k8s.internal.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.regex.Pattern;

/** Writes JSON with Gson's escapes, because clusters carry digests of such texts. Gson itself is not resolved on the module path. */
public final class JsonText {
    private static final Pattern ESCAPED = Pattern.compile("[<>&='\\u2028\\u2029]");
    private static final JsonMapper JSON = new JsonMapper(new JsonFactoryBuilder()
            .disable(JsonFactory.Feature.USE_THREAD_LOCAL_FOR_BUFFER_RECYCLING)
            .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
            .build());

    private JsonText() {}

    public static String of(Object tree) {
        try {
            return ESCAPED.matcher(JSON.writeValueAsString(tree))
                    .replaceAll(it -> "\\\\u%04x".formatted((int) it.group().charAt(0)));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("not a tree of maps, lists and scalars", e);
        }
    }
}
