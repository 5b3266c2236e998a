package io.kha.internal.definition;

import io.kha.internal.releases.KubeletFields;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.util.Resources;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Points from the keys of other tools to kha's keys, using the resource {@code foreign-keys.txt}. */
final class ForeignKeys {
    /** Bounds the time spent on a huge file that is not a definition. */
    private static final int MOST_KEYS = 300;

    private static final int LONGEST_PATH = 200;
    private static final String SECTIONS = "sections";
    private static final Pattern TARGET = Pattern.compile("<([^>]+)>");
    private static final String REMOVES = "[remove] ";
    private static final Advice NONE = new Advice("remove the key: kha knows no equivalent", true);

    /**
     * A remedy for a key.
     *
     * @param marked its words, in which kha's keys are marked by angle brackets
     * @param removes whether removing the key is all that is to be done
     */
    record Advice(String marked, boolean removes) {
        List<String> targets() {
            return TARGET.matcher(marked).results().map(it -> it.group(1)).toList();
        }

        /** Removes the keys, or moves one that kha has under the same name. Under another name, its value may mean something else. */
        Remedies remedy(List<Value> keys) {
            var path = keys.getFirst().where();
            var name = path.substring(path.lastIndexOf('.') + 1);
            var target = targets().size() == 1 ? targets().getFirst() : "";
            int dot = target.lastIndexOf('.');
            if (!removes
                    && keys.size() == 1
                    && !target.isEmpty()
                    && target.substring(dot + 1).equals(name)
                    && !target.contains("[]")) {
                return KeyEdits.move(Shown.plain(path), target.substring(0, Math.max(0, dot)))
                        .as(text());
            }
            var removals = keys.stream().map(it -> KeyEdits.remove("", Shown.plain(it.where())));
            return Remedies.of(removals.toArray()).when(removes).as(text());
        }

        String text() {
            return TARGET.matcher(marked.replace("host's <masters[].", "host's key <"))
                    .replaceAll("$1");
        }
    }

    record Row(Advice advice, Pattern keys) {}

    static final List<Row> ROWS = read();

    private final Map<Advice, List<Value>> found = new LinkedHashMap<>();
    private final boolean wholeFile;
    private int visited;

    private ForeignKeys(boolean wholeFile) {
        this.wholeFile = wholeFile;
    }

    /** Reports an unknown key of a mapping, if the table has it. Returns whether it did. */
    static boolean explain(Value key, Value.Fields parent, ReadContext context) {
        if (context.count() > MOST_KEYS || (advice(key.where()).isEmpty() && !isSection(key))) {
            return false;
        }
        var keys = new ForeignKeys(false);
        keys.visit(key, NONE);
        keys.report(parent, context);
        return true;
    }

    /** Reports every key of another tool's document. */
    static void explainAll(Value.Fields document, ReadContext context) {
        if (context.count() <= MOST_KEYS) {
            var keys = new ForeignKeys(true);
            keys.visitFields(document, NONE);
            keys.report(document, context);
        }
    }

    /** Returns the remedy for a refused value that belongs to another key, such as {@code serviceProxy: ipvs} or a list under {@code addons}. */
    static Optional<Remedies> ofValue(Value value) {
        var text = switch (value) {
            case Value.Items _ -> "list";
            case Value.Fields _ -> "mapping";
            case Value.Scalar _ -> Meant.text(value);
        };
        return text.matches("[a-z]+") && !value.where().contains("[")
                ? rows(value.where() + "=" + text).findFirst().map(it -> Remedies.of(it.text()))
                : Optional.empty();
    }

    private void visit(Value value, Advice ofParent) {
        if (++visited > MOST_KEYS) {
            return;
        }
        var advice = advice(value.where()).or(() -> sameKey(value.where())).orElse(ofParent);
        if (value instanceof Value.Fields section && !section.fields().isEmpty() && isSection(section)) {
            visitFields(
                    section,
                    advice(value.where()).filter(it -> !it.targets().isEmpty()).orElse(NONE));
            return;
        }
        found.computeIfAbsent(advice, _ -> new ArrayList<>()).add(value);
        if (wholeFile && value instanceof Value.Items list) {
            list.items().stream()
                    .limit(MOST_KEYS)
                    .filter(item -> item instanceof Value.Fields && isSection(item))
                    .forEach(item -> visitFields((Value.Fields) item, NONE));
        }
    }

