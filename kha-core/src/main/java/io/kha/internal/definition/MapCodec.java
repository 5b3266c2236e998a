package io.kha.internal.definition;

import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.util.SecretRule;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and writes mappings whose keys the author chooses.
 *
 * @param value reads and writes the values
 * @param sample returns a valid value for a key, for the remedies of problems
 */
record MapCodec<T>(Codec<T> value, UnaryOperator<String> sample) implements Codec<Map<String, T>> {
    private static final Pattern FLAG = Pattern.compile("-*([\\w.-]+)=([^\\s\"\\\\]*)");

    /** The flags of a program. */
    static final Codec<Map<String, String>> FLAGS = new MapCodec<>(Scalars.FLAG, name -> name + ": \"...\"");

    @Override
    public Optional<Map<String, T>> read(Value given, String example, ReadContext context) {
        if (given.isEmpty()) {
            return Optional.of(Map.of());
        }
        if (!(given instanceof Value.Fields mapping)) {
            context.error(
                    given,
                    (value.mayHaveSecrets() ? "the value" : ValueNames.what(given)) + " is not a mapping",
                    remedy(given, value.mayHaveSecrets()));
            return Optional.empty();
        }
        var read = new LinkedHashMap<String, T>();
        mapping.fields()
                .forEach((name, each) ->
                        value.read(each, sample.apply(name), context).ifPresent(it -> read.put(name, it)));
        return Optional.of(read);
    }

    /** The remedy for a mapping whose keys the author chooses. People write flags as on a command line. It repeats no secret. */
    static Remedies remedy(Value given, boolean secret) {
        if (Meant.declines(given)) {
            return Meant.REMOVE;
        }
        var first = given instanceof Value.Items list && !list.items().isEmpty()
                ? list.items().getFirst()
                : given;
        if (first instanceof Value.Fields pair && pair.fields().keySet().equals(Set.of("name", "value"))) {
            return Remedies.of(
                    "write a mapping such as {NAME: VALUE}, instead of kubeadm's list of items with name and value");
        }
        var flag = FLAG.matcher(Meant.text(first));
        var all = (given instanceof Value.Items list ? list.items() : List.of(given))
                .stream().map(it -> FLAG.matcher(Meant.text(it))).toList();
        var flags = new LinkedHashMap<String, String>();
        all.stream().filter(Matcher::matches).forEach(it -> flags.put(it.group(1), it.group(2)));
        flags.replaceAll((name, text) -> secret || SecretRule.looksSecret(name, text) ? SecretRule.MASK : text);
        return KeyEdits.set(KeyEdits.HERE, flags)
                .when(flags.size() == all.size() && flag.matches())
                .as("write each entry as "
                        + (flag.matches() ? flag.group(1) + ": \"" + flags.get(flag.group(1)) + "\"" : "name: value")
                        + " on a line of its own, without a - in front");
    }

    @Override
    public Object write(Map<String, T> values, String where, SecretReferences references) {
        var document = new LinkedHashMap<String, Object>();
        values.forEach((name, each) -> document.put(name, value.write(each, Value.beneath(where, name), references)));
        return document;
    }

    @Override
    public Map<String, Object> schema() {
        return Schema.of("type", List.of("object", "null"), "additionalProperties", value.schema());
    }
}
