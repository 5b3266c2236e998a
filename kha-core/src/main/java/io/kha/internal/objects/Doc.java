package io.kha.internal.objects;

import io.kha.internal.step.ParseCache;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.LazySchemas;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.core.util.JsonpCharacterEscapes;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/** A JSON document to look things up in: what is not there reads as empty, never as an error. */
public record Doc(JsonNode node) {
    public static final Doc NOTHING = new Doc(NullNode.getInstance());

    /** Running clusters have digests of texts with these escapes. */
    private static final ObjectMapper TEXT = JsonTrees.mapper(JsonTrees.factory()
                    .characterEscapes(JsonpCharacterEscapes.instance())
                    .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE))
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    public Doc {
        node = node.isMissingNode() ? NullNode.getInstance() : node;
    }

    /** The document of a text; {@link #NOTHING} when it is not JSON. */
    public static Doc parse(String text) {
        return new Doc(LazySchemas.json(text, part -> {
            try {
                return TEXT.readTree(part);
            } catch (JacksonException _) {
                return NOTHING.node;
            }
        }));
    }

    /** The body of an answer, parsed once in a call. A list larger than any object is not kept: its tree would fill the heap. */
    static Doc answer(Seen api, String path) {
        var body = api.api(path).body();
        return body.length() > 2 << 20 ? parse(body) : ParseCache.get(api, List.of(Doc.class, path), body, Doc::parse);
    }

    /** The document of a node, or of maps, lists and plain values. */
    public static Doc of(Object tree) {
        return new Doc(tree instanceof JsonNode given ? given : TEXT.<JsonNode>valueToTree(tree));
    }

    /** An object of the API; empty when the API says that it is not there. */
    public static Optional<Doc> object(Seen seen, String path) {
        var answer = seen.api(path);
        if (!answer.found() && answer.status() != 404) {
            throw new UnexpectedAnswer(path, answer.status(), answer(seen, path).text("message"));
        }
        return answer.found() ? Optional.of(answer(seen, path)) : Optional.empty();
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
        } catch (DateTimeException _) {
            return Instant.EPOCH;
        }
    }

    /** The element under these keys. */
    public Doc at(String... keys) {
        var now = node;
        for (var key : keys) {
            now = now.path(key);
        }
        return new Doc(now);
    }

    /** A deep copy. Documents are shared, so only a copy may be edited. */
    public Doc copy() {
        return new Doc(node.deepCopy());
    }

    /** The map under these keys, for editing in place. It is created if there is none. */
    public ObjectNode edit(String... keys) {
        var now = (ObjectNode) node;
        for (var key : keys) {
            now = now.get(key) instanceof ObjectNode child ? child : now.putObject(key);
        }
        return now;
    }

    /** Whether there is a value under these keys, other than null. */
    public boolean has(String... keys) {
        return !at(keys).node.isNull();
    }

    /** Whether it is a string, a number or a boolean. */
    public boolean isScalar() {
        return has() && node.isValueNode();
    }

    /** The text under these keys, numbers and booleans too; empty when there is none. */
    public String text(String... keys) {
        return at(keys).node.asString("");
    }

    /** The number under these keys; 0 when there is none. */
    public long number(String... keys) {
        var value = at(keys).node;
        return value.isNumber() ? value.asLong(0) : 0;
    }

    /** The elements of an array; none when it is not one. */
    public List<Doc> items() {
        return node.isArray() ? Lists.stream(node).map(Doc::new).toList() : List.of();
    }

    /** The texts of an object by key, in its order. */
    public Map<String, String> texts() {
        var texts = new LinkedHashMap<String, String>();
        node.properties()
                .forEach(field -> texts.put(field.getKey(), field.getValue().asString("")));
        return texts;
    }

    /** {@code metadata.name}. */
    public String name() {
        return text("metadata", "name");
    }

    public String kind() {
        return text("kind");
    }

    public String namespace() {
        return text("metadata", "namespace");
    }

    /** Empty if the object has no such annotation. */
    public String annotation(String key) {
        return text("metadata", "annotations", key);
    }

    public boolean isEndedJob() {
        return kind().equals("Job") && (is("Complete") || is("Failed"));
    }

    public Instant created() {
        return instant(text("metadata", "creationTimestamp"));
    }

    /** When an event last happened. A newer event has its times in other places than an older one. */
    public Instant lastSeen() {
        return Stream.of(text("lastTimestamp"), text("series", "lastObservedTime"), text("eventTime"))
                .map(Doc::instant)
                .reduce(created(), (a, b) -> a.isAfter(b) ? a : b);
    }

    /** The Helm release that an object names, as {@code namespace/name}. */
    public String release() {
        return annotation("meta.helm.sh/release-namespace") + "/" + annotation("meta.helm.sh/release-name");
    }

    /** A pod itself, or the pod template of an object of this kind. */
    public Doc pod(String kind) {
        return switch (kind) {
            case "Pod" -> this;
            case "CronJob" -> at("spec", "jobTemplate", "spec", "template");
            default -> at("spec", "template");
        };
    }

    /** The condition of a type in {@code status.conditions}; {@link #NOTHING} when it has none. */
    public Doc condition(String type) {
        return at("status", "conditions").items().stream()
                .filter(each -> each.text("type").equals(type))
                .findFirst()
                .orElse(NOTHING);
    }

    /** Whether the condition of a type is {@code True}. */
    public boolean is(String type) {
        return condition(type).text("status").equals("True");
    }

    /** The reason and the message of a condition, an event or a container's state; empty if it has neither. */
    public String reasonAndMessage() {
        return Stream.of("reason", "message")
                .map(this::text)
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(": "));
    }

    @Override
    public String toString() {
        return TEXT.writeValueAsString(node);
    }
}
