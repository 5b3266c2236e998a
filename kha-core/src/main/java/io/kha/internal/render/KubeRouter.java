package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Kubeadm;
import io.kha.internal.model.IpFamily;
import io.kha.internal.model.SafeDefault;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Inventory;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** kube-router as the controller of NetworkPolicies: its image, and its objects with the cluster's values. */
public final class KubeRouter {
    public static final String IMAGE = "docker.io/cloudnativelabs/kube-router:v2.12.1";

    private static final Pattern RANGE = Pattern.compile("(\\d{1,5})([-+])(\\d{1,5})");

    private KubeRouter() {}

    /** Whether it has to be installed. The default yields where its image is out of reach, so that older offline files still build. */
    public static boolean isWanted(Fleet fleet) {
        var cluster = fleet.cluster();
        return cluster.network()
                .enforcePolicies()
                .orElseGet(() -> SafeDefault.NETWORK_POLICIES.isOn(cluster) && hasImage(fleet));
    }

    /** Whether the hosts can get the image. Those that get flannel from an archive or a private registry count as air-gapped. */
    public static boolean hasImage(Fleet fleet) {
        var cluster = fleet.cluster();
        var files = fleet.inventory();
        if (cluster.network().policyImage().isPresent()
                || isArchived(IMAGE, files)
                || cluster.images().mirrors().containsKey("docker.io")) {
            return true;
        }
        if (cluster.network().kind() != Cni.Kind.FLANNEL) {
            return files.archives().isEmpty() && cluster.images().repository().isEmpty();
        }
        var flannel = Flannel.Pods.of(cluster, files).image();
        return !isArchived(flannel, files) && flannel.matches("(ghcr\\.io/flannel-io|(docker\\.io/)?flannel)/.*");
    }

    /** Docker saves names without {@code docker.io}. */
    static boolean isArchived(String image, Inventory files) {
        return files.archives().stream()
                .flatMap(archive -> archive.images().stream())
                .anyMatch(name -> image.equals(name) || image.equals("docker.io/" + name));
    }

    public static String image(Cluster cluster) {
        return cluster.network().policyImage().orElse(IMAGE);
    }

    /** The objects, in the order in which they are created. The DaemonSet is the last. */
    public static String manifest(Cluster cluster) {
        var objects = Templates.objects("kube-router.yaml");
        var container = (ObjectNode) objects.getLast().requiredAt("/spec/template/spec/containers/0");
        var families = IpFamily.of(cluster);
        boolean v4 = !families.stream().allMatch(IpFamily::isV6);
        container.put("image", image(cluster));
        var args = container
                .withArray("/args")
                .add("--enable-ipv4=" + v4)
                .add("--enable-ipv6=" + families.stream().anyMatch(IpFamily::isV6))
                .add("--service-cluster-ip-range=" + IpFamily.serviceSubnets(cluster));
        nodePorts(cluster).ifPresent(range -> args.add("--service-node-port-range=" + range));
        container.withObject("/env/0").put("value", cluster.endpoint().address());
        container
                .withObject("/env/1")
                .put("value", String.valueOf(cluster.endpoint().port()));
        container.withArray("/readinessProbe/exec/command").add(v4 ? "iptables" : "ip6tables");
        return objects.stream().map(Yaml::tree).map(Yaml::write).collect(Collectors.joining("---\n"));
    }

    /** The apiserver also takes {@code first+offset} and a single port. kube-router takes only two different ports. */
    private static Optional<String> nodePorts(Cluster cluster) {
        var flags = cluster.kubeadm().extraArgs(Kubeadm.Component.APISERVER);
        var range =
                RANGE.matcher(flags.getOrDefault("service-node-port-range", "").strip());
        if (!range.matches()) {
            return Optional.empty();
        }
        int first = Integer.parseInt(range.group(1));
        int last = Integer.parseInt(range.group(3)) + (range.group(2).equals("+") ? first : 0);
        return first < last ? Optional.of(first + "-" + last) : Optional.empty();
    }

    /** The DaemonSet in the form that deletes the controller's rules from the nodes. */
    public static String cleanup(String image) {
        var daemonSet =
                (ObjectNode) Templates.objects("kube-router-cleanup.yaml").getFirst();
        daemonSet.withObject("/spec/template/spec/initContainers/0").put("image", image);
        daemonSet.withObject("/spec/template/spec/containers/0").put("image", image);
        return Yaml.write(Yaml.tree(daemonSet));
    }
}
