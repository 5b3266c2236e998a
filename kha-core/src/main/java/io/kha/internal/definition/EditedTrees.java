package io.kha.internal.definition;

import io.kha.ErrorCode;
import io.kha.internal.model.Draft;
import io.kha.internal.userfiles.ContentOrigin;
import io.kha.internal.util.LocalPaths;
import io.kha.internal.util.Shown;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Clusters as maps, lists and single values that can be compared. A path is equal however it is spelled, and a secret whatever refers
 * to it; both get their text only when they are written.
 */
final class EditedTrees implements SecretReferences {
    /** Stands for a secret, so that no tree has its content. */
    private record Hidden(int number) {}

    private record Named(String where, Object secret) {}

    /** An inline manifest with a Secret's data. */
    private record Manifest(String text) {}

    private final Path folder;
    private final String marker = UUID.randomUUID().toString();
    private final Map<String, Object> leaves = new HashMap<>();
    private final Map<Object, Hidden> hidden = new HashMap<>();
    private final List<Named> secrets = new ArrayList<>();

    EditedTrees(Path folder) {
        this.folder = folder;
    }

    Map<?, ?> of(Draft draft) {
        return (Map<?, ?>) comparable(DefinitionText.document(draft, this));
    }

    @Override
    public Map<String, String> of(String where, Object secret) {
        return Map.of("secret", marked(hide(where, secret)));
    }

    @Override
    public Optional<String> standIn(String where, String manifest) {
        return Optional.of(marked(hide(where, new Manifest(manifest))));
    }

    private Hidden hide(String where, Object secret) {
        return hidden.computeIfAbsent(secret, _ -> {
            secrets.add(new Named(where, secret));
            return new Hidden(secrets.size() - 1);
        });
    }

    /** A tree with its inline manifests, for a text that is only read again and never returned. */
    Object withManifests(Object value) {
        return value instanceof Hidden it && secrets.get(it.number()).secret() instanceof Manifest manifest
                ? manifest.text()
                : mapped(value, this::withManifests);
    }

    @Override
    public String path(String where, String absolute) {
        return marked(normalized(Path.of(absolute)));
    }

    /** Codecs can return only text for a path or a reference. */
    private String marked(Object leaf) {
        var mark = marker + leaves.size();
        leaves.put(mark, leaf);
        return mark;
    }

    private Object comparable(Object value) {
        if (value instanceof Map<?, ?> map
                && map.get("secret") instanceof String mark
                && leaves.get(mark) instanceof Hidden secret) {
            return secret;
        }
        if (value instanceof Number number && !(value instanceof Double || value instanceof Float)) {
            return new BigDecimal(number.toString());
        }
        return value instanceof String text ? leaves.getOrDefault(text, text) : mapped(value, this::comparable);
    }

    /** A part of a tree as a definition has it. Names of paths and contents come from the first of the sources that has one. */
    Object written(Object value, List<Sources> sources) {
        if (value instanceof Path path) {
            return spelled(path, sources.getFirst());
        }
        var content = value instanceof Hidden it ? secrets.get(it.number()) : new Named("", value);
        // A certificate or a policy from a file stays a reference too. A password's origin has a Secret, and so fits no
        // plain text.
        var reference = sources.stream()
                .flatMap(each -> Stream.concat(
                        Stream.of(each.of(content.where(), content.secret())),
                        each.origins().stream()
                                .filter(it -> it.gave(content.secret()))
                                .map(ContentOrigin::reference)))
                .filter(it -> !it.isEmpty() && (value instanceof Hidden || value instanceof String))
                .findFirst();
        if (reference.isPresent()) {
            var file = reference.get().get("file");
            return file == null
                    ? reference.get()
                    : Map.of("file", spelled(normalized(Path.of(file)), sources.getFirst()));
        }
        if (content.secret() instanceof Manifest) {
            throw ErrorCode.UNSUPPORTED.exception(
                    Shown.plain(content.where()) + " cannot be written: the manifest has the data of a Secret",
                    "put the manifest into a file, and name that file");
        }
        if (value instanceof Hidden) {
            throw ErrorCode.UNSUPPORTED.exception(
                    Shown.plain(content.where())
                            + " is a new or changed secret, which cannot be written into a definition",
                    "put it where the definition's reference points; or first write a reference to it by hand, such as {env: NAME}");
        }
        return mapped(nameFirst(value), each -> written(each, sources));
    }

    /** People begin a host or an add-on with its name. */
    private static Object nameFirst(Object value) {
        if (!(value instanceof Map<?, ?> map && map.containsKey("name"))) {
            return value;
        }
        var ordered = new LinkedHashMap<Object, Object>(Map.of("name", ""));
        ordered.putAll(map);
        return ordered;
    }

    /** As the definition has it already; else relative, unless it is in a hidden directory of the home or far from the file. */
    private String spelled(Path path, Sources sources) {
        var known = sources.paths().entrySet().stream()
                .filter(it -> normalized(Path.of(it.getKey())).equals(path))
                .map(Map.Entry::getValue)
                .findFirst();
        var home = Environment.abbreviated(path.toString());
        if (known.isPresent() || (home.startsWith("~/.") && !path.startsWith(folder))) {
            return known.orElse(home);
        }
        boolean near = path.startsWith(folder)
                || (path.getNameCount() > 0 && folder.startsWith(path.getRoot().resolve(path.getName(0))));
        var text = LocalPaths.withSlashes((near && !leavesALink(path) ? folder.relativize(path) : path).toString());
        return text.isEmpty() ? "." : text;
    }

    /** Unlike {@link Path#normalize}, it names the same file where {@code ..} follows a symbolic link. */
    private static Path normalized(Path path) {
        var absolute = path.toAbsolutePath();
        var result = Objects.requireNonNull(absolute.getRoot());
        for (var name : absolute) {
            try {
                boolean leavesLink = name.toString().equals("..") && Files.isSymbolicLink(result);
                result = (leavesLink ? result.toRealPath() : result)
                        .resolve(name)
                        .normalize();
            } catch (IOException _) { // the link leads nowhere
                return absolute;
            }
        }
        return result;
    }

    /** From a symbolic link, {@code ..} leads to the parent of its target, where another file or none has this name. */
    private boolean leavesALink(Path path) {
        return Stream.iterate(folder, dir -> dir != null && !path.startsWith(dir), Path::getParent)
                .anyMatch(Files::isSymbolicLink);
    }

    /** A copy of a mapping or a list with each of its values changed; any other value itself. */
    private static Object mapped(Object value, UnaryOperator<Object> change) {
        if (value instanceof Map<?, ?> map) {
            var copy = new LinkedHashMap<String, Object>();
            map.forEach((key, each) -> copy.put(key.toString(), change.apply(each)));
            return copy;
        }
        return value instanceof Collection<?> list ? list.stream().map(change).toList() : value;
    }
}
