package io.kha.internal.document;

import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.util.GivenText;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Shown;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.databind.DeserializationFeature;

/**
 * A value in JSON that {@link Forms} has written and a program has stored. Keys that nobody asks for are ignored, and a missing key is
 * like null. Errors name the place and never quote a value, since the text could be anything.
 *
 * @param document what the whole is, such as {@code status}
 * @param path the JSON pointer of the value
 */
public record Stored(String document, String path, @Nullable Object value) {
    public static Stored of(String document, Map<String, ?> map) {
        return new Stored(document, "", Objects.requireNonNull(map, "map"));
    }

    public static Stored parse(String document, String json) {
        var text = GivenText.unmarked(Objects.requireNonNull(json, "json"));
        var whole = new Stored(document, "", null);
        if (text.isBlank()) {
            throw whole.wrong("is empty");
        }
        try {
            var reader = JsonTrees.JSON.readerFor(Object.class).with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
            return new Stored(document, "", reader.readValue(text));
        } catch (JacksonException e) { // its message would quote the text
            var line =
                    e.getLocation() == null ? "" : " (line " + e.getLocation().getLineNr() + ")";
            throw whole.wrong(
                    (e instanceof UnexpectedEndOfInputException ? "is cut off" : "is not one JSON document") + line);
        }
    }

    public KhaException wrong(String how) {
        return ErrorCode.INVALID_FILE.exception(
                "the " + document + " cannot be read: " + (path.isEmpty() ? "the text" : Shown.plain(path)) + " " + how,
                "pass the JSON of one " + document + ", as kha wrote it");
    }

    private <T> T as(Class<T> type, String words) {
        if (!type.isInstance(value)) {
            throw wrong(value == null && !path.isEmpty() ? "is missing" : "is not " + words);
        }
        return type.cast(value);
    }

    public Stored at(String key) {
        Map<?, ?> fields = as(Map.class, "an object");
        return new Stored(document, path + "/" + key, fields.get(key));
    }

    /** For a value that may be unknown, or that earlier releases did not write. */
    public <T> Optional<T> optional(String key, Function<Stored, T> read) {
        return Optional.of(at(key)).filter(it -> it.value != null).map(read);
    }

    public String text() {
        return as(String.class, "a string");
    }

    /** The text with control characters escaped. */
    public String shown() {
        return Shown.visible(text());
    }

    public boolean flag() {
        return as(Boolean.class, "true or false");
    }

    /** Some JSON libraries read every number as a double. */
    public long number() {
        var number = as(Number.class, "a number");
        if (number.doubleValue() != (double) number.longValue()) {
            throw wrong("is not a whole number");
        }
        return number.longValue();
    }

    public OptionalInt count() {
        if (value != null && number() != (int) number()) {
            throw wrong("is too large");
        }
        return value == null ? OptionalInt.empty() : OptionalInt.of((int) number());
    }

    public Instant time() {
        try {
            return OffsetDateTime.parse(text()).toInstant();
        } catch (DateTimeParseException _) {
            throw wrong("is not a time such as 2026-01-31T12:00:00Z");
        }
    }

    public <E extends Enum<E>> E among(E[] constants) {
        return Stream.of(constants)
                .filter(it -> it.name().equals(text()))
                .findFirst()
                .orElseThrow(() -> wrong("is none of " + List.of(constants)));
    }

    public <T> List<T> list(Function<Stored, T> read) {
        List<?> items = as(List.class, "a list");
        return IntStream.range(0, items.size())
                .mapToObj(i -> read.apply(new Stored(document, path + "/" + i, items.get(i))))
                .toList();
    }

    /** For a list that is left out if it is empty, or that earlier releases did not write. */
    public <T> List<T> listOrEmpty(Function<Stored, T> read) {
        return value == null ? List.of() : list(read);
    }

    public <T> Map<String, T> map(Function<Stored, T> read) {
        Map<?, ?> fields = as(Map.class, "an object");
        var all = new LinkedHashMap<String, T>();
        fields.keySet().forEach(key -> all.put(String.valueOf(key), read.apply(at(String.valueOf(key)))));
        return all;
    }
}
