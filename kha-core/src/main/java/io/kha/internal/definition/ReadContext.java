package io.kha.internal.definition;

import io.kha.Problem;
import io.kha.Secret;
import io.kha.SshLogin;
import io.kha.Wording;
import io.kha.internal.util.Shown;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Collects the problems and the positions of settings while a document is read, and resolves its paths and secrets. */
final class ReadContext {
    private static final Position START = new Position(1, 1);

    private record Found(Position position, Problem problem) {}

    final Map<String, SshLogin> logins = new HashMap<>(); // of single hosts
    final Wording wording;
    final Sources sources = new Sources(new HashMap<>(), new HashMap<>());
    final Purpose purpose;

    /** The document from whose folder the history names the paths of all. */
    Layer top = Layer.TEXT;

    private Layer current = Layer.TEXT;
    private final List<Layer> layers = new ArrayList<>();
    private final Optional<Function<String, Secret>> secrets;
    private final List<Found> found = new ArrayList<>();
    private final Map<String, Position> positions = new HashMap<>();
    private final Map<String, String> redirects = new HashMap<>();
    private final Set<String> invalid = new HashSet<>();
    private boolean stopped;

    /**
     * Creates a context without problems.
     *
     * @param secrets the caller's secrets by name; empty if the caller has none
     */
    ReadContext(Optional<Function<String, Secret>> secrets, Wording wording, Purpose purpose) {
        this.wording = wording;
        this.purpose = purpose;
        this.secrets = secrets;
    }

    /** Tells which document is parsed next. */
    void begin(Layer layer) {
        layers.add(layer);
        current = layer;
    }

    /** Returns a position that knows its document. */
    Position located(Position position) {
        return position.layer() == null ? new Position(position.line(), position.column(), current, null) : position;
    }

    String name() {
        return layers.size() > 1 ? "the definition" : Shown.plain(current.file().toString());
    }

    Path path(Value value, String text) {
        var layer = Objects.requireNonNullElse(value.position().layer(), current);
        var path = layer.resolve(text);
        var absolute = path.toAbsolutePath();
        var written = text;
        if (purpose == Purpose.VALIDATE) { // what is printed can be saved in any folder
            written = absolute.toString();
        } else if (layers.size() > 1
                && !text.matches("~?/.*")
                && !layer.folder().equals(top.folder())) {
            written = top.folder().relativize(layer.folder()).resolve(text).toString();
        }
        named(value, written);
        sources.paths().put(absolute.toString(), written);
        return path;
    }

    /** Remembers the name of a file, a variable or a secret. */
    void named(Value value, String name) {
        sources.names().put(value.where(), name);
    }

    Optional<Function<String, Secret>> secrets() {
        return secrets;
    }

    /** Reports an invalid value. Only the first problem of a setting is kept: others, also of the model's checks, follow from it. */
    void error(Value value, String what, String remedy) {
        if (!invalid.contains(normalized(value.where()))) {
            error(value.position(), value.where(), what, remedy);
            markInvalid(value.where());
        }
    }

    /** Reports a problem at a position. */
    void error(Position position, String where, String what, String remedy) {
        found.add(new Found(located(position), Problem.error(Shown.plain(where), what, remedy)));
    }

    void warning(Value value, String what, String remedy) {
        found.add(new Found(value.position(), Problem.warning(Shown.plain(value.where()), what, remedy)));
    }

    private Problem withPosition(Found it) {
        var at = layers.size() > 1 ? it.position().withFile() : it.position().toString();
        var problem = it.problem();
        return new Problem(
                problem.severity(),
                problem.where().isEmpty() ? at : at + ", " + problem.where(),
                problem.what(),
                problem.remedy());
    }

