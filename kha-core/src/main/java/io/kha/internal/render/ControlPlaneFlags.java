package io.kha.internal.render;

import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm.Component;
import io.kha.internal.model.IpFamily;
import io.kha.internal.releases.Release;
import java.util.Map;

/** The flags of apiserver, controller-manager and scheduler as units. */
final class ControlPlaneFlags {
    private static final String CA = PkiFiles.CLUSTER_CA + PkiFiles.CERTIFICATE;

    private static final String ADMISSION =
            "NamespaceLifecycle,LimitRanger,ServiceAccount,DefaultStorageClass,DefaultTolerationSeconds,NodeRestriction,";

    private ControlPlaneFlags() {}

    static Map<String, String> apiserver(Cluster cluster, Host master) {
        var flags = new FlagSet(cluster)
                .set("advertise-address", master.address())
                .set("secure-port", cluster.kubeadm().bindPort())
                .serving(UnitProgram.APISERVER)
                .etcd("etcd-servers", PkiFiles.ETCD_CLIENT)
                .set("allow-privileged", true)
                .set("authorization-mode", "Node,RBAC")
                .set("service-cluster-ip-range", IpFamily.serviceSubnets(cluster))
                .set("service-account-key-file", PkiFiles.TOKEN_PUBLIC_KEY)
                .pair("kubelet-client-certificate", "kubelet-client-key", PkiFiles.KUBELET_CLIENT)
                .set("kubelet-certificate-authority", CA)
                .set("kubelet-preferred-address-types", "InternalIP,Hostname")
                .pair("proxy-client-cert-file", "proxy-client-key-file", PkiFiles.FRONT_PROXY_CLIENT)
                .set("requestheader-client-ca-file", PkiFiles.FRONT_PROXY_CA + PkiFiles.CERTIFICATE)
                .set("requestheader-allowed-names", "front-proxy-client")
                .set("requestheader-username-headers", "X-Remote-User")
                .set("requestheader-group-headers", "X-Remote-Group")
                .set("requestheader-extra-headers-prefix", "X-Remote-Extra-")
                .set(Release.of(cluster).apiserver())
                .before(
                        10,
                        "admission-control",
                        ADMISSION + "MutatingAdmissionWebhook,ValidatingAdmissionWebhook,ResourceQuota")
                .before(9, "admission-control", ADMISSION + "ResourceQuota")
                .before(20, "insecure-port", 0)
                .since(20, "service-account-issuer", "https://kubernetes.default.svc." + cluster.dnsDomain())
                .since(20, "service-account-signing-key-file", PkiFiles.TOKEN_KEY);
        if (!cluster.kubeadm()
                .extraArgs(Component.APISERVER)
                .containsKey("admission-control")) { // the apiserver refuses both
            flags.since(10, "enable-admission-plugins", "NodeRestriction");
        }
        if (EtcdArguments.isPlain(cluster)) {
            flags.before(20, "insecure-port", 8080).before(20, "insecure-bind-address", "0.0.0.0");
        }
        return flags.of(Component.APISERVER);
    }

    static Map<String, String> controllerManager(Cluster cluster, Host master) {
        var flags = elected(UnitProgram.CONTROLLER_MANAGER, cluster, master)
                .set("cluster-name", cluster.name())
                .set("root-ca-file", CA)
                .set("service-account-private-key-file", PkiFiles.TOKEN_KEY)
                .set("use-service-account-credentials", true)
                .set("service-cluster-ip-range", IpFamily.serviceSubnets(cluster));
        if (cluster.binaries().flatMap(Binaries::signedIn).isEmpty()) {
            flags.pair("cluster-signing-cert-file", "cluster-signing-key-file", PkiFiles.CLUSTER_CA);
        }
        if (!Flanneld.isUsed(cluster)) {
            flags.set("allocate-node-cidrs", true)
                    .set("cluster-cidr", IpFamily.podSubnets(cluster))
                    .set(NodeShares.flags(cluster));
        }
        return flags.of(Component.CONTROLLER_MANAGER);
    }

    static Map<String, String> scheduler(Cluster cluster, Host master) {
        return elected(UnitProgram.SCHEDULER, cluster, master).of(Component.SCHEDULER);
    }

    private static FlagSet elected(UnitProgram program, Cluster cluster, Host master) {
        var flags = new FlagSet(cluster).set("kubeconfig", program.kubeconfig()).set("leader-elect", true);
        return Release.of(cluster).hasSecurePorts()
                ? flags.serving(program)
                        .set("bind-address", master.address())
                        .set("authentication-kubeconfig", program.kubeconfig())
                        .set("authorization-kubeconfig", program.kubeconfig())
                        .before(23, "port", 0)
                : flags.set("address", "127.0.0.1")
                        .since(program == UnitProgram.SCHEDULER ? 13 : 12, "bind-address", "127.0.0.1");
    }
}
