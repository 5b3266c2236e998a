package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.KhaException;
import io.kha.Plan;
import io.kha.internal.recipe.Restore.Stage;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A recipe with the steps of a restore. The recipe's own steps prepare bare hosts, and start what the restore has stopped. */
public final class RestoreRecipe {
    static final String DONE = "restore/done";
    static final String SWAPPED = "restore/swapped";
    private static final String KUBELET = "kubelet/runs";

    private RestoreRecipe() {}

    /** Whether a plan is that of a restore. */
    public static boolean made(Plan plan) {
        return plan.steps().stream().anyMatch(step -> step.id().equals(DONE));
    }

    /** How a restore goes on without a host that does not answer; empty for a recipe that is no restore. */
    public static Optional<String> without(Predicate<String> hasStep) {
        return hasStep.test(DONE)
                ? Optional.of("; or switch the host off, and define a bare host in its place or none")
                : Optional.empty();
    }

    public static Recipe of(Recipe recipe, Restore restore) {
        var ids = recipe.placements().stream().map(p -> p.step().id()).toList();
        var needed = List.of(
                "pki/service-accounts",
                KUBELET,
                "etcd/formed",
                "kubeadm/init",
                "kubeadm/join-stacked",
                "kubeadm/join-control-plane",
                "kubeadm/join");
        if (!ids.containsAll(needed)) {
            throw new KhaException("a restore needs a recipe with the standard steps " + String.join(", ", needed));
        }
        var all = new ArrayList<Placement>();
        for (var placement : recipe.placements()) {
            all.addAll(
                    switch (placement.step().id()) {
                        case "etcd/whole", EtcdQuorum.ID, "snapshot/upgrade-awaited", KUBELET -> List.of();
                        case "snapshot/upgrade" ->
                            SnapshotBefore.placements(
                                    new SnapshotOccasion.BeforeRestore(restore),
                                    placement.after().toArray(String[]::new));
                        case "pki/service-accounts" ->
                            List.of(
                                    Placement.on(Cluster::masters, new RestoredKeys(restore)),
                                    placement.after("restore/keys"));
                        case "etcd/formed" ->
                            List.of(
                                    Placement.on(Cluster::etcdMembers, new RestoreStage(restore, Stage.PREPARED)),
                                    Placement.on(Cluster::hosts, new RestoreStage(restore, Stage.STOPPED))
                                            .after("restore/prepared"),
                                    Placement.on(Cluster::etcdMembers, new RestoreStage(restore, Stage.SWAPPED))
                                            .after("restore/stopped"),
                                    placement.after(SWAPPED));
                        case "endpoint/keepalived" ->
                            List.of(new Placement(
                                    placement.step() instanceof KeepalivedRuns
                                            ? new KeepalivedRuns(false)
                                            : placement.step(),
                                    placement.where(),
                                    placement.after(),
                                    placement.rolling(),
                                    placement.gate()));
                        case "kubeadm/init" ->
                            List.of(
                                    recipe.placements()
                                            .get(ids.indexOf(KUBELET))
                                            .after(SWAPPED, "etcd/healthy"),
                                    Placement.on(
                                                    BinariesRecipe.kubeadm(Cluster::masters),
                                                    new RestoreStage(restore, Stage.SERVING))
                                            .after(KUBELET), // a stacked etcd needs other kubelets for its quorum
                                    placement);
                        // The restored etcd has only members that live.
                        case "stacked/dead-members" -> List.of(Placement.on(cluster -> List.of(), placement.step()));
                        case "kubeadm/join-stacked" ->
                            List.of(
                                    Placement.onApi(new RestoredNodesDeleted(restore))
                                            .after("kubeadm/init", BinariesRecipe.NODE),
                                    placement.after("restore/nodes"));
                        case "kubeadm/join-control-plane", "kubeadm/join" -> List.of(placement.after("restore/nodes"));
                        default -> List.of(placement);
                    });
        }
        // Last of all: after any failure, the next restore has to go on instead of beginning anew.
        all.add(Placement.on(Cluster::etcdMembers, new RestoreStage(restore, Stage.DONE))
                .after(all.stream().map(p -> p.step().id()).toArray(String[]::new)));
        return Recipe.of(all);
    }
}
