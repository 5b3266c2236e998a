package io.kha.internal.adoption;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Host;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.util.Ip;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * What the API of a cluster of kubeadm says of its settings and nodes.
 *
 * @param settings the ClusterConfiguration
 * @param kubeProxyLogin kube-proxy's kubeconfig; empty without kube-proxy
 * @param machines the names of the workers that a machine-controller makes and replaces, as in kubeone's clusters. They are not among the nodes
 */
public record FoundCluster(
        JsonNode settings,
        JsonNode kubelet,
        JsonNode kubeProxy,
        boolean hasKubeProxy,
        String kubeProxyLogin,
        List<JsonNode> nodes,
        List<String> machines) {
    public static final Read.Api KUBE_PROXY = configMap("kube-proxy");

    private static final Read.Api NODES = new Read.Api("/api/v1/nodes");
    private static final Read.Api KUBEADM = configMap("kubeadm-config");
    private static final Read.Api KUBELET = configMap("kubelet-config");

    public static final List<Read<?>> READS = List.of(
            NODES,
            KUBEADM,
            KUBE_PROXY,
            FoundChoices.KUBE_PROXY,
            KUBELET,
            configMap("kubelet-config-1.22"),
            configMap("kubelet-config-1.23"));

    private static Read.Api configMap(String name) {
        return new Read.Api("/api/v1/namespaces/kube-system/configmaps/" + name);
    }

    public static FoundCluster of(Seen api) {
        var settings = document(api, KUBEADM, "ClusterConfiguration");
        var kubelet = document(api, KUBELET, "kubelet");
        var versioned = configMap(
                "kubelet-config-" + asText(settings.path("kubernetesVersion")).replaceAll("^v|\\.\\d+$", ""));
        var nodes = Lists.stream(Documents.object(api, NODES).path("items")).toList();
        return new FoundCluster(
                settings,
                kubelet.isMissingNode() && READS.contains(versioned) ? document(api, versioned, "kubelet") : kubelet,
                document(api, KUBE_PROXY, "config.conf"),
                Documents.object(api, FoundChoices.KUBE_PROXY).isObject(),
                asText(Documents.object(api, KUBE_PROXY).at("/data/kubeconfig.conf")),
                nodes.stream().filter(node -> !isMachine(node)).toList(),
                nodes.stream()
                        .filter(FoundCluster::isMachine)
                        .map(node -> asText(node.at("/metadata/name")))
                        .toList());
    }

    private static JsonNode document(Seen api, Read.Api configMap, String key) {
        return Documents.first(
                asText(Documents.object(api, configMap).path("data").path(key)));
    }

    /** The masters or the workers, with SSH at port 22. */
    public List<Host> hosts(boolean masters) {
        return nodes.stream()
                .filter(node -> isMaster(node) == masters)
                .map(FoundCluster::host)
                .toList();
    }

    private static boolean isMachine(JsonNode node) {
        return !isMaster(node) && node.at("/metadata/labels").has("machine-controller/owned-by");
    }

    static boolean isMaster(JsonNode node) {
        return node.at("/metadata/labels").has(NodeRoles.CONTROL_PLANE);
    }

    static Host host(JsonNode node) {
        return Host.of(
                asText(node.at("/metadata/name")),
                addresses(node).stream().findFirst().orElse(""));
    }

    public static List<String> addresses(JsonNode node) {
        return Lists.stream(node.at("/status/addresses"))
                .filter(address -> asText(address.path("type")).equals("InternalIP"))
                .map(address -> Ip.canonical(asText(address.path("address"))))
                .toList();
    }

    /** The nodes' container runtimes by name. */
    List<String> runtimes() {
        return nodes.stream()
                .map(node -> asText(node.at("/status/nodeInfo/containerRuntimeVersion"))
                        .replaceFirst(":.*", ""))
                .filter(name -> !name.isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    /** The fields that somebody has chosen for all kubelets. */
    Map<String, Object> kubeletFields() {
        return NodeFiles.chosenFields(kubelet);
    }

    String name() {
        return asText(settings.path("clusterName"), "kubernetes");
    }

    String version() {
        return asText(settings.path("kubernetesVersion")).replaceFirst("^v", "");
    }

    String certificatesDir() {
        return asText(settings.path("certificatesDir"), PkiFiles.USUAL).replaceFirst("/$", "");
    }

    String repository() {
        return asText(settings.path("imageRepository"), "registry.k8s.io");
    }

    String network(String field) {
        return asText(settings.path("networking").path(field));
    }

    /** The ClusterConfiguration's part on an etcd that kubeadm does not run; a missing node for a stacked one. */
    JsonNode externalEtcd() {
        return settings.at("/etcd/external");
    }

    List<String> etcdEndpoints() {
        return JsonTrees.texts(externalEtcd().path("endpoints"));
    }

    /** The static pods that kubeadm has made on every master. */
    List<String> programs() {
        return StaticPod.PROGRAMS.stream()
                .filter(program -> !program.equals("etcd") || !externalEtcd().isObject())
                .toList();
    }

    /** The settings of one of {@link StaticPod#PROGRAMS}. */
    JsonNode section(String program) {
        return section(settings, program);
    }

    static JsonNode section(JsonNode settings, String program) {
        return settings.at(pointer(program));
    }

    static String pointer(String program) {
        return switch (program) {
            case "kube-apiserver" -> "/apiServer";
            case "kube-controller-manager" -> "/controllerManager";
            case "kube-scheduler" -> "/scheduler";
            default -> "/etcd/local";
        };
    }

    /** The fields of a KubeProxyConfiguration that somebody has chosen. */
    public static Map<String, Object> chosenOfKubeProxy(JsonNode document) {
        return KubeadmsOwn.chosen("KubeProxyConfiguration", document);
    }
}
