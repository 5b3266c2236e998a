package io.kha.internal.definition;

import io.kha.internal.util.GivenText;
import io.kha.internal.util.SecretRule;
import io.kha.internal.util.YamlText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.resolver.Resolver;

/** Parses YAML, and JSON as a subset of YAML, into values with their positions. Resolves anchors and merge keys. */
final class YamlReader {
    /** The most characters. A definition of 5,000 hosts has less than a tenth of them. */
    static final int LONGEST = 8 << 20;

    private static final int DEEPEST = 50;

    /** A definition of 5,000 hosts has a tenth of them. Each takes several hundred bytes while it is read. */
    private static final int MOST_VALUES = 200_000;

    private static final Set<Tag> TAGS = Set.of(
            Tag.MAP, Tag.SEQ, Tag.STR, Tag.INT, Tag.FLOAT, Tag.BOOL, Tag.NULL, Tag.TIMESTAMP, Tag.MERGE, Tag.YAML);
    static final Pattern CURLY_QUOTES = Pattern.compile("[\u201c\u201e\u2018].*[\u201c\u201d\u2019]");

    /** The places of manifests, charts' values and files, which are passed on as they are written. */
    private static final Pattern CONTENT = Pattern.compile(".*\\.(manifests?|controller|text|values(\\..*)?)");

    private final String source;
    private final ReadContext context;
    private final Totals totals;

    private YamlReader(String source, ReadContext context) {
        this.source = source;
        this.context = context;
        this.totals = context.totals;
    }

    /** Parses a text. Returns empty, and reports a problem, if the text is not a mapping. */
    static Optional<Value.Fields> read(String text, ReadContext context) {
        context.totals.writtenCharacters += text.length();
        if (context.totals.writtenCharacters > LONGEST) {
            context.totals.exceeded = true;
            context.error(
                    new Position(1, 1),
                    "",
                    "the definition has " + context.totals.writtenCharacters + " characters in total, but at most "
                            + LONGEST + " are allowed",
                    "check that this is the right file");
            return Optional.empty();
        }
        try {
            return new YamlReader(Whitespace.plain(text, context), context).document();
        } catch (TooMuchException e) {
            context.totals.exceeded = true;
            context.error(
                    e.position,
                    "",
                    e.what,
                    "check that this is the right file, and that no YAML alias multiplies its content");
        } catch (YAMLException e) {
            if (!context.hasProblems()
                    && !ForeignFiles.explain(
                            text, context)) { // otherwise this may follow from a problem already reported
                SyntaxErrors.say(e, text, context);
            }
        }
        return Optional.empty();
    }

    private Optional<Value.Fields> document() {
        var text = Whitespace.breaking(source);
        var options = new LoaderOptions();
        options.setCodePointLimit(LONGEST);
        options.setNestingDepthLimit(DEEPEST);
        options.setMaxAliasesForCollections(MOST_VALUES);
        var parser = new CountingParser(new ParserImpl(new YamlText(text), options), position -> {
            if (++totals.writtenValues > MOST_VALUES) {
                throw tooMany(position);
            }
        });
        var documents = new Composer(parser, new Resolver(), options);
        var first = next(documents);
        var second = next(documents);
        if (first.isEmpty()) {
            context.error(
                    new Position(1, 1),
                    "",
                    "the definition is empty",
                    "begin with name: prod, kubernetes: 1.37.4 and masters: [...]");
            return Optional.empty();
        }
        var root = value(first.get(), "", position(first.get()), 0);
        if (root instanceof Value.Fields keys
                ? ForeignFiles.explain(keys, context)
                : ForeignFiles.explain(text, context)) {
            for (var more = second; more.isPresent(); more = next(documents)) {
                if (value(more.get(), "", position(more.get()), 0) instanceof Value.Fields other) {
                    ForeignFiles.explain(other, context);
                }
            }
            return Optional.empty();
        }
        second.ifPresent(
                node -> context.error(
                        position(node),
                        "",
                        "a second YAML document begins here",
                        "put each cluster into its own file; or put the fields of a KubeletConfiguration under kubeadm.kubelet"));
        if (root instanceof Value.Fields fields) {
            fields.fields().keySet().removeIf(key -> key.matches(Schema.NOT_SETTINGS));
            return Optional.of(fields);
        }
        context.error(
                root.position(),
                "",
                (GivenText.isWebPage(text) ? "a web page" : ValueNames.what(root)) + " is not a cluster definition",
                "write keys with values, for example name: prod");
        return Optional.empty();
    }

    /** Returns the next document that is not empty. */
    private static Optional<Node> next(Composer documents) {
        while (documents.checkNode()) {
            var node = documents.getNode();
            if (node != null && !(node instanceof ScalarNode s && s.getValue().isEmpty())) {
                return Optional.of(node);
            }
        }
        return Optional.empty();
    }

