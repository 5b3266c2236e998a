package io.kha.internal.render;

import java.util.List;
import java.util.Locale;

/** Settings that a running cluster of kubeadm can change, grouped by what puts them in force. */
public enum SettingGroup {
    APISERVER,
    CONTROLLER_MANAGER,
    SCHEDULER,
    CERTIFICATE_NAMES,
    KUBELET,
    KUBELET_FLAGS,
    ENDPOINT,
    KUBE_PROXY,
    DNS;

    /** The groups that workers have too. */
    public static final List<SettingGroup> NODE = List.of(KUBELET, KUBELET_FLAGS, ENDPOINT);

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
