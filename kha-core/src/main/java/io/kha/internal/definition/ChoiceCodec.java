package io.kha.internal.definition;

import io.kha.KhaException;
import io.kha.internal.model.Shown;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads and writes values of several kinds. A kind is a mapping with a key of its own, such as {@code vip}, or a single word. Immutable. */
final class ChoiceCodec<T> implements Codec<T> {
    private record Kind<T, K extends T>(Section<K, K> section, Function<T, Optional<K>> as) {
        String name() {
            return section.names().get(0);
        }

        T read(Value.Fields fields, ReadContext context) {
            return section.read(fields, context);
        }

        Optional<Object> write(T value, String where, SecretReferences references) {
            return as.apply(value).map(kind -> section.write(kind, where, references));
        }
    }

    private static final Pattern ADDRESS = Pattern.compile("[0-9a-fA-F]+[.:][0-9a-fA-F.:]+(/[0-9]+)?");

    private final List<Kind<T, ?>> kinds;
    private final Map<String, T> words;

    private ChoiceCodec(List<Kind<T, ?>> kinds, Map<String, T> words) {
        this.kinds = kinds;
        this.words = words;
    }

    static <T> ChoiceCodec<T> none() {
        return new ChoiceCodec<>(List.of(), Map.of());
    }

    /** Adds a kind that is a mapping. The function returns the value if the value is of this kind. */
    <K extends T> ChoiceCodec<T> or(Section<K, K> section, Function<T, Optional<K>> as) {
        return new ChoiceCodec<>(Lists.with(kinds, new Kind<T, K>(section, as)), words);
    }

    /** Adds a kind without settings, written as a word. */
    ChoiceCodec<T> or(String word, T value) {
        var more = new LinkedHashMap<>(words);
        more.put(word, value);
        return new ChoiceCodec<>(kinds, more);
    }

    Set<String> words() {
        return words.keySet();
    }

    @Override
    public List<Section<?, ?>> sections() {
        return kinds.stream().<Section<?, ?>>map(Kind::section).toList();
    }

    @Override
    public Optional<T> read(Value value, String example, ReadContext context) {
        if (value instanceof Value.Scalar scalar && words.containsKey(scalar.text())) {
            return Optional.of(words.get(scalar.text()));
        }
        if (!(value instanceof Value.Fields given)) {
            noKind(value, example, context);
            return Optional.empty();
        }
        var meant =
                kinds.stream().filter(k -> given.fields().containsKey(k.name())).toList();
        if (meant.size() == 1) {
            return Optional.of(read(meant.get(0), given, context));
        }
        if (meant.size() > 1) {
            context.error(
                    value,
                    String.join(" and ", meant.stream().map(Kind::name).toList()) + " exclude each other",
                    "keep one of them");
        } else if (!UnknownKeys.nearOnes(given, names(), context)) {
            noKind(value, example, context);
        }
        return Optional.empty();
    }

    private void noKind(Value value, String example, ReadContext context) {
        var words = this.words.keySet().stream().map(word -> ", or " + ValueNames.key(example) + ": " + word);
        context.error(
                value,
                "the key " + ValueNames.or(names()) + " is missing",
                "write " + meant(value, example) + words.collect(Collectors.joining()));
    }

    /** Returns the example for the kind that was named, or with the value that was given, as far as these can be told. */
    private String meant(Value value, String example) {
        var text = value instanceof Value.Scalar scalar ? scalar.text() : "";
        var main = kinds.get(0).section().keys().get(0);
        return kinds.stream()
                .filter(kind -> kind.name().equals(text))
                .findFirst()
                .map(kind -> kind.section().keys().get(0).toString())
                .or(() -> Optional.of(main.name() + ": " + Shown.plain(text))
                        .filter(key -> ADDRESS.matcher(text).matches()
                                && ADDRESS.matcher(main.example()).matches()))
                .map(key -> ValueNames.key(example) + ": {" + key + "}")
                .orElse(example);
    }

    private List<String> names() {
        return kinds.stream().map(Kind::name).toList();
    }

    private T read(Kind<T, ?> kind, Value.Fields given, ReadContext context) {
        var main = given.fields().get(kind.name());
        if (main instanceof Value.Fields) {
            context.redirect(given.where(), main.where());
        } else if (main != null) {
            context.position(given.where(), main.position());
        }
        return kind.read(given, context);
    }

    @Override
    public Object write(T value, String where, SecretReferences references) {
        for (var word : words.entrySet()) {
            if (word.getValue().equals(value)) {
                return word.getKey();
            }
        }
        return kinds.stream()
                .flatMap(kind -> kind.write(value, where, references).stream())
                .findFirst()
                .orElseThrow(() -> new KhaException(where + " is a "
                        + value.getClass().getName() + ", but a definition can only have the kinds that kha provides"));
    }

    @Override
    public Map<String, Object> schema() {
        var kindsAndWords = new ArrayList<Object>();
        if (!words.isEmpty()) {
            kindsAndWords.add(Schema.of("enum", List.copyOf(words.keySet())));
        }
        kinds.forEach(kind -> kindsAndWords.add(kind.section().schema()));
        return Schema.of("anyOf", kindsAndWords);
    }
}
