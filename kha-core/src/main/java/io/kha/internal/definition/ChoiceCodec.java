package io.kha.internal.definition;

import io.kha.ErrorCode;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.internal.util.Spelling;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads and writes values of several kinds. A kind is a mapping with a key of its own, such as {@code vip}, or a single word. Immutable. */
final class ChoiceCodec<T> implements Codec<T> {
    private record Kind<T, K extends T>(Section<K, K> section, Function<T, Optional<K>> as) {
        String name() {
            return section.names().getFirst();
        }

        T read(Value.Fields fields, ReadContext context) {
            return section.read(fields, context);
        }

        Optional<Object> write(T value, String where, SecretReferences references) {
            return as.apply(value).map(kind -> section.write(kind, where, references));
        }
    }

    private final List<Kind<T, ?>> kinds;
    private final Map<String, T> words;
    private final Function<String, Optional<Correction>> correction;

    private ChoiceCodec(
            List<Kind<T, ?>> kinds, Map<String, T> words, Function<String, Optional<Correction>> correction) {
        this.kinds = kinds;
        this.words = words;
        this.correction = correction;
    }

    /** Returns a choice without kinds. The function returns the mapping that a single value stands for, if that is clear. */
    static <T> ChoiceCodec<T> correcting(Function<String, Optional<Correction>> correction) {
        return new ChoiceCodec<>(List.of(), Map.of(), correction);
    }

    /** Adds a kind that is a mapping. The function returns the value if the value is of this kind. */
    <K extends T> ChoiceCodec<T> or(Section<K, K> section, Function<T, Optional<K>> as) {
        return new ChoiceCodec<>(Lists.with(kinds, new Kind<T, K>(section, as)), words, correction);
    }

    /** Adds a kind without settings, written as a word. */
    ChoiceCodec<T> or(String word, T value) {
        var more = new LinkedHashMap<>(words);
        more.put(word, value);
        return new ChoiceCodec<>(kinds, more, correction);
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
            return Optional.of(read(meant.getFirst(), given, context));
        }
        if (meant.size() > 1) {
            context.error(
                    value,
                    String.join(" and ", meant.stream().map(Kind::name).toList()) + " exclude each other",
                    "keep one of them");
        } else if (!UnknownKeys.nearOnes(given, names(), context) && !UnknownKeys.foreignOnes(given, this, context)) {
            noKind(value, example, context);
        }
        return Optional.empty();
    }

    private void noKind(Value value, String example, ReadContext context) {
        var text = value instanceof Value.Fields given
                ? given.fields().keySet().stream()
                        .filter(key -> given.fields().size() == 1
                                || correction.apply(key).isPresent())
                        .map(Shown::plain)
                        .findFirst()
                        .orElse(Meant.text(value))
                : Meant.text(value);
        var word = Spelling.nearest(text, words.keySet());
        var meant = word.or(() -> named(text)).map(Correction::of).or(() -> correction.apply(text));
        context.error(
                value,
                value instanceof Value.Scalar && word.isPresent()
                        ? "unknown value " + Shown.quoted(text)
                        : "the key " + ValueNames.or(names()) + " is missing",
                meant.map(it -> Meant.write(value, example, it))
                        .or(() -> ForeignKeys.ofValue(value))
                        .orElse(Remedies.of("write a mapping with one of these keys"
                                + words.keySet().stream()
                                        .map(", or the word "::concat)
                                        .collect(Collectors.joining()))));
    }

    /** Returns the kind of this name with what it needs. The author has given no values, so they are left open. */
    private Optional<String> named(String text) {
        return Spelling.nearest(text, names())
                .map(name -> kinds.get(names().indexOf(name)).section().keys().stream()
                        .filter(Key::required)
                        .map(key -> key.name() + ": ...")
                        .collect(Collectors.joining(", ", "{", "}")));
    }

    private List<String> names() {
        return kinds.stream().map(Kind::name).toList();
    }

    private T read(Kind<T, ?> kind, Value.Fields given, ReadContext context) {
        var main = given.fields().get(kind.name());
        if (main instanceof Value.Fields
                && kind.section().keys().stream().filter(Key::required).count() == 1) {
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
                .orElseThrow(() -> ErrorCode.UNSUPPORTED.exception(where + " is a "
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
