package io.kha.internal.definition;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Secret;
import io.kha.SshLogin;
import io.kha.Wording;
import io.kha.internal.model.Draft;
import io.kha.internal.releases.Architecture;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.userfiles.GivenManifest;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.LocalPaths;
import io.kha.internal.util.Shown;
import java.net.URI;
import java.nio.charset.StandardCharsets;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the problems and the positions of settings while a document is read, and is the only way of codecs to paths, variables, secrets and URLs. */
final class ReadContext {
    private static final Position START = new Position(1, 1);
    private static final Remedies OTHER_SOURCE =
            Remedies.either(KeyEdits.remove("the key"), "use a source that is allowed here");

    private record Found(Position position, Diagnostic diagnostic) {
        Found {
            diagnostic = Diagnostics.coded(ErrorCode.INVALID_DEFINITION, diagnostic);
        }
    }

    final Map<String, SshLogin> logins = new HashMap<>(); // of single hosts
    final Wording wording;
    final Sources sources;
    final Map<URI, GivenManifest> manifests = new HashMap<>(); // that are not to be downloaded
    final Purpose purpose;
    final Totals totals = new Totals();

    /** The document from whose folder the history names the paths of all. */
    Layer top = Layer.TEXT;

    private Layer current = Layer.TEXT;
    private final List<Layer> layers = new ArrayList<>();
    private final Optional<Function<String, Secret>> secrets;
    private final @Nullable Confinement confinement;
    private final List<Found> found = new ArrayList<>();
    private final Map<String, Position> positions = new HashMap<>();
    private final Map<String, String> redirects = new HashMap<>();
    private final Set<String> invalid = new HashSet<>();
    private final Set<List<?>> refusals = new HashSet<>(); // some values are read twice
    private boolean stopped;

    /**
     * Creates a context without problems.
     *
     * @param secrets the caller's secrets by name; empty if the caller has none
     * @param confinement null for a trusted definition
     */
    ReadContext(
            Optional<Function<String, Secret>> secrets,
            Wording wording,
            Purpose purpose,
            @Nullable Confinement confinement) {
        this.confinement = confinement;
        this.sources = new Sources(
                new HashMap<>(), new HashMap<>(), new ArrayList<>(), confinement != null, new SeenTexts(null));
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
        return layers.size() > 1 ? "the definition" : Shown.plain(current.name());
    }

    /** Whether a key's value is to be read. */
    boolean admits(Value value) {
        return confinement == null || confinement.admits(value, this);
    }

    /** Whether {@code env} or {@code secret} may be used. Refuses the value if not. */
    boolean offers(String kind, Value value) {
        boolean env = kind.equals("env");
        if (confinement == null || (env ? confinement.variables.isPresent() : secrets.isPresent())) {
            return true;
        }
        refuse(value, "this definition may not use " + (env ? "environment variables" : "secrets"), OTHER_SOURCE);
        return false;
    }

    Optional<String> variable(String name) {
        return confinement == null ? Environment.get(name) : confinement.variables.map(all -> all.apply(name));
    }

    /** Returns a manifest's URL, unless it is refused. */
    Optional<URI> url(Value value, URI url) {
        if (purpose == Purpose.VALIDATE && (confinement == null || confinement.manifests.isPresent())) {
            manifests.put(url, GivenManifest.skipped(url));
        } else if (confinement != null) {
            var text = confinement.manifests.map(all -> all.apply(url));
            if (text.isEmpty()) {
                refuse(
                        value,
                        "this definition may not use this URL, because the definition is untrusted",
                        "write the manifest's text here");
                return Optional.empty();
            }
            manifests.put(url, GivenManifest.of(url.toString(), text.get().getBytes(StandardCharsets.UTF_8), ""));
        }
        return Optional.of(url);
    }

    /** Returns the path to open for a file, unless it is refused. */
    Optional<Path> allowed(Value value, Path file) {
        if (confinement == null) {
            return Optional.of(file);
        }
        var path = file.toAbsolutePath().normalize();
        var folder = confinement.folder;
        var meant =
                Stream.concat(Stream.of(path), Stream.of(Architecture.values()).map(each -> each.in(path)));
        if (folder.isEmpty()) {
            refuse(value, "this definition may not use files of the machine that runs kha", OTHER_SOURCE);
        } else if (meant.distinct().allMatch(folder.get()::contains)) {
            return Optional.of(path);
        } else {
            refuse(
                    value,
                    ValueNames.what(value)
                            + " is not allowed. An untrusted definition may use only regular files inside the allowed directory",
                    "copy the files into the allowed directory, outside .git and without symbolic links");
        }
        return Optional.empty();
    }

