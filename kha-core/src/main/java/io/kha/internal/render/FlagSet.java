package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Kubeadm;
import java.util.Map;
import java.util.TreeMap;

/** Collects the flags of a program for a cluster's version. A later value replaces an earlier one. Not thread-safe. */
final class FlagSet {
    private final Cluster cluster;
    private final Map<String, String> flags = new TreeMap<>();

    FlagSet(Cluster cluster) {
        this.cluster = cluster;
    }

    FlagSet set(String name, Object value) {
        flags.put(name, value.toString());
        return this;
    }

    FlagSet set(Map<String, String> more) {
        flags.putAll(more);
        return this;
    }

    FlagSet since(int minor, String name, Object value) {
        return cluster.kubernetes().atLeast(1, minor) ? set(name, value) : this;
    }

    FlagSet before(int minor, String name, Object value) {
        return cluster.kubernetes().atLeast(1, minor) ? this : set(name, value);
    }

    /** Names the certificate and the key of a path without suffix. */
    FlagSet pair(String certificate, String key, String path) {
        return set(certificate, path + PkiFiles.CERTIFICATE).set(key, path + PkiFiles.KEY);
    }

    /** Serves TLS with the program's own certificate, to clients of the cluster's authority. */
    FlagSet serving(UnitProgram program) {
        return pair("tls-cert-file", "tls-private-key-file", program.pair())
                .set("client-ca-file", PkiFiles.CLUSTER_CA + PkiFiles.CERTIFICATE);
    }

    /** Names etcd's members, and the client's certificate unless etcd has no TLS. */
    FlagSet etcd(String members, String client) {
        set(members, String.join(",", KubeadmDocuments.etcdEndpoints(cluster)));
        return EtcdArguments.isPlain(cluster)
                ? this
                : pair("etcd-certfile", "etcd-keyfile", client)
                        .set("etcd-cafile", PkiFiles.ETCD_CA + PkiFiles.CERTIFICATE);
    }

    /** The flags, with those of the definition on top. */
    Map<String, String> of(Kubeadm.Component component) {
        return set(Extras.flags(cluster, component)).all();
    }

    Map<String, String> all() {
        return flags;
    }
}
