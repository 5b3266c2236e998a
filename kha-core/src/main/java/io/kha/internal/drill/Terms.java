package io.kha.internal.drill;

import io.kha.ClusterStatus;
import io.kha.DrillReport.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds who led when during a drill. */
final class Terms {
    private Terms() {}

    /** The terms that a series of readings shows. Where nobody led, or two did, there is a gap; a reading without an answer is none. */
    static List<Term> of(List<ClusterStatus> readings) {
        var ended = new ArrayList<Term>();
        Map<String, Term> current = new HashMap<>();
        for (var reading : readings) {
            for (var leader : reading.leaders()) {
                if (!leader.known()) {
                    continue;
                }
                var component = leader.component();
                var host = leader.host().orElse("");
                var term = current.get(component);
                if (term != null && term.host().equals(host)) {
                    current.put(component, new Term(component, host, term.from(), reading.at()));
                } else {
                    if (term != null) {
                        ended.add(term);
                    }
                    current.put(component, new Term(component, host, reading.at(), reading.at()));
                }
            }
        }
        ended.addAll(current.values());
        return ended.stream().filter(term -> !term.host().isEmpty()).toList();
    }
}
