package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.internal.objects.Doc;
import io.kha.internal.releases.KubeProxyFlags;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.internal.util.DocumentText;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * {@code kube-proxy/settings}: kube-proxy has the definition's settings. Before 1.9 kubeadm has no place for them, and starts kube-proxy by
 * flags. A configuration file would do, but there 0 means the default.
 */
final class KubeProxySettings extends ApiStep {
    /** Where the step is needed. */
    static boolean isNeeded(Cluster cluster) {
        return !ApiRelease.of(cluster).kubeadmConfiguresKubeProxy()
                && !cluster.kubeadm().kubeProxy().isEmpty();
    }

    KubeProxySettings() {
        super(StepId.KUBE_PROXY_SETTINGS, "kube-proxy has its settings", new Read.Api(KubeProxyEndpoint.DAEMON_SET));
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        var daemonSet = Doc.object(seen, KubeProxyEndpoint.DAEMON_SET);
        var command = command(fleet.cluster());
        return daemonSet.isEmpty() || commands(daemonSet.get()).contains(command)
                ? Decision.satisfied()
                : change("kube-proxy has other settings", fleet.cluster());
    }

    private static List<List<String>> commands(Doc daemonSet) {
        return daemonSet.at("spec", "template", "spec", "containers").items().stream()
                .map(container ->
                        container.at("command").items().stream().map(Doc::text).toList())
                .toList();
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return change(OPEN, fleet.cluster());
    }

    private static Decision change(String reason, Cluster cluster) {
        return Decision.change(reason, start(command(cluster)));
    }

    private static List<String> command(Cluster cluster) {
        var flags = new TreeMap<>(KubeProxyFlags.of(cluster));
        flags.put("kubeconfig", "/var/lib/kube-proxy/" + KubeProxyConfig.KUBECONFIG);
        var command = new ArrayList<>(List.of("/usr/local/bin/kube-proxy"));
        flags.forEach((flag, value) -> command.add("--" + flag + "=" + value));
        return command;
    }

    private static Op start(List<String> command) {
        var container = new TreeMap<String, Object>(Map.of("name", "kube-proxy", "command", command));
        var template = Map.of("spec", Map.of("containers", List.of(container)));
        return ObjectOps.strategic(
                "start kube-proxy with its settings",
                KubeProxyEndpoint.DAEMON_SET,
                Content.of(DocumentText.gson(Map.of("spec", Map.of("template", template)))));
    }
}
