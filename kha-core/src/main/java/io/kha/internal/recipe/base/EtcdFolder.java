package io.kha.internal.recipe.base;

import io.kha.Cluster;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.render.EtcdUnit;
import io.kha.transport.Read;

/** The folder in which etcd keeps a member's data. It exists once the member has run. */
public final class EtcdFolder {
    public static final String CONTAINER = "kha-etcd";

    private EtcdFolder() {}

    public static String path(Cluster cluster) {
        return cluster.etcd().dataDir() + "/member";
    }

    public static Read.File read(Cluster cluster) {
        return Read.file(path(cluster));
    }

    /** The command with which an operator stops an external member and deletes its data. */
    public static String wiping(Cluster cluster) {
        var container = Runtimes.runsEtcd(cluster);
        return (container ? "docker rm -f " + CONTAINER : "systemctl stop " + EtcdUnit.NAME) + "; rm -rf "
                + path(cluster);
    }
}
