package io.kha.internal.adoption;

import io.kha.Diagnostic;
import io.kha.DualStack;
import io.kha.ErrorCode;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Shown;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The networks of pods and services that a running cluster has: one of each, or one of each family of addresses. */
record FoundFamilies(List<String> pods, List<String> services, List<JsonNode> nodes) {

    static FoundFamilies of(FoundCluster found) {
        return new FoundFamilies(networks(found, "podSubnet"), networks(found, "serviceSubnet"), found.nodes());
    }

    private static List<String> networks(FoundCluster found, String field) {
        return List.of(Ip.canonicalNetworks(found.network(field)).split(",", -1));
    }

    private static List<Boolean> families(List<String> addresses) {
        return addresses.stream()
                .map(address -> address.contains(":"))
                .distinct()
                .toList();
    }

    List<Diagnostic> obstacles() {
        if (pods.size() == 1 && services.size() == 1) {
            return List.of();
        }
        if (pods.size() != 2 || services.size() != 2 || !families(pods).equals(families(services))) {
            return List.of(Diagnostic.error(
                            "kubeadm-config",
                            "the pod network is " + Shown.plain(String.join(",", pods)) + " and the service network is "
                                    + Shown.plain(String.join(",", services)),
                            "keep managing this cluster with kubeadm")
                    .withDetail(", ", "but kha needs both to have the same IP families in the same order")
                    .withCode(ErrorCode.UNSUPPORTED));
        }
        var order = pods.getFirst().contains(":") ? "IPV6,IPV4" : "IPV4,IPV6";
        return nodes.stream()
                .filter(node -> !families(FoundCluster.addresses(node)).equals(families(pods)))
                .map(node -> Diagnostic.error(
                                FoundCluster.host(node).name(),
                                "the node has the addresses " + FoundCluster.addresses(node),
                                "give its kubelet the flag node-ip=" + order + " with the host's addresses")
                        .withDetail(", ", "but needs one of each IP family, in the same order as the pod networks")
                        .withCode(ErrorCode.UNSUPPORTED))
                .toList();
    }

    /** The second family, if the cluster has one. Takes the size of a node's subnet in it out of the controller-manager's flags. */
    Optional<DualStack> second(Map<String, String> manager) {
        if (pods.size() < 2) {
            return Optional.empty();
        }
        boolean six = pods.get(1).contains(":");
        var dual = DualStack.of(pods.get(1), services.get(1));
        var flag = "node-cidr-mask-size-ipv" + (six ? 6 : 4);
        if (manager.getOrDefault(flag, "").matches("\\d{1,3}")) {
            dual = dual.nodePrefix(Integer.parseInt(manager.remove(flag)));
        }
        for (var node : nodes) {
            var address = FoundCluster.addresses(node).stream()
                    .filter(own -> own.contains(":") == six)
                    .findFirst();
            dual = dual.address(FoundCluster.host(node).name(), address.orElseThrow());
        }
        return Optional.of(dual);
    }
}
