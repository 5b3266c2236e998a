package io.kha.internal.recipe.identity;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.state.NodeIdentity;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;

/** Checks that all hosts belong to one cluster, and that none is a clone of another. */
public final class IdentityCheck extends NamedCheck implements ClassifyingCheck {
    public IdentityCheck() {
        super(StepId.HOST_IDENTITY.id(), Cluster::hosts);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(Ownership.READS, NodeIdentity.reads(scope.cluster()));
    }

    @Override
    public List<Finding> classified(Fleet fleet) {
        return fleet.cluster().hosts().stream()
                .filter(host -> Ownership.hasName(host, fleet))
                .flatMap(host -> new Ownership(fleet)
                                .foreign(host)
                                .map(why -> new Finding(finding(id(), why, fleet)))
                                .or(() -> ofClone(host, fleet))
                                .stream())
                .distinct()
                .toList();
    }

    private Optional<Finding> ofClone(Host host, Fleet fleet) {
        return NodeIdentity.isClone(host, fleet)
                        && NodeIdentity.refusal(host, fleet).orElseThrow() instanceof Decision.Refused why
                ? Optional.of(new Finding(finding(id(), why, fleet)).root(Finding.Rank.CLONE))
                : Optional.empty();
    }

    /** What a plan refuses, as a finding. */
    public static Diagnostic finding(String check, Decision.Refused why, Fleet fleet) {
        var host = fleet.cluster().hosts().stream()
                .map(Host::name)
                .filter(why.why().where()::equals)
                .findFirst();
        return why.why().as(Diagnostic.Severity.ERROR, host.orElse("")).withCheck(check);
    }
}
