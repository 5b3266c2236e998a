package io.kha.internal.nodes;

import io.kha.Taint;
import java.util.Collection;

/** What taints do on a node. */
public final class Taints {
    private Taints() {}

    /** Whether a taint keeps pods away, which one with the effect {@code PreferNoSchedule} only tries. */
    public static boolean isStrict(Taint taint) {
        return taint.effect().equals("NoSchedule") || taint.effect().equals("NoExecute");
    }

    /** Whether one of some taints has this one's key and effect. A node has only one of such taints. */
    public static boolean isReplacedBy(Taint taint, Collection<Taint> others) {
        return others.stream()
                .anyMatch(it -> it.key().equals(taint.key()) && it.effect().equals(taint.effect()));
    }
}
