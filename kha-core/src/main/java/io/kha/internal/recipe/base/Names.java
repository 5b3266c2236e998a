package io.kha.internal.recipe.base;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.model.Ip;

/** The names of units, files and steps that several chapters use. */
public final class Names {

    public static final String KUBELET = "kubelet.service";

    public static final String ETC_HOSTS = "/etc/hosts";

    public static final String APT_SOURCE = "/etc/apt/sources.list.d/kha-kubernetes.list";

    public static final String DESTROY_STEP = "destroy/cluster";

    public static final String RESTORE_DONE_STEP = "restore/done";

    /** The documents with which kubeadm has made the host a node. */
    public static final String INIT_DOCUMENT = "/etc/kubernetes/kha-init.yaml";

    public static final String JOIN_DOCUMENT = "/etc/kubernetes/kha-join.yaml";
    public static final String INIT_RUN = "kubeadm-init";
    public static final String JOIN_RUN = "kubeadm-join";
    public static final String JOIN_MASTER_STEP = "kubeadm/join-control-plane";

    public static final String NODE_UNITS_STEP = "binaries/node";

    private Names() {}

    /** The URL of a master's own apiserver. */
    public static String apiserver(Host master, Cluster cluster) {
        return "https://" + Ip.bracketed(master.address()) + ":"
                + cluster.kubeadm().bindPort();
    }
}
