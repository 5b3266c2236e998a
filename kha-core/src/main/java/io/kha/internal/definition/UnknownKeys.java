package io.kha.internal.definition;

import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Shown;
import io.kha.internal.util.Spelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reports unknown keys, with the known key that was probably meant, or the place where the key belongs. */
final class UnknownKeys {
    private static final Pattern PASSWORD = Pattern.compile("(?i)(ansible_)?(ssh|sudo|become)?_?pass(word|phrase)?");

    private UnknownKeys() {}

    /** Reports the unknown keys of a mapping. Only the first remedy lists all known keys. */
    static void keys(Value.Fields given, List<String> known, ReadContext context) {
        var remedy = "the key. The known keys are " + String.join(", ", known);
        for (var each : given.fields().entrySet()) {
            if (!known.contains(each.getKey()) && say(each.getKey(), each.getValue(), given, known, remedy, context)) {
                remedy = "the key";
            }
        }
    }

    /** Reports only the keys that resemble a known one. Returns whether there are any. */
    static boolean nearOnes(Value.Fields given, List<String> known, ReadContext context) {
        var near = given.fields().entrySet().stream()
                .filter(field -> Spelling.nearest(field.getKey(), known).isPresent())
                .toList();
        near.forEach(field -> say(field.getKey(), field.getValue(), given, known, "", context));
        context.markInvalid(near.isEmpty() ? "" : given.where());
        return !near.isEmpty();
    }

    /** Reports the keys of other tools in a mapping whose form is unclear. Returns whether there are any. */
    static boolean foreignOnes(Value.Fields given, Codec<?> codec, ReadContext context) {
        boolean any = false;
        for (var field : given.fields().entrySet()) {
            if (codec.sections().stream().noneMatch(form -> form.names().contains(field.getKey()))) {
                any |= ForeignKeys.explain(field.getValue(), given, context);
            }
        }
        return any;
    }

    /** Reports one unknown key. Returns whether the general remedy was used. */
    private static boolean say(
            String name, Value value, Value.Fields given, List<String> known, String general, ReadContext context) {
        var free = known.stream()
                .filter(k -> Stream.ofNullable(given.fields().get(k))
                        .noneMatch(other -> Objects.equals(
                                other.position().layer(), value.position().layer())))
                .toList();
        var near = Spelling.nearest(name, free);
        boolean typo = known.stream().anyMatch(key -> Spelling.distance(name, key) <= 1);
        boolean switchedOff = name.equals("kubeProxy") && Meant.declines(value);
        if (!typo && !switchedOff && ForeignKeys.explain(value, given, context)) {
            return false;
        }
        near.ifPresent(key -> context.markInvalid(Value.beneath(given.where(), key)));
        var path = Shown.plain(value.where());
        var renamed = near.map(key -> KeyEdits.rename(path, key)).orElse(Remedies.NONE);
        var remedies = Meant.noKubeProxy(value)
                .filter(_ -> name.equals("kubeProxy"))
                .or(() -> Optional.of(Remedies.of("add repository for a remote chart")
                                .or(
                                        "or ",
                                        KeyEdits.remove(
                                                "version, because a local chart has its version in Chart.yaml", path)))
                        .filter(_ -> name.equals("version") && known.contains("chart")))
                .or(() -> Optional.of(KeyEdits.remove("the key: mtu applies only to network.bridge", path))
                        .filter(_ -> name.equals("mtu") && given.where().equals("network")))
                .or(() -> parent(name, path, given, known.contains("ssh")))
                .or(() -> Spelling.nearest(name, known)
                        .filter(key -> near.isEmpty() && Spelling.distance(name, key) <= 1)
                        .map(key -> Remedies.of("merge it into " + key + ", which is there already")))
                .map(other -> renamed.isEmpty() ? other : renamed.or("or ", other))
                .orElse(renamed);
        context.error(
                value.position(),
                given.where(),
                "unknown key " + Shown.quoted(name),
                remedies.isEmpty() ? removal(general, value) : remedies);
        return remedies.isEmpty();
    }

