package io.kha.k8s.internal.cluster;

import io.kha.internal.objects.Doc;
import io.kha.internal.releases.SystemAddon;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Finding.Kind;
import io.kha.internal.step.Fleet;
import io.kha.k8s.internal.json.Pods;
import io.kha.step.Seen;

/** {@code kube-proxy/healthy}: kube-proxy finds the API at the endpoint, and runs on every node with its present configuration. */
final class KubeProxyHealthy extends ApiCheck {

    KubeProxyHealthy() {
        super(
                "kube-proxy/healthy",
                cluster -> cluster.binaries().isEmpty(),
                KubeProxyEndpoint.CONFIG_MAP,
                KubeProxyEndpoint.DAEMON_SET,
                Pods.PATH,
                NodesReady.NODES);
    }

    @Override
    void find(Seen api, Fleet fleet, Findings findings) {
        var cluster = fleet.cluster();
        var configMap = Doc.object(api, KubeProxyEndpoint.CONFIG_MAP);
        var config = configMap.map(KubeProxyConfig::new);
        var daemonSet = Doc.object(api, KubeProxyEndpoint.DAEMON_SET);
        if (!cluster.serviceProxy().isKubeProxy()) { // dns/lookup tries a Service
            daemonSet.ifPresent(
                    _ -> findings.error(
                            Kind.DIFFERS,
                            "",
                            "the cluster runs kube-proxy, but the definition has none",
                            "make a plan: if kube-proxy was reinstalled, the plan deletes it, and otherwise the plan explains how to migrate away from kube-proxy"));
            return;
        }
        var install = installing("kube-proxy", fleet.answering(cluster.masters()));
        if (daemonSet.isEmpty()) {
            findings.error(
                    "",
                    "the cluster has no kube-proxy",
                    Remedies.of("unless the network replaces it, ", install)
                            .or(KeyEdits.set("serviceProxy", "none")
                                    .as("if it does, set serviceProxy none in the definition")));
            return;
        }
        if (config.isEmpty()) {
            findings.error(
                    "",
                    "the ConfigMap kube-system/kube-proxy is missing, so no new pod of kube-proxy can start",
                    SystemAddon.KUBE_PROXY.isPutBack(cluster) ? Remedy.APPLY.as("apply the definition") : install);
            return;
        }
        var server = KubeProxyEndpoint.server(cluster);
        if (!config.get().isAt(server)) {
            findings.error(
                    Kind.OTHER_ENDPOINT,
                    "",
                    "kube-proxy uses the API at "
                            + String.join(", ", config.get().servers()) + ", not at " + server,
                    Remedy.APPLY.as("apply the definition"));
        }
        if (!KubeProxyConfig.isInForce(configMap.get(), daemonSet.get())) {
            findings.warning(
                    "", "kube-proxy may run with an older configuration", Remedy.APPLY.as("apply the definition"));
        }
        var pods = Pods.of(api).labelled("k8s-app", "kube-proxy");
        var having = pods.nodes();
        DaemonSets.everywhere(
                "kube-proxy",
                daemonSet.get(),
                pods,
                NodesAsDefined.withPods(api, fleet).stream()
                        .filter(node -> !DaemonSets.isRestricted(daemonSet.get()) || having.contains(node.name()))
                        .toList(),
                "kubectl -n kube-system describe pod -l k8s-app=kube-proxy",
                findings);
    }
}
