package io.kha.internal.render;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.internal.model.IpFamily;
import io.kha.internal.util.TextDigest;
import io.kha.internal.util.YamlTrees;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** flannel's objects in the cluster, from kha's manifest and the cluster's values. */
public final class Flannel {
    public static final String IMAGE = "ghcr.io/flannel-io/flannel:v0.27.4";
    public static final String PLUGIN_IMAGE =
            "ghcr.io/flannel-io/flannel-cni-plugin:v1.8.0-flannel1"; // of the same manifest

    private Flannel() {}

    /** Whether flannel is the network, and does not run as a unit. */
    public static boolean inPods(Cluster cluster) {
        return cluster.network().kind() == Cni.Kind.FLANNEL && !Flanneld.isUsed(cluster);
    }

    /** The image of flannel. */
    public static String image(Cluster cluster) {
        return cluster.network().image().orElse(IMAGE);
    }

    /** The image with flannel's CNI plugin. */
    public static String pluginImage(Cluster cluster) {
        return cluster.network().pluginImage().orElse(PLUGIN_IMAGE);
    }

    /** The objects, in the order in which they are created. */
    static List<Map<String, Object>> objects(Cluster cluster) {
        var objects = YamlTrees.read(Templates.text("flannel.yaml"));
        var network = Yaml.json(network(cluster));
        var cni = Yaml.json(cni());
        objects.forEach(object -> {
            switch (asText(object.at("/kind"))) {
                case "ConfigMap" ->
                    fields(object, "/data").put("cni-conf.json", cni).put("net-conf.json", network);
                case "DaemonSet" -> {
                    var image = image(cluster);
                    var plugin = pluginImage(cluster);
                    fields(object, "/spec/template/spec/initContainers/0").put("image", plugin);
                    fields(object, "/spec/template/spec/initContainers/1").put("image", image);
                    fields(object, "/spec/template/spec/containers/0").put("image", image);
                    fields(object, "/spec/template/spec/containers/0/env/0")
                            .put("value", cluster.endpoint().address());
                    fields(object, "/spec/template/spec/containers/0/env/1")
                            .put("value", String.valueOf(cluster.endpoint().port()));
                    if (cluster.network()
                            .podSubnet()
                            .contains(":")) { // flannel up to 0.24 does not take the address from --iface alone
                        ((ArrayNode) object.requiredAt("/spec/template/spec/containers/0/args"))
                                .add("--public-ipv6=$(NODE_ADDRESS)");
                    }
                    if (cluster.pools().stream()
                            .flatMap(pool -> pool.taints().stream())
                            .anyMatch(taint -> taint.effect().equals("NoExecute"))) {
                        fields(object, "/spec/template/spec/tolerations/0").remove("effect");
                    }
                    fields(object, "/spec/template/metadata/annotations")
                            .put("io.kha/config", TextDigest.of(network + cni));
                    if (!cluster.kubernetes()
                            .atLeast(1, 17)) { // before 1.17 only kube-system could use this class (kubernetes#76310)
                        fields(object, "/spec/template/spec").remove("priorityClassName");
                    }
                }
                default -> {}
            }
        });
        return objects.stream().map(Yaml::tree).toList();
    }

    /** The objects as one text. */
    public static String manifest(Cluster cluster) {
        return String.join("---\n", objects(cluster).stream().map(Yaml::write).toList());
    }

    private static Tree network(Cluster cluster) {
        var families = IpFamily.of(cluster);
        var tree = new Tree();
        if (families.stream().allMatch(IpFamily::isV6)) {
            tree.set("EnableIPv4", false);
        }
        for (var family : families) {
            if (family.isV6()) {
                tree.set("EnableIPv6", true).set("IPv6Network", family.podSubnet());
            } else {
                tree.set("Network", family.podSubnet());
            }
        }
        return tree.set("Backend", new Tree().set("Type", cluster.network().backend()));
    }

    private static Tree cni() {
        var delegate = new Tree().set("hairpinMode", true).set("isDefaultGateway", true);
        var flannel = new Tree().set("type", "flannel").set("delegate", delegate);
        var ports = new Tree().set("type", "portmap").set("capabilities", Map.of("portMappings", true));
        return new Tree()
                .set("name", "cbr0")
                .set("cniVersion", "0.3.1")
                .set("plugins", List.of(flannel.fields(), ports.fields()));
    }

    private static ObjectNode fields(JsonNode object, String pointer) {
        return (ObjectNode) object.requiredAt(pointer);
    }
}
