package io.kha.k8s.internal.cluster;

import io.kha.internal.objects.Doc;
import io.kha.internal.render.ApiManifests;
import io.kha.internal.render.Flannel;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.k8s.internal.objects.Desired;
import io.kha.step.Seen;
import io.kha.step.Step;
import java.util.List;

/** {@code network/flannel}: kha's manifest is applied. A newer default does not restart the flannel that a cluster runs. */
final class FlannelInstalled extends Manifest implements NamedStep.Restoring {
    private final boolean restoring;

    FlannelInstalled(boolean restoring) {
        super(StepId.NETWORK_FLANNEL, "flannel", ApiManifests::network);
        this.restoring = restoring;
    }

    @Override
    public Step inRestore() {
        return new FlannelInstalled(true);
    }

    @Override
    List<Desired> objects(Seen seen, Fleet fleet) {
        var pod =
                Doc.object(seen, FlannelHealthy.DAEMON_SET).orElse(Doc.NOTHING).at("spec", "template", "spec");
        var flannel = first(pod.at("containers"));
        var plugin = first(pod.at("initContainers"));
        return beside(
                new Flannel.Pods(flannel.text("image"), plugin.text("image"), flannel.has("readinessProbe")), fleet);
    }

    /** A backup may be of a cluster with the former default. */
    @Override
    List<Desired> possibleObjects(Fleet fleet) {
        var now = fleet.advisory();
        var known = Records.ifKnown(() -> objects(now.seen(Fleet.API), now))
                .orElseGet(() -> beside(Flannel.Pods.NONE, fleet));
        return restoring
                ? Lists.concat(
                                known,
                                beside(Flannel.Pods.NONE, fleet),
                                beside(Flannel.Pods.former(fleet.cluster()), fleet))
                        .stream()
                        .distinct()
                        .toList()
                : known;
    }

    private static List<Desired> beside(Flannel.Pods running, Fleet fleet) {
        var cluster = fleet.cluster();
        return Desired.of(Flannel.manifest(cluster, Flannel.Pods.of(cluster, fleet.inventory(), running)));
    }

    private static Doc first(Doc containers) {
        return containers.items().stream().findFirst().orElse(Doc.NOTHING);
    }
}
