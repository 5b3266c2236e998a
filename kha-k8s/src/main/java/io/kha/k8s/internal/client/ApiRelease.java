package io.kha.k8s.internal.client;

import io.kha.Cluster;
import io.kha.Version;

/** What differs in the API and its objects between releases of Kubernetes. What was only renamed is in {@link OlderApi}. */
public record ApiRelease(Version version) {
    public static ApiRelease of(Cluster cluster) {
        return new ApiRelease(cluster.kubernetes());
    }

    boolean since(int minor) {
        return version.atLeast(1, minor);
    }

    /** The API group and version of Deployments. */
    public String deployments() {
        return since(9) ? "apps/v1" : "apps/v1beta1";
    }

    /** The API group and version of ReplicaSets. */
    public String replicaSets() {
        return since(9) ? "apps/v1" : "extensions/v1beta1";
    }

    public boolean kubeadmConfiguresKubeProxy() {
        return since(9);
    }

    /** Whether kubeadm makes two pods of CoreDNS, instead of one of kube-dns. */
    public boolean hasCoreDns() {
        return since(11);
    }

    /** Whether kubeadm writes the endpoint into cluster-info, instead of the first master's address. */
    public boolean clusterInfoHasEndpoint() {
        return since(12);
    }

    public boolean kubeletsHaveLeases() {
        return since(14);
    }

    /** Whether none of the renamings in {@link OlderApi} applies. */
    boolean hasTodaysNames() {
        return since(14);
    }

    public boolean hasServerSideApply() {
        return since(16);
    }

    /** The path on which an apiserver says whether it is ready. */
    public String readiness() {
        return since(16) ? "/readyz" : "/healthz";
    }

    public boolean leadersHaveLeases() {
        return since(20);
    }

    /** Whether a container's hook can sleep without a program of the image. */
    public boolean hasSleepHook() {
        return since(30);
    }
}
