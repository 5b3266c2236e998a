package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.ExistingEtcd;
import io.kha.Host;
import io.kha.Kubeadm.Component;
import io.kha.internal.model.IpFamily;
import io.kha.internal.model.KubeletServing;
import io.kha.internal.model.ProtectiveValues;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.releases.Release;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The documents for kubeadm's {@code --config}. They contain no secrets. */
public final class KubeadmDocuments {
    private KubeadmDocuments() {}

    /**
     * The documents for {@code kubeadm init} on a master.
     *
     * @param cgroupDriver the container runtime's driver, {@code systemd} or {@code cgroupfs}
     */
    public static String init(Cluster cluster, Host master, String cgroupDriver) {
        return init(cluster, master, cgroupDriver, _ -> true);
    }

    /**
     * The documents for a master whose apiserver runs on as it is. That may lack flags which became kha's defaults later.
     *
     * @param running whether the apiserver has a flag
     */
    public static String init(Cluster cluster, Host master, String cgroupDriver, Predicate<String> running) {
        var api = KubeadmApi.of(cluster);
        var init = api.document("InitConfiguration")
                .set("bootstrapTokens", List.of(spentToken().fields()))
                .set("localAPIEndpoint", localEndpoint(cluster, master))
                .set("nodeRegistration", node(cluster, master, api))
                .set("patches", patches(cluster))
                .set("timeouts", KubeadmTimeouts.all(cluster));
        var settings = clusterConfiguration(cluster, master, api, running);
        var kubelet = kubelet(cluster, cgroupDriver);
        return KubeadmDefaults.note(cluster, master)
                + RepeatedFlags.note(cluster)
                + (cluster.serviceProxy().isKubeProxy()
                        ? Yaml.write(init, settings, kubelet, kubeProxy(cluster))
                        : Yaml.write(init, settings, kubelet));
    }

    /** A document of another program, with the least that kubeadm needs to read it. */
    public static String beside(Cluster cluster, Host host, String document) {
        var api = KubeadmApi.of(cluster);
        var init = api.document("InitConfiguration")
                .set("localAPIEndpoint", localEndpoint(cluster, host))
                .set("nodeRegistration", node(cluster, host, api));
        return Yaml.write(
                        init, api.document("ClusterConfiguration").set("kubernetesVersion", "v" + cluster.kubernetes()))
                + "---\n" + document;
    }

    /** The least that {@code kubeadm certs renew} needs on a master. A script appends fields to the last document. */
    public static String renewal(Cluster cluster, Host master, Release running) {
        var api = new KubeadmApi(running);
        return Yaml.write(
                api.document("InitConfiguration")
                        .set("localAPIEndpoint", localEndpoint(cluster, master))
                        .set("nodeRegistration", new Tree().set("name", master.name())),
                api.document("ClusterConfiguration")
                        .set("kubernetesVersion", "v" + running.version())
                        .set("certificatesDir", cluster.kubeadm().certificatesDir()));
    }

    /**
     * The documents for {@code kubeadm join} on a master or worker.
     *
     * @param discovery the path of the kubeconfig on the host with the API's address and the credentials for joining, see {@link
     *     Kubeconfig}
     */
    public static String join(Cluster cluster, Host host, String discovery) {
        var api = KubeadmApi.of(cluster);
        var join = api.document("JoinConfiguration")
                .set("caCertPath", PkiFiles.CLUSTER_CA + PkiFiles.CERTIFICATE)
                .set(
                        "discovery",
                        new Tree()
                                .set("file", new Tree().set("kubeConfigPath", discovery))
                                .set("timeout", KubeadmTimeouts.single(cluster)))
                .set("nodeRegistration", node(cluster, host, api))
                .set("timeouts", KubeadmTimeouts.all(cluster));
        if (cluster.masters().contains(host)) {
            join.set("controlPlane", new Tree().set("localAPIEndpoint", localEndpoint(cluster, host)))
                    .set("patches", patches(cluster));
        }
        return KubeadmDefaults.note(cluster, host) + Yaml.write(join);
    }

    private static Optional<Tree> patches(Cluster cluster) {
        return Patches.folder(cluster).map(folder -> new Tree().set("directory", folder));
    }

    /**
     * A bootstrap token that is useless: valid for a second, and for a group without rights. Without this setting kubeadm would make
     * and print a token that lets hosts join for a day.
     */
    private static Tree spentToken() {
        return new Tree().set("ttl", "1s").set("groups", List.of("system:bootstrappers:kha:nobody"));
    }

    private static Tree localEndpoint(Cluster cluster, Host host) {
        return new Tree()
                .set("advertiseAddress", host.address())
                .set("bindPort", cluster.kubeadm().bindPort());
    }

    private static Tree node(Cluster cluster, Host host, KubeadmApi api) {
        return new Tree()
                .set("name", host.name())
                .set("criSocket", Runtimes.criSocket(cluster.runtime(), cluster.kubernetes()))
                .set("kubeletExtraArgs", api.extraArgs(flags(cluster, host, Component.KUBELET)))
                .set(
                        "taints",
                        Optional.of(List.of())
                                .filter(_ -> cluster.mastersRunPods()
                                        && cluster.masters().contains(host)))
                .setFilled(
                        "ignorePreflightErrors",
                        api.release().documentsNamePreflight()
                                ? cluster.kubeadm().ignorePreflight()
                                : List.of());
    }

