package io.kha.internal.recipe.base;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.step.Placement;
import io.kha.step.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Orders the steps of a recipe. */
public final class Order {
    private Order() {}

    /** Makes each step wait for the given ones, and for those before it in the list. A gate runs in between, so it waits for none. */
    public static List<Placement> inTurn(List<String> first, List<Placement> placements) {
        var before = new ArrayList<>(first);
        var all = new ArrayList<Placement>();
        for (var placement : placements) {
            var isGate = all.stream()
                    .anyMatch(earlier -> earlier.gate().equals(placement.step().id()));
            all.add(isGate ? placement : placement.after(before.toArray(String[]::new)));
            before.add(placement.step().id());
        }
        return all;
    }

    /** Places a step that changes one host at a time. */
    public static Placement oneAtATime(Function<Cluster, List<Host>> hosts, Step step) {
        return Placement.on(hosts, step).rolling("");
    }
}
