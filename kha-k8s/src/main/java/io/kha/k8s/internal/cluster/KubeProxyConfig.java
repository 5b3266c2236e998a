package io.kha.k8s.internal.cluster;

import io.kha.internal.objects.Doc;
import io.kha.internal.objects.ManagedFields;
import io.kha.internal.util.DocumentText;
import io.kha.internal.util.TextDigest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** kube-proxy's configuration as its ConfigMap holds it. */
record KubeProxyConfig(Map<String, String> data) {
    static final String KUBECONFIG = "kubeconfig.conf";

    /** What the pods ran with when kha first saw them. It is outside of their template, so it restarts none. */
    static final String NOTE = "io.kha/adopted-with";

    KubeProxyConfig(Doc configMap) {
        this(configMap.at("data").texts());
    }

    /** The addresses it finds the API at. */
    List<String> servers() {
        return Servers.in(kubeconfig());
    }

    boolean isAt(String server) {
        return servers().stream().allMatch(server::equals);
    }

    /** The same with another address, everything else as it is. */
    KubeProxyConfig at(String server) {
        var next = new TreeMap<>(data);
        next.put(KUBECONFIG, Servers.at(server, kubeconfig()));
        return new KubeProxyConfig(next);
    }

    /** Whether the pods carry the ConfigMap's digest; or its version, which a host can tell when it changes settings. */
    static boolean isInForce(Doc configMap, Doc daemonSet) {
        var noted = DaemonSets.startedWith(daemonSet);
        var carried = noted.isEmpty() ? daemonSet.text("metadata", "annotations", NOTE) : noted;
        return carried.equals(new KubeProxyConfig(configMap).digest())
                || (!carried.isEmpty() && carried.equals(configMap.text("metadata", "resourceVersion")));
    }

    /** Whether kha has noted nothing yet, and the ConfigMap was last written before there was a pod, as by {@code kubeadm init}. */
    static boolean isUntouched(Doc configMap, Doc daemonSet) {
        var times = ManagedFields.entries(configMap).map(it -> it.text("time")).toList();
        return DaemonSets.startedWith(daemonSet).isEmpty()
                && daemonSet.annotation(NOTE).isEmpty()
                && !times.isEmpty()
                && times.stream()
                        .noneMatch(it -> it.isEmpty() || Doc.instant(it).isAfter(daemonSet.created()));
    }

    /** The digest of all of it. */
    String digest() {
        return TextDigest.of(DocumentText.gson(new TreeMap<>(data)));
    }

    private String kubeconfig() {
        return data.getOrDefault(KUBECONFIG, "");
    }
}