    private static Tree clusterConfiguration(Cluster cluster, Host master, KubeadmApi api, Predicate<String> running) {
        var apiserver = flags(cluster, master, Component.APISERVER);
        KubeadmDefaults.flags(cluster, master, Component.APISERVER).keySet().stream()
                .filter(running.negate())
                .forEach(apiserver::remove);
        return api.document("ClusterConfiguration")
                .set("clusterName", cluster.name())
                .set("kubernetesVersion", "v" + cluster.kubernetes())
                .set("controlPlaneEndpoint", cluster.endpoint().hostPort())
                .set("imageRepository", cluster.images().repository())
                .set("certificatesDir", cluster.kubeadm().certificatesDir())
                .set(
                        KubeadmValidity.FIELD,
                        Optional.of(KubeadmValidity.of(cluster))
                                .filter(_ -> api.release().setsValidity()))
                .set(
                        "networking",
                        new Tree()
                                .set("podSubnet", IpFamily.podSubnets(cluster))
                                .set("serviceSubnet", IpFamily.serviceSubnets(cluster))
                                .set("dnsDomain", cluster.dnsDomain()))
                .set(
                        "etcd",
                        cluster.etcd().isStacked() ? stacked(cluster, api) : new Tree().set("external", etcd(cluster)))
                .set(
                        "apiServer",
                        component(cluster, api, Component.APISERVER, apiserver)
                                .set("certSANs", ApiNames.of(cluster))
                                .set("timeoutForControlPlane", KubeadmTimeouts.single(cluster)))
                .set(
                        "controllerManager",
                        component(
                                cluster,
                                api,
                                Component.CONTROLLER_MANAGER,
                                flags(cluster, master, Component.CONTROLLER_MANAGER)))
                .set(
                        "scheduler",
                        component(cluster, api, Component.SCHEDULER, flags(cluster, master, Component.SCHEDULER)));
    }

    /** The client URLs of etcd's members, for the apiservers. */
    public static List<String> etcdEndpoints(Cluster cluster) {
        if (cluster.etcd().existing().isPresent()) {
            return cluster.etcd().existing().get().endpoints();
        }

        return cluster.etcdMembers().stream()
                .map(m -> EtcdArguments.url(cluster, m.address(), cluster.etcd().clientPort()))
                .toList();
    }

    private static Tree stacked(Cluster cluster, KubeadmApi api) {
        var etcd = cluster.etcd();
        return new Tree()
                .set(
                        "local",
                        new Tree()
                                .set("dataDir", etcd.dataDir())
                                .setFilled("extraArgs", api.extraArgs(OwnUrls.common(ProtectiveValues.etcd(cluster)))));
    }

    private static Tree etcd(Cluster cluster) {
        var existing = cluster.etcd().existing();

        return new Tree()
                .set("endpoints", etcdEndpoints(cluster))
                .set("caFile", existing.map(ExistingEtcd::caFile).orElse(PkiFiles.ETCD_CA + PkiFiles.CERTIFICATE))
                .set(
                        "certFile",
                        existing.map(ExistingEtcd::certFile).orElse(PkiFiles.ETCD_CLIENT + PkiFiles.CERTIFICATE))
                .set("keyFile", existing.map(ExistingEtcd::keyFile).orElse(PkiFiles.ETCD_CLIENT + PkiFiles.KEY));
    }

    private static Tree component(Cluster cluster, KubeadmApi api, Component which, Map<String, String> flags) {
        return new Tree()
                .setFilled("extraArgs", api.extraArgs(flags))
                .setFilled("extraVolumes", Extras.volumes(cluster, which));
    }

    /** The flags that a program gets beyond kubeadm's own. */
    public static Map<String, String> flags(Cluster cluster, Host host, Component which) {
        var flags = new LinkedHashMap<>(KubeadmDefaults.flags(cluster, host, which));
        if (which == Component.KUBELET) {
            flags.putAll(
                    ProtectiveValues.kubeletArgs(cluster, cluster.node(host).kubeletArgs()));
            flags.putAll(PoolKubelet.flags(cluster, host, flags));
        } else {
            flags.putAll(Extras.flags(cluster, which));
        }
        if (which == Component.CONTROLLER_MANAGER) {
            NodeShares.name(flags, cluster);
        }
        return flags;
    }

    private static Tree kubelet(Cluster cluster, String cgroupDriver) {
        return Tree.of("kubelet.config.k8s.io/v1beta1", "KubeletConfiguration")
                .over(KubeadmDefaults.kubelet(cgroupDriver))
                .over(KubeletServing.isAdded(cluster) ? KubeletServing.fields() : Map.of())
                .over(ProtectiveValues.kubelet(cluster));
    }

    private static Tree kubeProxy(Cluster cluster) {
        return Tree.of("kubeproxy.config.k8s.io/v1alpha1", "KubeProxyConfiguration")
                .over(KubeadmDefaults.kubeProxy(cluster))
                .over(cluster.kubeadm().kubeProxy());
    }
}
