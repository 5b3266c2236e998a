package io.kha.internal.render;

import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Host;
import io.kha.Version;
import io.kha.internal.model.IpFamily;
import io.kha.internal.model.ProtectiveValues;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.releases.KubeProxyFlags;
import io.kha.internal.releases.Release;
import io.kha.internal.util.Given;
import io.kha.transport.Engine;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The flags and configuration files of the kubelet and kube-proxy in a cluster from binaries. */
public final class NodeFlags {
    private static final String KUBELET = "/var/lib/kubelet/config.yaml";
    private static final String PROXY = "/etc/kubernetes/proxy.yaml";

    /** Defaults of the kubelet that the benchmark wants to see in its file. kubeadm writes them by itself. */
    private static final Map<String, Object> SPELLED_OUT = Given.tree(
            "kubelet",
            Map.of(
                    "authentication", Map.of("anonymous", Map.of("enabled", false)),
                    "authorization", Map.of("mode", "Webhook")));

    private NodeFlags() {}

    /**
     * What a kubelet takes from its host.
     *
     * @param resolved whether systemd-resolved runs, whose address in /etc/resolv.conf pods cannot reach
     * @param held the version that the program keeps, if that is not the cluster's
     */
    public record Found(String cgroupDriver, boolean resolved, Optional<String> held) {
        /** For other programs, and for a host whose runtime does not run yet. */
        public static final Found NOTHING = new Found("driver-of-the-runtime", false, Optional.empty());

        public Found heldAt(Optional<String> version) {
            return new Found(cgroupDriver, resolved, version);
        }

        String resolver() {
            return resolved ? "/run/systemd/resolve/resolv.conf" : "/etc/resolv.conf";
        }
    }

    static Map<String, String> kubelet(Cluster cluster, Host host, Found found) {
        var flags = new FlagSet(cluster)
                .set("kubeconfig", UnitProgram.KUBELET.kubeconfig())
                .set("hostname-override", host.name())
                .set("node-ip", IpFamily.nodeIp(cluster, host))
                .set(CloudFlags.of(cluster, host))
                .before(8, "require-kubeconfig", true)
                .before(12, "cadvisor-port", 0)
                .before(15, "allow-privileged", true);
        if (cluster.masters().contains(host) && !cluster.mastersRunPods()) {
            flags.set(PoolKubelet.TAINTS, NodeRoles.masterTaint(cluster.kubernetes()) + "=:NoSchedule");
        }
        if (cluster.runtime().engine() == Engine.DOCKER) {
            flags.set(Flanneld.isUsed(cluster) ? Map.of() : Map.of("network-plugin", "cni"));
            cluster.images()
                    .repository()
                    .ifPresent(r -> flags.set(
                            "pod-infra-container-image", r + "/" + ContainerdConfig.pause(Release.of(cluster))));
        } else { // from 1.27 on this socket is the default
            flags.before(24, "container-runtime", "remote");
            if (!found.held().map(Version::parse).orElse(cluster.kubernetes()).atLeast(1, 27)) {
                flags.set("container-runtime-endpoint", "unix:///run/containerd/containerd.sock");
            }
        }
        if (Release.of(cluster).hasKubeletFile()) {
            flags.set("config", KUBELET);
        } else { // the defaults of flags let everybody in
            flags.serving(UnitProgram.KUBELET)
                    .set("anonymous-auth", false)
                    .set("authorization-mode", "Webhook")
                    .set("authentication-token-webhook", true)
                    .set("read-only-port", 0)
                    .set("cgroup-driver", found.cgroupDriver())
                    .set("resolv-conf", found.resolver())
                    .set("cluster-domain", cluster.dnsDomain());
            dns(cluster).ifPresent(address -> flags.set("cluster-dns", address));
        }
        flags.set(ProtectiveValues.kubeletArgs(cluster, cluster.node(host).kubeletArgs()));
        return flags.set(PoolKubelet.flags(cluster, host, flags.all())).all();
    }

    /** Without a DNS in the cluster, pods use the host's. */
    private static Optional<String> dns(Cluster cluster) {
        return cluster.binaries().filter(Binaries::hasDns).map(_ -> cluster.clusterDns());
    }

    static Map<String, String> proxy(Cluster cluster, Host host) {
        return Release.of(cluster).hasProxyFile()
                ? Map.of("config", PROXY)
                : new FlagSet(cluster)
                        .set("kubeconfig", UnitProgram.PROXY.kubeconfig())
                        .set("hostname-override", host.name())
                        .set(KubeProxyFlags.of(cluster))
                        .all();
    }

    /** A program's configuration file by its path; none if the program has only flags. */
    static Map<String, String> files(UnitProgram program, Cluster cluster, Host host, Found found) {
        if (program == UnitProgram.KUBELET && Release.of(cluster).hasKubeletFile()) {
            var fields = Tree.of("kubelet.config.k8s.io/v1beta1", "KubeletConfiguration")
                    .set(
                            "authentication",
                            Map.of("x509", Map.of("clientCAFile", PkiFiles.CLUSTER_CA + PkiFiles.CERTIFICATE)))
                    .set("tlsCertFile", program.pair() + PkiFiles.CERTIFICATE)
                    .set("tlsPrivateKeyFile", program.pair() + PkiFiles.KEY)
                    .set("clusterDNS", dns(cluster).map(List::of))
                    .set("clusterDomain", cluster.dnsDomain())
                    .set("resolvConf", found.resolver())
                    .over(KubeadmDefaults.kubelet(found.cgroupDriver()))
                    .over(cluster.hardening().isPresent() ? SPELLED_OUT : Map.of());
            return Map.of(KUBELET, Yaml.write(fields.over(PoolKubelet.fields(cluster, host))));
        }
        if (program == UnitProgram.PROXY && Release.of(cluster).hasProxyFile()) {
            var fields = Tree.of("kubeproxy.config.k8s.io/v1alpha1", "KubeProxyConfiguration")
                    .set("clientConnection", Map.of("kubeconfig", program.kubeconfig()))
                    .set("hostnameOverride", host.name())
                    .set("mode", "iptables")
                    .over(KubeadmDefaults.kubeProxy(cluster));
            return Map.of(PROXY, Yaml.write(fields.over(cluster.kubeadm().kubeProxy())));
        }
        return Map.of();
    }
}
