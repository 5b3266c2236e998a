package io.kha.internal.definition;

import io.kha.internal.remedy.Remedies;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Answers a likely mistake at one key better than the codec's general remedy would.
 *
 * @param what is wrong with such a value
 * @param remedy has an answer only for the mistake
 */
record AdvisingCodec<T>(Codec<T> codec, String what, Function<Value, Optional<Remedies>> remedy) implements Codec<T> {
    @Override
    public Optional<T> read(Value value, String example, ReadContext context) {
        var advice = remedy.apply(value);
        advice.ifPresent(it -> context.error(value, what, it));
        return advice.isPresent() ? Optional.empty() : codec.read(value, example, context);
    }

    @Override
    public Object write(T value, String where, SecretReferences references) {
        return codec.write(value, where, references);
    }

    @Override
    public Map<String, Object> schema() {
        return codec.schema();
    }

    @Override
    public List<Section<?, ?>> sections() {
        return codec.sections();
    }
}
