package io.kha.internal.adoption;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.InvalidClusterException;
import io.kha.Kubeadm;
import io.kha.Pool;
import io.kha.Taint;
import io.kha.internal.checks.Judgement;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.releases.KubeletFields;
import io.kha.internal.releases.Release;
import io.kha.internal.render.PoolKubelet;
import io.kha.internal.util.Given;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Reads pools from a cluster: nodes of one role with the same labels, taints and differences of the kubelet are one pool. */
public final class FoundPools {
    /** What kubelets, controllers and well-known add-ons keep. A definition with these would fight them. */
    private static final Pattern LABELS_OF_OTHERS = Pattern.compile(
            "(beta\\.)?kubernetes\\.io/(hostname|os|arch|instance-type)|node\\.kubernetes\\.io/instance-type"
                    + "|(failure-domain\\.beta\\.kubernetes\\.io|(.+\\.)?feature\\.node\\.kubernetes\\.io|topology\\.(?!kubernetes\\.io/).+"
                    + "|(.+\\.)?karpenter\\.sh|(.+\\.)?kubevirt\\.io)/.*|nvidia\\.com/(?!gpu$).*");

    private static final Pattern TAINTS_OF_OTHERS = Pattern.compile(
            "(node\\.(cloudprovider\\.)?kubernetes\\.io|node\\.cilium\\.io|karpenter\\.sh|weave\\.works)/.*|\\w+ClusterAutoscaler");

    /** These count only when a host joins. Pools have the labels and taints that the nodes have now. */
    static final List<String> OF_JOIN = List.of("node-labels", PoolKubelet.TAINTS, "registerWithTaints");

    private static final Pool NOTHING = Pool.named("");

    private FoundPools() {}

    /**
     * Adds the pools, and whether masters run pods, to a definition.
     *
     * @param nodes the nodes that have answered
     * @param warn is told if kha allows no such pools
     */
    public static Cluster added(Cluster plain, FoundCluster found, List<NodeFiles> nodes, Consumer<Diagnostic> warn) {
        var open = found.nodes().stream().filter(FoundCluster::isMaster).noneMatch(NodeRoles::isTaintedMaster);
        var objects = found.nodes().stream()
                .collect(Collectors.toMap(node -> asText(node.at("/metadata/name")), node -> node, (a, _) -> a));
        var files = nodes.stream().collect(Collectors.toMap(node -> node.seen().host(), node -> node));
        var pools = new ArrayList<Pool>();
        for (var masters : List.of(true, false)) {
            var same = new LinkedHashMap<Pool, List<Host>>();
            int before = pools.size();
            for (var host : masters ? plain.masters() : plain.workers()) {
                var pool = marks(objects.getOrDefault(host.name(), Documents.first("")), masters && !open);
                var own = files.get(host);
                same.computeIfAbsent(own == null ? pool : kubelet(pool, own, found, plain), _ -> new ArrayList<>())
                        .add(host);
            }
            var all = masters && same.size() == 1;
            same.remove(NOTHING);
            same.forEach((settings, hosts) -> pools.add(like(
                    settings,
                    all
                            ? Pool.masters()
                            : Pool.named((masters ? "masters-" : "pool-") + (pools.size() - before + 1))
                                    .hosts(hosts.stream().map(Host::address).toArray(String[]::new)))));
        }
        try {
            return plain.with(c -> c.pools(pools).mastersRunPods(open));
        } catch (InvalidClusterException e) {
            e.problems().stream()
                    .filter(Diagnostic::isError)
                    .forEach(problem -> warn.accept(Diagnostic.warning(
                                    "pools",
                                    "the nodes' labels and taints are not in the definition",
                                    "define the pools yourself (until then, the nodes keep their labels and taints)")
                            .withDetail(", ", "because the node pools for them would be invalid")
                            .withDetail(": ", problem.what())));
            return plain;
        }
    }

    private static Pool like(Pool settings, Pool pool) {
        return pool.labels(settings.labels())
                .taints(settings.taints())
                .kubelet(settings.kubelet())
                .kubeletArgs(settings.kubeletArgs());
    }

    /** @param closedMaster whether the label against load balancers comes with the node's role */
    private static Pool marks(JsonNode node, boolean closedMaster) {
        var labels = new TreeMap<String, String>();
        node.at("/metadata/labels").properties().forEach(label -> labels.put(label.getKey(), asText(label.getValue())));
        labels.keySet()
                .removeIf(key -> NodeRoles.KEYS.contains(key)
                        || LABELS_OF_OTHERS.matcher(key).matches()
                        || (closedMaster && key.equals(NodeRoles.NO_BALANCERS)));
        return NOTHING.labels(labels)
                .taints(Lists.stream(node.at("/spec/taints"))
                        .map(NodeRoles::taint)
                        .filter(taint -> !NodeRoles.KEYS.contains(taint.key())
                                && !TAINTS_OF_OTHERS.matcher(taint.key()).matches())
                        .sorted(Comparator.comparing(Taint::toString))
                        .toList());
    }

    /** What a pool cannot say is left to {@link Losses}. */
    private static Pool kubelet(Pool pool, NodeFiles node, FoundCluster found, Cluster plain) {
        var flags = node.kubeletFlags();
        var ownDropIns =
                flags.containsKey(PoolKubelet.DROP_INS) && node.poolFile().isEmpty();
        flags.entrySet()
                .removeAll(plain.kubeadm().extraArgs(Kubeadm.Component.KUBELET).entrySet());
        flags.values().removeIf(value -> value.startsWith(PoolKubelet.FOLDER));
        var fields = node.kubeletFields();
        fields.entrySet().removeAll(found.kubeletFields().entrySet());
        fields.entrySet()
                .removeIf(field -> Given.node(field.getKey(), field.getValue())
                        .equals(plain.kubeadm().kubelet().get(field.getKey())));
        fields.putAll(node.poolFields());
        for (var settings : List.<Map<String, ?>>of(flags, fields)) {
            settings.entrySet()
                    .removeIf(it -> OF_JOIN.contains(it.getKey())
                            || KubeletFields.isCommon(it.getKey())
                            || Judgement.isOfOneKubelet(it.getKey(), it.getValue()));
        }
        return pool.kubeletArgs(flags)
                .kubelet(Release.of(plain).kubeletReadsDropIns() && !ownDropIns ? fields : Map.of());
    }
}
