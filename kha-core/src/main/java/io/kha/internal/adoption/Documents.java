package io.kha.internal.adoption;

import static io.kha.internal.util.JsonTrees.JSON;

import io.kha.internal.step.ErrorCodes;
import io.kha.internal.util.Lists;
import io.kha.internal.util.YamlTrees;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Reads the documents that kubeadm keeps in a cluster and on its hosts. */
public final class Documents {
    private Documents() {}

    /** The fields of a text's first document. */
    public static Map<String, Object> fields(String text) {
        return without(first(text), (_, _) -> false);
    }

    public static JsonNode first(String text) {
        return YamlTrees.ifReadable(text).stream().findFirst().orElse(JSON.missingNode());
    }

    /**
     * An object of the API; a missing node if there is none.
     *
     * @throws UnknownRead for any other answer
     */
    public static JsonNode object(Seen api, Read.Api read) {
        var answer = api.get(read);
        if (!answer.found() && answer.status() != 404) {
            throw ErrorCodes.unanswered(read, answer.status(), "HTTP " + answer.status());
        }
        try {
            return answer.found() ? JSON.readTree(answer.body()) : JSON.missingNode();
        } catch (JacksonException _) {
            throw new UnknownRead(Fleet.API, read, UnknownRead.Why.UNANSWERED, "the answer is not JSON");
        }
    }

    /** The flags of a command line by name. */
    public static Map<String, String> flags(List<String> words) {
        var named = new TreeMap<String, String>();
        for (int i = 0; i < words.size(); i++) {
            if (words.get(i).startsWith("-")) {
                var parts = words.get(i).replaceFirst("^-+", "").split("=", 2);
                var follows = i + 1 < words.size() && !words.get(i + 1).startsWith("-");
                named.put(parts[0], parts.length == 2 ? parts[1] : follows ? words.get(i + 1) : "true");
            }
        }
        return named;
    }

    /** A document without the values that a test names by their paths, such as {@code a.b}, and without maps that are empty then. */
    static Map<String, Object> without(JsonNode document, BiPredicate<String, JsonNode> unwanted) {
        return without(document, "", unwanted);
    }

    private static Map<String, Object> without(
            JsonNode document, String above, BiPredicate<String, JsonNode> unwanted) {
        var kept = new TreeMap<String, Object>();
        for (var field : document.properties()) {
            var path = above + field.getKey();
            var value = field.getValue();
            if (!value.isNull() && !unwanted.test(path, value)) {
                kept.put(field.getKey(), value.isObject() ? without(value, path + ".", unwanted) : plain(value));
            }
        }
        kept.values().removeIf(Map.of()::equals);
        return kept;
    }

    private static Object plain(JsonNode value) {
        if (value.isArray()) {
            return Lists.stream(value)
                    .filter(item -> !item.isNull())
                    .map(Documents::plain)
                    .toList();
        }
        return value.isObject() ? without(value, (_, _) -> false) : JSON.convertValue(value, Object.class);
    }

    /** The paths at which two documents differ. */
    static List<String> differences(Map<?, ?> one, Map<?, ?> other) {
        return Stream.concat(one.keySet().stream(), other.keySet().stream())
                .map(String::valueOf)
                .distinct()
                .sorted()
                .flatMap(name -> {
                    var a = one.get(name);
                    var b = other.get(name);
                    if (a instanceof Map<?, ?> || b instanceof Map<?, ?>) {
                        return differences(fields(a), fields(b)).stream().map(path -> name + "." + path);
                    }
                    return Objects.equals(a, b) ? Stream.<String>empty() : Stream.of(name);
                })
                .toList();
    }

    private static Map<?, ?> fields(@Nullable Object value) {
        return value instanceof Map<?, ?> map ? map : Map.of();
    }
}
