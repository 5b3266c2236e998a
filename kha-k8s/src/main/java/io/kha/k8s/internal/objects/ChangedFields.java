package io.kha.k8s.internal.objects;

import io.kha.internal.objects.Doc;
import io.kha.internal.objects.ManagedFields;
import io.kha.internal.util.Quantities;
import io.kha.internal.util.SecretRule;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells a plan's reader which fields of an object an apply sets or removes. Other fields of the cluster's object stay as they are. */
public final class ChangedFields {
    private static final int MOST = 5;
    private static final int LONGEST = 80;
    private static final List<String> UNTOLD =
            List.of("apiVersion", "kind", "status", "metadata.annotations." + ObjectOps.DIGEST);

    private ChangedFields() {}

    /** The fields with their old and new values; empty if none differs. Of a Secret it names nothing, because even its keys may tell. */
    public static String of(Doc wanted, Doc there) {
        if (wanted.kind().equals("Secret")) {
            return "";
        }
        var all = differing("", wanted, there, _ -> false)
                .map(field -> field.replaceFirst("\\.openAPIV3Schema\\b.*", "")) // mostly descriptions
                .distinct()
                .toList();
        return String.join(", ", all.subList(0, Math.min(MOST, all.size())))
                + (all.size() > MOST ? " and " + (all.size() - MOST) + " more fields" : "");
    }

    /** The last part of the name of each field that differs in an object's spec or data. */
    public static Stream<String> names(Doc wanted, Doc there) {
        return Stream.of("spec", "data")
                .flatMap(part -> differing(part, wanted.at(part), there.at(part), _ -> false))
                .map(field -> field.replaceFirst(" \\(.*", "").replaceAll(".*\\.|\\[\\d+]", ""));
    }

    /**
     * What happens to the fields that an object leaves out, in a phrase for each fate. Of a Secret's keys it tells the number.
     *
     * @param copy what the object had before kha came
     */
    public static List<String> removed(Doc wanted, Doc there, Doc copy) {
        boolean secret = wanted.kind().equals("Secret");
        var said = new ArrayList<>(secret ? lostKeys(wanted, there) : List.<String>of());
        ManagedFields.dropped(wanted, there).stream()
                .filter(field -> !secret || !field.getFirst().equals("f:data"))
                .collect(Collectors.groupingBy(
                        field -> ManagedFields.at(copy, field).has() ? "gives back " : "removes ",
                        TreeMap::new,
                        Collectors.mapping(
                                field -> ManagedFields.name(field, wanted), Collectors.toCollection(TreeSet::new))))
                .forEach((fate, names) -> said.add(fate + String.join(", ", names)));
        return said;
    }

    /** The values that a Secret loses, except those that kha has set and now replaces. */
    public static List<String> lostKeys(Doc wanted, Doc there) {
        var others =
                ManagedFields.of(there, entry -> !ManagedFields.isKhas(entry)).toList();
        long overwritten = wanted.at("data").texts().keySet().stream()
                .filter(key -> !there.text("data", key).isEmpty()
                        && !there.text("data", key)
                                .equals(wanted.text("data", key).replaceAll("\\s", "")))
                .filter(key -> !ObjectOps.isMarked(there) || others.contains(List.of("f:data", "f:" + key)))
                .count();
        long removed = ManagedFields.dropped(wanted, there).stream()
                .filter(field -> field.getFirst().equals("f:data"))
                .count();
        return Stream.of(
                        overwritten == 0 ? "" : "overwrites " + keys(overwritten) + " that somebody else has set",
                        removed == 0 ? "" : "removes " + keys(removed))
                .filter(words -> !words.isEmpty())
                .toList();
    }

    private static String keys(long count) {
        return count + (count == 1 ? " key" : " keys");
    }

    /** @param secret whether a value looks secret in this place */
    private static Stream<String> differing(String path, Doc wanted, Doc there, Predicate<String> secret) {
        if (UNTOLD.contains(path) || !wanted.has() || wanted.equals(there)) {
            return Stream.empty();
        }
        if (wanted.node().isObject()) {
            // The API replaces a selector as a whole, so managedFields does not tell of a key that it loses.
            if (path.matches(".*(elector|matchLabels)")
                    && !wanted.texts().keySet().containsAll(there.texts().keySet())) {
                return Stream.of(path);
            }
            return wanted.texts().keySet().stream()
                    .flatMap(key -> differing(
                            path.isEmpty() ? key : path + "." + key,
                            wanted.at(key),
                            there.at(key),
                            value -> key.equals("value")
                                    ? Stream.of(wanted, there)
                                            .anyMatch(it -> SecretRule.variableLooksSecret(it.text("name"), value))
                                    : SecretRule.looksSecret(key, value)));
        }
        if (wanted.node().isArray() && wanted.items().size() == there.items().size()) {
            var items = wanted.items();
            var others = there.items();
            return IntStream.range(0, items.size())
                    .boxed()
                    .flatMap(i -> differing(
                            path + "[" + i + "]",
                            items.get(i),
                            others.get(i),
                            // An argument may be the value of the flag before it.
                            secret.or(value -> i > 0
                                    && Stream.of(items, others)
                                            .anyMatch(it -> SecretRule.looksSecret(
                                                    it.get(i - 1).text(), value)))));
        }
        if (isSame(path, wanted, there)) {
            return Stream.empty();
        }
        var values = (there.has() ? there.toString() : "unset") + " -> " + wanted;
        if (!wanted.isScalar() || there.node().isContainer() || values.length() > 2 * LONGEST) {
            return Stream.of(path);
        }
        return Stream.of(
                path + " (" + (secret.test(wanted.text()) || secret.test(there.text()) ? "hidden" : values) + ")");
    }

    /** The API leaves out most empty values, and writes amounts in its own way. */
    private static boolean isSame(String path, Doc wanted, Doc there) {
        if (!there.has()) {
            return List.of("\"\"", "false", "0").contains(wanted.toString());
        }
        var amount = Quantities.amount(wanted.text());
        return path.contains(".resources.") && amount.isPresent() && amount.equals(Quantities.amount(there.text()));
    }
}
