package io.kha.internal.definition;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads and writes one address, or a list of them. */
final class AddressesCodec implements Codec<List<String>> {
    private static final ListCodec<String> LIST = new ListCodec<>(Scalars.TEXT);

    @Override
    public Optional<List<String>> read(Value value, String example, ReadContext context) {
        return value instanceof Value.Scalar && !value.isEmpty()
                ? Scalars.TEXT.read(value, example, context).map(List::of)
                : LIST.read(value, example, context);
    }

    @Override
    public Object write(List<String> addresses, String where, SecretReferences references) {
        return addresses.size() == 1 ? addresses.getFirst() : addresses;
    }

    @Override
    public Map<String, Object> schema() {
        return Schema.of("anyOf", List.of(Scalars.TEXT.schema(), LIST.schema()));
    }
}