    /** Returns the place where a key of this name is known. Prefers a mapping just above the key, which is mostly an error of indentation. */
    private static Optional<Remedies> parent(String name, String path, Value.Fields given, boolean takesLogin) {
        if (given.where().isEmpty() && name.matches("extend|(include|import|inherit|base)s?")) {
            return Optional.of(KeyEdits.rename(path, Layers.EXTENDS));
        }
        if (name.matches("\\w{1,30}(\\.\\w{1,30}){1,4}")) {
            var closing = name.replaceAll("\\w", "").replace('.', '}');
            int last = name.lastIndexOf('.');
            var key = name.substring(last + 1);
            var to = Value.beneath(given.where(), name.substring(0, last));
            var edits = Remedies.of(KeyEdits.move(path, to), KeyEdits.rename(to + "." + name, key));
            return Optional.of(edits.as("nest the keys: `" + name.replace(".", ": {") + ": ..." + closing + "`"));
        }
        var parents = Settings.parents(name);
        if (parents.contains("") && !name.equals("name")) { // a name elsewhere is not the cluster's
            return Optional.of(KeyEdits.move(path, "").as("move " + name + " to the top level"));
        }
        var before = new ArrayList<String>();
        for (var key : given.fields().keySet()) {
            if (key.equals(name)) {
                break;
            }
            before.add(Value.beneath(given.where(), key));
        }
        before.retainAll(parents);
        if (!before.isEmpty()) {
            return Optional.of(move(path, before.getLast(), name).as("move " + name + " under " + before.getLast()));
        }
        boolean inLogin = given.where().matches("(.*\\.)?ssh");
        if ((inLogin || takesLogin) && PASSWORD.matcher(name).matches()) {
            return Optional.of(
                    KeyEdits.remove("the key, and give passwords ", path).and(Remedy.PASSWORDS));
        }
        if (inLogin && name.matches("address|config|inventory")) {
            return Optional.of(
                    name.equals("address")
                            ? Remedies.of("move address under ssh of a host")
                            : KeyEdits.move(path, "ssh").as("move " + name + " under ssh at the top level"));
        }
        // In another section, a key of the same name is about something else.
        var near = parents.stream()
                .filter(parent -> !parent.isEmpty() && !parent.endsWith(".ssh"))
                .filter(parent -> !parent.equals(
                        given.where().replaceFirst("\\[[0-9]+]$", ""))) // another kind of item has the key
                .filter(parent -> within(parent, given.where()) || within(given.where(), parent))
                .toList();
        return near.isEmpty() || near.size() > 3
                ? Optional.empty()
                : Optional.of(move(path, near.getFirst(), name)
                        .when(near.size() == 1)
                        .as("move " + name + " under " + String.join(" or ", near) + " if it is meant for that section")
                        .or(
                                "or ",
                                removal(
                                        "the key",
                                        Objects.requireNonNull(given.fields().get(name)))));
    }

    /** No edit removes a list or a mapping, which may be hosts or keys under a wrong name. */
    private static Remedies removal(String words, Value value) {
        return KeyEdits.remove(words, Shown.plain(value.where())).byHandIf(!(value instanceof Value.Scalar));
    }

    /** There is no edit if the key belongs into an item of a list, which only the author can choose. */
    private static Remedies move(String path, String to, String name) {
        var shape = Shape.of(Stream.of(Settings.CLUSTER.schema()));
        for (var key : to.split("\\.", -1)) {
            shape = shape.field(key);
        }
        return KeyEdits.move(path, to).when(shape.knows(name));
    }

    private static boolean within(String inner, String outer) {
        return outer.isEmpty() || inner.startsWith(outer + ".") || inner.startsWith(outer + "[");
    }
}
