package io.kha.internal.recipe;

import io.kha.Host;
import io.kha.Loss;
import io.kha.internal.render.HostsFile;
import io.kha.internal.render.PodRoutes;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Removes the cluster from a host. The host's claim goes last, so an interrupted reset is found again. */
record HostReset(String id, String title) implements MaintenanceStep, Destructive {
    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<Read<?>>(List.of(
                Read.text(HostClaim.MARK),
                Read.text(HostNames.PATH),
                Read.text(HostNames.TEMPLATE),
                ResetScope.read(scope.cluster()),
                new Read.Unit(Firewall.FIREWALLD)));
        reads.addAll(Ownership.READS);
        reads.addAll(EtcdData.reads(scope.cluster()));
        reads.addAll(RuntimeAccess.none(scope.cluster()).reads());
        reads.addAll(new DockerLogins(scope.cluster()).reads());
        reads.addAll(HostLosses.reads(scope.cluster()));
        return reads;
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet, Workloads workloads) {
        return HostLosses.wiped(id, seen, fleet.cluster());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var ownership = new Ownership(fleet);
        var unclear = ownership.mixedMasters().or(() -> ownership.reusedMasters(id.equals(ResetRecipe.CLUSTER)));
        if (unclear.isPresent()) {
            return unclear.get();
        }
        if (!Ownership.hasName(seen.host(), fleet)
                || !Ownership.isOurs(seen.host(), fleet) && !ownership.isLeftOver(seen.host())) {
            return Decision.satisfied();
        }
        var cluster = fleet.cluster();
        var scope = ResetScope.of(seen, cluster);
        var refusal = scope.refusal().or(() -> EtcdData.foreign(seen, cluster));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        var ops = new ArrayList<Op>();
        if (cluster.runtime().engine() == Engine.DOCKER) {
            ops.addAll(new DockerLogins(cluster).removed(seen));
        }
        ops.add(HostScript.of(
                        "reset",
                        cluster.etcd().dataDir(),
                        String.valueOf(PodRoutes.PROTOCOL),
                        cluster.network().podSubnet())
                .with(scope.lacksData() ? List.of("without-data") : List.of())
                .using(ResetScope.FUNCTIONS)
                .attached(Duration.ofMinutes(10), Map.of()));
        ops.addAll(RuntimeAccess.none(cluster).ops(seen));
        ops.addAll(DockerBridge.undo(seen, cluster));
        for (var path : List.of(HostNames.PATH, HostNames.TEMPLATE)) {
            if (!HostsFile.addresses(seen.text(path)).isEmpty()) {
                ops.add(NeededOps.rewritten(seen, path, HostsFile.merge(seen.text(path), List.of())));
            }
        }
        if (seen.unit(Firewall.FIREWALLD).isActive()) {
            ops.add(Distrusted.op(Stream.concat(
                    Leaving.withOthers(cluster).stream().map(Host::address),
                    Stream.of(cluster.network().podSubnet()))));
        }
        ops.add(new Op.Remove(Identity.FILE.path()));
        ops.add(new Op.Remove(HostClaim.MARK));
        return Decision.change("the host belongs to " + cluster.name(), ops);
    }
}
