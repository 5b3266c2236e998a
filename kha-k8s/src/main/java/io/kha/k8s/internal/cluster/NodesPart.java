package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.objects.Doc;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.HealthPart;
import io.kha.internal.step.StatusValues;
import io.kha.step.Seen;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads the nodes. A node belongs to the host with its name, or else to the host with its address. */
public final class NodesPart extends ApiPart implements HealthPart {

    @Override
    List<String> paths(Cluster cluster) {
        return List.of(NodesReady.NODES);
    }

    @Override
    void addFromApi(Seen api, Fleet fleet, StatusValues status) {
        var nodes = Doc.list(api, NodesReady.NODES);
        var byName = index(nodes, Doc::name);
        var byAddress = index(nodes, NodesPart::address);
        var others = new HashSet<>(byName.keySet());
        for (var host : fleet.cluster().hosts()) {
            var node = byName.getOrDefault(host.name(), byAddress.get(host.address()));
            if (node == null) {
                status.host(host.name()).ready = Optional.of(false);
                status.host(host.name()).cordoned = Optional.of(false);
            } else {
                others.remove(node.name());
                tell(status, host, node);
            }
        }
        nodes.stream()
                .filter(node -> others.contains(node.name()))
                .forEach(node -> tell(status, new Host(node.name(), address(node), 22), node));
    }

    private static void tell(StatusValues status, Host host, Doc node) {
        var it = status.host(host.name());
        it.address = host.address();
        it.node = Optional.of(node.name());
        it.ready = Optional.of(node.is("Ready"));
        it.cordoned = Optional.of(node.text("spec", "unschedulable").equals("true"));
        it.pressure = NodesHealthy.pressure(node);
        it.os = node.text("status", "nodeInfo", "osImage");
        it.kubelet = node.text("status", "nodeInfo", "kubeletVersion");
        it.runtime = node.text("status", "nodeInfo", "containerRuntimeVersion");
    }

    /** The node's internal address. */
    public static String address(Doc node) {
        return NodesAsDefined.addresses(node).stream().findFirst().orElse("");
    }

    private static Map<String, Doc> index(List<Doc> nodes, Function<Doc, String> key) {
        return nodes.stream().collect(Collectors.toMap(key, Function.identity(), (a, _) -> a));
    }
}
