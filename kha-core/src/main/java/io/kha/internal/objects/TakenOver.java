package io.kha.internal.objects;

import com.fasterxml.jackson.databind.JsonNode;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import java.util.function.Predicate;

/** What an object itself tells of whether it was there before kha. */
public final class TakenOver {
    /** The annotation of such an object in a chart, because Helm forgets old revisions. */
    public static final String MARK = "io.kha/found";

    private TakenOver() {}

    /**
     * For an object of manifests, of which earlier versions of kha noted nothing.
     *
     * @param recorded the creationTimestamp of the record of manifests, which is written before kha makes any object
     */
    public static boolean shows(String json, String recorded) {
        var object = JsonTrees.orMissing(json);
        var made = object.at("/metadata/creationTimestamp").asText(recorded);
        var entries = Lists.stream(object.at("/metadata/managedFields")).toList();
        Predicate<JsonNode> first = entry -> entry.path("time").asText().equals(made);
        Predicate<JsonNode> khas = entry -> entry.path("manager").asText().equals("kha")
                && entry.path("operation").asText().equals("Apply");
        Predicate<JsonNode> older = entry -> entry.path("manager").asText().equals("before-first-apply");
        var fields =
                entries.stream().filter(first.or(older)).flatMap(entry -> entry.path("fieldsV1").properties().stream());
        return entries.stream().noneMatch(first.and(khas))
                && (recorded.compareTo(made) > 0
                        || fields.anyMatch(field -> !field.getKey().matches("\\.|f:status|f:metadata|f:secrets")));
    }
}
