package io.kha;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonValue;
import io.kha.internal.document.ResultJson;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An event, result or error of kha, which has one JSON form without secrets. The command prints that form, and a mapper of Jackson 2 or 3
 * writes it without any configuration. Later versions only add keys; the manual's page {@code reference/json.md} lists them.
 */
@JsonIgnoreProperties(
        ignoreUnknown = true) // a record is read back although its form has more keys than it has components
public interface JsonDocument {
    /** Returns the document as text. That of an event, an outcome or an exception is one line. */
    default String toJson() {
        return ResultJson.text(this);
    }

    /** Returns the document as a new map of strings, numbers, booleans, nulls, lists and maps, which any JSON library can write. */
    @JsonValue
    default Map<String, @Nullable Object> toMap() {
        return ResultJson.map(this);
    }
}
