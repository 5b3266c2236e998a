package io.kha.k8s.internal.json;

import io.kha.internal.util.JsonTrees;
import java.util.regex.Pattern;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.json.JsonMapper;

/** Writes JSON with Gson's escapes, because clusters carry digests of such texts. Gson itself is not resolved on the module path. */
public final class JsonText {
    private static final Pattern ESCAPED = Pattern.compile("[<>&='\\u2028\\u2029]");
    private static final JsonMapper JSON = JsonTrees.mapper(
                    JsonTrees.factory().disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE))
            .build();

    private JsonText() {}

    public static String of(Object tree) {
        return ESCAPED.matcher(JSON.writeValueAsString(tree))
                .replaceAll(it -> "\\\\u%04x".formatted((int) it.group().charAt(0)));
    }
}
