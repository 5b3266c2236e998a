package io.kha.internal.render;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.internal.releases.Release;
import io.kha.internal.util.YamlTrees;
import io.kha.transport.Content;
import java.util.List;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * kubeadm's documents before 1.13, made from those of 1.13. A host has both: kha compares settings in the newer form only, which needs no
 * second way to do so.
 */
public final class OlderDocuments {
    /** The path of the documents on the host. */
    public static final String PATH = "/etc/kubernetes/kha-kubeadm.yaml";

    private static final String GROUP = "kubeadm.k8s.io/";

    private OlderDocuments() {}

    /** Whether the cluster's kubeadm needs such documents. */
    public static boolean needed(Cluster cluster) {
        return Release.of(cluster).documents().startsWith("v1alpha");
    }

    /** The documents; unknown as long as the newer ones are. */
    public static Content of(Cluster cluster, Content newer) {
        return newer instanceof Content.Text text ? Content.of(of(Release.of(cluster), text.text())) : newer;
    }

    static String of(Release release, String newer) {
        var documents =
                YamlTrees.read(newer).stream().map(ObjectNode.class::cast).toList();
        documents.forEach(OlderDocuments::rename);
        if (!release.joins()) {
            return Yaml.write(Yaml.tree(master(release, documents)));
        }
        documents.stream()
                .filter(d -> asText(d.path("apiVersion")).startsWith(GROUP))
                .forEach(d -> d.put("apiVersion", GROUP + release.documents()));
        return String.join(
                "---\n", documents.stream().map(Yaml::tree).map(Yaml::write).toList());
    }

    /** Gives fields their names of 1.12. */
    private static void rename(ObjectNode document) {
        switch (asText(document.path("kind"))) {
            case "InitConfiguration" -> {
                copy(document, "/localAPIEndpoint", "apiEndpoint");
                document.remove("localAPIEndpoint");
            }
            case "JoinConfiguration" -> {
                var master = document.has("controlPlane");
                copy(document, "/controlPlane/localAPIEndpoint", "apiEndpoint");
                copy(document, "/discovery/file/kubeConfigPath", "discoveryFile");
                document.remove("discovery");
                document.put("controlPlane", master);
            }
            case "ClusterConfiguration" -> {
                copy(document, "/apiServer/certSANs", "apiServerCertSANs");
                for (var program : List.of("apiServer", "controllerManager", "scheduler")) {
                    copy(document, "/" + program + "/extraArgs", program + "ExtraArgs");
                    document.remove(program);
                }
            }
            default -> {}
        }
    }

    private static void copy(ObjectNode document, String pointer, String to) {
        var value = document.at(pointer);
        if (!value.isMissingNode()) {
            document.set(to, value);
        }
    }

    /** The one document for {@code kubeadm init} before 1.12. */
    private static ObjectNode master(Release release, List<ObjectNode> documents) {
        var master = document("ClusterConfiguration", documents);
        var init = document("InitConfiguration", documents);
        master.put("apiVersion", GROUP + release.documents()).put("kind", "MasterConfiguration");
        master.remove(List.of("clusterName", "controlPlaneEndpoint")); // an apiserver's clients are on its own host
        master.set("api", init.path("apiEndpoint"));
        pods(master);
        if (release.documents().equals("v1alpha1")) {
            master.set("etcd", master.at("/etcd/external"));
            master.putPOJO("tokenTTL", release.aSecond());
            master.set("nodeName", init.at("/nodeRegistration/name"));
        } else {
            master.set("bootstrapTokens", init.path("bootstrapTokens"));
            master.withObject("/nodeRegistration").set("name", init.at("/nodeRegistration/name"));
        }
        var proxy = document("KubeProxyConfiguration", documents);
        proxy.remove(List.of("apiVersion", "kind"));
        master.withObject("/kubeProxy").set("config", proxy);
        master.remove(release.laterFields());
        return master;
    }

    /** kubeadm sets flags for the pods' network itself, after those of the document: so the network is said by flags alone. */
    private static void pods(ObjectNode master) {
        var network = ((ObjectNode) master.path("networking")).remove("podSubnet");
        var flags = master.withObject("/controllerManagerExtraArgs");
        if (!asText(flags.path("allocate-node-cidrs"), "true").equals("false")) {
            flags.put("allocate-node-cidrs", "true").set("cluster-cidr", network);
        }
    }

    private static ObjectNode document(String kind, List<ObjectNode> documents) {
        return documents.stream()
                .filter(d -> asText(d.path("kind")).equals(kind))
                .findFirst()
                .orElseGet(JsonNodeFactory.instance::objectNode);
    }
}
