package io.kha.internal.recipe.removal;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.Loss;
import io.kha.internal.model.Balancer;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.certificates.KubeletExpired;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.identity.Leaving;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.NodeIdentity;
import io.kha.internal.recipe.state.Providers;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.upgrade.DrainingStep;
import io.kha.internal.recipe.workloads.DrainGates;
import io.kha.internal.recipe.workloads.DrainsPaced;
import io.kha.internal.recipe.workloads.Workloads;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.NginxConfig;
import io.kha.internal.step.ErrorCodes;
import io.kha.internal.step.EvictingStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.step.StepWithId;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Drains a node for good and switches its kubelet off, which would otherwise register the node again. */
public record NodeStopped(StepId stepId) implements StepWithId, EvictingStep, Disruptive {
    @Override
    public String title() {
        return "the node is drained, and its kubelet is stopped";
    }

    @Override
    public Set<Outage> outages(Host host, Cluster cluster, List<Op> ops) {
        return Release.of(cluster).isMaintained() ? Set.of(Outage.EVICTION) : Set.of(Outage.PODS_ENDED);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                List.of(Read.text(Notes.CLUSTER), new Read.Unit(Names.KUBELET)),
                Balancer.onEveryNode(scope.cluster()) ? List.of(Read.text(NginxConfig.ALL)) : List.of(),
                Providers.reads(scope.cluster()),
                NodeIdentity.cloneReads(scope.cluster()),
                KubeletExpired.READS);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var host = seen.host();
        var cluster = fleet.cluster();
        if (!Ownership.isOurs(host, fleet)) {
            return Decision.satisfied();
        }
        if (!cluster.leaving().contains(host)
                && !NodeIdentity.isClone(host, fleet)
                && (cluster.etcdMembers().contains(host)
                        || seen.file(Notes.ETCD_FORMED).exists())) {
            return ErrorCodes.refused(
                    fleet,
                    ErrorCode.UNSAFE_CHANGE,
                    host.name(),
                    "the host is an etcd member, so it cannot be reset by itself",
                    Remedies.of(
                            "take the host out of the definition and name it in ",
                            Remedy.LEAVING.on(host),
                            ", which keeps etcd's quorum"));
        }
        if (stepId == StepId.RESET_DRAINED && !fleet.answers(Fleet.API)) {
            return Decision.satisfied(); // nothing can be drained, and the reset stops the kubelet itself
        }
        var renamed = NodeIdentity.refusal(host, fleet).filter(_ -> evicts(host, fleet));
        if (renamed.isPresent()) {
            return renamed.get(); // its pods and its Node would stay
        }
        var leave = evicts(host, fleet) ? StackedEtcd.leave(host, fleet) : List.<Op>of();
        var ops = new ArrayList<Op>(Lists.concat(leave, NeededOps.off(seen, Names.KUBELET)));
        if (!ops.isEmpty()) {
            // The VIP moves once etcd can spare the member, and while the host's apiserver still serves.
            var providers = Providers.of(fleet);
            ops.addAll(
                    Math.max(0, leave.size() - 1),
                    Lists.concat(providers.serviceStopped(seen), providers.podStopped(host)));
        }
        // A node drains itself, which the API would refuse.
        if (evicts(host, fleet) && !KubeletExpired.hasExpired(seen, fleet) && !isCutOff(seen, fleet)) {
            ops.addFirst(DrainingStep.drain(host, cluster));
            ops.addAll(0, DrainGates.before(cluster));
        }
        return DrainGates.decision("the kubelet is on", ops);
    }

    /** Whether a host cannot use the API, as with rejected credentials, or through a proxy that knows only former masters. */
    private boolean isCutOff(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (stepId == StepId.RESET_DRAINED) {
            return !isAccepted(seen, cluster.endpoint().hostPort(), cluster);
        }
        // An apply may bring the API back or move its endpoint, but it updates neither the proxy nor the credentials of
        // a leaving host.
        var known = NginxConfig.masters(Balancer.onEveryNode(cluster) ? seen.text(NginxConfig.ALL) : "");
        var masters = fleet.answering(cluster.masters());
        return (!known.isEmpty() && masters.stream().map(Host::address).noneMatch(known::contains))
                || (fleet.answers(Fleet.API)
                        && !isAccepted(seen, cluster.endpoint().hostPort(), cluster)
                        && masters.stream()
                                .map(master -> Ip.bracketed(master.address()) + ":"
                                        + cluster.kubeadm().bindPort())
                                .noneMatch(server -> isAccepted(seen, server, cluster)));
    }

    private static boolean isAccepted(Seen seen, String server, Cluster cluster) {
        var ask = Apiservers.get(
                Roles.KUBELET.path(),
                "https://" + server,
                Release.of(cluster).previous().readiness());
        return seen.get(Read.passing(ask.toArray(String[]::new))).ok();
    }

    /** Whether the node is drained. Otherwise its pods are deleted with the node. */
    static boolean evicts(Host host, Fleet fleet) {
        return Leaving.runsPods(host, fleet) && Release.of(fleet.cluster()).isMaintained();
    }

    /** The gate between the drains of hosts that are taken out. */
    public static Step gate(StepId id, Function<Cluster, List<Host>> hosts) {
        return DrainsPaced.ofRemoval(
                id,
                hosts,
                (host, fleet) -> evicts(host, fleet) && (id != StepId.RESET_PACED || fleet.answers(Fleet.API)));
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        if (!evicts(seen.host(), fleet)) {
            return List.of();
        }
        var evicted = new Workloads(fleet).evicted(id(), seen.host());
        var name = seen.host().name();
        return isCutOff(seen, fleet)
                ? Lists.with(
                        evicted,
                        Loss.of(
                                Loss.UNKNOWN,
                                name,
                                name,
                                id(),
                                "the node cannot reach the API, so its pods are stopped without a drain"))
                : evicted;
    }
}