    /** Reports a missing key, unless a problem of the key itself explains why the key is missing. */
    void missing(Value.Fields given, String name, String example) {
        var key = Value.beneath(given.where(), name);
        if (!isInvalid(key)) {
            // A file without the name or the version may be one half of a definition.
            var or = key.equals("name") && !given.fields().containsKey("masters")
                    ? "; or, if this is a base, give the file that extends it"
                    : key.equals("kubernetes") && !given.fields().containsKey("network")
                            ? "; or name the file that has it by extends"
                            : "";
            error(given.position(), given.where(), name + " is missing", "add it, for example " + example + or);
        }
        markInvalid(given.where());
        markInvalid(key);
    }

    /** Marks a setting whose value is not what the author meant, so that the model's problems with it are left out. */
    void markInvalid(String where) {
        if (!where.isEmpty()) {
            invalid.add(normalized(where));
        }
    }

    /** Whether a setting, or one that contains it, is marked as invalid. */
    boolean isInvalid(String where) {
        var at = normalized(where);
        return invalid.contains(at) || !at.isEmpty() && isInvalid(parent(at));
    }

    /** Moves the model's problems with a setting to a key beneath it: {@code programs.key} is {@code programs.apt.key} in a document. */
    void redirect(String where, String key) {
        redirects.put(normalized(where), key);
    }

    /** Remembers the position of a setting. */
    void position(String where, Position position) {
        positions.put(normalized(where), position);
    }

    void forgetPositions() {
        positions.clear();
    }

    /** Returns the same value as another setting, at the same place in the text. */
    Value placed(Value value, String where) {
        position(where, value.position());
        if (value instanceof Value.Scalar scalar) {
            return new Value.Scalar(where, value.position(), scalar.text(), scalar.plain());
        }
        if (value instanceof Value.Fields mapping) {
            var fields = new LinkedHashMap<String, Value>();
            mapping.fields().forEach((key, field) -> fields.put(key, placed(field, Value.beneath(where, key))));
            return new Value.Fields(where, value.position(), fields);
        }
        var items = new ArrayList<Value>();
        ((Value.Items) value).items().forEach(item -> items.add(placed(item, where + "[" + items.size() + "]")));
        return new Value.Items(where, value.position(), items);
    }

    /** Leaves out all problems of the model, because the text could not be read. */
    void stop() {
        stopped = true;
    }

    /** The number of problems so far. */
    int count() {
        return found.size();
    }

    /** Whether the document that is being parsed has any. */
    boolean hasProblems() {
        return found.stream().anyMatch(it -> current.equals(it.position().layer()));
    }

    /** Returns the problems of the document and those that the model's checks found, in the order of the lines. */
    List<Problem> all(List<Problem> model) {
        var all = new ArrayList<>(found);
        for (var problem : stopped ? List.<Problem>of() : model) {
            var where = redirected(problem.where());
            if (!isInvalid(where)) {
                var position = located(nearest(where));
                all.add(new Found(
                        position,
                        new Problem(problem.severity(), Shown.plain(where), problem.what(), problem.remedy())));
            }
        }
        all.sort(
                Comparator.comparingInt((Found f) -> layers.indexOf(f.position().layer()))
                        .thenComparingInt(f -> f.position().line())
                        .thenComparingInt(f -> f.position().column()));
        return all.stream().map(this::withPosition).toList();
    }

    private String redirected(String where) {
        return redirects.entrySet().stream()
                .filter(e -> (normalized(where) + ".").startsWith(e.getKey() + "."))
                .findFirst()
                .map(e -> e.getValue() + where.substring(e.getKey().length()))
                .orElse(where);
    }

    /** Returns the position of a setting, or of the nearest one around it that the document has. */
    private Position nearest(String where) {
        for (var at = normalized(where); !at.isEmpty(); at = parent(at)) {
            var position = positions.get(at);
            if (position != null) {
                return position;
            }
        }
        return positions.getOrDefault("", START);
    }

    private static String parent(String where) {
        return where.substring(0, Math.max(0, Math.max(where.lastIndexOf('.'), where.lastIndexOf('['))));
    }

    /** The model's checks write {@code controller_manager}, documents {@code controllerManager}. */
    private static String normalized(String where) {
        return where.replace("_", "").toLowerCase(Locale.ROOT);
    }
}
