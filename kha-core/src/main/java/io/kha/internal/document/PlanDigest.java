package io.kha.internal.document;

import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.TextDigest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Computes a plan's digest. It leaves out what differs between two plans for the same work, such as warnings and the estimate. */
public final class PlanDigest {
    private PlanDigest() {}

    /** Goes step by step, because the text of a large plan needs much memory. */
    public static String of(PlanParts plan, Map<String, String> addresses) {
        var origin = plan.origin.saved(plan.cluster);
        var digest = digest(
                plan.cluster.name(),
                plan.identity,
                plan.revision,
                origin.definition(),
                origin.job(),
                origin.leftOut(),
                origin.agenda(),
                plan.absent,
                new TreeMap<>(addresses),
                plan.steps.stream().flatMap(step -> step.losses().stream()).toList());
        for (var step : plan.steps) {
            digest = digest(digest, step.id(), step.host(), step.ops(), step.open(), step.diff(), step.seen());
        }
        return digest;
    }

    private static String digest(Object... values) {
        return TextDigest.of(JsonTrees.JSON.writeValueAsString(List.of(values)));
    }
}
