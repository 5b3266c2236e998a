package io.kha.internal.render;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.internal.model.IpFamily;
import io.kha.internal.step.Inventory;
import io.kha.internal.util.TextDigest;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** flannel's objects in the cluster, from kha's manifest and the cluster's values. */
public final class Flannel {
    public static final String IMAGE = "ghcr.io/flannel-io/flannel:v0.28.11";
    public static final String PLUGIN_IMAGE =
            "ghcr.io/flannel-io/flannel-cni-plugin:v1.10.0-flannel1"; // of the same manifest

    /** The defaults, to those of earlier versions of kha, which clusters still run and bundles still have. */
    public static final Map<String, String> FORMER = Map.of(
            IMAGE, "ghcr.io/flannel-io/flannel:v0.27.4",
            PLUGIN_IMAGE, "ghcr.io/flannel-io/flannel-cni-plugin:v1.8.0-flannel1");

    /** Not upstream's 8081: flanneld ends if a workload has taken its port. */
    private static final int HEALTH_PORT = 20245;

    /** What differs between the pods of flannel's versions. */
    public record Pods(String image, String pluginImage, boolean probe) {
        public static final Pods NONE = new Pods("", "", false);

        /** Those that earlier versions of kha made. */
        public static Pods former(Cluster cluster) {
            return new Pods(
                    cluster.network().image().orElse(formerOf(IMAGE)),
                    cluster.network().pluginImage().orElse(formerOf(PLUGIN_IMAGE)),
                    false);
        }

        /** Those of a new cluster. */
        public static Pods of(Cluster cluster, Inventory files) {
            return of(cluster, files, NONE);
        }

        /** Those that follow the running ones. The probe comes only with another image, because it restarts the pods. */
        public static Pods of(Cluster cluster, Inventory files, Pods running) {
            var image = cluster.network().image().orElse(chosen(IMAGE, running.image(), files));
            return new Pods(
                    image,
                    cluster.network().pluginImage().orElse(chosen(PLUGIN_IMAGE, running.pluginImage(), files)),
                    image.equals(running.image()) ? running.probe() : hasReadiness(image));
        }

        /** Archives with only one of the two defaults decide, because new nodes get no other image. */
        private static String chosen(String current, String running, Inventory files) {
            var former = formerOf(current);
            boolean archived = KubeRouter.isArchived(former, files);
            boolean keeps = archived == KubeRouter.isArchived(current, files) ? running.equals(former) : archived;
            return keeps ? former : current;
        }

        private static String formerOf(String current) {
            return FORMER.getOrDefault(current, current);
        }

        /** Whether the tag is that of a release which is known to serve /readyz: 0.28.9 to 0.29. A pod of another might never be Ready. */
        private static boolean hasReadiness(String image) {
            return image.matches(".*:v?0\\.(28\\.(9|\\d\\d)|29\\.\\d+)(@.*)?");
        }
    }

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
    private static List<Map<String, Object>> objects(Cluster cluster, Pods pods) {
        var objects = Templates.objects("flannel.yaml");
        var network = Yaml.json(network(cluster));
        var cni = Yaml.json(cni());
        objects.forEach(object -> {
            switch (asText(object.at("/kind"))) {
                case "ConfigMap" ->
                    fields(object, "/data").put("cni-conf.json", cni).put("net-conf.json", network);
                case "DaemonSet" -> {
                    var image = pods.image();
                    var plugin = pods.pluginImage();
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
                    if (pods.probe()) {
                        addProbe(fields(object, "/spec/template/spec/containers/0"));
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

    /** The objects of a new cluster as one text. */
    public static String manifest(Cluster cluster) {
        return manifest(cluster, Pods.of(cluster, Inventory.EMPTY));
    }

    public static String manifest(Cluster cluster, Pods pods) {
        return String.join(
                "---\n", objects(cluster, pods).stream().map(Yaml::write).toList());
    }

    /** flanneld is ready once it has written its rules and the node's subnet. */
    private static void addProbe(ObjectNode container) {
        container.withArray("/args").add("--healthz-ip=127.0.0.1").add("--healthz-port=" + HEALTH_PORT);
        container
                .putObject("readinessProbe")
                .put("periodSeconds", 2)
                .put("timeoutSeconds", 5)
                .putObject("httpGet")
                .put("host", "127.0.0.1")
                .put("port", HEALTH_PORT)
                .put("path", "/readyz");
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
