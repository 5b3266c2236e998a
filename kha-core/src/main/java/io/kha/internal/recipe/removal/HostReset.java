package io.kha.internal.recipe.removal;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Loss;
import io.kha.internal.adoption.Neighbours;
import io.kha.internal.model.IpFamily;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.recipe.backup.TimerFiles;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.binaries.UnitCertificates;
import io.kha.internal.recipe.certificates.KubeletExpired;
import io.kha.internal.recipe.etcdmember.EtcdData;
import io.kha.internal.recipe.foreign.ExistingEtcdLimits;
import io.kha.internal.recipe.host.Firewall;
import io.kha.internal.recipe.host.HostNames;
import io.kha.internal.recipe.identity.ClusterIdentity;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.network.DockerBridge;
import io.kha.internal.recipe.runtime.DockerLogins;
import io.kha.internal.recipe.runtime.RuntimeAccess;
import io.kha.internal.recipe.runtime.StoppedDocker;
import io.kha.internal.recipe.state.DefinedFiles;
import io.kha.internal.recipe.state.KeptPrograms;
import io.kha.internal.recipe.state.OriginalFiles;
import io.kha.internal.recipe.state.Providers;
import io.kha.internal.recipe.state.ResetScope;
import io.kha.internal.recipe.system.SystemUndone;
import io.kha.internal.render.HostsFile;
import io.kha.internal.render.PodRoutes;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.step.StepWithId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Removes the cluster from a host. The host's claim goes last, so an interrupted reset is found again. */
public record HostReset(StepId stepId, String title)
        implements StepWithId, MaintenanceStep, Destructive, Disruptive, Reviewer {
    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                List.of(
                        Read.text(Notes.CLUSTER),
                        DefinedFiles.NOTE,
                        KubeletSkew.ADOPTED,
                        OriginalFiles.LIST,
                        Read.file(Notes.RESET_BEGUN),
                        Read.text(Notes.RESET_BEGUN),
                        ResetScope.read(scope.cluster()),
                        new Read.Unit(Firewall.FIREWALLD)),
                List.of(Neighbours.READ),
                Providers.reads(scope.cluster()),
                HostNames.READS,
                Ownership.READS,
                SystemUndone.READS,
                TimerFiles.removalReads(),
                membership(scope.host(), scope.cluster()),
                EtcdData.reads(scope.cluster()),
                RuntimeAccess.none(scope.cluster()).reads(),
                new DockerLogins(scope.cluster()).reads(),
                StoppedDocker.reads(scope.cluster()),
                ExistingEtcdLimits.resetReads(scope.cluster()),
                ResetLosses.reads(scope.cluster()));
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        return ResetLosses.wiped(id(), seen, fleet);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var ownership = new Ownership(fleet);
        boolean all = stepId == StepId.DESTROY_CLUSTER;
        // What is left of a half-wiped cluster looks like another cluster, so a host that was once judged to be ours
        // stays so. But the marker may be that of another cluster's reset.
        boolean judged = all
                && ((fleet.advisory().seen(seen.host()).file(Notes.RESET_BEGUN).exists()
                                && !ownership.isMoreThanItsRole(seen.host()))
                        || fleet.cachedForRun(HostReset.class, () -> toWipe(fleet))
                                .contains(seen.host()));
        var unclear = ownership.mixedMasters().or(() -> judged ? Optional.empty() : ownership.reusedMasters(all));
        if (unclear.isPresent() && (!all || Ownership.hasName(seen.host(), fleet))) {
            return unclear.get();
        }
        if (!Ownership.hasName(seen.host(), fleet)) {
            return Decision.satisfied();
        }
        if (!judged && !isOurs(seen.host(), fleet)) {
            // The masters that vouched for the host in the plan are gone. Skipping the host would report a reset that
            // never ran.
            boolean unvouched = stepId == StepId.RESET_HOST
                    && fleet.isApplying()
                    && !fleet.leavesOut(id(), seen.host())
                    && ownership.masters().isEmpty();
            return unvouched ? ownership.foreign(seen.host()).orElseThrow() : Decision.satisfied();
        }
        var cluster = fleet.cluster();
        var scope = ResetScope.of(seen, cluster);
        var refusal = scope.refusal().or(() -> EtcdData.foreign(seen, cluster));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        var obstacle = StoppedDocker.refusal(seen, fleet)
                .or(() -> DockerBridge.undoRefusal(seen, cluster))
                .or(() -> ExistingEtcdLimits.resetRefusal(seen, cluster));
        if (obstacle.isPresent()) {
            return obstacle.get();
        }
        for (var certificate : membership(seen.host(), cluster)) {
            // Only what is read here binds a saved plan. A broken certificate must not stop the reset.
            Known.orEmpty(() -> Optional.of(seen.get(certificate)));
        }
        // With the marker one operation less is left, by which a saved plan knows that the host's changes are its own.
        var ops = new ArrayList<Op>(NeededOps.text(seen, Notes.RESET_BEGUN, ""));
        ops.addAll(TimerFiles.removed(seen));
        var providers = Providers.of(fleet);
        // A service stays for the next cluster on these hosts.
        ops.addAll(stepId == StepId.DESTROY_CLUSTER ? List.of() : providers.serviceStopped(seen));
        ops.addAll(providers.podStopped(seen.host()));
        if (cluster.runtime().engine() == Engine.DOCKER) {
            ops.addAll(new DockerLogins(cluster).removed(seen));
        }
        ops.addAll(SystemUndone.ops(seen.host(), fleet));
        ops.addAll(DefinedFiles.removed(seen, fleet, Map.of())); // the script deletes their note
        ops.add(HostScript.of(
                        "reset",
                        cluster.etcd().dataDir(),
                        String.valueOf(PodRoutes.PROTOCOL),
                        IpFamily.podSubnets(cluster))
                .with(scope.lacksData() ? List.of("without-data") : List.of())
                .using(ResetScope.FUNCTIONS)
                .attached(Duration.ofMinutes(10), Map.of()));
        ops.addAll(OriginalFiles.afterReset(seen, fleet));
        ops.addAll(RuntimeAccess.none(cluster).ops(seen));
        ops.addAll(DockerBridge.undo(seen, fleet));
        for (var path : Lists.concat(List.of(Names.ETC_HOSTS), HostNames.templates(seen))) {
            if (!HostsFile.addresses(seen.text(path)).isEmpty()) {
                ops.add(NeededOps.rewritten(seen, path, HostsFile.merge(seen.text(path), List.of())));
            }
        }
        if (seen.unit(Firewall.FIREWALLD).isActive()) {
            ops.add(Distrusted.op(Stream.concat(
                    Where.withLeaving(cluster).stream().flatMap(host -> IpFamily.addresses(cluster, host).stream()),
                    IpFamily.pods(cluster).stream())));
        }
        if (seen.get(ClusterIdentity.FILE).exists()) {
            ops.add(new Op.Remove(ClusterIdentity.FILE.path()));
        }
        ops.addAll(KeptPrograms.forget(seen));
        ops.add(new Op.Remove(Notes.RESET_BEGUN));
        ops.add(OriginalFiles.withClaim(seen, fleet));
        return Decision.change("the host belongs to " + cluster.name(), ops);
    }

    private static boolean isOurs(Host host, Fleet fleet) {
        return Ownership.isOurs(host, fleet) || new Ownership(fleet).isLeftOver(host);
    }

    /** The hosts of the cluster, as they are before the run's first change. */
    private static Set<Host> toWipe(Fleet fleet) {
        return new Ownership(fleet).reusedMasters(true).isPresent()
                ? Set.of()
                : Where.withLeaving(fleet.cluster()).stream()
                        .filter(host -> Known.orElse(() -> isOurs(host, fleet), false))
                        .collect(Collectors.toSet());
    }

    @Override
    public Set<Outage> outages(Host host, Cluster cluster, List<Op> ops) {
        return stepId == StepId.DESTROY_CLUSTER ? Set.of(Outage.RESET) : Set.of();
    }

    /** The certificates that a host gets anew when it joins again, so that a saved plan does not reset it a second time. */
    private static List<Read.Certificates> membership(Host host, Cluster cluster) {
        return Lists.concat(
                KubeletExpired.CLIENT,
                UnitCertificates.own(host, cluster).stream()
                        .map(leaf -> new Read.Certificates(leaf.certificate()))
                        .toList());
    }

    @Override
    public Review review() {
        return new Review(Topic.RESET, plan -> ResetScope.warnings(plan.fleet(), plan.steps()));
    }
}
