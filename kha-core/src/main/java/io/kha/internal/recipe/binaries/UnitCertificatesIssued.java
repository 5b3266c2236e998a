package io.kha.internal.recipe.binaries;

import io.kha.internal.recipe.pki.LeafFiles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/** Gives the programs of a node their certificates, and renews them. Later steps restart the programs, one host at a time. */
public final class UnitCertificatesIssued extends NamedStep {
    public UnitCertificatesIssued() {
        super(StepId.BINARIES_CERTIFICATES, "the components have their certificates");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return UnitCertificates.own(scope.host(), scope.cluster()).stream()
                .flatMap(leaf -> leaf.reads().stream())
                .toList();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var leaves = UnitCertificates.own(seen.host(), fleet.cluster());
        var ops = new ArrayList<Op>();
        var reason = LeafFiles.renewal(leaves, seen, fleet, LeafFiles.renewBefore(seen, fleet), ops);
        return Decision.of(reason, ops);
    }

    /** If an authority's certificate is restored first, the most that can follow is a renewal. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var leaves = UnitCertificates.own(seen.host(), fleet.cluster());
        return leaves.stream().anyMatch(leaf -> leaf.unsettled(unknown))
                ? LeafFiles.mayRenew(leaves, seen, fleet)
                : super.bound(seen, fleet, unknown);
    }
}
