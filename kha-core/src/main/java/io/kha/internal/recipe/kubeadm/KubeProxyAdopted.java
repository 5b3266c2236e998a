package io.kha.internal.recipe.kubeadm;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.adoption.Documents;
import io.kha.internal.adoption.FoundChoices;
import io.kha.internal.adoption.FoundCluster;
import io.kha.internal.recipe.etcd.FullEtcd;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Notes on kube-proxy's DaemonSet the version of the ConfigMap with which the cluster was adopted. Its pods count as started with that version; kha's usual
 * note is in their template, and would restart them.
 */
public final class KubeProxyAdopted extends FixedReadsStep implements MaintenanceStep {
    private static final String NOTE = "io.kha/adopted-with";
    private static final Read.Api DAEMON_SET = FoundChoices.KUBE_PROXY;

    public KubeProxyAdopted() {
        // Also reads what NodeAdopted needs, which as a host's step cannot announce reads of the API.
        super(StepId.ADOPT_KUBE_PROXY, "kube-proxy is adopted without a restart", FoundCluster.READS);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (fleet.answering(fleet.cluster().masters()).stream().map(fleet::seen).noneMatch(NodeAdopted::isDue)
                || !fleet.answers(Fleet.API)) {
            return Decision.satisfied();
        }
        var daemonSet = Documents.object(seen, DAEMON_SET);
        if (!daemonSet.isObject() || daemonSet.at("/metadata/annotations").has(NOTE)) {
            return Decision.satisfied();
        }
        var full = FullEtcd.adoptionRefusal(fleet);
        if (full.isPresent()) {
            return full.get();
        }
        var version = asText(Documents.object(seen, FoundCluster.KUBE_PROXY).at("/metadata/resourceVersion"));
        var patch = JsonNodeFactory.instance.objectNode();
        Stream.of(patch, daemonSet)
                .forEach(object -> object.withObject("/metadata/annotations").put(NOTE, version));
        return Decision.change(
                "the cluster is being adopted",
                new Op.Api(
                        "annotate the DaemonSet kube-proxy, without a restart",
                        "PATCH",
                        DAEMON_SET.path(),
                        "application/merge-patch+json",
                        Content.of(patch.toString()),
                        Map.of(DAEMON_SET, new ApiAnswer(200, daemonSet.toString()))));
    }
}
