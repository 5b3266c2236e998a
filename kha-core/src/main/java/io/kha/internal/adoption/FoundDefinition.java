package io.kha.internal.adoption;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.ContainerRuntime;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.Kubeadm.Component;
import io.kha.Pki;
import io.kha.Programs;
import io.kha.Version;
import io.kha.Wording;
import io.kha.internal.checks.Judgement;
import io.kha.internal.releases.Release;
import io.kha.internal.render.ApiNames;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.KubeadmSettings;
import io.kha.internal.render.KubeadmValidity;
import io.kha.internal.render.OwnUrls;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Makes the definition of a cluster that has no {@link Obstacles}. */
public final class FoundDefinition {
    private static final Pattern ENDPOINT = Pattern.compile("(?:\\[(.+)]|([^:]+)):(\\d{1,5})");

    private FoundDefinition() {}

    /** kubeadm's name of the cluster, as a label. */
    public static String name(FoundCluster found) {
        return found.name().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    }

    /**
     * The definition.
     *
     * @param nodes the nodes that have answered, a master first
     * @throws InvalidClusterException if kha does not allow such a definition
     */
    public static Cluster of(
            String name,
            FoundCluster found,
            List<Host> masters,
            List<Host> workers,
            List<NodeFiles> nodes,
            Wording wording) {
        int port = nodes.getFirst().port();
        var manager = flags(found, "kube-controller-manager");
        var families = FoundFamilies.of(found);
        var second = families.second(manager);
        var builder = Cluster.builder(name)
                .kubernetes(found.version())
                .masters(masters)
                .workers(workers)
                .programs(Programs.present())
                .etcd(etcd(found))
                .network(network(families.pods().getFirst(), manager))
                .serviceSubnet(families.services().getFirst())
                .dnsDomain(found.network("dnsDomain"))
                .kubeadm(k -> k.bindPort(port)
                        .certificatesDir(found.certificatesDir())
                        .extraArgs(Component.APISERVER, flags(found, "kube-apiserver"))
                        .extraArgs(Component.CONTROLLER_MANAGER, manager)
                        .extraArgs(Component.SCHEDULER, flags(found, "kube-scheduler"))
                        .extraArgs(Component.KUBELET, commonFlags(nodes)));
        Map.of(
                        Component.APISERVER,
                        "kube-apiserver",
                        Component.CONTROLLER_MANAGER,
                        "kube-controller-manager",
                        Component.SCHEDULER,
                        "kube-scheduler")
                .forEach((component, program) ->
                        builder.kubeadm(k -> k.extraVolumes(component, volumes(found, program))));
        found.runtimes()
                .forEach(runtime -> builder.runtime(
                        runtime.equals("docker") ? ContainerRuntime.docker() : ContainerRuntime.containerd()));
        localProxy(found, nodes.getFirst(), port)
                .or(() -> endpoint(asText(found.settings().path("controlPlaneEndpoint")), port))
                .map(endpoint -> nodes.getFirst()
                        .proxy()
                        .filter(proxy -> proxy.hostPort().equals(endpoint.hostPort()))
                        .orElse(endpoint))
                .ifPresent(builder::endpoint);
        if (!List.of("registry.k8s.io", "k8s.gcr.io").contains(found.repository())) {
            builder.images(i -> i.repository(found.repository()));
        }
        second.ifPresent(builder::dualStack);
        KubeadmValidity.chosen(found.settings()).ifPresent(time -> builder.pki(pki -> withValidity(pki, time)));
        return FoundChoices.withServingCertificates(withFields(builder.build(wording), found));
    }

    /** The other times give way, because a definition refuses certificates that outlast their CA or are due at once. */
    private static Pki withValidity(Pki pki, Duration time) {
        return time.equals(pki.leafValidity())
                ? pki
                : pki.leafValidity(time)
                        .caValidity(Collections.max(List.of(pki.caValidity(), time)))
                        .renewBefore(Collections.min(List.of(pki.renewBefore(), time.dividedBy(3))));
    }

    private static Etcd etcd(FoundCluster found) {
        var external = found.externalEtcd();
        return external.isObject()
                ? Etcd.existing(e -> e.endpoints(found.etcdEndpoints().toArray(String[]::new))
                        .caFile(asText(external.path("caFile")))
                        .certFile(asText(external.path("certFile")))
                        .keyFile(asText(external.path("keyFile"))))
                : Etcd.stacked()
                        .dataDir(asText(found.section("etcd").path("dataDir"), "/var/lib/etcd"))
                        .extraArgs(flags(found, "etcd"));
    }

