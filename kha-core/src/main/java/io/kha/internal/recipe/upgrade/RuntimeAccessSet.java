package io.kha.internal.recipe.upgrade;

import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.runtime.DockerLogins;
import io.kha.internal.recipe.runtime.RuntimeAccess;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/**
 * Gives the container runtime the definition's proxy and logins, or takes them away.
 *
 * @param inUse whether the step is for nodes and etcd members, which go one at a time, or for new hosts
 * @param keepsQuorum false in a restore, which starts etcd after this step
 */
public record RuntimeAccessSet(boolean inUse, boolean keepsQuorum) implements MaintenanceStep {
    @Override
    public String id() {
        return inUse ? StepId.RUNTIME_ACCESS_CHANGED.id() : StepId.RUNTIME_ACCESS.id();
    }

    @Override
    public String title() {
        return "the proxy and credentials for image pulls are configured";
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                RuntimeAccess.of(scope.cluster()).reads(),
                new DockerLogins(scope.cluster()).reads(),
                Roles.reads(),
                List.of(Read.file(Notes.ETCD_FORMED)));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (inUse
                        != (seen.get(Roles.KUBELET).exists()
                                || seen.file(Notes.ETCD_FORMED).exists())
                || Pending.moveToContainerd(seen, cluster)) {
            return Decision.satisfied();
        }
        var access = RuntimeAccess.of(cluster);
        var logins = new DockerLogins(cluster);
        var ops = new ArrayList<>(logins.ops(seen));
        var refusal = access.refusal(seen).or(() -> logins.refusal(seen));
        var restart = DockerProxyChanged.drains(seen, cluster) ? List.<Op>of() : access.ops(seen);
        if (keepsQuorum && !restart.isEmpty()) {
            refusal = refusal.or(() -> DockerProxyChanged.quorumObstacle(seen, fleet))
                    .or(() -> DockerProxyChanged.member(seen, fleet)
                            .flatMap(member -> member.membership(seen).afterRejoins(fleet)));
            restart = DockerProxyChanged.keepingQuorum(seen, fleet, restart);
        }
        ops.addAll(restart);
        return refusal.orElseGet(() -> Decision.of(access.reason(), ops));
    }
}
