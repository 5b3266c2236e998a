package io.kha.internal.recipe.restore;

import static io.kha.step.Placement.on;
import static io.kha.step.Placement.onApi;

import io.kha.Cluster;
import io.kha.KhaException;
import io.kha.Plan;
import io.kha.internal.recipe.backup.SnapshotBefore;
import io.kha.internal.recipe.backup.TimerSet;
import io.kha.internal.recipe.backup.TimerTried;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Order;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.endpoint.KeepalivedRuns;
import io.kha.internal.recipe.etcd.EtcdDataChecked;
import io.kha.internal.recipe.etcd.EtcdQuorum;
import io.kha.internal.recipe.etcd.EtcdShrunk;
import io.kha.internal.recipe.etcd.EtcdUndivided;
import io.kha.internal.recipe.host.HostClaim;
import io.kha.internal.recipe.identity.ClusterIdentity;
import io.kha.internal.recipe.identity.FoundingAllowed;
import io.kha.internal.recipe.identity.HostIdentity;
import io.kha.internal.recipe.node.MasterRoles;
import io.kha.internal.recipe.node.NodeRegistered;
import io.kha.internal.recipe.node.NodesMarked;
import io.kha.internal.recipe.restore.Restore.Stage;
import io.kha.internal.util.Lists;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Step;
import java.util.ArrayList;
import java.util.List;

/** A recipe with the steps of a restore. The recipe's own steps prepare bare hosts, and start what the restore has stopped. */
public final class RestoreRecipe {
    public static final String SWAPPED = "restore/swapped";
    static final String UNDONE = "restore/undone";
    private static final String GIVEN_UP = "restore/given-up";
    static final List<String> SWAPS = List.of(SWAPPED, UNDONE, GIVEN_UP);
    private static final String COMMITTED = "restore/committed";
    private static final String KUBELET = "kubelet/runs";

    private RestoreRecipe() {}

    /** Whether a plan is that of a restore. */
    public static boolean made(Plan plan) {
        return plan.steps().stream().anyMatch(step -> step.id().equals(Names.RESTORE_DONE_STEP));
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
        var origin =
                restore.backup().map(backup -> backup.contents().identity()).orElse(ClusterIdentity.NONE);
        var replaces = restore.backup().isPresent() || (restore.kind() == Restore.Kind.UNDO && restore.swaps());
        var all = new ArrayList<Placement>();
        for (var placement : recipe.placements()) {
            all.addAll(
                    switch (placement.step().id()) {
                        case "etcd/whole", NodeRegistered.ID, MasterRoles.ID, KUBELET -> List.of();
                        case FoundingAllowed.ID, EtcdUndivided.ID, EtcdQuorum.ID, "snapshot/upgrade-awaited" ->
                            restore.swaps() ? List.of() : List.of(placement);
                        case EtcdDataChecked.ID ->
                            List.of(
                                    on(Where.when(cluster -> replaces, Cluster::hosts), new RestoreAllowed(origin)),
                                    with(placement, new EtcdDataChecked(restore.swaps())));
                        // The sizes that the plan sees are not those of the restored data.
                        case EtcdShrunk.ID -> List.of(on(cluster -> List.of(), placement.step()));
                        // Nor are its releases. The next plan uninstalls those that the definition lacks.
                        case "charts/spared", "charts/removed", "charts/helm-removed" ->
                            List.of(on(cluster -> List.of(), placement.step()));
                        case TimerSet.ID -> List.of(with(placement, new TimerSet(false)));
                        case TimerTried.ID -> List.of(with(placement, new TimerTried(false)));
                        case "host/claim" ->
                            List.of(with(
                                    placement, new HostClaim(restore.backup().isPresent())));
                        case NodesMarked.ID -> List.of(with(placement, new NodesMarked(true)));
                        case "host/identity" -> List.of(with(placement, new HostIdentity(origin)));
                        case "snapshot/upgrade" ->
                            !restore.swaps()
                                    ? List.of(placement)
                                    : restore.backup().isEmpty()
                                            ? List.of()
                                            : SnapshotBefore.placements(
                                                    new BeforeRestore(restore),
                                                    placement.after().toArray(String[]::new));
                        case "pki/service-accounts" ->
                            List.of(
                                    on(Where.when(cluster -> replaces, Cluster::masters), new RestoredKeys(restore)),
                                    placement.after("restore/keys"));
                        case "etcd/formed" -> Lists.with(swapping(restore), placement.after(COMMITTED));
                        case "etcd/joined" ->
                            List.of(
                                    on(placement.where(), new RestoredQuorumAwaited())
                                            .after("etcd/formed"),
                                    placement.after(RestoredQuorumAwaited.ID));
                        case "endpoint/keepalived" ->
                            List.of(
                                    placement.step() instanceof KeepalivedRuns
                                            ? with(placement, KeepalivedRuns.withoutFormerPeers())
                                            : placement);
                        case "kubeadm/init" ->
                            List.of(
                                    recipe.placements()
                                            .get(ids.indexOf(KUBELET))
                                            .after(COMMITTED, "etcd/healthy"),
                                    on(Where.kubeadm(Cluster::masters), new RestoreStage(restore, Stage.SERVING))
                                            .after(KUBELET), // a stacked etcd needs other kubelets for its quorum
                                    placement);
                        // A newly restored etcd has only members that live.
                        case "stacked/dead-members" ->
                            List.of(
                                    restore.swaps() && restore.kind() == Restore.Kind.RESTORE
                                            ? on(cluster -> List.of(), placement.step())
                                            : with(placement, new RestoredMembersRemoved(placement.step()))
                                                    .after("restore/serving"));
                        case "kubeadm/join-stacked" ->
                            List.of(
                                    on(
                                                    Where.when(
                                                            cluster -> restore.kind() == Restore.Kind.UNDO,
                                                            Cluster::masters),
                                                    new RestoreStage(restore, Stage.RESTARTED))
                                            .after("kubeadm/init", Names.NODE_UNITS_STEP),
                                    onApi(new RestoredNodesDeleted(restore))
                                            .after("kubeadm/init", Names.NODE_UNITS_STEP, "restore/restarted"),
                                    placement.after("restore/nodes"));
                        case "kubeadm/join-control-plane", "kubeadm/join" -> List.of(placement.after("restore/nodes"));
                        default -> List.of(placement);
                    });
        }
        // Last of all: after any failure, the next restore has to go on instead of beginning anew.
        all.add(on(Cluster::etcdMembers, new RestoreStage(restore, Stage.DONE))
                .after(all.stream().map(p -> p.step().id()).toArray(String[]::new)));
        return Recipe.of(all);
    }

    private static Placement with(Placement placement, Step step) {
        return new Placement(step, placement.where(), placement.after(), placement.rolling(), placement.gate());
    }

    /** The id of the step that changes the members' data. */
    static String swap(Restore restore) {
        return switch (restore.kind()) {
            case RESTORE -> SWAPPED;
            case UNDO -> UNDONE;
            case GIVE_UP -> GIVEN_UP;
        };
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
        return Order.inTurn(List.of("restore/keys"), all);
    }
}
