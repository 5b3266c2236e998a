package io.kha.k8s.internal.objects;

import com.google.gson.JsonObject;
import io.kha.internal.util.Quantities;
import io.kha.k8s.internal.json.Doc;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells a plan's reader which fields of an object an apply sets. Fields that only the cluster has are left out: most are defaults. */
public final class ChangedFields {
    private static final int MOST = 5;
    private static final int LONGEST = 80;
    private static final List<String> UNTOLD =
            List.of("apiVersion", "kind", "status", "metadata.annotations." + ObjectOps.DIGEST);

    private ChangedFields() {}

    /** The fields with their old and new values; empty if none differs. Of a Secret it names nothing, because even its keys may tell. */
    public static String of(Doc wanted, Doc there) {
        if (wanted.text("kind").equals("Secret")) {
            return "";
        }
        var all = differing("", wanted, there).toList();
        return String.join(", ", all.subList(0, Math.min(MOST, all.size())))
                + (all.size() > MOST ? " and " + (all.size() - MOST) + " more fields" : "");
    }

    private static Stream<String> differing(String path, Doc wanted, Doc there) {
        if (UNTOLD.contains(path) || !wanted.has() || wanted.equals(there)) {
            return Stream.empty();
        }
        if (wanted.json() instanceof JsonObject fields) {
            return fields.keySet().stream()
                    .flatMap(key -> differing(path.isEmpty() ? key : path + "." + key, wanted.at(key), there.at(key)));
        }
        if (wanted.json().isJsonArray()
                && wanted.items().size() == there.items().size()) {
            var items = wanted.items();
            var others = there.items();
            return IntStream.range(0, items.size())
                    .boxed()
                    .flatMap(i -> differing(path + "[" + i + "]", items.get(i), others.get(i)));
        }
        if (isSame(path, wanted, there)) {
            return Stream.empty();
        }
        var values = (there.has() ? there.toString() : "unset") + " -> " + wanted;
        return Stream.of(
                wanted.json().isJsonPrimitive() && values.length() <= 2 * LONGEST ? path + " (" + values + ")" : path);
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
