package io.kha.internal.releases;

import java.util.Set;

/** The flags of etcd that a definition cannot set. */
public final class EtcdFlags {
    /** Flags that kha sets, and flags that would override them or move the data. */
    public static final Set<String> OWN = Set.of(
            "advertise-client-urls",
            "cert-file",
            "client-cert-auth",
            "config-file",
            "data-dir",
            "discovery",
            "discovery-srv",
            "force-new-cluster",
            "initial-advertise-peer-urls",
            "initial-cluster",
            "initial-cluster-state",
            "initial-cluster-token",
            "key-file",
            "listen-client-urls",
            "listen-peer-urls",
            "name",
            "peer-cert-file",
            "peer-client-cert-auth",
            "peer-key-file",
            "peer-trusted-ca-file",
            "trusted-ca-file",
            "wal-dir");

    private EtcdFlags() {}
}
