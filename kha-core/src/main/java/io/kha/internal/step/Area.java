package io.kha.internal.step;

import io.kha.ErrorCode;

/** What a step works on: the words for it in plans, and the usual code of its refusals. */
public enum Area {
    ADDON("add-on", ErrorCode.ADDON_PROBLEM),
    ADDONS("add-ons", ErrorCode.ADDON_PROBLEM),
    ADOPTION("adoption", ErrorCode.NODE_PROBLEM),
    BINARIES("Kubernetes binaries", ErrorCode.VERSION_SKEW),
    CERTIFICATES("certificates", ErrorCode.CERTIFICATE_PROBLEM),
    COMPONENTS("Kubernetes components", ErrorCode.CONTROL_PLANE_PROBLEM),
    CONFIGURATION("Kubernetes configuration", ErrorCode.UNSAFE_CHANGE),
    DNS("cluster DNS", ErrorCode.NETWORK_PROBLEM),
    ENCRYPTION("encryption at rest", ErrorCode.UNSAFE_CHANGE),
    ENDPOINT("API endpoint", ErrorCode.CONTROL_PLANE_PROBLEM),
    ETCD("etcd", ErrorCode.ETCD_PROBLEM),
    HARDENING("hardening", ErrorCode.HOST_UNFIT),
    HOST_NAMES("/etc/hosts", ErrorCode.HOST_UNFIT),
    IMAGES("images", ErrorCode.NODE_PROBLEM),
    INIT("kubeadm init", ErrorCode.NODE_PROBLEM),
    JOIN("kubeadm join", ErrorCode.NODE_PROBLEM),
    KEYS("CAs and keys", ErrorCode.CERTIFICATE_PROBLEM),
    KUBELET("kubelet", ErrorCode.NODE_PROBLEM),
    KUBE_PROXY("kube-proxy", ErrorCode.NETWORK_PROBLEM),
    NETWORK("pod network", ErrorCode.NETWORK_PROBLEM),
    NODES("Node objects", ErrorCode.NODE_PROBLEM),
    OS("operating system", ErrorCode.HOST_UNFIT),
    OTHER("", ErrorCode.UNSAFE_CHANGE),
    REMOVAL("host removal", ErrorCode.UNSAFE_CHANGE),
    RESET("reset", ErrorCode.UNSAFE_CHANGE),
    RESTORE("restore", ErrorCode.BACKUP_PROBLEM),
    ROTATION("key rotation", ErrorCode.CERTIFICATE_PROBLEM),
    RUNTIME("container runtime", ErrorCode.NODE_PROBLEM),
    SNAPSHOT("etcd snapshot", ErrorCode.BACKUP_PROBLEM),
    TIMER("snapshot timer", ErrorCode.BACKUP_PROBLEM),
    UPDATE("package update", ErrorCode.UNSAFE_CHANGE),
    UPGRADE("Kubernetes upgrade", ErrorCode.ADDON_PROBLEM);

    private final String words;

    @SuppressWarnings("ImmutableEnumChecker") // a constant
    final ErrorCode code;

    Area(String words, ErrorCode code) {
        this.words = words;
        this.code = code;
    }

    public String words() {
        return words;
    }

    /** Names a step's work. A user's step, and one of no particular area, has its title. */
    public static String words(String step, String title) {
        var area = Declaration.of(step).area();
        return area == OTHER ? title : area == ADDON ? area.words + " " + addon(step) : area.words;
    }

    static String addon(String step) {
        return step.substring(step.indexOf('/') + 1);
    }
}
