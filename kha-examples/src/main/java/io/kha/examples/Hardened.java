package io.kha.examples;

import io.kha.Cluster;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Rotation;
import io.kha.Secret;
import java.util.Map;

/** Other settings and new keys for a running cluster. */
final class Hardened {
    private Hardened() {}

    static Cluster set(Kha kha, Cluster cluster, String policy, Secret key) {
        var flags = Map.of("profiling", "false");
        var changed = cluster.with(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.SCHEDULER, flags)
                .auditPolicy(policy)
                .encryptionKeys(key)));
        kha.apply(kha.plan(changed)).orThrow();
        return changed;
    }

    static void rotate(Kha kha, Cluster cluster) {
        var keys = Rotation.Key.values(); // or some of them
        kha.apply(kha.planRotation(cluster, Rotation.TRUST_BOTH, keys)).orThrow();
        // Clients elsewhere get both authorities: kha.access(cluster).
        kha.apply(kha.planRotation(cluster, Rotation.ISSUE_NEW)).orThrow();
        // Clients elsewhere get new certificates: kha.access(cluster) again.
        kha.apply(kha.planRotation(cluster, Rotation.DISTRUST_OLD)).orThrow();
    }
}
