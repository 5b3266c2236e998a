package io.kha.k8s.internal.cluster;

import io.kha.Host;
import io.kha.internal.nodes.InitializedNodes;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Unmet;
import io.kha.internal.recipe.workloads.OwnConditions;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;

/** {@code cloud/initialized}: waits until the controller that kha has installed has initialized the nodes, for three minutes. */
final class CloudInitialized extends ApiStep {
    CloudInitialized() {
        super(
                StepId.CLOUD_INITIALIZED,
                "the cloud controller manager has initialized the nodes",
                new Read.Api(NodesReady.NODES));
    }

    /** Whether ordinary pods may have no node until the controller comes. Reads nothing in a cluster without a cloud provider. */
    static boolean isAwaited(Seen api, Fleet fleet) {
        return fleet.cluster().cloudProvider().isPresent()
                && NodesAsDefined.nodes(api, fleet.cluster()).values().stream()
                        .map(Doc::node)
                        .anyMatch(InitializedNodes::isWaiting);
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        var await = await(fleet);
        var lacking =
                OwnConditions.lacking(await, seen.api(NodesReady.NODES).body()).orElseThrow();
        return lacking.isEmpty() ? Decision.satisfied() : Decision.change(Unmet.join("; ", lacking), await);
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Decision.change(OPEN, await(fleet));
    }

    private static Op.AwaitCondition await(Fleet fleet) {
        return new Op.AwaitCondition(
                "the cloud controller manager has initialized the nodes",
                NodesReady.NODES,
                fleet.answering(NodesReady.nodes(fleet.cluster())).stream()
                        .map(Host::name)
                        .toList(),
                0,
                InitializedNodes.CONDITION,
                Duration.ofMinutes(3),
                Duration.ofSeconds(1));
    }
}
