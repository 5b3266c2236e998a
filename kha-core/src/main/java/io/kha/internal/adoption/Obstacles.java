package io.kha.internal.adoption;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.remedy.Statement;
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
            return List.of(
                    Statement.of("the ConfigMap is missing or has no ClusterConfiguration")
                            .error(
                                    ErrorCode.UNSUPPORTED,
                                    CONFIG,
                                    "run `kubeadm init phase upload-config all --config FILE` (kha adopts only kubeadm clusters)"));
        }
        var all = new ArrayList<Diagnostic>();
        KubeletSkew.version(found.version())
                .ifPresent(version -> otherKubelets(found).forEach((node, has) -> {
                    if (KubeletSkew.version(has).isPresent() && !KubeletSkew.isAllowed(has, version)) {
                        all.add(Statement.of("the kubelet " + has + " is outside the version skew policy of " + version)
                                .error(
                                        ErrorCode.VERSION_SKEW,
                                        node,
                                        "install the kubelet " + version + " on the node"));
                    }
                }));
        all.addAll(FoundFamilies.of(found).obstacles());
        if (found.runtimes().size() > 1 || !List.of("containerd", "docker").containsAll(found.runtimes())) {
            all.add(Statement.of("the container runtimes are " + String.join(", ", found.runtimes()))
                    .error(ErrorCode.UNSUPPORTED, "nodes", "move all nodes to containerd"));
        }
        if (found.hosts(true).isEmpty()) {
            all.add(Statement.of("no node has the label node-role.kubernetes.io/control-plane")
                    .error(ErrorCode.UNSUPPORTED, "nodes", "label the masters (kha adopts Kubernetes 1.22 or later)"));
        }
        Stream.concat(found.hosts(true).stream(), found.hosts(false).stream())
                .filter(host -> Ip.trouble(host.address()).isPresent())
                .forEach(host -> all.add(Statement.of("the node has no usable InternalIP")
                        .error(ErrorCode.UNSUPPORTED, host.name(), "give its kubelet the flag node-ip")));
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
                all.add(Statement.of("these static pods have no readable manifest")
                        .detail(": ", String.join(", ", missing))
                        .error(ErrorCode.UNSUPPORTED, host.name(), "repair the master, or remove it from the cluster"));
                continue;
            }
            var folder = found.certificatesDir();
            if (!folder.equals(PkiFiles.USUAL)
                    && !PkiFiles.leadsTo(master.seen().get(NodeFiles.USUAL_FOLDER), folder)) {
                all.add(Statement.of("the certificates are in " + folder)
                        .detail(", ", "and " + PkiFiles.USUAL + " is not a symlink to that directory")
                        .error(
                                ErrorCode.UNSUPPORTED,
                                host.name(),
                                "on every node, move away whatever is at the symlink's path, and run `ln -s " + folder
                                        + " " + PkiFiles.USUAL + "`"));
            }
            var servers = List.of(master.apiserver("etcd-servers").split(","));
            if (!found.etcdEndpoints().isEmpty() && !Set.copyOf(servers).equals(Set.copyOf(found.etcdEndpoints()))) {
                all.add(
                        Statement.of("the apiserver's etcd endpoints differ from the endpoints in " + CONFIG)
                                .error(
                                        ErrorCode.UNSUPPORTED,
                                        host.name(),
                                        "make etcd.external.endpoints in the ConfigMap and --etcd-servers in the manifest the same"));
            }
            var advertised = master.apiserver("advertise-address");
            if (!Ip.canonical(advertised).equals(host.address())) {
                all.add(Statement.of(
                                "the node has the address " + host.address() + ", but its apiserver has " + advertised)
                        .error(ErrorCode.UNSUPPORTED, host.name(), "give its kubelet the flag node-ip=" + advertised));
            }
            if (StaticPod.of(master.seen(), "kube-apiserver").edits(found).contains("--encryption-provider-config")
                    && masters.stream()
                            .map(it -> it.apiserver(EncryptionConfig.FLAG))
                            .anyMatch(it -> it.isEmpty() || !it.equals(master.apiserver(EncryptionConfig.FLAG)))) {
                all.add(Statement.of("the apiserver's --encryption-provider-config differs from the value in " + CONFIG)
                        .detail(", ", "so an upgrade would make Secrets unreadable")
                        .error(ErrorCode.UNSUPPORTED, host.name(), "give all apiservers the same flag"));
            }
        }
        if (masters.stream()
                        .map(NodeFiles::port)
                        .filter(port -> port > 0)
                        .distinct()
                        .count()
                > 1) {
            all.add(Statement.of("the apiservers have different ports")
                    .error(ErrorCode.UNSUPPORTED, "masters", "give all apiservers the same --secure-port"));
        }
        return all;
    }
}
