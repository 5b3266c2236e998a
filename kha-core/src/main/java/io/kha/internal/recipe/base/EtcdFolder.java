package io.kha.internal.recipe.base;

import io.kha.Cluster;
import io.kha.transport.Read;

/** The folder in which etcd keeps a member's data. It exists once the member has run. */
public final class EtcdFolder {
    private EtcdFolder() {}

    public static String path(Cluster cluster) {
        return cluster.etcd().dataDir() + "/member";
    }

    public static Read.File read(Cluster cluster) {
        return Read.file(path(cluster));
    }
}
