package io.kha.internal.recipe.etcdmember;

import io.kha.Version;
import java.util.Map;
import java.util.Optional;

/**
 * The oldest external etcd that kubeadm accepts, {@code MinExternalEtcdVersion} of its preflight: 3.4.13 from 1.28 on
 * (kubernetes#118733), 3.5.11 from 1.31 on, 3.5.24 from 1.35 on and from the patch releases below on (kubernetes#134779). Before 1.28
 * the minimum is 3.2.18, and every distribution of that time has a newer etcd.
 */
final class OldestEtcd {
    /** The first patch release of each minor version that needs 3.5.24. */
    private static final Map<Integer, Integer> PICKED = Map.of(31, 14, 32, 10, 33, 6, 34, 2);

    private OldestEtcd() {}

    /** The oldest accepted version; empty if every etcd is new enough. */
    static Optional<String> of(Version kubernetes) {
        if (!kubernetes.atLeast(1, 28)) {
            return Optional.empty();
        }
        if (!kubernetes.atLeast(1, 31)) {
            return Optional.of("3.4.13");
        }
        return Optional.of(kubernetes.patch() < PICKED.getOrDefault(kubernetes.minor(), 0) ? "3.5.11" : "3.5.24");
    }
}
