package io.kha.internal.adoption;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.util.Ip;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The reasons why kha cannot keep a cluster. */
public final class Obstacles {
    private static final String CONFIG = "kubeadm-config";

    private Obstacles() {}

    /** Those that the API shows. */
    public static List<Diagnostic> of(FoundCluster found) {
        if (!found.settings().isObject()) {
            return List.of(Diagnostic.error(
                            CONFIG,
                            "the ConfigMap is missing or has no ClusterConfiguration",
                            "run `kubeadm init phase upload-config all --config FILE` (kha adopts only kubeadm clusters)")
                    .withCode(ErrorCode.UNSUPPORTED));
        }
        var all = new ArrayList<Diagnostic>();
        KubeletSkew.version(found.version())
                .ifPresent(version -> otherKubelets(found).forEach((node, has) -> {
                    if (KubeletSkew.version(has).isPresent() && !KubeletSkew.isAllowed(has, version)) {
                        all.add(Diagnostic.error(
                                        node,
                                        "the kubelet " + has + " is outside the version skew policy of " + version,
                                        "install the kubelet " + version + " on the node")
                                .withCode(ErrorCode.VERSION_SKEW));
                    }
                }));
        all.addAll(FoundFamilies.of(found).obstacles());
        if (found.runtimes().size() > 1 || !List.of("containerd", "docker").containsAll(found.runtimes())) {
            all.add(Diagnostic.error(
                            "nodes",
                            "the container runtimes are " + String.join(", ", found.runtimes()),
                            "move all nodes to containerd")
                    .withCode(ErrorCode.UNSUPPORTED));
        }
        if (found.hosts(true).isEmpty()) {
            all.add(Diagnostic.error(
                            "nodes",
                            "no node has the label node-role.kubernetes.io/control-plane",
                            "label the masters (kha adopts Kubernetes 1.22 or later)")
                    .withCode(ErrorCode.UNSUPPORTED));
        }
        Stream.concat(found.hosts(true).stream(), found.hosts(false).stream())
                .filter(host -> Ip.trouble(host.address()).isPresent())
                .forEach(host -> all.add(Diagnostic.error(
                                host.name(), "the node has no usable InternalIP", "give its kubelet the flag node-ip")
                        .withCode(ErrorCode.UNSUPPORTED)));
        return List.copyOf(all);
    }

    /** The kubelets that have another version than the control plane, by their nodes. */
    static Map<String, String> otherKubelets(FoundCluster found) {
        var all = new TreeMap<String, String>();
        found.nodes()
                .forEach(node -> all.put(
                        asText(node.at("/metadata/name")),
                        asText(node.at("/status/nodeInfo/kubeletVersion")).replaceFirst("^v", "")));
        all.values().removeAll(List.of(found.version(), ""));
        return all;
    }

    /** Those that the masters' files show. */
    public static List<Diagnostic> of(FoundCluster found, List<NodeFiles> masters) {
        var all = new ArrayList<Diagnostic>();
        for (var master : masters) {
            var host = master.seen().host();
            var missing = found.programs().stream()
                    .filter(program ->
                            StaticPod.of(master.seen(), program).flags().isEmpty())
                    .toList();
            if (!missing.isEmpty()) {
                all.add(Diagnostic.error(
                                host.name(),
                                "these static pods have no readable manifest",
                                "repair the master, or remove it from the cluster")
                        .withDetail(": ", String.join(", ", missing))
                        .withCode(ErrorCode.UNSUPPORTED));
                continue;
            }
            var folder = found.certificatesDir();
            if (!folder.equals(PkiFiles.USUAL)
                    && !PkiFiles.leadsTo(master.seen().get(NodeFiles.USUAL_FOLDER), folder)) {
                all.add(Diagnostic.error(
                                host.name(),
                                "the certificates are in " + folder,
                                "on every node, move away whatever is at the symlink's path, and run `ln -s " + folder
                                        + " " + PkiFiles.USUAL + "`")
                        .withDetail(", ", "and " + PkiFiles.USUAL + " is not a symlink to that directory")
                        .withCode(ErrorCode.UNSUPPORTED));
            }
            var servers = List.of(master.apiserver("etcd-servers").split(","));
            if (!found.etcdEndpoints().isEmpty() && !Set.copyOf(servers).equals(Set.copyOf(found.etcdEndpoints()))) {
                all.add(Diagnostic.error(
                                host.name(),
                                "the apiserver's etcd endpoints differ from the endpoints in " + CONFIG,
                                "make etcd.external.endpoints in the ConfigMap and --etcd-servers in the manifest the same")
                        .withCode(ErrorCode.UNSUPPORTED));
            }
            var advertised = master.apiserver("advertise-address");
            if (!Ip.canonical(advertised).equals(host.address())) {
                all.add(Diagnostic.error(
                                host.name(),
                                "the node has the address " + host.address() + ", but its apiserver has " + advertised,
                                "give its kubelet the flag node-ip=" + advertised)
                        .withCode(ErrorCode.UNSUPPORTED));
            }
            if (StaticPod.of(master.seen(), "kube-apiserver").edits(found).contains("--encryption-provider-config")
                    && masters.stream()
                            .map(it -> it.apiserver(EncryptionConfig.FLAG))
                            .anyMatch(it -> it.isEmpty() || !it.equals(master.apiserver(EncryptionConfig.FLAG)))) {
                all.add(Diagnostic.error(
                                host.name(),
                                "the apiserver's --encryption-provider-config differs from the value in " + CONFIG,
                                "give all apiservers the same flag")
                        .withDetail(", ", "so an upgrade would make Secrets unreadable")
                        .withCode(ErrorCode.UNSUPPORTED));
            }
        }
        if (masters.stream()
                        .map(NodeFiles::port)
                        .filter(port -> port > 0)
                        .distinct()
                        .count()
                > 1) {
            all.add(Diagnostic.error(
                            "masters",
                            "the apiservers have different ports",
                            "give all apiservers the same --secure-port")
                    .withCode(ErrorCode.UNSUPPORTED));
        }
        return all;
    }
}