    /** Refuses the addresses of a valid definition that the caller does not allow. */
    void checkAddresses(Draft draft) {
        if (confinement != null) {
            var allowed = confinement.addresses;
            NamedAddresses.of(draft).forEach((address, key) -> {
                if (!allowed.test(address)) {
                    refuse(
                            new Value.Scalar(key, nearest(key), address, true),
                            "this definition may not use the address " + Shown.plain(address),
                            "correct the address; or ask whoever runs kha to allow it");
                }
            });
        }
    }

    /** Reports what the caller does not allow. The model is not checked then: it would look at a default in place of a refused path. */
    void refuse(Value value, String what, Object remedy) {
        var problem = Remedies.of(remedy).to(Diagnostic.error(Shown.plain(value.where()), what, ""), wording);
        if (refusals.add(List.of(value.position(), problem))) {
            found.add(new Found(located(value.position()), problem.withCode(ErrorCode.NOT_ALLOWED)));
        }
        markInvalid(value.where());
        stop();
    }

    Optional<Path> path(Value value, String text) {
        var layer = Objects.requireNonNullElse(value.position().layer(), current);
        return allowed(value, layer.resolve(text)).map(path -> noted(value, text, layer, path));
    }

    private Path noted(Value value, String text, Layer layer, Path path) {
        var absolute = path.toAbsolutePath();
        var written = LocalPaths.withSlashes(text);
        if (purpose == Purpose.VALIDATE) { // what is printed can be saved in any folder
            written = absolute.toString();
        } else if (layers.size() > 1
                && !written.matches("~?/.*")
                && !layer.folder().equals(top.folder())) {
            // On Windows, no relative path leads to another drive.
            var folder = Objects.equals(top.folder().getRoot(), layer.folder().getRoot())
                    ? top.folder().relativize(layer.folder())
                    : layer.folder();
            written = LocalPaths.withSlashes(folder.resolve(text).toString());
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
    void error(Value value, String what, Object remedy) {
        if (!invalid.contains(normalized(value.where()))) {
            error(value.position(), value.where(), what, remedy);
            markInvalid(value.where());
        }
    }

    /** Reports a problem at a position. Here and in the methods beside it, the remedy is a text or {@link Remedies}. */
    void error(Position position, String where, String what, Object remedy) {
        var problem = Diagnostic.error(Shown.plain(where), what, "");
        found.add(new Found(located(position), Remedies.of(remedy).to(problem, wording)));
    }

    void warning(Value value, String what, Object remedy) {
        var problem = Diagnostic.warning(Shown.plain(value.where()), what, "");
        found.add(new Found(value.position(), Remedies.of(remedy).to(problem, wording)));
    }

    private Located withPosition(Found it) {
        var at = layers.size() > 1 ? it.position().withFile() : it.position().toString();
        var problem = it.diagnostic();
        var where = problem.where().isEmpty() ? at : at + ", " + problem.where();
        var position = located(it.position());
        var source = Layer.TEXT.equals(position.layer()) ? "" : String.valueOf(position.layer());
        var diagnostic = problem.at(source, position.line(), position.column());
        return new Located(diagnostic, where);
    }

    /** Reports a missing key, unless a problem of the key itself explains why the key is missing. */
    void missing(Value.Fields given, String name, String example) {
        var key = Value.beneath(given.where(), name);
        if (!isInvalid(key)) {
            // A file without the name or the version may be one half of a definition.
            var or = key.equals("name") && !given.fields().containsKey("masters")
                    ? "; or, if this is a base file, give the file that extends it"
                    : key.equals("kubernetes") && !given.fields().containsKey("network")
                            ? "; or use extends to name a base file that sets it"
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
        return switch (value) {
            case Value.Scalar scalar -> new Value.Scalar(where, value.position(), scalar.text(), scalar.plain());
            case Value.Fields mapping -> {
                var fields = new LinkedHashMap<String, Value>();
                mapping.fields().forEach((key, field) -> fields.put(key, placed(field, Value.beneath(where, key))));
                yield new Value.Fields(where, value.position(), fields);
            }
            case Value.Items list -> {
                var items = new ArrayList<Value>();
                list.items().forEach(item -> items.add(placed(item, where + "[" + items.size() + "]")));
                yield new Value.Items(where, value.position(), items);
            }
        };
    }

    /** Leaves out all problems of the model, because the text could not be read. */
    void stop() {
        stopped = true;
    }

    boolean isStopped() {
        return stopped;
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
    List<Located> all(List<Diagnostic> model) {
        var all = new ArrayList<>(found);
        for (var problem : model) {
            var where = redirected(problem.where());
            if (!isInvalid(where)) {
                var position = located(nearest(where));
                all.add(new Found(position, problem.as(problem.severity(), Shown.plain(where))));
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
