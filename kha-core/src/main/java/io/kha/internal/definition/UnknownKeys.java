package io.kha.internal.definition;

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
        var remedy = "remove the key. The known keys are " + String.join(", ", known);
        for (var each : given.fields().entrySet()) {
            if (!known.contains(each.getKey()) && say(each.getKey(), each.getValue(), given, known, remedy, context)) {
                remedy = "remove the key";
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
        var remedies = new ArrayList<String>();
        near.ifPresent(key -> remedies.add("write " + key));
        Meant.noKubeProxy(value)
                .filter(_ -> name.equals("kubeProxy"))
                .or(() -> Optional.of(
                                "add repository for a remote chart; or remove version, because a local chart has its version in Chart.yaml")
                        .filter(_ -> name.equals("version") && known.contains("chart")))
                .or(() -> Optional.of("remove the key: mtu applies only to network.bridge")
                        .filter(_ -> name.equals("mtu") && given.where().equals("network")))
                .or(() -> parent(name, given, known.contains("ssh"), context))
                .or(() -> Spelling.nearest(name, known)
                        .filter(key -> near.isEmpty() && Spelling.distance(name, key) <= 1)
                        .map(key -> "merge it into " + key + ", which is there already"))
                .ifPresent(remedies::add);
        context.error(
                value.position(),
                given.where(),
                "unknown key " + Shown.quoted(name),
                remedies.isEmpty() ? general : String.join("; or ", remedies));
        return remedies.isEmpty();
    }

    /** Returns the place where a key of this name is known. Prefers a mapping just above the key, which is mostly an error of indentation. */
    private static Optional<String> parent(String name, Value.Fields given, boolean takesLogin, ReadContext context) {
        if (given.where().isEmpty() && name.matches("extend|(include|import|inherit|base)s?")) {
            return Optional.of("write " + Layers.EXTENDS);
        }
        if (name.matches("\\w{1,30}(\\.\\w{1,30}){1,4}")) {
            var closing = name.replaceAll("\\w", "").replace('.', '}');
            return Optional.of("nest the keys: `" + name.replace(".", ": {") + ": ..." + closing + "`");
        }
        var parents = Settings.parents(name);
        if (parents.contains("") && !name.equals("name")) { // a name elsewhere is not the cluster's
            return Optional.of("move " + name + " to the top level");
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
            return Optional.of("move " + name + " under " + before.getLast());
        }
        boolean inLogin = given.where().matches("(.*\\.)?ssh");
        if ((inLogin || takesLogin) && PASSWORD.matcher(name).matches()) {
            return Optional.of("remove the key, and give passwords " + Remedy.PASSWORDS.in(context.wording));
        }
        if (inLogin && name.matches("address|config|inventory")) {
            return Optional.of(
                    "move " + name + " under ssh " + (name.equals("address") ? "of a host" : "at the top level"));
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
                : Optional.of("move " + name + " under " + String.join(" or ", near)
                        + " if it is meant for that section; or remove the key");
    }

    private static boolean within(String inner, String outer) {
        return outer.isEmpty() || inner.startsWith(outer + ".") || inner.startsWith(outer + "[");
    }
}
