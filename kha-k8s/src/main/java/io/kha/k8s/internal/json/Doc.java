package io.kha.k8s.internal.json;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.kha.internal.objects.LiveObjects;
import io.kha.step.Seen;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Read;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A JSON document to look things up in: what is not there reads as empty, never as an error. */
public record Doc(JsonElement json) {
    public static final Doc NOTHING = new Doc(JsonNull.INSTANCE);

    /** The document of a text; {@link #NOTHING} when it is not JSON. */
    public static Doc parse(String text) {
        try {
            return new Doc(JsonParser.parseString(text));
        } catch (JsonParseException e) {
            return NOTHING;
        }
    }

    /** The document of maps, lists and plain values. */
    public static Doc of(Object tree) {
        return new Doc(new Gson().toJsonTree(tree));
    }

    /** An object of the API; empty when the API says that it is not there. */
    public static Optional<Doc> object(Seen seen, String path) {
        var answer = seen.api(path);
        return answer.status() == 404 ? Optional.empty() : Optional.of(body(answer, path));
    }

    /** Asks for paths together. */
    public static void ask(Seen seen, List<String> paths) {
        LiveObjects.ask(paths.stream().map(Read.Api::new).toList(), seen);
    }

    /** The items of a list; none when the API does not have the list. */
    public static List<Doc> list(Seen seen, String path) {
        return object(seen, path).map(d -> d.at("items").items()).orElse(List.of());
    }

    /** A time of the API; the epoch when there is none. */
    public static Instant instant(String text) {
        try {
            return text.isEmpty() ? Instant.EPOCH : Instant.parse(text);
        } catch (DateTimeException e) {
            return Instant.EPOCH;
        }
    }

    private static Doc body(ApiAnswer answer, String path) {
        var doc = parse(answer.body());
        if (!answer.found()) {
            throw new UnexpectedAnswer(path, answer.status(), doc.text("message"));
        }
        return doc;
    }

    /** The element under these keys. */
    public Doc at(String... keys) {
        var now = json;
        for (var key : keys) {
            if (!(now instanceof JsonObject object) || !object.has(key)) {
                return NOTHING;
            }
            now = object.get(key);
        }
        return new Doc(now);
    }

    /** Whether there is a value under these keys, other than null. */
    public boolean has(String... keys) {
        return !at(keys).json.isJsonNull();
    }

    /** The text under these keys, numbers and booleans too; empty when there is none. */
    public String text(String... keys) {
        return at(keys).json instanceof JsonPrimitive p ? p.getAsString() : "";
    }

    /** The number under these keys; 0 when there is none. */
    public long number(String... keys) {
        return at(keys).json instanceof JsonPrimitive p && p.isNumber() ? p.getAsLong() : 0;
    }

    /** The elements of an array; none when it is not one. */
    public List<Doc> items() {
        return json instanceof JsonArray array
                ? array.asList().stream().map(Doc::new).toList()
                : List.of();
    }

    /** The texts of an object by key, in its order. */
    public Map<String, String> texts() {
        var texts = new LinkedHashMap<String, String>();
        if (json instanceof JsonObject object) {
            object.asMap().forEach((key, value) -> texts.put(key, new Doc(value).text()));
        }
        return texts;
    }

    /** {@code metadata.name}. */
    public String name() {
        return text("metadata", "name");
    }

    /** The condition of a type in {@code status.conditions}; {@link #NOTHING} when it has none. */
    public Doc condition(String type) {
        return conditions(type).findFirst().orElse(NOTHING);
    }

    /** Whether the condition of a type is {@code True}. */
    public boolean is(String type) {
        return condition(type).text("status").equals("True");
    }

    private Stream<Doc> conditions(String type) {
        return at("status", "conditions").items().stream()
                .filter(c -> c.text("type").equals(type));
    }

    @Override
    public String toString() {
        return json.toString();
    }
}
