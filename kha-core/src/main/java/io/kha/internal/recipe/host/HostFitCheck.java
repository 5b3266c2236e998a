package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.Finding;
import io.kha.Host;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.transport.Read;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Reports a wrong clock and a full disk. Both arise on running hosts, and every plan refuses them. */
public final class HostFitCheck extends NamedCheck {
    public HostFitCheck() {
        super("host/fit");
    }

    @Override
    public Collection<Host> hosts(Cluster cluster) {
        return cluster.hosts();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of(HostFacts.CLOCK, HostFacts.SPACE);
    }

    @Override
    public List<Finding> findings(Fleet fleet) {
        return fleet.answering(fleet.cluster().hosts()).stream()
                .map(fleet::seen)
                .flatMap(seen -> Stream.concat(HostFacts.clock(seen).stream(), HostFacts.space(seen).stream()))
                .map(Decision.Refused.class::cast)
                .map(refusal -> error(refusal.where(), refusal.what() + ", so plans refuse the host", refusal.remedy()))
                .toList();
    }
}
