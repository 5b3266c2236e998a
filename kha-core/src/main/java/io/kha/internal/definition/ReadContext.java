package io.kha.internal.definition;

import io.kha.Problem;
import io.kha.Secret;
import io.kha.Wording;
import io.kha.internal.util.Shown;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Collects the problems and the positions of settings while a document is read, and resolves its paths and secrets. */
final class ReadContext {
    private static final Position START = new Position(1, 1);

    private record Found(Position position, Problem problem) {}

    final Wording wording;
    final Sources sources = new Sources(new HashMap<>(), new HashMap<>());
    private final Function<String, Path> paths;
    private final Optional<Function<String, Secret>> secrets;
    private final List<Found> found = new ArrayList<>();
    private final Map<String, Position> positions = new HashMap<>();
    private final Map<String, String> redirects = new HashMap<>();
    private final Set<String> invalid = new HashSet<>();
    private boolean stopped;

    /**
     * Creates a context without problems.
     *
     * @param paths resolves a path in the document
     * @param secrets the caller's secrets by name; empty if the caller has none
     */
    ReadContext(Function<String, Path> paths, Optional<Function<String, Secret>> secrets, Wording wording) {
        this.wording = wording;
        this.paths = paths;
        this.secrets = secrets;
    }

    Path path(Value value, String text) {
        var path = text.startsWith("~/") ? Environment.expanded(Path.of(text)) : paths.apply(text);
        named(value, text);
        sources.paths().put(path.toAbsolutePath().toString(), text);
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
        found.add(new Found(position, Problem.error(at(position, where), what, remedy)));
    }

    void warning(Value value, String what, String remedy) {
        found.add(new Found(value.position(), Problem.warning(at(value.position(), value.where()), what, remedy)));
    }

    private static String at(Position position, String where) {
        return where.isEmpty() ? position.toString() : position + ", " + Shown.plain(where);
    }

    /** Reports a missing key, unless a problem of the key itself explains why the key is missing. */
    void missing(Value.Fields given, String name, String example) {
        var key = Value.beneath(given.where(), name);
        if (!isInvalid(key)) {
            error(given.position(), given.where(), name + " is missing", "add it, for example " + example);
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

    /** Leaves out all problems of the model, because the text could not be read. */
    void stop() {
        stopped = true;
    }

    /** The number of problems so far. */
    int count() {
        return found.size();
    }

    boolean hasProblems() {
        return !found.isEmpty();
    }

    /** Returns the problems of the document and those that the model's checks found, in the order of the lines. */
    List<Problem> all(List<Problem> model) {
        var all = new ArrayList<>(found);
        for (var problem : stopped ? List.<Problem>of() : model) {
            var where = redirected(problem.where());
            if (!isInvalid(where)) {
                var position = nearest(where);
                all.add(new Found(
                        position,
                        new Problem(problem.severity(), at(position, where), problem.what(), problem.remedy())));
            }
        }
        all.sort(Comparator.comparingInt((Found f) -> f.position().line())
                .thenComparingInt(f -> f.position().column()));
        return all.stream().map(Found::problem).toList();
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