    /** Counts a value each time that an anchor repeats it. */
    private void count(Position position, int depth, int length) {
        if (depth > DEEPEST) {
            throw new TooMuchException(position, "values are nested more than " + DEEPEST + " levels deep");
        }
        if (++totals.values > MOST_VALUES) {
            throw tooMany(position);
        }
        totals.characters += length;
        if (totals.characters > 2L * LONGEST) {
            throw new TooMuchException(position, "the keys and values have more than " + 2 * LONGEST + " characters");
        }
    }

    private static TooMuchException tooMany(Position position) {
        return new TooMuchException(
                position, "the definition has more than " + MOST_VALUES + " values in all its files together");
    }

    private Value value(Node node, String where, Position position, int depth) {
        count(
                position,
                depth,
                where.length() + (node instanceof ScalarNode s ? s.getValue().length() : 0));
        if (!TAGS.contains(node.getTag())) {
            context.error(
                    position,
                    where,
                    "kha does not know this YAML tag", // it may be a password without quotes
                    "write the value itself, in quotes if it begins with !");
            context.markInvalid(where);
        }
        context.position(where, position);
        return switch (node) {
            case SequenceNode list -> {
                var items = new ArrayList<Value>(list.getValue().size());
                for (var item : list.getValue()) {
                    items.add(value(item, where + "[" + items.size() + "]", position(item), depth + 1));
                }
                yield new Value.Items(where, position, items);
            }
            case MappingNode mapping -> new Value.Fields(where, position, fields(mapping, where, depth));
            default -> scalar((ScalarNode) node, where, position);
        };
    }

    private Value scalar(ScalarNode scalar, String where, Position position) {
        var written = source.substring(
                scalar.getStartMark().getIndex(), scalar.getEndMark().getIndex());
        var content =
                CONTENT.matcher(where).matches() ? Whitespace.unbroken(written, scalar.getValue()) : scalar.getValue();
        var text = new Value.Scalar(where, position, content, scalar.getScalarStyle() == ScalarStyle.PLAIN);
        if (SecretRule.hasPrivateKey(text.text())) {
            ContentCodec.refuse(text, context);
        } else if (text.text().contains(SecretReferences.WITHHELD)) {
            context.error(
                    text,
                    "the cluster's history has " + SecretReferences.WITHHELD
                            + " here, because the value looks secret or may be in a chart's Secret",
                    "replace the placeholder with the value that the cluster uses");
        } else if (text.plain() && CURLY_QUOTES.matcher(text.text()).matches()) {
            context.error(
                    text,
                    "the value is in typographic (curly) quotes, which YAML reads as part of the value",
                    "use \" instead");
        }
        return text;
    }

    private Map<String, Value> fields(MappingNode mapping, String where, int depth) {
        var fields = new LinkedHashMap<String, Value>();
        var merged = new ArrayList<Node>();
        for (NodeTuple tuple : mapping.getValue()) {
            var position = position(tuple.getKeyNode());
            if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
                context.error(
                        position,
                        where,
                        "a list or a mapping cannot be a key",
                        "write a name; if {{ }} is left from a template, fill in the value");
                context.markInvalid(where);
            } else if (key.getValue().equals("<<") && key.getScalarStyle() == ScalarStyle.PLAIN) {
                merged.add(tuple.getValueNode());
            } else {
                var at = Value.beneath(where, key.getValue());
                var before = fields.get(key.getValue());
                if (before != null) {
                    context.error(
                            position,
                            at,
                            "the key is already set in line "
                                    + before.position().line(),
                            "remove one of the two");
                } else {
                    fields.put(key.getValue(), value(tuple.getValueNode(), at, position, depth + 1));
                }
            }
        }
        merged.forEach(node -> merge(node, where, depth, fields));
        return fields;
    }

    /** Adds the keys of a merge key. Keys of the mapping itself win, then those of the first merged mapping. */
    private void merge(Node node, String where, int depth, Map<String, Value> fields) {
        count(position(node), depth, 0);
        if (node instanceof SequenceNode list) {
            list.getValue().forEach(each -> merge(each, where, depth + 1, fields));
        } else if (node instanceof MappingNode) {
            var others = (Value.Fields) value(node, where, position(node), depth + 1);
            others.fields().forEach(fields::putIfAbsent);
        } else {
            context.error(position(node), where, "<< needs a mapping", "write <<: *name");
        }
    }

    private Position position(Node node) {
        return context.located(position(node.getStartMark()));
    }

    static Position position(Mark mark) {
        return new Position(mark.getLine() + 1, mark.getColumn() + 1);
    }

    /** Stops the reading of a text whose anchors multiply its values. */
    private static final class TooMuchException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Position position;
        private final String what;

        TooMuchException(Position position, String what) {
            super(what);
            this.position = position;
            this.what = what;
        }
    }
}
