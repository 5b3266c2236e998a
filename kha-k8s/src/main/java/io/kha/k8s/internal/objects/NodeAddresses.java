package io.kha.k8s.internal.objects;

import io.kha.internal.objects.Doc;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes Calico and flannel use each node's address of the definition. By themselves they choose a network card, on a host with several
 * often another one.
 *
 * @param manifest all objects of the network
 * @param v6 whether the nodes' addresses are IPv6
 * @param always whether a running network gets the addition too. Calico's operator has given that the method {@code firstFound}
 */
public record NodeAddresses(List<Desired> manifest, boolean v6, boolean always) {
    private static final String VARIABLE = "KHA_NODE_ADDRESS";
    private static final String ADDRESS = "$(" + VARIABLE + ")";
    private static final String OPERATORS_METHOD = "NodeInternalIP";

    /** The object with the addition; empty if it is none that chooses an address, or if the manifest says how. Its digest stays. */
    public Optional<Desired> added(Desired desired) {
        boolean daemonSet = desired.list().endsWith("/daemonsets");
        if (!daemonSet && !desired.list().equals("/apis/operator.tigera.io/v1/installations")) {
            return Optional.empty();
        }
        var object = Doc.parse(desired.body());
        boolean changed = !daemonSet && operator(object);
        for (var container : object.at("spec", "template", "spec", "containers").items()) {
            changed |= calico(container) || flannel(container);
        }
        return changed
                ? Optional.of(new Desired(
                        desired.name() + " with the nodes' addresses of the definition",
                        desired.list(),
                        desired.path(),
                        desired.digest(),
                        object.toString()))
                : Optional.empty();
    }

    /** Whether an object of the cluster has the addition. Another keeps its way of choosing, which its user may have set. */
    public static boolean isIn(Doc there) {
        var spec = there.at("spec").toString();
        return spec.contains(ADDRESS) || spec.contains(OPERATORS_METHOD);
    }

    private boolean mentions(String word) {
        return manifest.stream().anyMatch(object -> object.body().contains('"' + word + '"'));
    }

    /** Every version has can-reach, which takes the card with the address; kubernetes-internal-ip came with 3.22. */
    private boolean calico(Doc container) {
        var ip = v6 ? "IP6" : "IP";
        var method = ip + "_AUTODETECTION_METHOD";
        if (container.at("env").items().stream()
                        .noneMatch(e ->
                                e.text("name").equals(ip) && e.text("value").equals("autodetect"))
                || mentions(method)) {
            return false;
        }
        variables(container).add(json(Map.of("name", method, "value", "can-reach=" + ADDRESS)));
        return true;
    }

    private static boolean flannel(Doc container) {
        var text = container.toString();
        if (!container.text("name").equals("kube-flannel")
                || !(container.at("args").node() instanceof ArrayNode arguments)
                || !arguments.toString().contains("\"--kube-subnet-mgr")
                || text.contains("-iface")
                || text.contains("FLANNELD_IFACE")) {
            return false;
        }
        variables(container);
        arguments.add("--iface=" + ADDRESS);
        return true;
    }

    /** The operator's own definition of the kind tells whether its version has the method. */
    private boolean operator(Doc installation) {
        var field = v6 ? "nodeAddressAutodetectionV6" : "nodeAddressAutodetectionV4";
        if (!(installation.at("spec", "calicoNetwork").node() instanceof ObjectNode network)
                || network.has(field)
                || !mentions(OPERATORS_METHOD)) {
            return false;
        }
        network.set(
                field,
                json(
                        always
                                ? Map.of("kubernetes", OPERATORS_METHOD, "firstFound", false)
                                : Map.of("kubernetes", OPERATORS_METHOD)));
        return true;
    }

    /** Gives a container the node's address in a variable, and returns its variables. */
    private static ArrayNode variables(Doc container) {
        var all = container.at("env").node() instanceof ArrayNode given
                ? given
                : container.edit().putArray("env");
        all.add(json(Map.of("name", VARIABLE, "valueFrom", Map.of("fieldRef", Map.of("fieldPath", "status.hostIP")))));
        return all;
    }

    /** Sorted, so that every process writes the same text. */
    private static JsonNode json(Map<String, ?> fields) {
        return Doc.of(new TreeMap<>(fields)).node();
    }
}
