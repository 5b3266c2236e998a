package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.internal.objects.Doc;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.step.Seen;
import java.time.Instant;

/**
 * The newest sign of life of a kubelet, which gives one every ten seconds: it serves as the cluster's clock, this machine's may be wrong. It
 * is a lease from 1.14 on, and before a condition of the node.
 */
final class Heartbeats {
    private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";

    private Heartbeats() {}

    static String path(Cluster cluster) {
        return ApiRelease.of(cluster).kubeletsHaveLeases() ? LEASES : NodesReady.NODES;
    }

    static Instant newest(Seen api, Cluster cluster) {
        return Doc.list(api, path(cluster)).stream()
                .map(object -> object.text("spec", "renewTime")
                        + object.condition("Ready").text("lastHeartbeatTime"))
                .map(Doc::instant)
                .max(Instant::compareTo)
                .orElse(Instant.EPOCH);
    }
}
