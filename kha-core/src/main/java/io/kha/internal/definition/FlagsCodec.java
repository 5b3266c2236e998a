package io.kha.internal.definition;

import io.kha.internal.util.FlagValues;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads and writes the flags of a control plane component, in which a list repeats its flag. */
record FlagsCodec() implements Codec<Map<String, String>> {
    private static final Codec<List<String>> LIST = new ListCodec<>(Scalars.FLAG);
    private static final Codec<Map<String, List<String>>> ALL =
            new MapCodec<>(new Values(), name -> name + ": \"...\"");

    @Override
    public Optional<Map<String, String>> read(Value given, String example, ReadContext context) {
        return ALL.read(given, example, context).map(lists -> {
            var flags = new LinkedHashMap<String, String>();
            lists.forEach((name, values) -> flags.put(name, FlagValues.join(name, values)));
            return flags;
        });
    }

    @Override
    public Object write(Map<String, String> flags, String where, SecretReferences references) {
        var lists = new LinkedHashMap<String, List<String>>();
        flags.forEach((name, joined) -> lists.put(name, FlagValues.split(joined)));
        return ALL.write(lists, where, references);
    }

    @Override
    public Map<String, Object> schema() {
        return ALL.schema();
    }

    private record Values() implements Codec<List<String>> {
        @Override
        public Optional<List<String>> read(Value value, String example, ReadContext context) {
            return value instanceof Value.Items list && !list.items().isEmpty()
                    ? LIST.read(value, example, context)
                    : Scalars.FLAG.read(value, example, context).map(List::of);
        }

        @Override
        public Object write(List<String> values, String where, SecretReferences references) {
            return values.size() == 1
                    ? Scalars.FLAG.write(values.getFirst(), where, references)
                    : LIST.write(values, where, references);
        }

        @Override
        public Map<String, Object> schema() {
            return Schema.of(
                    "type",
                    List.of("string", "number", "boolean", "array"),
                    "items",
                    Scalars.FLAG.schema(),
                    "minItems",
                    1);
        }
    }
}
