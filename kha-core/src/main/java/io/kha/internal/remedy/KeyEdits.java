package io.kha.internal.remedy;

import io.kha.Fix.Action;
import io.kha.internal.util.SecretRule;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/** Remedies that correct one key of a definition. By default, that is the key which the problem names as its place. */
public final class KeyEdits {
    /** At the start of a path, stands for the problem's place. */
    public static final String HERE = "@";

    private KeyEdits() {}

    /** Says "remove" and these words. */
    public static Remedies remove(String words) {
        return remove(words, HERE);
    }

    /** The same for the key or the list item at a path. */
    public static Remedies remove(String words, String path) {
        return Remedies.of("remove " + words, Actions.edit("remove", path));
    }

    /** The same for several keys of the mapping at the problem's place. */
    public static Remedies removeAll(String words, String... keys) {
        return Remedies.of("remove " + words)
                .and(Stream.of(keys)
                        .map(key -> Actions.edit("remove", HERE + "." + key))
                        .toArray());
    }

    /** Says "write" and the text that is to replace the value. */
    public static Remedies write(String text) {
        return set(HERE, text).as("write " + text);
    }

    /** Without words: gives a key a value that JSON can express. A value with a masked secret is left to the user. */
    public static Remedies set(String path, Object value) {
        return setYaml(path, Actions.json(value));
    }

    /** The same for a value in YAML. The user also has to choose one that is cut, or has a gap of three dots. */
    public static Remedies setYaml(String path, String yaml) {
        boolean open = yaml.contains(SecretRule.MASK) || yaml.contains("...");
        return Remedies.of(open ? Actions.edit("set", path) : Actions.edit("set", path, yaml));
    }

    /** Says "write" and the name that is to replace the key's. */
    public static Remedies rename(String path, String name) {
        return Remedies.of(
                "write " + name, Action.of(Action.EDIT, "rename-key", List.of(), Map.of("path", path, "name", name)));
    }

    /** Without words: moves a key into the mapping at another path. No edit takes it out of a host, pool or add-on: it would apply to all. */
    public static Remedies move(String path, String to) {
        var item = path.substring(0, path.lastIndexOf(']') + 1);
        return Remedies.of(Action.of(Action.EDIT, "move-key", List.of(), Map.of("path", path, "to", to)))
                .byHandIf(!to.startsWith(item));
    }

    /** Replaces {@link #HERE} in an action's path, and spells a component as a definition does. */
    static Action at(String place, Action it) {
        var arguments = new TreeMap<>(it.arguments());
        arguments.computeIfPresent(
                "path",
                (_, path) -> path.replaceFirst("^" + HERE, Matcher.quoteReplacement(place))
                        .replaceFirst("^(kubeadm\\.\\w+\\.)controller_manager", "$1controllerManager"));
        return Action.of(it.kind(), it.id(), it.hosts(), arguments);
    }
}
