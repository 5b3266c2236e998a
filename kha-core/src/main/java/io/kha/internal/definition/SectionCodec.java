package io.kha.internal.definition;

import io.kha.internal.remedy.Remedies;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads and writes mappings with known keys.
 *
 * @param section the keys
 * @param brief whether the value of the first key can replace the mapping, as an address can replace a host
 */
record SectionCodec<T>(Section<T, T> section, boolean brief) implements Codec<T> {
    SectionCodec(Section<T, T> section) {
        this(section, false);
    }

    @Override
    public Optional<T> read(Value value, String example, ReadContext context) {
        if (value instanceof Value.Fields fields) {
            return Optional.of(section.read(fields, context));
        }
        if (value.isEmpty()) {
            return Optional.of(section.read(new Value.Fields(value.where(), value.position(), Map.of()), context));
        }
        if (brief && value instanceof Value.Scalar && !Meant.declines(value)) {
            var alone = Map.of(section.names().getFirst(), value);
            return Optional.of(section.read(new Value.Fields(value.where(), value.position(), alone), context));
        }
        context.error(
                value,
                (mayHaveSecrets() && Meant.text(value).contains(":") ? "the value" : ValueNames.what(value))
                        + " is not a mapping",
                ForeignKeys.ofValue(value).orElseGet(() -> remedy(value, example)));
        return Optional.empty();
    }

    private Remedies remedy(Value value, String example) {
        if (Meant.declines(value)) {
            return Meant.REMOVE;
        }
        var text = Meant.text(value);
        for (var key : section.keys()) {
            if (key.codec().equals(Scalars.SWITCH) && key.name().equalsIgnoreCase(text)) {
                return Meant.write(value, example, "{" + key.name() + ": true}");
            }
            if (key.codec().schema().get("enum") instanceof List<?> words && words.contains(text)) {
                return Meant.write(value, example, "{" + key.name() + ": " + text + "}");
            }
        }
        boolean optional = section.keys().stream().noneMatch(Key::required);
        return Remedies.of(
                "write key: value for each setting, without a - in front" + (optional ? ", or {} for the defaults" : "")
                        + ". The keys are " + String.join(", ", section.names()));
    }

    @Override
    public Object write(T value, String where, SecretReferences references) {
        var document = section.write(value, where, references);
        return brief && document.size() == 1 ? document.values().iterator().next() : document;
    }

    @Override
    public Map<String, Object> schema() {
        if (section.keys().stream().noneMatch(Key::required)) {
            var schema = section.schema();
            schema.put("type", List.of("object", "null"));
            return schema;
        }
        return brief
                ? Schema.of("anyOf", List.of(section.keys().getFirst().schema(), section.schema()))
                : section.schema();
    }

    @Override
    public List<Section<?, ?>> sections() {
        return List.of(section);
    }
}
