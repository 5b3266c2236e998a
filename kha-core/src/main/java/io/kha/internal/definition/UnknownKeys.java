package io.kha.internal.definition;

import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reports unknown keys, with the known key that was probably meant, or the place where the key belongs. */
final class UnknownKeys {
    private static final Pattern LOGIN = Pattern.compile(
            "(?i)user(name)?|login|jump|bastion|knownhosts|(private)?_?key(file)?|identityfile|ssh(?!_?port).*|ansible_user");
    private static final Pattern PASSWORD = Pattern.compile("(?i)(ssh|sudo)?_?pass(word|phrase)");
    private static final Pattern NEGATION = Pattern.compile("^(un|no|min|max)(Un)?|(On|Off)$|(?<=with)out");

    private UnknownKeys() {}

    /** Reports the unknown keys of a mapping. Only the first remedy lists all known keys. */
    static void keys(Value.Fields given, List<String> known, ReadContext context) {
        var remedy = "remove the key; the known keys are " + String.join(", ", known);
        for (var each : given.fields().entrySet()) {
            if (!known.contains(each.getKey()) && say(each.getKey(), each.getValue(), given, known, remedy, context)) {
                remedy = "remove the key";
            }
        }
    }

    /** Reports only the keys that resemble a known one. Returns whether there are any. */
    static boolean nearOnes(Value.Fields given, List<String> known, ReadContext context) {
        var near = given.fields().entrySet().stream()
                .filter(field -> nearest(field.getKey(), known).isPresent())
                .toList();
        near.forEach(field -> say(field.getKey(), field.getValue(), given, known, "", context));
        context.markInvalid(near.isEmpty() ? "" : given.where());
        return !near.isEmpty();
    }

    /** Reports one unknown key. Returns whether the general remedy was used. */
    private static boolean say(
            String name, Value value, Value.Fields given, List<String> known, String general, ReadContext context) {
        var free = known.stream()
                .filter(k -> Stream.ofNullable(given.fields().get(k))
                        .noneMatch(other -> Objects.equals(
                                other.position().layer(), value.position().layer())))
                .toList();
        var near = nearest(name, free);
        near.ifPresent(key -> context.markInvalid(Value.beneath(given.where(), key)));
        var remedies = new ArrayList<String>();
        near.ifPresent(key -> remedies.add("write " + key));
        Meant.noKubeProxy(value)
                .filter(remedy -> name.equals("kubeProxy"))
                .or(() -> Optional.of("add repository, or remove version: a chart on this machine has its own")
                        .filter(remedy -> name.equals("version") && known.contains("chart")))
                .or(() -> Optional.of("remove the key: mtu is only for the bridge")
                        .filter(remedy -> name.equals("mtu") && given.where().equals("network")))
                .or(() -> parent(name, given, known.contains("ssh"), context))
                .or(() -> nearest(name, known)
                        .filter(key -> near.isEmpty() && distance(name, key) <= 1)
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
            return Optional.of("move " + name + " under " + before.get(before.size() - 1));
        }
        boolean inLogin = given.where().matches("(.*\\.)?ssh");
        if ((inLogin || takesLogin) && PASSWORD.matcher(name).matches()) {
            return Optional.of("remove the key, and give passwords " + Remedy.PASSWORDS.in(context.wording));
        }
        if ((inLogin || takesLogin) && name.equals("sudo")) {
            return Optional.of("remove the key: a user other than root always uses sudo");
        }
        if (takesLogin && LOGIN.matcher(name).matches()) {
            return Optional.of(
                    "write the login here as ssh: {user: NAME, key: FILE}, which also takes port, jump and knownHosts");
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
                : Optional.of("move " + name + " under " + String.join(" or ", near));
    }

    private static boolean within(String inner, String outer) {
        return outer.isEmpty() || inner.startsWith(outer + ".") || inner.startsWith(outer + "[");
    }

    /** Returns the known name that resembles a name most, if any does. */
    static Optional<String> nearest(String name, Collection<String> known) {
        var word = word(name);
        int most = Math.max(1, word.length() / 3);
        return known.stream()
                .filter(k -> distance(word, k) <= most && !opposite(word, k))
                .min(Comparator.comparingInt(k -> distance(word, k)));
    }

    /** Whether two names differ in a syllable that turns their meaning around, as {@code signed} and {@code unsigned} do. */
    private static boolean opposite(String one, String other) {
        return !one.equalsIgnoreCase(other)
                && NEGATION.matcher(one)
                        .replaceAll("")
                        .equalsIgnoreCase(NEGATION.matcher(other).replaceAll(""));
    }

    /** Returns kha's word for a term of other tools. */
    private static String word(String name) {
        return switch (name) {
            case "controlPlane" -> "masters";
            case "nodes" -> "workers";
            case "version" -> "kubernetes";
            case "hostname" -> "name";
            case "ip" -> "address";
            default -> name;
        };
    }

    /** Returns the Levenshtein distance, ignoring case. Letters in another order count as one change: {@code prot} is near {@code port}. */
    private static int distance(String one, String other) {
        if (Math.abs(one.length() - other.length()) > other.length()) {
            return Integer.MAX_VALUE;
        }
        var a = one.toLowerCase(Locale.ROOT);
        var b = other.toLowerCase(Locale.ROOT);
        if (!a.equals(b)
                && Arrays.equals(
                        a.chars().sorted().toArray(), b.chars().sorted().toArray())) {
            return 1;
        }
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            int corner = row[0];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int above = row[j];
                int change = corner + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(change, 1 + Math.min(above, row[j - 1]));
                corner = above;
            }
        }
        return row[b.length()];
    }
}
