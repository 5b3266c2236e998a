package io.kha.k8s.internal.cluster;

import io.kha.internal.objects.Doc;
import io.kha.internal.util.TextDigest;
import io.kha.k8s.internal.json.JsonText;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** kube-proxy's configuration as its ConfigMap holds it. */
record KubeProxyConfig(Map<String, String> data) {
    static final String KUBECONFIG = "kubeconfig.conf";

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
        // An adoption notes the version outside of the template, which restarts no pod.
        var carried = noted.isEmpty() ? daemonSet.text("metadata", "annotations", "io.kha/adopted-with") : noted;
        return carried.equals(new KubeProxyConfig(configMap).digest())
                || (!carried.isEmpty() && carried.equals(configMap.text("metadata", "resourceVersion")));
    }

    /** The digest of all of it. */
    String digest() {
        return TextDigest.of(JsonText.of(new TreeMap<>(data)));
    }

    private String kubeconfig() {
        return data.getOrDefault(KUBECONFIG, "");
    }
}
