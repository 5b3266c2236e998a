package io.kha.k8s.internal.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kha.internal.util.YamlText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;

/**
 * Turns YAML into JSON as kubectl does. It refuses two things that kubectl loses in silence: an unknown tag, and a repeated key at the top
 * of a document, where a {@code ---} is missing. No message quotes a value, which may be a secret.
 */
final class YamlDocuments {
    private static final int MOST_VALUES = 600_000;
    private static final int DEEPEST = 200;

    private final Parser parser;
    private final Map<String, JsonElement> anchors = new HashMap<>();
    private int values;

    private YamlDocuments(String text) {
        parser = new ParserImpl(new YamlText(text), YamlText.unlimited());
    }

    /**
     * Returns the documents that are not empty.
     *
     * @throws YAMLException if the text cannot be read; the message has the line
     */
    static List<JsonElement> of(String text) {
        var reader = new YamlDocuments(text);
        var all = new ArrayList<JsonElement>();
        try {
            while (!reader.parser.checkEvent(Event.ID.StreamEnd)) {
                if (reader.parser.getEvent().is(Event.ID.DocumentStart)) {
                    reader.anchors.clear();
                    all.add(reader.value(0));
                }
            }
        } catch (MarkedYAMLException e) {
            var mark = e.getProblemMark();
            throw new YAMLException((mark == null ? "" : "line " + (mark.getLine() + 1) + ": ") + e.getProblem());
        }
        all.removeIf(JsonElement::isJsonNull);
        return all;
    }

    private static YAMLException trouble(Event at, String what) {
        return new YAMLException("line " + (at.getStartMark().getLine() + 1) + ": " + what);
    }

    private JsonElement value(int depth) {
        var event = (NodeEvent) parser.getEvent();
        if (event instanceof AliasEvent) {
            var anchored = anchors.get(event.getAnchor());
            if (anchored == null) {
                throw trouble(event, "the anchor of the alias *" + event.getAnchor() + " does not end before it");
            }
            count(anchored, event, depth);
            return anchored.deepCopy();
        }
        count(event, depth);
        anchors.remove(event.getAnchor());
        if (event instanceof CollectionStartEvent start
                && start.getTag() != null
                && !start.getTag().startsWith(Tag.PREFIX)) {
            throw trouble(event, "the tag " + start.getTag() + " is unknown");
        }
        var value = event instanceof ScalarEvent scalar
                ? scalar(scalar)
                : event instanceof MappingStartEvent ? mapping(depth) : list(depth);
        if (event.getAnchor() != null) {
            anchors.put(event.getAnchor(), value);
        }
        return value;
    }

    private void count(Event at, int depth) {
        if (depth > DEEPEST) {
            throw trouble(at, "values are nested more than " + DEEPEST + " levels deep");
        }
        if (++values > MOST_VALUES) {
            throw trouble(at, "there are more than " + MOST_VALUES + " values");
        }
    }

    private void count(JsonElement repeated, Event at, int depth) {
        count(at, depth);
        if (repeated instanceof JsonArray list) {
            list.forEach(each -> count(each, at, depth + 1));
        } else if (repeated instanceof JsonObject object) {
            object.asMap().values().forEach(each -> count(each, at, depth + 1));
        }
    }

    private JsonArray list(int depth) {
        var list = new JsonArray();
        while (!parser.checkEvent(Event.ID.SequenceEnd)) {
            list.add(value(depth + 1));
        }
        parser.getEvent();
        return list;
    }

    /** A later key wins, even one that {@code <<} brings. */
    private JsonObject mapping(int depth) {
        var object = new JsonObject();
        while (!parser.checkEvent(Event.ID.MappingEnd)) {
            var at = parser.peekEvent();
            if (!(value(depth + 1) instanceof JsonPrimitive key)) {
                throw trouble(
                        at, "a key is empty, a list or a mapping; if {{ }} is left from a template, fill in the value");
            }
            var value = value(depth + 1);
            if (at instanceof ScalarEvent scalar
                    && scalar.isPlain()
                    && scalar.getValue().equals("<<")) {
                merge(value, at, object);
            } else if (object.asMap().put(key.getAsString(), value) != null && depth == 0) {
                throw trouble(at, "found duplicate key " + key.getAsString() + "; put --- between two objects");
            }
        }
        parser.getEvent();
        return object;
    }

    /** Of a list of mappings, the first wins. */
    private static void merge(JsonElement value, Event at, JsonObject into) {
        var all = value instanceof JsonArray list ? list.asList() : List.of(value);
        for (int i = all.size() - 1; i >= 0; i--) {
            if (!(all.get(i) instanceof JsonObject object)) {
                throw trouble(at, "<< needs a mapping or a list of mappings");
            }
            into.asMap().putAll(object.asMap());
        }
    }

    private static JsonElement scalar(ScalarEvent scalar) {
        var text = scalar.getValue();
        var tag = scalar.getTag() != null ? scalar.getTag().replace(Tag.PREFIX, "!!") : scalar.isPlain() ? "" : "!";
        switch (tag) {
            case "!", "!!str", "!!timestamp" -> {
                return new JsonPrimitive(text);
            }
            case "", "!!int", "!!float", "!!bool", "!!null", "!!merge" -> {
                if (PlainScalars.isNotFinite(text)) {
                    throw trouble(scalar, "JSON has no number " + text + "; put it in quotes if it is a text");
                }
                return PlainScalars.of(text);
            }
            case "!!binary" -> {
                try {
                    return new JsonPrimitive(new String(Base64.getMimeDecoder().decode(text), StandardCharsets.UTF_8));
                } catch (IllegalArgumentException e) {
                    throw trouble(scalar, "the value after !!binary is not base64");
                }
            }
            default ->
                throw trouble(scalar, "the tag " + tag + " is unknown; put the value in quotes if it begins with !");
        }
    }
}
