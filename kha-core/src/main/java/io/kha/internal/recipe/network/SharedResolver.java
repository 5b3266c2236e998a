package io.kha.internal.recipe.network;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.Version;
import io.kha.internal.recipe.base.AddonScripts;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Retry;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Op;
import java.util.List;

/**
 * On a master with systemd-resolved, kubeadm puts that service's file into the ConfigMap of all kubelets, and a node without the service
 * starts no pod (kubeadm#3034, kubeadm#3327). Without the field, kubeadm chooses on each node.
 */
public final class SharedResolver {
    /** The line in the ConfigMap. */
    public static final String FIELD = "resolvConf: " + NameServers.OF_RESOLVED;

    private static final Version FIXED = Version.parse("1.37.1");

    private SharedResolver() {}

    /** What has to follow when kubeadm uploads the ConfigMap from this master. Before 1.19 it uses a flag of each kubelet. */
    public static List<Op> afterUpload(Seen master, Cluster cluster) {
        return cluster.kubernetes().minor() >= 19
                        && cluster.kubernetes().compareTo(FIXED) < 0
                        && NameServers.given(master.host(), cluster).isEmpty()
                        && master.get(NameServers.RESOLVED).isActive()
                ? List.of(AddonScripts.editing(
                        "forget-resolver", Release.of(cluster).kubeletConfigMap()))
                : List.of();
    }

    /** For new nodes of a cluster that was adopted, or built by an earlier kha. */
    static List<Diagnostic> refusals(Fleet fleet, List<Host> bare) {
        var cluster = fleet.cluster();
        var lacking = bare.stream()
                .filter(node -> NameServers.given(node, cluster).isEmpty() && !resolves(node, fleet))
                .toList();
        if (lacking.isEmpty()
                || fleet.answering(cluster.masters()).stream()
                        .noneMatch(master -> Roles.isMaster(fleet.seen(master)) && resolves(master, fleet))) {
            return List.of();
        }
        var name = Release.of(cluster).kubeletConfigMap();
        return Known.asked(() -> ApiLists.value(fleet.advisory(), ApiLists.configMap(name), "kubelet"))
                .filter(fields -> fields.lines().anyMatch(FIELD::equals))
                .map(_ -> List.of(Retry.after(Diagnostic.error(
                        NetworkFits.names(lacking),
                        "systemd-resolved does not run there, but the kubelets' ConfigMap has `" + FIELD
                                + "`, so no pod would start",
                        "remove that line with `kubectl -n kube-system edit configmap " + name
                                + "`, which changes no running node, and plan again"))))
                .orElse(List.of());
    }

    private static boolean resolves(Host node, Fleet fleet) {
        return Known.orElse(() -> fleet.seen(node).get(NameServers.RESOLVED).isActive(), false);
    }
}
