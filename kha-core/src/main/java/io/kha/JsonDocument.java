package io.kha;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonValue;
import io.kha.internal.document.ResultJson;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An event, result or error of kha, which has one JSON form without secrets. The command prints that form, and a mapper of Jackson 2 or 3
 * writes it without any configuration. Later versions only add keys; the manual's page {@code reference/json.md} lists them.
 *
 * <p>Jackson writes the same form on the module path. It treats your own {@link Event} like any other class, and gives
 * a subclass of {@link KhaException} kha's keys as well as its own properties.
 *
 * <p>A default mapper reads {@link ClusterStatus}, {@link Diagnostic}, {@link Fix} and {@link Fix.Action}, so they can
 * be fields of your own records. It also reads a {@link Report}, and the records whose JSON has all their components,
 * such as {@link Event.Began}. Records with time values need Jackson 3, or Jackson 2 with its Java 8 modules. Read a
 * plan with {@code Plan.read}.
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
