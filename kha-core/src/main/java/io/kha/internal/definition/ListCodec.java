package io.kha.internal.definition;

import io.kha.internal.remedy.Remedies;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads and writes lists.
 *
 * @param item reads and writes the items
 */
record ListCodec<T>(Codec<T> item) implements Codec<List<T>> {
    @Override
    public Optional<List<T>> read(Value value, String example, ReadContext context) {
        if (value.isEmpty()) {
            return Optional.of(List.of()); // all items may be commented out
        }
        if (item.isSecret() && value instanceof Value.Scalar && !Meant.declines(value)) {
            context.error(
                    value,
                    "the value is not a list",
                    "write [{file: PATH}], or [{env: NAME}] for an environment variable");
            return Optional.empty();
        }
        if (!(value instanceof Value.Items list)) {
            context.error(
                    value,
                    ValueNames.what(value) + " is not a list",
                    ForeignKeys.ofValue(value).orElseGet(() -> remedy(value, example)));
            return Optional.empty();
        }
        var read = new ArrayList<T>();
        for (var each : list.items()) {
            item.read(each, example, context).ifPresent(read::add);
        }
        if (read.size() < list.items().size()) {
            context.markInvalid(value.where());
        }
        return Optional.of(read);
    }

    private static Remedies remedy(Value value, String example) {
        var text = Meant.text(value);
        if (Meant.declines(value)) {
            return Meant.REMOVE;
        }
        return text.isEmpty()
                ? Remedies.of("put the items in [ ], or begin each with a - on a line of its own")
                : Meant.write(value, example, "[" + text + "]");
    }

    @Override
    public Object write(List<T> values, String where, SecretReferences references) {
        var items = new ArrayList<>();
        for (var value : values) {
            items.add(item.write(value, where + "[" + items.size() + "]", references));
        }
        return items;
    }

    @Override
    public Map<String, Object> schema() {
        return Schema.of("type", List.of("array", "null"), "items", item.schema());
    }

    @Override
    public List<Section<?, ?>> sections() {
        return item.sections();
    }
}
