package io.kha.internal.model;

import io.kha.Cluster;

/** Decides whether what was kept for one definition may serve another. */
public final class SameCluster {
    private SameCluster() {}

    /** Names and private addresses repeat, and a transport may choose the site by any setting. So all of it has to be equal. */
    public static boolean is(Cluster one, Cluster other) {
        return one.equals(other)
                && one.hosts().stream().allMatch(host -> one.dnsName(host).equals(other.dnsName(host)));
    }
}
