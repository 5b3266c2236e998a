package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.PlannedStep;
import io.kha.Problem;
import io.kha.internal.model.Release;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.restore.RestoreRecipe;
import io.kha.internal.recipe.rotation.RotationRecipe;
import io.kha.internal.render.UnitProgram;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Warns of planned steps that the cluster's users will feel. */
public final class Outages {
    private static final Set<String> DRAINS =
            Set.of("upgrade/runtime", "upgrade/kubelet", "upgrade/host", "runtime/docker-proxy");
    private static final Set<String> RESTARTS = Set.of(
            "encryption/keys",
            "encryption/first",
            "upgrade/control-plane",
            "kubeadm/renewed",
            "upgrade/runtime",
            "upgrade/host",
            "runtime/docker-proxy");

    private Outages() {}

    public static List<Problem> warnings(Cluster cluster, List<PlannedStep> steps) {
        var ids = steps.stream().map(PlannedStep::id).collect(Collectors.toSet());
        var all = new ArrayList<Problem>();
        BiConsumer<String, String> warn = (what, remedy) -> all.add(Problem.warning(cluster.name(), what, remedy));
        if (ids.contains(RestoreRecipe.SWAPPED)) {
            warn.accept(
                    "this plan stops the API, and takes back every change since the backup",
                    "switch off all former hosts of the cluster that the definition does not name");
        }
        if (ids.contains(Names.DESTROY_STEP)) {
            warn.accept(
                    "this plan destroys the cluster and all its data",
                    "check that the definition names all hosts; others are not reset");
        }
        if ((ids.contains("leaving/drained") || ids.contains("reset/drained"))
                && !Release.of(cluster).isMaintained()) {
            warn.accept(
                    "pods end without an eviction, because kha drains nodes from Kubernetes 1.15 on",
                    "run `kubectl drain` before the apply");
        }
        if (ids.contains("leaving/drained") && cluster.workers().isEmpty()
                || !Collections.disjoint(ids, DRAINS) && cluster.workers().size() < 2) {
            warn.accept(
                    "evicted pods have no other worker to go to",
                    "add a worker first, or accept that these pods do not run meanwhile");
        }
        if (ids.contains("settings/endpoint")) {
            warn.accept(
                    "clients and nodes outside of the definition keep the former endpoint",
                    "give them the new address; a former VIP ends with this plan");
        }
        var rotation = RotationRecipe.stage(ids);
        rotation.filter(stage -> ids.contains(RotationRecipe.word(stage) + "/pods"))
                .ifPresent(stage -> warn.accept(
                        "this plan restarts every Deployment, StatefulSet and DaemonSet whose pods have a token",
                        "choose the time of the apply; the annotation io.kha/reloads-credentials=true spares a pod"));
        if (ids.contains("issue-new/signing")) {
            warn.accept(
                    "clients elsewhere that trust only an old authority lose their connection",
                    "give them both authorities first; kha.access(cluster) has those of the API");
        }
        if (ids.contains("distrust-old/control-plane")) {
            warn.accept(
                    "certificates and tokens that the old keys have signed end with this plan",
                    "give clients elsewhere new kubeconfigs first, from kha.access");
        }
        var unit = new Op.Unit(UnitProgram.APISERVER.unit(), Op.Unit.Action.RESTART).describe();
        var restarts = steps.stream()
                .anyMatch(step -> step.id().equals("binaries/control-plane-set")
                        && step.diff().contains(unit));
        if ((restarts
                        || rotation.isPresent()
                        || steps.stream()
                                .anyMatch(step -> step.id().equals("settings/control-plane")
                                        && step.diff().toString().contains("restart kube-apiserver"))
                        || !Collections.disjoint(ids, RESTARTS))
                && cluster.masters().size() == 1) {
            warn.accept("the API is away while the only apiserver restarts", "choose the time of the apply");
        }
        return all;
    }
}
