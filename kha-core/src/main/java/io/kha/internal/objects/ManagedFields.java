package io.kha.internal.objects;

import static io.kha.internal.util.JsonTrees.JSON;

import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Who has set which field of an object. A field is the keys that lead to it in {@code managedFields}: {@code f:NAME} in a map, and in a
 * list {@code k:} with the item's key or {@code v:} with its value.
 */
public final class ManagedFields {
    /** The annotation with the digest of what kha made an object from. */
    public static final String DIGEST_KEY = "io.kha/digest";

    public static final List<String> DIGEST = List.of("f:metadata", "f:annotations", "f:" + DIGEST_KEY);

    /** The manager of kha's applies. */
    public static final String MANAGER = "kha";

    /** The manager of what kha sets before an apply. */
    public static final String PREPARING = "kha-preparing";

    private ManagedFields() {}

    /** The entries of an object's managers. */
    public static Stream<Doc> entries(Doc object) {
        return object.at("metadata", "managedFields").items().stream();
    }

    public static boolean isKhas(Doc entry) {
        return entry.text("manager").equals(MANAGER) && entry.text("operation").equals("Apply");
    }

    /** Whether an entry's fields go when kha's manifest drops them, as kubectl's own do when it begins to apply on the server. */
    public static boolean yields(Doc entry) {
        return List.of("kubectl-client-side-apply", PREPARING).contains(entry.text("manager"));
    }

    /** The JSON patch that removes such entries if they have any of these fields. Their other fields stay, without an owner. */
    public static Optional<String> disowning(Doc object, List<List<String>> fields) {
        var entries = entries(object).toList();
        var patch = new ArrayList<String>();
        for (int i = entries.size() - 1; i >= 0; i--) {
            var entry = entries.get(i);
            if (yields(entry) && of(object, entry::equals).anyMatch(fields::contains)) {
                var path = "\"path\":\"/metadata/managedFields/" + i;
                patch.add("{\"op\":\"test\"," + path + "/manager\",\"value\":" + entry.at("manager") + "}");
                patch.add("{\"op\":\"remove\"," + path + "\"}");
            }
        }
        return Optional.of(patch.toString()).filter(_ -> !patch.isEmpty());
    }

    /** The fields of some managers. Keys that were sent as a Secret's {@code stringData} count as its {@code data}. */
    public static Stream<List<String>> of(Doc object, Predicate<Doc> managers) {
        return entries(object)
                .filter(managers)
                .flatMap(entry -> leaves(entry.at("fieldsV1"), List.of()))
                .map(field -> object.kind().equals("Secret") && field.getFirst().equals("f:stringData")
                        ? Lists.concat(List.of("f:data"), field.subList(1, field.size()))
                        : field);
    }

    private static Stream<List<String>> leaves(Doc tree, List<String> field) {
        var keys =
                tree.texts().keySet().stream().filter(key -> !key.equals(".")).toList();
        return keys.isEmpty() && !field.isEmpty()
                ? Stream.of(field)
                : keys.stream().flatMap(key -> leaves(tree.at(key), Lists.with(field, key)));
    }

    /** The fields that applying an object removes: it leaves them out, and only kha has set them. */
    public static List<List<String>> dropped(Doc wanted, Doc there) {
        var others = new HashSet<List<String>>();
        of(there, entry -> !isKhas(entry) && !yields(entry)).forEach(field -> {
            for (int i = 1; i <= field.size(); i++) {
                others.add(field.subList(0, i));
            }
        });
        return of(there, ManagedFields::isKhas)
                .filter(field -> !others.contains(field) && !at(wanted, field).has())
                .filter(field ->
                        at(there, field).has() && !at(there, field).toString().equals("{}"))
                .distinct()
                .toList();
    }

    /** The value of a field. */
    public static Doc at(Doc object, List<String> field) {
        var now = object.node();
        for (var key : field) {
            now = child(now, key);
        }
        return new Doc(now);
    }

    /** What one key leads to. A manifest may leave a part of an item's key to its default, such as a port's TCP; a full match goes first. */
    static JsonNode child(JsonNode parent, String key) {
        if (key.startsWith("f:") || key.equals(".")) {
            return key.equals(".") ? JSON.missingNode() : parent.path(key.substring(2));
        }
        var id = new Doc(JsonTrees.orMissing(key.substring(2)));
        var parts = id.texts();
        BiPredicate<String, String> fits = (given, text) ->
                given.equals(text) || (given.isEmpty() && parts.size() > 1 && !text.matches("UDP|SCTP"));
        return Lists.stream(parent)
                .map(Doc::new)
                .filter(item -> item.text().equals(id.text())
                        && parts.keySet().stream().allMatch(part -> fits.test(item.text(part), id.text(part))))
                .min(Comparator.comparingLong(item -> parts.keySet().stream()
                        .map(item::text)
                        .filter(String::isEmpty)
                        .count()))
                .map(Doc::node)
                .orElse(JSON.missingNode());
    }

    /** A field's name for people. It ends at the first item of a list that an object lacks, because that goes as a whole. */
    public static String name(List<String> field, Doc object) {
        var name = "";
        for (int i = 0; i < field.size(); i++) {
            name = name(name, field.get(i));
            if (!field.get(i).startsWith("f:")
                    && !at(object, field.subList(0, i + 1)).has()) {
                break;
            }
        }
        return name;
    }

    static String name(String above, String key) {
        if (key.startsWith("f:")) {
            return (above.isEmpty() ? "" : above + ".") + key.substring(2);
        }
        var id = Doc.parse(key.substring(2));
        return above + "[" + String.join("/", id.texts().values()) + id.text() + "]";
    }

    /** These fields of a value, with the keys of the items that they are in. */
    public static JsonNode part(Doc value, Collection<List<String>> fields) {
        if (fields.stream().anyMatch(List::isEmpty)) {
            return value.node().deepCopy();
        }
        Map<String, List<List<String>>> below = fields.stream()
                .collect(Collectors.groupingBy(
                        field -> field.getFirst(),
                        LinkedHashMap::new,
                        Collectors.mapping(field -> field.subList(1, field.size()), Collectors.toList())));
        var map = JSON.createObjectNode();
        var list = JSON.createArrayNode();
        below.forEach((key, rest) -> {
            if (key.startsWith("f:") && value.has(key.substring(2))) {
                map.set(key.substring(2), part(value.at(key.substring(2)), rest));
            }
        });
        var items = below.keySet().stream().collect(Collectors.toMap(key -> key, key -> at(value, List.of(key))));
        value.items()
                .forEach(item -> below.forEach((key, rest) -> {
                    if (item.equals(items.get(key))) {
                        var keys = Doc.parse(key.substring(2)).texts().keySet().stream()
                                .map(name -> List.of("f:" + name));
                        list.add(part(item, Lists.concat(keys.toList(), rest)));
                    }
                }));
        return value.node().isArray() ? list : map;
    }
}
