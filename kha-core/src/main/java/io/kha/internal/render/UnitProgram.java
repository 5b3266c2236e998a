package io.kha.internal.render;

import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.util.Lists;
import java.util.List;
import java.util.Map;

/** The programs that a cluster from binaries runs as units, etcd aside. */
public enum UnitProgram {
    APISERVER("kube-apiserver"),
    CONTROLLER_MANAGER("kube-controller-manager"),
    SCHEDULER("kube-scheduler"),
    KUBELET("kubelet"),
    PROXY("kube-proxy"),
    FLANNELD("flanneld");

    /** The programs of masters, in the order of their start. */
    public static final List<UnitProgram> CONTROL_PLANE = List.of(APISERVER, CONTROLLER_MANAGER, SCHEDULER);

    /** Kubernetes' programs on every node. */
    public static final List<UnitProgram> NODE = List.of(KUBELET, PROXY);

    private final String program;

    UnitProgram(String program) {
        this.program = program;
    }

    /** The name in the program's files, as kubeadm and the packages of 2015 have it. */
    public String stem() {
        return program.replace("kube-", "");
    }

    public String unit() {
        return program + ".service";
    }

    public String unitPath() {
        return "/etc/systemd/system/" + unit();
    }

    /** The path of the program's own certificate and key, without the suffix. */
    public String pair() {
        return PkiFiles.FOLDER + stem();
    }

    public String kubeconfig() {
        return "/etc/kubernetes/" + stem() + ".conf";
    }

    /** The hosts that run the program as a unit; none in a cluster of kubeadm. */
    public List<Host> hosts(Cluster cluster) {
        if (cluster.binaries().isEmpty()
                || (this == FLANNELD && !Flanneld.isUsed(cluster))
                || (this == PROXY && !cluster.serviceProxy().isKubeProxy())) {
            return List.of();
        }
        return CONTROL_PLANE.contains(this) ? cluster.masters() : Lists.concat(cluster.masters(), cluster.workers());
    }

    /** The program's version according to the definition. */
    public String version(Cluster cluster) {
        return this == FLANNELD
                ? cluster.binaries().flatMap(Binaries::flanneld).orElseThrow()
                : cluster.kubernetes().toString();
    }

    /** The program's flags, sorted by name. */
    public Map<String, String> flags(Cluster cluster, Host host, NodeFlags.Found found) {
        return switch (this) {
            case APISERVER -> ControlPlaneFlags.apiserver(cluster, host);
            case CONTROLLER_MANAGER -> ControlPlaneFlags.controllerManager(cluster, host);
            case SCHEDULER -> ControlPlaneFlags.scheduler(cluster, host);
            case KUBELET -> NodeFlags.kubelet(cluster, host, found);
            case PROXY -> NodeFlags.proxy(cluster, host);
            case FLANNELD -> Flanneld.flags(cluster, host);
        };
    }

    @Override
    public String toString() {
        return program;
    }
}
