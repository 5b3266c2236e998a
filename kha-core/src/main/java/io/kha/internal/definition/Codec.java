package io.kha.internal.definition;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads and writes the values of one type, and describes them in the schema. */
interface Codec<T> {
    /**
     * Reads a value. Returns empty, and reports a problem, if the value is invalid.
     *
     * @param example a valid value with its key, for the problem's remedy
     */
    Optional<T> read(Value value, String example, ReadContext context);

    /** Returns the value as maps, lists and scalars. */
    Object write(T value, String where, SecretReferences references);

    /** Returns the JSON Schema of the values that {@link #read} accepts. */
    Map<String, Object> schema();

    /** Whether the values are secret, so that no message may repeat what stands in their place. */
    default boolean isSecret() {
        return false;
    }

    /** Whether the values are secret, or mappings with a secret. */
    default boolean mayHaveSecrets() {
        return isSecret()
                || sections().stream()
                        .flatMap(section -> section.keys().stream())
                        .anyMatch(key -> key.codec().isSecret());
    }

    /** Returns the mappings that the values are or contain. */
    default List<Section<?, ?>> sections() {
        return List.of();
    }
}
