package io.kha.internal.adoption;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.InvalidClusterException;
import io.kha.Kubeadm.Component;
import io.kha.NodeProxy;
import io.kha.Pool;
import io.kha.Secret;
import io.kha.internal.model.IpFamily;
import io.kha.internal.model.KubeletServing;
import io.kha.internal.render.CloudFlags;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.OwnUrls;
import io.kha.internal.render.PoolKubelet;
import io.kha.internal.util.Given;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Compares a definition with the cluster that it is to adopt. Shows values only where they cannot be secret. */
public final class Disagreements {
    private Disagreements() {}

    /**
     * What speaks against noting the definition on a master.
     *
     * @param masters the files of those of the definition's masters that are nodes; the others join afterwards
     */
    public static List<String> ofCluster(FoundCluster found, Cluster defined, List<NodeFiles> masters) {
        if (defined.hardening().isPresent()) {
            return List.of("the definition has hardening, which can be added only after the adoption");
        }
        var obstacles = Obstacles.of(found);
        if (obstacles.isEmpty() && !named(found.hosts(true)).equals(named(hosts(masters)))) {
            return List.of("the cluster's masters are " + named(found.hosts(true)));
        }
        if (found.hasKubeProxy() && !defined.serviceProxy().isKubeProxy()) {
            return List.of("the cluster runs kube-proxy");
        }
        obstacles = obstacles.isEmpty() ? Obstacles.of(found, masters) : obstacles;
        try {
            if (!obstacles.isEmpty()) {
                return words(obstacles);
            }
            var has = read(found, defined, masters);
            return differences(has, asRunning(has, defined));
        } catch (InvalidClusterException e) {
            return words(e.diagnostics());
        }
    }

    /** The definition without the edits that the plan makes after the adoption: the endpoint and the SANs. */
    public static Cluster asRunning(FoundCluster found, Cluster defined, List<NodeFiles> masters) {
        return asRunning(read(found, defined, masters), defined);
    }

    private static Cluster asRunning(Cluster has, Cluster defined) {
        // kha cannot take over an address that somebody else provides.
        var same = has.endpoint().address().equals(defined.endpoint().address());
        var names = has.kubeadm().certSans().toArray(String[]::new);
        return defined.with(c -> c.endpoint((same ? defined : has).endpoint()).kubeadm(k -> k.certSans(names)));
    }

    private static Cluster read(FoundCluster found, Cluster defined, List<NodeFiles> masters) {
        var has = FoundChoices.asIn(
                defined,
                FoundDefinition.of(defined.name(), found, hosts(masters), List.of(), masters, defined.wording()));
        var flags = has.kubeadm().extraArgs(Component.APISERVER);
        // A cluster that has lost kha's state still reads kha's encryption file. Later steps compare its keys.
        if (EncryptionConfig.isUsed(defined) && EncryptionConfig.PATH.equals(flags.get(EncryptionConfig.FLAG))) {
            var keys = defined.kubeadm().encryptionKeys().toArray(Secret[]::new);
            return has.with(c -> c.kubeadm(k -> k.withoutExtraArgs(Component.APISERVER, List.of(EncryptionConfig.FLAG))
                    .encryptSecrets(true)
                    .encryptionKeys(keys)));
        }
        return has.with(c -> c.kubeadm(k -> k.encryptSecrets(false)));
    }

    private static List<Host> hosts(List<NodeFiles> nodes) {
        return nodes.stream().map(node -> node.seen().host()).toList();
    }

    /** What speaks against noting the definition on any node. */
    public static List<String> ofNode(Cluster defined, NodeFiles node, NodeFiles master) {
        var all = new ArrayList<String>();
        var seen = node.seen();
        if (!seen.get(NodeFiles.AUTHORITY).equals(master.seen().get(NodeFiles.AUTHORITY))) {
            all.add("the host has a different CA than " + master.seen().host());
        }
        var has = node.kubeletFlags();
        if (defined.cloudProvider().isPresent() && !CloudFlags.EXTERNAL.equals(has.get(CloudFlags.PROVIDER))) {
            all.add("the kubelet's flag " + CloudFlags.PROVIDER + " differs");
        }
        var settings = defined.node(seen.host());
        var fields = Given.tree("kubelet", node.kubeletFields());
        var ofPool = settings.pool().map(Pool::kubelet).orElse(Map.of());
        Documents.differences(ofPool, fields).stream()
                .filter(path -> ofPool.containsKey(path.replaceFirst("\\..*", "")))
                .forEach(path -> all.add("the kubelet's field " + path + " differs"));
        settings.kubeletArgs().forEach((flag, value) -> {
            // An adoption that was interrupted may have added the pool's taints to this flag.
            var extended = flag.equals(PoolKubelet.TAINTS) && !settings.taints().isEmpty();
            if (!extended && !value.equals(has.get(flag))) {
                all.add("the kubelet's flag " + flag + " differs");
            }
        });
        return all;
    }

