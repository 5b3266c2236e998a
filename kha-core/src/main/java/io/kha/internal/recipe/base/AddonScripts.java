package io.kha.internal.recipe.base;

import io.kha.internal.render.ScriptText;
import io.kha.transport.Read;
import java.util.List;

/** kube-proxy and CoreDNS of a cluster of kubeadm, which scripts change without taking back what the user has changed. */
public final class AddonScripts {
    public static final Read.Api KUBE_PROXY =
            new Read.Api("/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy");
    public static final Read.Api DNS = new Read.Api("/apis/apps/v1/namespaces/kube-system/deployments/coredns");

    /** What these scripts may change. */
    public static final List<Read.Api> CHANGED = List.of(KUBE_PROXY, configMap("kube-proxy"), DNS);

    private AddonScripts() {}

    public static Read.Api configMap(String name) {
        return new Read.Api("/api/v1/namespaces/kube-system/configmaps/" + name);
    }

    /** Gives the functions of {@code addons.sh} to a script that has those of {@link HostScript#restarting}. */
    public static HostScript of(HostScript script) {
        return script.using(ScriptText.of("addons"));
    }

    /** The same for a script that waits for a rollout, which may have to pass nodes that are down. */
    public static HostScript rolling(HostScript script) {
        return of(script).using(ScriptText.of("rolled-around"));
    }
}
