package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.internal.objects.Doc;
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
import java.util.Map;

/**
 * {@code cluster-info/endpoint}: hosts that look for the cluster find it at its endpoint. Before 1.12 kubeadm writes the first master's
 * address there, and never changes it. The step waits for all masters, because each of them has kubeadm write its own address for
 * kube-proxy, which is the next to be changed.
 */
final class ClusterInfoEndpoint extends ApiStep {
    private static final String CONFIG_MAP = "/api/v1/namespaces/kube-public/configmaps/cluster-info";
    private static final String KEY = "kubeconfig";

    /** Where the step is needed. */
    static boolean isNeeded(Cluster cluster) {
        return !ApiRelease.of(cluster).clusterInfoHasEndpoint();
    }

    ClusterInfoEndpoint() {
        super(
                StepId.CLUSTER_INFO_ENDPOINT,
                "cluster-info points joining hosts at the endpoint",
                new Read.Api(CONFIG_MAP));
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        var server = KubeProxyEndpoint.server(fleet.cluster());
        var kubeconfig = Doc.object(seen, CONFIG_MAP).orElse(Doc.NOTHING).text("data", KEY);
        var servers = Servers.in(kubeconfig);
        return servers.stream().allMatch(server::equals)
                ? Decision.satisfied()
                : Decision.change(
                        "server is " + String.join(", ", servers),
                        point(
                                server,
                                Content.of(DocumentText.gson(
                                        Map.of("data", Map.of(KEY, Servers.at(server, kubeconfig)))))));
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var server = KubeProxyEndpoint.server(fleet.cluster());
        return Decision.change(OPEN, point(server, new Content.Later("kubeadm's cluster-info with server " + server)));
    }

    private static Op point(String server, Content body) {
        return ObjectOps.merge("point cluster-info at " + server + " if needed", CONFIG_MAP, body);
    }
}
