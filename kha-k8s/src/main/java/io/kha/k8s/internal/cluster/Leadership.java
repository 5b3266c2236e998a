package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.internal.objects.Doc;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.k8s.internal.json.Pods;
import io.kha.step.Seen;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The leader of a component of the control plane.
 *
 * @param holder the identity of the leading process, such as {@code m1_4b1e...}; empty if nobody leads
 * @param duration after which others may take over
 * @param acquired when the process became leader
 * @param renewed when the process last renewed its lease
 * @param changes how often another process has taken over
 */
record Leadership(String holder, Duration duration, Instant acquired, Instant renewed, int changes) {
    private static final Duration SLACK = Duration.ofSeconds(45); // hosts' clocks may differ by some seconds

    /** Where it is kept: a Lease from Kubernetes 1.20 on, an annotation of Endpoints before. */
    static String path(String component, Cluster cluster) {
        return ApiRelease.of(cluster).leadersHaveLeases()
                ? "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/" + component
                : "/api/v1/namespaces/kube-system/endpoints/" + component;
    }

    static Leadership of(String component, Seen api, Cluster cluster) {
        var object = Doc.object(api, path(component, cluster)).orElse(Doc.NOTHING);
        var leases = ApiRelease.of(cluster).leadersHaveLeases();
        var record = leases
                ? object.at("spec")
                : Doc.parse(object.text("metadata", "annotations", "control-plane.alpha.kubernetes.io/leader"));
        return new Leadership(
                record.text("holderIdentity"),
                Duration.ofSeconds(record.number("leaseDurationSeconds")),
                Doc.instant(record.text("acquireTime")),
                Doc.instant(record.text("renewTime")),
                (int) record.number(leases ? "leaseTransitions" : "leaderTransitions"));
    }

    /** The host's name in the identity. */
    String process() {
        int end = holder.lastIndexOf('_');
        return end < 0 ? holder : holder.substring(0, end);
    }

    /** When the process became leader; empty if unknown. */
    Optional<Instant> since() {
        return acquired.equals(Instant.EPOCH) ? Optional.empty() : Optional.of(acquired);
    }

    /** Whether a pod has only just started. It waits out the lease of its predecessor, however old that is. A crash loop is not excused for long. */
    boolean isBeingTaken(String component, Seen api, Cluster cluster, Instant now) {
        return cluster.binaries().isEmpty()
                && renewed.plus(Duration.ofMinutes(5)).isAfter(now)
                && cluster.masters().stream()
                        .flatMap(master -> Pods.of(api).named(component + "-" + master.name()).stream())
                        .flatMap(pod -> pod.at("status", "containerStatuses").items().stream())
                        .map(container -> Doc.instant(container.text("state", "running", "startedAt")))
                        .anyMatch(start -> !lapsed(Duration.between(start, now)));
    }

    /** Whether a lease that was last renewed this long ago has expired. */
    boolean lapsed(Duration silent) {
        return silent.compareTo(duration.plus(SLACK)) > 0;
    }
}
