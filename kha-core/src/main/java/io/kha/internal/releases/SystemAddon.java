package io.kha.internal.releases;

import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.internal.objects.Doc;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/** The add-ons that kubeadm installs and that every pod depends on, with the objects that they need. */
public enum SystemAddon {
    KUBE_PROXY("kube-proxy", "DaemonSet"),
    DNS("coredns", "Deployment");

    private static final String SYSTEM = "/v1/namespaces/kube-system/";
    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";
    private static final String SERVICE = "/api" + SYSTEM + "services/kube-dns";

    private final String name;
    private final String workload;

    SystemAddon(String name, String workload) {
        this.name = name;
        this.workload = workload;
    }

    /** Whether the definition has the add-on. */
    public boolean isWanted(Cluster cluster) {
        return this == KUBE_PROXY
                ? cluster.serviceProxy().isKubeProxy()
                : cluster.dns().isManaged()
                        && cluster.binaries().map(Binaries::hasDns).orElse(true);
    }

    /** Whether kubeadm can make single objects of it again. Older releases would rewrite the whole add-on. */
    public boolean isPutBack(Cluster cluster) {
        return isWanted(cluster)
                && cluster.binaries().isEmpty()
                && Release.of(cluster).printsAddons();
    }

    private List<String> kinds() {
        return this == KUBE_PROXY
                ? List.of(workload, "ConfigMap", "ServiceAccount", "ClusterRoleBinding")
                : List.of(workload, "ConfigMap", "ServiceAccount", "ClusterRoleBinding", "ClusterRole", "Service");
    }

    public String workload() {
        return workload;
    }

    public String path(String kind) {
        return switch (kind) {
            case "DaemonSet" -> "/apis/apps" + SYSTEM + "daemonsets/" + name;
            case "Deployment" -> "/apis/apps" + SYSTEM + "deployments/" + name;
            case "ConfigMap" -> "/api" + SYSTEM + "configmaps/" + name;
            case "ServiceAccount" -> "/api" + SYSTEM + "serviceaccounts/" + name;
            case "ClusterRole" -> RBAC + "clusterroles/system:coredns";
            case "ClusterRoleBinding" ->
                RBAC + "clusterrolebindings/" + (this == DNS ? "system:coredns" : "kubeadm:node-proxier");
            default -> SERVICE;
        };
    }

    /** What {@link #missing} reads of a cluster that lacks nothing. */
    public List<Read.Api> reads(Cluster cluster) {
        return isPutBack(cluster)
                ? kinds().stream().map(kind -> new Read.Api(path(kind))).toList()
                : List.of();
    }

    /**
     * The kinds of the objects that kubeadm's workload lacks. A workload that is gone stays so, because its owner may have replaced it. The
     * ConfigMap of CoreDNS is left to the step for its settings.
     */
    public List<String> missing(Seen api, Cluster cluster) {
        var missing = new ArrayList<>(kinds());
        missing.removeIf(kind -> !isPutBack(cluster) || api.api(path(kind)).status() != 404);
        if (missing.isEmpty() || missing.contains(workload)) {
            return List.of();
        }
        var object = Doc.object(api, path(workload)).orElse(Doc.NOTHING);
        if (object.has("metadata", "labels", "app.kubernetes.io/managed-by")
                || !object.text("spec", "template", "spec", "serviceAccountName")
                        .equals(name)) {
            missing.removeAll(List.of("ServiceAccount", "ClusterRoleBinding", "ClusterRole"));
        }
        missing.removeIf(kind -> (this == DNS && kind.equals("ConfigMap"))
                || (kind.equals("Service") && !lacksDnsService(api, cluster)));
        return List.copyOf(missing);
    }

    /** Whether no Service leads to the DNS. Other installers give it another name. */
    public static boolean lacksDnsService(Seen api, Cluster cluster) {
        return api.api(SERVICE).status() == 404
                && Doc.list(api, "/api/v1/services").stream()
                        .noneMatch(service -> service.text("spec", "clusterIP").equals(cluster.clusterDns())
                                || service.text("spec", "selector", "k8s-app").equals("kube-dns"));
    }

    /** The name of the workload, and of kubeadm's phase. */
    @Override
    public String toString() {
        return name;
    }
}
