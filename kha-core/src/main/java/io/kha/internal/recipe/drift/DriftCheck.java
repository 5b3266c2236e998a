package io.kha.internal.recipe.drift;

import io.kha.Finding;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Roles;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/** Reports the files of nodes that are missing, edited by hand, or not in force. */
public final class DriftCheck extends NamedCheck {
    private static final List<Comparison> COMPARISONS = List.of(new EditsByHand());

    public DriftCheck() {
        super("node/drift", Where::nodes);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(Roles.reads());
        COMPARISONS.forEach(comparison -> reads.addAll(comparison.reads(scope)));
        return reads;
    }

    @Override
    public List<Finding> findings(Fleet fleet) {
        return fleet.answering(hosts(fleet.cluster())).stream()
                .map(fleet::seen)
                .filter(Roles::isNode)
                .flatMap(seen -> COMPARISONS.stream()
                        .flatMap(comparison -> comparison.drift(seen, fleet).stream())
                        .map(drift -> finding(seen.host().name(), drift)))
                .toList();
    }

    private Finding finding(String host, Drift drift) {
        return drift.kind() == Drift.Kind.BROKEN
                ? error(host, drift.sentence(), drift.remedy())
                : warning(host, drift.sentence(), drift.remedy());
    }
}
