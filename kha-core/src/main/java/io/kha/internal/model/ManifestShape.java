package io.kha.internal.model;

import com.fasterxml.jackson.core.JsonFactory;
import io.kha.internal.util.YamlText;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.ParserImpl;

/** Checks that a text is YAML or JSON that can be held in memory once its aliases are followed. Builds nothing of it. */
final class ManifestShape {
    static final int LONGEST = 32 << 20;
    private static final int MOST_VALUES = 600_000; // with their keys; Calico's manifest has a fiftieth
    private static final int DEEPEST = 200;

    private record Size(long values, long characters) {}

    private record Open(@Nullable String anchor, Size before) {}

    private final ArrayDeque<Open> open = new ArrayDeque<>();
    private final Map<String, Size> anchors = new HashMap<>();
    private long values;
    private long characters;

    private ManifestShape() {}

    /** Returns why a text is no manifest; empty if nothing was found. */
    static String trouble(String text) {
        if (GivenText.isWebPage(text)) {
            return "the manifest is a web page, not YAML";
        }
        var shape = new ManifestShape();
        try {
            var parser = new ParserImpl(new YamlText(text), YamlText.unlimited());
            while (!parser.checkEvent(Event.ID.StreamEnd)) {
                var event = parser.getEvent();
                var trouble = shape.add(event);
                if (trouble.isPresent()) {
                    return "the manifest " + trouble.get() + " (line "
                            + (event.getStartMark().getLine() + 1) + ")";
                }
            }
            return shape.characters == 0 ? "the manifest is empty" : "";
        } catch (MarkedYAMLException e) {
            var mark = e.getProblemMark();
            return isJson(text)
                    ? ""
                    : "the manifest is not YAML"
                            + (mark == null ? "" : ": line " + (mark.getLine() + 1) + ": " + e.getProblem());
        } catch (YAMLException e) {
            return "the manifest is not YAML: " + e.getMessage();
        }
    }

    /** Whether a text is JSON objects within the limits. Unlike YAML, JSON may have tabs, and objects one after the other. */
    static boolean isJson(String text) {
        if (!text.stripLeading().startsWith("{")) {
            return false;
        }
        try (var parser = new JsonFactory().createParser(text)) {
            int tokens = 0;
            while (parser.nextToken() != null) {
                if (++tokens > MOST_VALUES || parser.getParsingContext().getNestingDepth() > DEEPEST) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            return false; // the caller has the message of the YAML parser
        }
    }

    private Optional<String> add(Event event) {
        if (event instanceof AliasEvent alias) {
            var size = anchors.get(alias.getAnchor());
            if (size == null) {
                return Optional.of(
                        "has the alias *" + Shown.plain(alias.getAnchor()) + ", whose anchor does not end before it");
            }
            values += size.values();
            characters += size.characters();
        } else if (event instanceof ScalarEvent scalar) {
            values++;
            characters += scalar.getValue().length();
            name(scalar.getAnchor(), new Size(1, scalar.getValue().length()));
        } else if (event instanceof CollectionStartEvent start) {
            anchors.remove(start.getAnchor());
            open.push(new Open(start.getAnchor(), new Size(values++, characters)));
        } else if (event instanceof CollectionEndEvent) {
            var ended = open.pop();
            name(
                    ended.anchor(),
                    new Size(
                            values - ended.before().values(),
                            characters - ended.before().characters()));
        }
        if (open.size() > DEEPEST) {
            return Optional.of("is nested more than " + DEEPEST + " levels deep");
        }
        return values > MOST_VALUES || characters > LONGEST
                ? Optional.of("has more than "
                        + (values > MOST_VALUES ? MOST_VALUES + " keys and values" : LONGEST + " characters")
                        + (anchors.isEmpty() ? "" : ", with what its aliases repeat"))
                : Optional.empty();
    }

    private void name(@Nullable String anchor, Size size) {
        if (anchor != null) {
            anchors.put(anchor, size);
        }
    }
}
