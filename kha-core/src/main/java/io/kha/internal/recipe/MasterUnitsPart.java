package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Leader;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.binaries.UnitHealth;
import io.kha.internal.recipe.certificates.KubeadmRenewed;
import io.kha.internal.recipe.certificates.StaleProcesses;
import io.kha.internal.recipe.drift.UsedMembers;
import io.kha.internal.recipe.endpoint.VipCheck;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Providers;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.HealthPart;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StatusValues;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads on the masters what the API does not tell: load balancers, controllers that are units, and the apiservers of a silent API. */
final class MasterUnitsPart implements HealthPart {
    @Override
    public List<Host> hosts(Cluster cluster) {
        return cluster.masters();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<Read<?>>(List.of(Roles.KUBELET, Apiservers.readiness(scope.host(), scope.cluster())));
        reads.addAll(StaleProcesses.reads(scope));
        reads.addAll(UsedMembers.reads(scope));
        reads.addAll(Providers.reads(scope.cluster()));
        units(scope.host(), scope.cluster()).values().forEach(unit -> reads.add(unit.read()));
        if (scope.cluster().endpoint().vip().isPresent()) {
            reads.addAll(VipCheck.services(scope.cluster()));
        }
        return reads;
    }

    private static Map<String, UnitHealth> units(Host master, Cluster cluster) {
        var units = new LinkedHashMap<String, UnitHealth>();
        if (cluster.binaries().isPresent()) {
            units.put(Leader.CONTROLLER_MANAGER, new UnitHealth(UnitProgram.CONTROLLER_MANAGER, master, cluster));
            units.put(Leader.SCHEDULER, new UnitHealth(UnitProgram.SCHEDULER, master, cluster));
        }
        return units;
    }

    @Override
    public List<Read<?>> doubted(Seen seen, Fleet fleet) {
        var read = Apiservers.readiness(seen.host(), fleet.cluster());
        return isAsked(seen, fleet) && !seen.get(read).ok() ? List.of(read) : List.of();
    }

    /** Whether the master has to tell of its apiserver, because the API does not. */
    private static boolean isAsked(Seen seen, Fleet fleet) {
        return !fleet.answers(Fleet.API)
                && (seen.get(Apiservers.readiness(seen.host(), fleet.cluster())).ok()
                        || seen.get(Roles.KUBELET).exists());
    }

    @Override
    public void add(Seen seen, Fleet fleet, StatusValues status) {
        var cluster = fleet.cluster();
        var name = seen.host().name();
        UsedMembers.of(seen, fleet).forEach(member -> status.instance(ETCD_OF + name, member, true));
        for (var program : StaleProcesses.of(seen).rejected()) {
            status.instance(HealthPart.rejected(program.substring("kube-".length())), name, false);
        }
        units(seen.host(), cluster).forEach((component, unit) -> status.instance(component, name, unit.isWell(seen)));
        if (cluster.endpoint().vip().isPresent()) {
            status.instance(Leader.VIP, name, VipCheck.canHold(seen, cluster));
        }
        if (Providers.isForeign(cluster)) {
            var providers = Providers.of(fleet);
            providers.all().forEach(it -> status.instance(PROVIDER, it.host().name(), it.works()));
            if (providers.all().isEmpty()) {
                status.instance(NO_PROVIDER, name, false);
            } else if (!providers.omitting(seen.host()).isEmpty()) {
                status.instance(UNLISTED, name, false);
            }
        }
        var answer = seen.get(Apiservers.readiness(seen.host(), cluster));
        if (answer.ok()) {
            status.instance(SERVES, name, true);
        }
        // Unless kubectl has run to its end with a login that works, the answer says nothing of the apiserver.
        if (isAsked(seen, fleet)
                && CommandOutput.whyUnanswered(answer).isEmpty()
                && Stream.of("must be logged in", Kubeconfig.ADMIN).noneMatch(answer.err()::contains)) {
            status.instance(APISERVER, name, answer.ok());
        }
        if (KubeadmRenewed.masters(cluster).contains(seen.host())
                && !seen.get(StaleProcesses.READ).ok()) {
            throw CommandOutput.unknown(seen, StaleProcesses.READ);
        }
    }
}
