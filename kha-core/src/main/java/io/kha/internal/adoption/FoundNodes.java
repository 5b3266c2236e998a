package io.kha.internal.adoption;

import io.kha.Cluster;
import io.kha.InvalidClusterException;
import io.kha.internal.checks.Judgement;
import io.kha.internal.releases.KubeletFields;
import io.kha.internal.util.Given;
import io.kha.internal.util.Ip;
import io.kha.transport.Engine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Imports what all nodes share beside their flags: fields of the kubelet, mirrors, and names in /etc/hosts. */
public final class FoundNodes {
    private FoundNodes() {}

    public static Cluster added(Cluster found, List<NodeFiles> nodes) {
        var cluster = found;
        if (nodes.size() == found.masters().size() + found.workers().size()) { // a silent node may have other fields
            var fields = fields(found, nodes);
            cluster = ifValid(
                            cluster,
                            c -> c.kubeadm(
                                    k -> k.withoutKubeletFields(fields.keySet()).kubelet(fields)))
                    .orElse(cluster);
        }
        if (found.runtime().engine() == Engine.CONTAINERD) {
            for (var mirror : shared(nodes, node -> new HostSettings(node.seen()).mirrors())
                    .entrySet()) {
                if (ExtraArgs.isPortable("", mirror.getValue(), nodes.getFirst().seen()) || nodes.size() > 1) {
                    var addresses = mirror.getValue().toArray(String[]::new);
                    cluster = ifValid(cluster, c -> c.images(i -> i.mirror(mirror.getKey(), addresses)))
                            .orElse(cluster);
                }
            }
        }
        var withMirrors = cluster;
        var asking = nodes.stream()
                .filter(node -> !new HostSettings(node.seen()).isOwnEndpoint(found))
                .toList();
        Map<String, List<String>> names = asking.isEmpty()
                ? Map.of(
                        found.endpoint().address(),
                        List.of(nodes.getFirst().seen().host().address()))
                : shared(asking, node -> new HostSettings(node.seen()).names(withMirrors));
        for (var name : names.entrySet()) {
            var address = name.getValue().getFirst();
            if (name.getValue().size() == 1 && !Ip.isLoopback(address)) {
                cluster = ifValid(cluster, c -> c.system(s -> s.hosts(Map.of(name.getKey(), address))))
                        .orElse(cluster);
            }
        }
        return cluster;
    }

    /** The fields that all these kubelets have in their files, and that suit a further one. */
    private static Map<String, Object> fields(Cluster found, List<NodeFiles> nodes) {
        var fields = shared(nodes, node -> Given.tree("kubelet", node.kubeletFields()));
        var dns = fields.get("clusterDNS");
        fields.entrySet()
                .removeIf(field -> KubeletFields.isCommon(field.getKey())
                        || FoundPools.OF_JOIN.contains(field.getKey())
                        || !Judgement.of(Judgement.KUBELET, field.getKey(), field.getValue())
                                .mayGoToAll(true)
                        || !ExtraArgs.isPortable(
                                field.getKey(),
                                field.getValue(),
                                nodes.getFirst().seen()));
        // NodeLocal DNS has the same address on every node, although each node has that address as its own.
        if (dns instanceof List<?> servers
                && !servers.equals(List.of(found.clusterDns()))
                && !servers.contains(nodes.getFirst().seen().host().address())) {
            fields.put("clusterDNS", servers);
        }
        return fields;
    }

    private static <V> Map<String, V> shared(List<NodeFiles> nodes, Function<NodeFiles, Map<String, V>> settings) {
        var shared = new TreeMap<>(settings.apply(nodes.getFirst()));
        nodes.forEach(node -> shared.entrySet().retainAll(settings.apply(node).entrySet()));
        return shared;
    }

    /** Empty for a setting that no definition may have. It stays on its hosts, and a warning names it. */
    public static Optional<Cluster> ifValid(Cluster cluster, Consumer<Cluster.Builder> change) {
        try {
            return Optional.of(cluster.with(change));
        } catch (InvalidClusterException _) {
            return Optional.empty();
        }
    }
}