    /** What speaks against taking a host for a worker. */
    public static List<String> ofWorker(Seen api, Host worker) {
        var node = Documents.object(api, new Read.Api("/api/v1/nodes/" + worker.name()));
        return !FoundCluster.isMaster(node) && FoundCluster.host(node).equals(worker.port(22))
                ? List.of()
                : List.of("the cluster has no worker " + named(List.of(worker)));
    }

    private static List<String> words(List<Diagnostic> problems) {
        return problems.stream()
                .map(problem -> problem.what() + " (" + problem.where() + ")")
                .toList();
    }

    private static String named(List<Host> hosts) {
        return hosts.stream()
                .map(host -> host + " at " + host.address())
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private static List<String> differences(Cluster has, Cluster defined) {
        var all = new ArrayList<String>();
        Documents.differences(shown(has), shown(defined))
                .forEach(name -> all.add(name + " is " + shown(has).get(name) + " in the cluster, not "
                        + shown(defined).get(name)));
        Documents.differences(unshown(has), unshown(defined)).forEach(path -> all.add(path + " differs"));
        return all;
    }

    private static Map<String, Object> shown(Cluster cluster) {
        var network = cluster.network();
        return Map.of(
                "kubernetes",
                cluster.kubernetes(),
                "endpoint",
                cluster.endpoint().hostPort()
                        + (cluster.endpoint().vip().isPresent() ? " as kha's VIP" : "")
                        + (cluster.endpoint() instanceof NodeProxy ? " as kha's proxy" : ""),
                "network",
                network.kind().name().toLowerCase(Locale.ROOT) + " " + IpFamily.podSubnets(cluster) + " /"
                        + IpFamily.joined(cluster, IpFamily::nodePrefix),
                "serviceSubnet",
                IpFamily.serviceSubnets(cluster),
                "dnsDomain",
                cluster.dnsDomain(),
                "runtime",
                cluster.runtime(),
                "images.repository",
                cluster.images().repository().orElse("kubeadm's default"),
                "etcd",
                cluster.etcd()
                        .existing()
                        .map(etcd -> etcd + " with " + List.of(etcd.caFile(), etcd.certFile(), etcd.keyFile()))
                        .orElse("stacked with the dataDir " + cluster.etcd().dataDir()),
                "kubeadm.bindPort",
                cluster.kubeadm().bindPort());
    }

    private static Map<String, Object> unshown(Cluster cluster) {
        var kubeadm = cluster.kubeadm();
        var all = new TreeMap<String, Object>(Map.of(
                "etcd.extraArgs",
                OwnUrls.common(cluster),
                "kubeadm.certificatesDir",
                kubeadm.certificatesDir(),
                "kubeadm.kubelet",
                kubeadm.kubelet(),
                KubeletServing.SETTING,
                KubeletServing.isOn(cluster),
                "kubeadm.kubeProxy",
                kubeadm.kubeProxy(),
                "kubeadm.auditPolicy",
                kubeadm.auditPolicy(),
                "kubeadm.encryptSecrets",
                EncryptionConfig.isUsed(cluster)));
        all.putAll(Map.of(
                "kubeadm.oidc", kubeadm.oidc(),
                "kubeadm.authenticationConfig", kubeadm.authenticationConfig(),
                "kubeadm.admissionConfig", kubeadm.admissionConfig(),
                "kubeadm.schedulerConfig", kubeadm.schedulerConfig(),
                "kubeadm.patches", kubeadm.patches().keySet()));
        for (var component : List.of(Component.APISERVER, Component.CONTROLLER_MANAGER, Component.SCHEDULER)) {
            var name = component.name().toLowerCase(Locale.ROOT);
            all.put("kubeadm.extraArgs." + name, OwnUrls.common(kubeadm.extraArgs(component)));
            all.put("kubeadm.files." + name, kubeadm.files(component).keySet());
            all.put("kubeadm.extraVolumes." + name, kubeadm.extraVolumes(component));
        }
        return all;
    }
}
