package io.kha.internal.definition;

import io.kha.internal.util.YamlText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;

/** A value of a YAML text, with its first and last character. It is made of SnakeYAML's events, since its nodes lose the places of aliases. */
final class Span {
    enum Kind {
        SCALAR,
        LIST,
        MAPPING,
        ALIAS
    }

    /**
     * A key with its value, or an item of a list.
     *
     * @param start the index of the key, the dash, or an item without a dash
     * @param mark the index after the colon or the dash
     */
    record Entry(String key, int start, int mark, Span value) {}

    final List<Entry> entries = new ArrayList<>();
    private final Map<String, Entry> byKey = new LinkedHashMap<>();
    Kind kind = Kind.SCALAR;
    ScalarStyle style = ScalarStyle.PLAIN;
    String text = "";
    int start;
    int end;
    boolean flow;

    /** Whether an alias repeats this value. */
    boolean shared;

    private @Nullable Span target;

    private Span() {}

    /** The first document of a text that {@link YamlReader} has accepted. */
    static Span of(String text) {
        var plain = Whitespace.breaking(text).replace("\\/", "//");
        try {
            return document(plain);
        } catch (YAMLException _) { // tabs between values; each replacement keeps the indexes
            return document(plain.replace('\t', ' ').replace("\\'", "''"));
        }
    }

    private static Span document(String text) {
        var parser = new ParserImpl(new YamlText(text), YamlText.unlimited());
        while (!(parser.peekEvent() instanceof CollectionStartEvent)) {
            parser.getEvent();
        }
        return next(parser, text, new HashMap<>());
    }

    private static Span next(Parser parser, String text, Map<String, Span> anchors) {
        var event = (NodeEvent) parser.getEvent();
        var span = new Span();
        span.start = event.getStartMark().getIndex();
        span.end = event.getEndMark().getIndex();
        if (event instanceof AliasEvent) {
            span.kind = Kind.ALIAS;
            span.target = anchors.getOrDefault(event.getAnchor(), new Span());
            span.target.shared = true;
            return span;
        }
        if (event.getAnchor() != null) {
            anchors.put(event.getAnchor(), span);
        }
        if (event instanceof ScalarEvent scalar) {
            span.text = scalar.getValue();
            span.style = scalar.getScalarStyle();
            while (span.end > span.start && Character.isWhitespace(text.charAt(span.end - 1))) {
                span.end--; // a block of text ends after its empty lines
            }
        } else {
            span.kind = event instanceof MappingStartEvent ? Kind.MAPPING : Kind.LIST;
            span.flow = ((CollectionStartEvent) event).isFlow();
            span.readEntries(parser, text, anchors);
        }
        return span;
    }

    private void readEntries(Parser parser, String source, Map<String, Span> anchors) {
        int from = end - 1; // the first dash may be part of the list's start
        while (!(parser.peekEvent() instanceof CollectionEndEvent)) {
            var first = next(parser, source, anchors);
            Entry entry;
            if (kind == Kind.MAPPING) {
                entry = new Entry(first.text, first.start, token(source, first.end) + 1, next(parser, source, anchors));
                byKey.put(entry.key(), entry);
            } else {
                int begin = flow ? first.start : token(source, from);
                entry = new Entry("", begin, begin + 1, first);
            }
            entries.add(entry);
            from = entry.value().end;
        }
        int last = parser.getEvent().getEndMark().getIndex();
        end = flow ? last : from;
    }

    /** The first index from this one that is neither blank nor in a comment. */
    static int token(String text, int from) {
        boolean comment = false;
        for (int at = from; at < text.length(); at++) {
            char c = text.charAt(at);
            comment = c == '#' || (comment && c != '\n' && c != '\r');
            if (!comment && !Character.isWhitespace(c) && c != '\u00a0') {
                return at;
            }
        }
        return text.length();
    }

    @Nullable
    Entry entry(String key) {
        return byKey.get(key);
    }

    Set<String> keys() {
        return new LinkedHashSet<>(byKey.keySet());
    }

    /** The value as the reader has it, without merged keys and positions. */
    Value value() {
        var nowhere = new Position(1, 1);
        if (target != null) {
            return target.value();
        }
        if (kind == Kind.MAPPING) {
            var fields = new LinkedHashMap<String, Value>();
            entries.forEach(entry -> fields.put(entry.key(), entry.value().value()));
            return new Value.Fields("", nowhere, fields);
        }
        return kind == Kind.LIST
                ? new Value.Items(
                        "",
                        nowhere,
                        entries.stream().map(entry -> entry.value().value()).toList())
                : new Value.Scalar("", nowhere, text, style == ScalarStyle.PLAIN);
    }
}
