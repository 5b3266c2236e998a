package io.kha.internal.recipe.restore;

import static io.kha.step.Placement.on;
import static io.kha.step.Placement.onApi;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.internal.recipe.addons.AddonRecipe;
import io.kha.internal.recipe.backup.SnapshotBefore;
import io.kha.internal.recipe.backup.TimerSet;
import io.kha.internal.recipe.backup.TimerTried;
import io.kha.internal.recipe.base.Order;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.drift.FilesRewritten;
import io.kha.internal.recipe.endpoint.KeepalivedRuns;
import io.kha.internal.recipe.etcd.EtcdDataChecked;
import io.kha.internal.recipe.host.HostClaim;
import io.kha.internal.recipe.host.HostFilesPlaced;
import io.kha.internal.recipe.identity.ClusterIdentity;
import io.kha.internal.recipe.identity.HostIdentity;
import io.kha.internal.recipe.node.NodesMarked;
import io.kha.internal.recipe.restore.Restore.Stage;
import io.kha.internal.recipe.upgrade.PoliciesKept;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Lists;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Step;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** A recipe with the steps of a restore. The recipe's own steps prepare bare hosts, and start what the restore has stopped. */
public final class RestoreRecipe {

    /** Maintenance waits for the next plan, so that no drain, gate or upgrade keeps a restore from ending. */
    private static final Set<StepId> MAINTENANCE = EnumSet.of(
            StepId.UPGRADE_ADDONS,
            StepId.UPGRADE_ADDONS_SPARED,
            StepId.UPGRADE_CONTAINERD,
            StepId.UPGRADE_CONTROL_PLANE,
            StepId.UPGRADE_DEAD_NODES,
            StepId.UPGRADE_HOST,
            StepId.UPGRADE_IMAGES,
            StepId.UPGRADE_KUBELET,
            StepId.UPGRADE_KUBELET_FLAGS,
            StepId.UPGRADE_RUNTIME,
            StepId.RUNTIME_DOCKER_PROXY,
            StepId.STACKED_NEXT_ETCD,
            StepId.DRAINS_ENDED);

    private RestoreRecipe() {}

    private static Recipe withoutMaintenance(Recipe recipe) {
        var left = PoliciesKept.in(recipe);
        for (var placement : recipe.placements()) {
            var step = placement.step();
            if (step instanceof MaintenanceStep
                    && StepId.of(step.id()).filter(MAINTENANCE::contains).isPresent()) {
                left = left.without(step.id());
            }
        }
        return left;
    }

    public static Recipe of(Recipe recipe, Restore restore) {
        var ids = recipe.placements().stream().map(p -> p.step().id()).toList();
        var needed = List.of(
                StepId.HOST_IDENTITY.id(),
                StepId.PKI_SERVICE_ACCOUNTS.id(),
                StepId.KUBELET_RUNS.id(),
                StepId.ETCD_FORMED.id(),
                StepId.KUBEADM_INIT.id(),
                StepId.KUBEADM_JOIN_STACKED.id(),
                StepId.KUBEADM_JOIN_CONTROL_PLANE.id(),
                StepId.KUBEADM_JOIN.id());
        if (!ids.containsAll(needed)) {
            throw ErrorCode.INVALID_RECIPE.exception(
                    "a restore needs a recipe with the standard steps " + String.join(", ", needed));
        }
        var all = new ArrayList<Placement>();
        var barrier = new String[0];
        for (var placement : withoutMaintenance(recipe).placements()) {
            for (var each : StepId.of(placement.step().id())
                    .map(id -> instead(id, placement, recipe, restore))
                    .orElse(List.of(placement))) {
                all.add(each.after(barrier));
            }
            // After the checks and the snapshot, and before any step that treats nodes and bare hosts differently.
            if (restore.rebuilds() && placement.step().id().equals(StepId.HOST_IDENTITY.id())) {
                all.add(afterAll(all, on(Where::withLeaving, new RebuildTried(restore, recipe))));
                all.add(afterAll(all, on(Cluster::etcdMembers, new RebuildBegun(restore))));
                all.add(afterAll(
                        all, on(Where::withLeaving, new HostRebuilt(restore)).rolling("")));
                barrier = new String[] {StepId.RESTORE_REBUILT.id()};
            }
        }
        // Last of all: after any failure, the next restore has to go on instead of beginning anew.
        all.add(afterAll(all, on(Cluster::etcdMembers, new RestoreStage(restore, Stage.DONE))));
        return Recipe.of(all);
    }

    private static Placement afterAll(List<Placement> earlier, Placement placement) {
        return placement.after(earlier.stream().map(p -> p.step().id()).toArray(String[]::new));
    }

