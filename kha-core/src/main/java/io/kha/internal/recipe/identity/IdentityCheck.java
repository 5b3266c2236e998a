package io.kha.internal.recipe.identity;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import java.util.List;

/** Checks that all hosts belong to one cluster. */
public final class IdentityCheck extends NamedCheck {
    public IdentityCheck() {
        super(StepId.HOST_IDENTITY.id(), Cluster::hosts, Ownership.READS);
    }

    @Override
    public List<Diagnostic> findings(Fleet fleet) {
        return fleet.cluster().hosts().stream()
                .filter(host -> Ownership.hasName(host, fleet))
                .flatMap(host -> new Ownership(fleet).foreign(host).stream())
                .distinct()
                .map(why -> finding(id(), why, fleet))
                .toList();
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