    /** The ConfigMap may say where to listen with the address of the master that wrote it. */
    private static Map<String, String> flags(FoundCluster found, String program) {
        var given = found.section(program).path("extraArgs");
        var flags = program.equals("etcd") ? KubeadmSettings.lastArguments(given) : KubeadmSettings.arguments(given);
        if (new Release(Version.parse(found.version())).takesPatches()) {
            found.hosts(true).forEach(host -> flags.replaceAll((flag, value) -> OwnUrls.portable(flag, value, host)));
        }
        return flags;
    }

    private static List<Kubeadm.Volume> volumes(FoundCluster found, String program) {
        return Lists.stream(found.section(program).path("extraVolumes"))
                .map(volume -> new Kubeadm.Volume(
                        asText(volume.path("hostPath")),
                        asText(volume.path("mountPath")),
                        volume.path("readOnly").asBoolean(false)))
                .filter(volume -> !volume.mountPath().equals(EncryptionConfig.PATH)) // kha adds this one itself
                .toList();
    }

    /** Takes the size of a node's subnet out of the controller-manager's flags. */
    private static Cni network(String pods, Map<String, String> manager) {
        if (pods.isEmpty()) {
            return Cni.existing();
        }
        var network = Cni.none(pods);
        for (var flag : List.copyOf(manager.keySet())) {
            var size = manager.getOrDefault(flag, "");
            if (flag.matches("node-cidr-mask-size(-ipv[46])?") && size.matches("\\d{1,3}")) {
                manager.remove(flag);
                network = size.equals(String.valueOf(network.nodePrefix()))
                        ? network
                        : network.nodePrefix(Integer.parseInt(size));
            }
        }
        return network;
    }

    private static Optional<Endpoint> endpoint(String text, int bindPort) {
        var parts = ENDPOINT.matcher(text);
        if (parts.matches()) {
            return Optional.of(
                    Endpoint.existing(parts.group(parts.group(1) == null ? 2 : 1), Integer.parseInt(parts.group(3))));
        }
        return text.isEmpty() ? Optional.empty() : Optional.of(Endpoint.existing(text, bindPort));
    }

    /** kubespray tells kubeadm of the first master, and afterwards points kube-proxy and the kubeconfigs at a proxy on each node. */
    private static Optional<Endpoint> localProxy(FoundCluster found, NodeFiles master, int bindPort) {
        var kubeconfig = found.kubeProxyLogin().isEmpty() ? master.adminKubeconfig() : found.kubeProxyLogin();
        var server = asText(Documents.first(kubeconfig).at("/clusters/0/cluster/server"));
        return endpoint(server.replaceFirst("^https://", ""), bindPort).filter(Endpoint::isLocal);
    }

    private static Map<String, String> commonFlags(List<NodeFiles> nodes) {
        var common = nodes.getFirst().kubeletFlags();
        common.entrySet().removeIf(flag -> Judgement.isOfOneKubelet(flag.getKey(), flag.getValue()));
        nodes.forEach(node -> common.entrySet().retainAll(node.kubeletFlags().entrySet()));
        return common;
    }

    /** Adds the names and fields that do not follow from the rest. */
    private static Cluster withFields(Cluster cluster, FoundCluster found) {
        var names = Lists.stream(found.settings().at("/apiServer/certSANs"))
                .map(JsonTrees::asText)
                .filter(name -> !ApiNames.of(cluster).contains(name))
                .toArray(String[]::new);
        var kubelet = KubeadmsOwn.chosen("KubeletConfiguration", found.kubelet());
        kubelet.remove("clusterDNS", List.of(cluster.clusterDns()));
        kubelet.remove("clusterDomain", cluster.dnsDomain());
        var kubeProxy = FoundCluster.chosenOfKubeProxy(found.kubeProxy());
        kubeProxy.remove("clusterCIDR", found.network("podSubnet"));
        return cluster.with(
                c -> c.kubeadm(k -> k.certSans(names).kubelet(kubelet).kubeProxy(kubeProxy)));
    }
}
