package io.kha.k8s.internal.cluster;

import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Unmet;
import io.kha.internal.render.KubeRouter;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.k8s.internal.client.Wait;
import io.kha.k8s.internal.json.Pods;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Waits until the pods of an addon are Ready, for ten minutes; not where one that kubeadm installs was left out, nor while hosts are
 * accepted as absent, whose pods would never be. Of an addon that is everywhere only the pods on the definition's nodes count: a
 * host that died and was taken out stays a node, and its pod stays too, never Ready.
 */
final class AddonReady extends ApiStep {
    private final String name;
    private final Optional<String> workload;
    private final String pods;
    private final boolean everywhere;

    private AddonReady(StepId id, String name, Optional<String> workload, String pods, boolean everywhere) {
        super(id, name + " is ready");
        this.name = name;
        this.workload = workload;
        this.pods = pods;
        this.everywhere = everywhere;
    }

    /** {@code kube-proxy/ready}: one pod on every node of the definition. */
    static AddonReady kubeProxy() {
        return new AddonReady(
                StepId.KUBE_PROXY_READY,
                "kube-proxy",
                Optional.of(KubeProxyEndpoint.DAEMON_SET),
                Pods.PATH + "?labelSelector=k8s-app%3Dkube-proxy",
                true);
    }

    /**
     * {@code flannel/ready}: one pod on every node of the definition. That a node is Ready does not say so: its kubelet has found the
     * configuration that flannel leaves before it starts.
     */
    static AddonReady flannel() {
        return new AddonReady(
                StepId.FLANNEL_READY,
                "flannel",
                Optional.empty(),
                FlannelHealthy.PODS + "?labelSelector=app%3Dflannel",
                true);
    }

    /** {@code network/policies-ready}: one pod on every node of the definition. */
    static AddonReady policies() {
        return new AddonReady(
                StepId.NETWORK_POLICIES_READY,
                PoliciesEnforced.TITLE,
                Optional.of(PoliciesEnforced.DAEMON_SET),
                PoliciesEnforced.PODS,
                true);
    }

    /** {@code dns/ready}: one pod or more. */
    static AddonReady dns() {
        return new AddonReady(
                StepId.DNS_READY, "the cluster's DNS", Optional.of(DnsSpread.DEPLOYMENT), DnsSpread.PODS, false);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var nodes = scope.cluster().cloudProvider().filter(_ -> !everywhere).map(_ -> NodesReady.NODES);
        return Stream.of(workload.stream(), Stream.of(pods), nodes.stream())
                .flatMap(paths -> paths)
                .<Read<?>>map(Read.Api::new)
                .toList();
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        var hosts = fleet.cluster().hosts();
        if (isUnwanted(fleet)
                || workload.filter(path -> isLeftOut(seen, path)).isPresent()
                || fleet.answering(hosts).size() < hosts.size()
                || (!everywhere && CloudInitialized.isAwaited(seen, fleet))) {
            return Decision.satisfied();
        }
        var all = Doc.list(seen, pods);
        var others = everywhere ? OtherNodes.of(all, fleet.cluster()) : OtherNodes.NONE;
        var await = await(fleet, others);
        var lacking = Wait.lacking(await, others.without(all));
        return lacking.isEmpty() ? Decision.satisfied() : Decision.change(Unmet.join("; ", lacking), await);
    }

    /** Whether the user has removed the addon, scaled it to no pods, or chosen its nodes. */
    private boolean isLeftOut(Seen seen, String path) {
        return Doc.object(seen, path)
                .map(found -> everywhere
                        ? DaemonSets.isRestricted(found)
                        : found.text("spec", "replicas").equals("0"))
                .orElse(true);
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return isUnwanted(fleet) ? Decision.satisfied() : Decision.change(OPEN, await(fleet, OtherNodes.NONE));
    }

    /** Only a fleet tells whether a cluster gets the controller of NetworkPolicies. */
    private boolean isUnwanted(Fleet fleet) {
        return pods.equals(PoliciesEnforced.PODS) && !KubeRouter.isWanted(fleet);
    }

    private Op.AwaitCondition await(Fleet fleet, OtherNodes others) {
        int count = everywhere ? NodesReady.nodes(fleet.cluster()).size() : 1;
        var what = name
                + (everywhere ? " is Ready on every node" : " is Ready")
                + (others.names().isEmpty() ? "" : " of the definition");
        var path = pods + others.selector();
        return Wait.ready(what, path, List.of(), count);
    }
}
