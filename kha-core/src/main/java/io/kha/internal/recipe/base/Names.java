package io.kha.internal.recipe.base;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.render.KubeletUnit;
import io.kha.internal.util.Ip;

/** The names of units and files that several chapters use. */
public final class Names {
    public static final String KUBELET = "kubelet.service";

    /** Where the kubelet of an upgrade is asked for its flags, before it replaces the node's. */
    public static final String NEXT_KUBELET = "/usr/bin/kubelet.next";

    /** What stays of the unit by which another installer has started the kubelet. */
    public static final String INSTALLERS_DROP_IN = KubeletUnit.INSTALLERS_DROP_IN;

    public static final String ETC_HOSTS = "/etc/hosts";

    public static final String APT_SOURCE = "/etc/apt/sources.list.d/kha-kubernetes.list";

    public static final String MODULES = "/etc/modules-load.d/kha.conf";

    public static final String SYSCTL = "/etc/sysctl.d/90-kha.conf";

    /** A second file, written only if a file between the two overrides the first. */
    public static final String SYSCTL_LAST = "/etc/sysctl.d/zz-kha.conf";

    public static final String SYSTEM_MODULES = "/etc/modules-load.d/kha-system.conf";

    /** The definition's kernel settings. It sorts after the files of others, and before {@link #SYSCTL_LAST}. */
    public static final String SYSTEM_SYSCTL = "/etc/sysctl.d/zz-kha-system.conf";

    public static final String NETWORK_MANAGER = "/etc/NetworkManager/conf.d/kha.conf";
    public static final String NETWORK_MANAGER_HOOK = "/etc/NetworkManager/dispatcher.d/50-kha-vip";

    public static final String DRILL = "/usr/local/sbin/kha-drill";

    /** The folders that a restore makes beside a member's data. */
    public static final String RESTORED = "restored";

    public static final String BEFORE_RESTORE = "before-restore";
    public static final String UNDONE_RESTORE = "undone-restore";

    /** Marks a master whose etcd kha does not run. */
    public static final String EXISTING_ETCD = "/etc/kubernetes/kha-existing-etcd";

    /** The documents with which kubeadm has made the host a node. */
    public static final String INIT_DOCUMENT = "/etc/kubernetes/kha-init.yaml";

    /** The same on the other masters. */
    public static final String INIT_COPY = "/etc/kubernetes/kha-init-copy.yaml";

    public static final String JOIN_DOCUMENT = "/etc/kubernetes/kha-join.yaml";
    public static final String INIT_RUN = "kubeadm-init";
    public static final String JOIN_RUN = "kubeadm-join";

    /** Left by a reset until the host boots, with the identity of the cluster whose network is still in the kernel. */
    public static final String REBOOT_NEEDED = "/run/kha-reboot-needed";

    private Names() {}

    /** The URL of a master's own apiserver. */
    public static String apiserver(Host master, Cluster cluster) {
        return "https://" + Ip.bracketed(master.address()) + ":"
                + cluster.kubeadm().bindPort();
    }
}
