package io.kha;

import io.kha.internal.model.Draft;
import io.kha.internal.util.Given;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What a definition says of a node: the cluster's settings, with those of the node's pool on top. Immutable. */
public final class NodeSettings {
    private final @Nullable Pool pool;
    private final Map<String, Object> kubelet;
    private final Map<String, String> kubeletArgs;
    private final String maxUnavailable;
    private final OperatingSystem system;

    private NodeSettings(Draft draft, @Nullable Pool pool) {
        this.pool = pool;
        var own = pool().orElse(Pool.named(""));
        var args = new TreeMap<>(draft.kubeadm().extraArgs(Kubeadm.Component.KUBELET));
        args.putAll(own.kubeletArgs());
        this.kubeletArgs = Collections.unmodifiableMap(args);
        this.kubelet = Given.tree("kubelet", Given.merged(draft.kubeadm().kubelet(), own.kubelet()));
        this.maxUnavailable = own.maxUnavailable().orElse(draft.maintenance().maxUnavailable());
        this.system = draft.system().under(own.system());
    }

    /** The nodes of a pool share one instance. */
    static Function<Host, NodeSettings> byHost(Draft draft) {
        var byPool = new HashMap<String, NodeSettings>();
        draft.pools().forEach(pool -> byPool.put(pool.name(), new NodeSettings(draft, pool)));
        var pooled = new HashMap<Host, NodeSettings>();
        draft.poolsByHost().forEach((host, pool) -> pooled.put(host, byPool.get(pool.name())));
        var withoutPool = new NodeSettings(draft, null);
        return host -> pooled.getOrDefault(host, withoutPool);
    }

    /** The node's pool, if it is in one. */
    public Optional<Pool> pool() {
        return Optional.ofNullable(pool);
    }

    /** The labels that the definition gives the node, without those of its role. */
    public Map<String, String> labels() {
        return pool().map(Pool::labels).orElse(Map.of());
    }

    /** The taints that the definition gives the node, without that of its role. */
    public List<Taint> taints() {
        return pool().map(Pool::taints).orElse(List.of());
    }

    /** Fields of the KubeletConfiguration that override kha's own. */
    public Map<String, Object> kubelet() {
        return kubelet;
    }

    /** Further flags of the kubelet. */
    public Map<String, String> kubeletArgs() {
        return kubeletArgs;
    }

    /** The settings of the host's operating system. */
    public OperatingSystem system() {
        return system;
    }

    /** How many workers of the node's pool, or of those without a pool, may be out of service at once: a number, or a share such as {@code 25%}. */
    public String maxUnavailable() {
        return maxUnavailable;
    }

    @Override
    public String toString() {
        return pool == null ? "settings of nodes without a pool" : "settings of " + pool;
    }
}
