package io.kha.internal.objects;

import static io.kha.internal.util.JsonTrees.asText;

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
    public static boolean shows(Doc object, String recorded) {
        var made = asText(object.node().at("/metadata/creationTimestamp"), recorded);
        Predicate<Doc> first = entry -> entry.text("time").equals(made);
        var fields = ManagedFields.of(object, first.or(it -> it.text("manager").equals("before-first-apply")));
        return ManagedFields.entries(object).noneMatch(first.and(ManagedFields::isKhas))
                && (recorded.compareTo(made) > 0
                        || fields.anyMatch(field -> !field.getFirst().matches("f:status|f:metadata|f:secrets")));
    }
}
