package io.kha.internal.model;

import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.internal.objects.Doc;
import io.kha.internal.releases.Release;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The add-ons that kubeadm installs and that every pod depends on, with the objects that they need. */
public enum SystemAddon {
    KUBE_PROXY("kube-proxy", "DaemonSet"),
    DNS("coredns", "Deployment");

    private static final String SYSTEM = "/v1/namespaces/kube-system/";
    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";
    private static final String SERVICE = "/api" + SYSTEM + "services/kube-dns";
    private static final Map<String, String> DNS_PODS = Map.of("k8s-app", "kube-dns");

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

    /** Whether kubeadm can make its objects again. */
    public boolean isPutBack(Cluster cluster) {
        return isWanted(cluster)
                && cluster.binaries().isEmpty()
                && Release.of(cluster).isMaintained();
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

    /** The kinds of the objects that are gone. The ConfigMap of a CoreDNS that is there is left to the step for its settings. */
    public List<String> missing(Seen api, Cluster cluster) {
        var missing = new ArrayList<>(kinds());
        missing.removeIf(kind -> !isPutBack(cluster) || api.api(path(kind)).status() != 404);
        if (missing.isEmpty()) {
            return List.copyOf(missing);
        }
        if (!missing.contains(workload)) {
            var pod = Doc.object(api, path(workload)).orElse(Doc.NOTHING).at("spec", "template", "spec");
            if (!pod.text("serviceAccountName").equals(name)) {
                missing.removeAll(List.of("ServiceAccount", "ClusterRoleBinding", "ClusterRole"));
            }
            missing.removeIf(kind -> this == DNS && kind.equals("ConfigMap"));
        } else if (this == DNS && hasOtherDns(api, cluster)) {
            return List.of();
        }
        missing.removeIf(kind -> kind.equals("Service") && !lacksDnsService(api, cluster));
        return List.copyOf(missing);
    }

    /** Whether no Service leads to the DNS. Other installers give it another name. */
    public static boolean lacksDnsService(Seen api, Cluster cluster) {
        return api.api(SERVICE).status() == 404 && dnsServices(api, cluster).isEmpty();
    }

    private static List<Doc> dnsServices(Seen api, Cluster cluster) {
        return Doc.list(api, "/api/v1/services").stream()
                .filter(service -> service.text("spec", "clusterIP").equals(cluster.clusterDns())
                        || service.text("spec", "selector", "k8s-app").equals("kube-dns"))
                .toList();
    }

    /** Whether the user has replaced CoreDNS. kha puts no second DNS beside theirs. */
    private static boolean hasOtherDns(Seen api, Cluster cluster) {
        Doc.ask(api, List.of("/api/v1/services", "/api" + SYSTEM + "pods"));
        return Doc.list(api, "/api" + SYSTEM + "pods").stream()
                        .anyMatch(
                                pod -> pod.text("metadata", "labels", "k8s-app").equals("kube-dns")
                                        && !pod.name().matches("coredns-[a-z0-9]+-[a-z0-9]+"))
                || dnsServices(api, cluster).stream()
                        .filter(service -> service.has("spec", "selector"))
                        .anyMatch(service ->
                                !service.at("spec", "selector").texts().equals(DNS_PODS));
    }

    /** The name of the workload, and of kubeadm's phase. */
    @Override
    public String toString() {
        return name;
    }
}