    /** What a restore has in the place of a standard step. */
    private static List<Placement> instead(StepId id, Placement placement, Recipe recipe, Restore restore) {
        var origin =
                restore.backup().map(backup -> backup.contents().identity()).orElse(ClusterIdentity.NONE);
        var replaces = restore.backup().isPresent() || (restore.kind() == Restore.Kind.UNDO && restore.swaps());
        return switch (id) {
            case ETCD_WHOLE, KUBELET_REGISTERED, NODES_ROLES, KUBELET_RUNS -> List.of();
            case CLUSTER_FOUNDING, ETCD_UNDIVIDED, ETCD_QUORUM, SNAPSHOT_UPGRADE_AWAITED ->
                restore.swaps() ? List.of() : List.of(placement);
            // The restored etcd has no leaving member, and the next plan drains and resets what is left of these hosts.
            case MAINTENANCE_ALLOWED,
                    LEAVING_CHECKED,
                    LEAVING_DRAINED,
                    LEAVING_PACED,
                    LEAVING_NODES,
                    LEAVING_ETCD,
                    LEAVING_RESET,
                    LEAVING_VIP ->
                List.of(restore.backup().isPresent() ? on(cluster -> List.of(), placement.step()) : placement);
            case ETCD_DATA ->
                List.of(
                        on(
                                Where.when(cluster -> replaces, Cluster::hosts),
                                new RestoreAllowed(origin, restore.rebuilds())),
                        with(placement, new EtcdDataChecked(restore.swaps())));
            case ADDONS_BEFORE_NODES, ADDONS_INSTALLED ->
                List.of(with(placement, AddonRecipe.inRestore(placement.step())));
            case CHARTS_RENDERED, CHARTS_OBJECTS_MOVED -> List.of(AddonRecipe.movingInRestore(placement));
            case NODES_READY ->
                List.of(
                        placement.step() instanceof NamedStep.Restoring own
                                ? with(placement, own.inRestore())
                                : placement);
            case NODE_REWRITTEN -> List.of(with(placement, new FilesRewritten(true)));
            case HOST_FILES -> List.of(with(placement, new HostFilesPlaced(false)));
            case TIMER_SET -> List.of(with(placement, new TimerSet(false)));
            case TIMER_TRIED -> List.of(with(placement, new TimerTried(false)));
            case HOST_CLAIM ->
                List.of(with(placement, new HostClaim(restore.backup().isPresent())));
            case NODES_MARKS -> List.of(with(placement, new NodesMarked(true)));
            case HOST_IDENTITY -> List.of(with(placement, new HostIdentity(origin)));
            case SNAPSHOT_UPGRADE ->
                !restore.swaps()
                        ? List.of(placement)
                        : restore.backup().isEmpty()
                                ? List.of()
                                : SnapshotBefore.placements(
                                        new BeforeRestore(restore),
                                        placement.after().toArray(String[]::new));
            case PKI_SERVICE_ACCOUNTS ->
                List.of(
                        on(Where.when(cluster -> replaces, Cluster::masters), new RestoredKeys(restore)),
                        placement.after(StepId.RESTORE_KEYS.id()));
            case ETCD_FORMED -> Lists.with(swapping(restore), placement.after(StepId.RESTORE_COMMITTED.id()));
            case ETCD_JOINED ->
                List.of(
                        on(placement.where(), new RestoredQuorumAwaited()).after(StepId.ETCD_FORMED.id()),
                        placement.after(StepId.RESTORE_QUORUM.id()));
            case ENDPOINT_KEEPALIVED ->
                List.of(
                        placement.step() instanceof KeepalivedRuns
                                ? with(placement, KeepalivedRuns.withoutFormerPeers())
                                : placement);
            case KUBEADM_INIT ->
                List.of(
                        kubelet(recipe).after(StepId.RESTORE_COMMITTED.id(), StepId.ETCD_HEALTHY.id()),
                        // A stacked etcd needs other kubelets for its quorum.
                        on(Where.kubeadm(Cluster::masters), new RestoreStage(restore, Stage.SERVING))
                                .after(StepId.KUBELET_RUNS.id()),
                        placement);
            // A newly restored etcd has only members that live.
            case STACKED_DEAD_MEMBERS ->
                List.of(
                        restore.swaps() && restore.kind() == Restore.Kind.RESTORE
                                ? on(cluster -> List.of(), placement.step())
                                : with(placement, new RestoredMembersRemoved(placement.step()))
                                        .after(StepId.RESTORE_SERVING.id()));
            case KUBEADM_JOIN_STACKED ->
                List.of(
                        on(
                                        Where.when(cluster -> restore.kind() == Restore.Kind.UNDO, Cluster::masters),
                                        new RestoreStage(restore, Stage.RESTARTED))
                                .after(StepId.KUBEADM_INIT.id(), StepId.BINARIES_NODE.id()),
                        onApi(new RestoredNodesDeleted(restore))
                                .after(
                                        StepId.KUBEADM_INIT.id(),
                                        StepId.BINARIES_NODE.id(),
                                        StepId.RESTORE_RESTARTED.id()),
                        placement.after(StepId.RESTORE_NODES.id()));
            case KUBEADM_JOIN_CONTROL_PLANE, KUBEADM_JOIN -> List.of(placement.after(StepId.RESTORE_NODES.id()));
            default ->
                List.of(
                        Trait.NEEDS_PRESENT_DATA.isOf(id.id())
                                ? on(cluster -> List.of(), placement.step())
                                : placement);
        };
    }

    private static Placement kubelet(Recipe recipe) {
        return recipe.placements().stream()
                .filter(p -> p.step().id().equals(StepId.KUBELET_RUNS.id()))
                .findFirst()
                .orElseThrow();
    }

    private static Placement with(Placement placement, Step step) {
        return new Placement(step, placement.where(), placement.after(), placement.rolling(), placement.gate());
    }

    /** The steps before etcd starts, each on all hosts before the next. */
    private static List<Placement> swapping(Restore restore) {
        var all = new ArrayList<Placement>();
        all.add(on(Cluster::etcdMembers, new RestoreStage(restore, Stage.PREPARED)));
        if (restore.backup().isPresent()) {
            all.add(on(Cluster::etcdMembers, new FormerClusterNoted(restore)));
        }
        if (restore.kind() != Restore.Kind.GIVE_UP) {
            all.add(on(Cluster::hosts, new RestoreStage(restore, Stage.STOPPED)));
        }
        all.add(on(Cluster::etcdMembers, new RestoreStage(restore, Stage.SWAPPED)));
        all.add(on(Cluster::etcdMembers, new RestoreStage(restore, Stage.COMMITTED)));
        return Order.inTurn(List.of(StepId.RESTORE_KEYS.id()), all);
    }
}