    private void visitFields(Value.Fields mapping, Advice advice) {
        mapping.fields().forEach((name, field) -> {
            boolean empty = field instanceof Value.Fields it && it.fields().isEmpty();
            if (!wholeFile || !(empty || name.matches("apiVersion|kind"))) {
                visit(field, advice);
            }
        });
    }

    /** Keys with the same advice become one problem. */
    private void report(Value.Fields parent, ReadContext context) {
        int start = parent.where().isEmpty() ? 0 : parent.where().length() + 1;
        found.forEach((advice, keys) -> {
            var names = keys.stream()
                    .map(key -> Shown.quoted(key.where().substring(start).replaceAll("\\[\\d+]", "[]")))
                    .distinct()
                    .toList();
            var what =
                    (wholeFile ? "this file seems to be written for a tool other than kha, and its key" : "unknown key")
                            + (names.size() > 1 ? "s " : " ");
            context.error(
                    keys.getFirst().position(),
                    parent.where(),
                    what + String.join(", ", names) + (wholeFile ? " cannot be used as written" : ""),
                    advice.remedy(keys));
            // The key that the advice names is not also reported as missing.
            advice.targets().stream()
                    .map(target -> target.replaceFirst(start == 0 ? "\\..*" : ".*\\.", ""))
                    .filter(name -> !parent.fields().containsKey(name))
                    .forEach(name -> context.markInvalid(Value.beneath(parent.where(), name)));
        });
    }

    private static Optional<Advice> advice(String where) {
        var name = where.substring(where.lastIndexOf('.') + 1);
        return rows(where)
                .filter(advice -> !advice.marked().equals(SECTIONS))
                .findFirst()
                .or(() -> KubeletFields.named(name)
                        .filter(field -> !field.matches("[a-z]+")) // a word such as port can mean anything
                        .flatMap(_ -> advice("kubelet")));
    }

    /** Finds a key that kha has too, such as {@code etcd.dataDir} in {@code spec.etcd.dataDir}. */
    private static Optional<Advice> sameKey(String where) {
        var path = simplified(where).replaceFirst("^.*\\bhost\\.", "masters.");
        var name = path.substring(path.lastIndexOf('.') + 1);
        return Settings.parents(name).stream()
                .map(parent -> Value.beneath(parent, name))
                .filter(key -> ("." + path).endsWith("." + key))
                .reduce((one, other) -> one.length() > other.length() ? one : other)
                .map(key -> new Advice(
                        ("use <" + key + "> in the definition").replace("<masters.", "the host's <masters[]."), false));
    }

    private static boolean isSection(Value value) {
        return value instanceof Value.Fields
                && rows(value.where()).anyMatch(advice -> advice.marked().equals(SECTIONS));
    }

    /** Returns the advice of all matching rows, the longest match first. */
    private static Stream<Advice> rows(String where) {
        var path = where.length() > LONGEST_PATH ? "" : normalized(simplified(where));
        var endings = Stream.iterate(path, rest -> !rest.isEmpty(), rest -> rest.replaceFirst("[^.]*\\.?", ""));
        return Stream.concat(Stream.of("/" + path), endings)
                .flatMap(ending -> ROWS.stream()
                        .filter(row -> row.keys().matcher(ending).matches())
                        .map(Row::advice));
    }

    private static String simplified(String where) {
        return where.replaceAll("\\b(masters|workers|leaving|members|hosts)\\[\\d+]", "host")
                .replaceAll("\\[\\d+]", "");
    }

    private static String normalized(String text) {
        return text.replaceAll("[-_]", "").toLowerCase(Locale.ROOT);
    }

    private static List<Row> read() {
        var rows = new ArrayList<Row>();
        var advice = NONE;
        for (var line : Resources.lines(ForeignKeys.class, "foreign-keys.txt")) {
            if (line.startsWith(" ")) {
                var keys = normalized(line.strip()).replace(".", "\\.").replace("*", "[^./=]*");
                rows.add(new Row(advice, Pattern.compile(keys.replace(' ', '|'))));
            } else {
                advice = new Advice(line.replace(REMOVES, ""), line.startsWith(REMOVES));
            }
        }
        return List.copyOf(rows);
    }
}
