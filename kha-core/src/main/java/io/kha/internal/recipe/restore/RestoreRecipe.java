package io.kha.internal.recipe.restore;

import static io.kha.step.Placement.on;
import static io.kha.step.Placement.onApi;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.internal.recipe.addons.AddonRecipe;
import io.kha.internal.recipe.backup.SnapshotBefore;
import io.kha.internal.recipe.backup.TimerSet;
import io.kha.internal.recipe.backup.TimerTried;
import io.kha.internal.recipe.base.Order;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.drift.FilesRewritten;
import io.kha.internal.recipe.etcd.EtcdDataChecked;
import io.kha.internal.recipe.host.HostClaim;
import io.kha.internal.recipe.host.HostFilesPlaced;
import io.kha.internal.recipe.identity.ClusterIdentity;
import io.kha.internal.recipe.identity.DefaultsRecorded;
import io.kha.internal.recipe.identity.HostIdentity;
import io.kha.internal.recipe.kubeadm.KubeadmInit;
import io.kha.internal.recipe.node.NodesMarked;
import io.kha.internal.recipe.restore.Restore.Stage;
import io.kha.internal.recipe.upgrade.PoliciesKept;
import io.kha.internal.recipe.upgrade.RuntimeAccessSet;
import io.kha.internal.step.Declaration;
import io.kha.internal.step.InRestore;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Providers;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** A recipe with the steps of a restore. The recipe's own steps prepare bare hosts, and start what the restore has stopped. */
public final class RestoreRecipe {

    private final Restore restore;
    private final List<Placement> all;

    private RestoreRecipe(Recipe recipe, Restore restore) {
        this.restore = restore;
        this.all = new ArrayList<>(recipe.placements());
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
        var it = new RestoreRecipe(PoliciesKept.in(recipe), restore);
        it.adaptSteps();
        it.replaceData();
        it.startAgain();
        it.takeWhatIsNeeded();
        if (restore.rebuilds()) {
            it.rebuildHosts(recipe);
        }
        // Last of all: after any failure, the next restore has to go on instead of beginning anew.
        it.all.add(afterAll(it.all, it.stage(Cluster::etcdMembers, Stage.DONE)));
        return Recipe.of(it.all);
    }

    /** What depends on the hosts is decided by {@link LeftWork}. */
    private void takeWhatIsNeeded() {
        var dropped = new HashSet<String>();
        for (var step : all.stream().map(Placement::step).toList()) {
            var taken = Declaration.of(step.id()).restore();
            if (taken == InRestore.NEVER || (taken == InRestore.AFTER_SWAP && restore.swaps())) {
                dropped.add(step.id());
            } else if (taken == InRestore.DATA_UNKNOWN
                    || (taken == InRestore.WITHOUT_BACKUP && restore.backup().isPresent())) {
                change(step.id(), RestoreRecipe::nowhere);
            }
        }
        drop(dropped);
    }

    private void drop(Set<String> ids) {
        var kept = all.stream()
                .filter(p -> !ids.contains(p.step().id()))
                .map(p -> new Placement(
                        p.step(),
                        p.where(),
                        p.after().stream().filter(id -> !ids.contains(id)).collect(Collectors.toSet()),
                        p.rolling(),
                        p.gate()))
                .toList();
        var rest = Providers.standardSteps().without(kept, ids, all);
        all.clear();
        all.addAll(rest);
    }

    /** The standard steps that work differently in a restore. */
    private void adaptSteps() {
        List.<Step>of(
                        new EtcdDataChecked(restore.swaps()),
                        new HostClaim(restore.backup().isPresent()),
                        new HostIdentity(origin()),
                        new DefaultsRecorded(true),
                        new HostFilesPlaced(false),
                        new RuntimeAccessSet(true, false),
                        new FilesRewritten(true),
                        new NodesMarked(true),
                        new TimerSet(false),
                        new TimerTried(false))
                .forEach(step -> change(step.id(), p -> with(p, step)));
        var init = new KubeadmInit(fleet -> new RestoredSettings(restore, fleet).hasKubeProxyFields());
        all.replaceAll(p -> p.step() instanceof KubeadmInit ? with(p, init) : p);
        all.replaceAll(p -> p.step() instanceof NamedStep.Restoring own ? with(p, own.inRestore()) : p);
        all.replaceAll(AddonRecipe::inRestore);
    }

    private ClusterIdentity origin() {
        return restore.backup().map(backup -> backup.contents().identity()).orElse(ClusterIdentity.NONE);
    }

    private void replaceData() {
        var replaces = restore.backup().isPresent() || (restore.kind() == Restore.Kind.UNDO && restore.swaps());
        var allowed = new RestoreAllowed(origin(), restore.rebuilds());
        before(StepId.ETCD_DATA, _ -> List.of(on(Where.when(_ -> replaces, Cluster::hosts), allowed)));
        if (restore.rebuilds()) {
            // The move would wait for a quorum. Each member is stopped anyway, and starts again as a unit.
            change(StepId.ETCD_UNIT.id(), RestoreRecipe::nowhere);
            var occasion = new BeforeRestore(restore);
            before(
                    StepId.SNAPSHOT_UPGRADE,
                    p -> SnapshotBefore.placements(occasion, p.after().toArray(String[]::new)));
        }
        var keys = on(Where.when(_ -> replaces, Cluster::masters), new RestoredKeys(restore));
        before(StepId.PKI_SERVICE_ACCOUNTS, _ -> List.of(keys), StepId.RESTORE_KEYS.id());
        before(StepId.ETCD_FORMED, _ -> swapping(restore), StepId.RESTORE_COMMITTED.id());
        before(
                StepId.ETCD_JOINED,
                p -> List.of(on(p.where(), new RestoredQuorumAwaited()).after(StepId.ETCD_FORMED.id())),
                StepId.RESTORE_QUORUM.id());
    }

    /** Kubelets start once the data is in place, and hosts join once the lost ones are forgotten. */
    private void startAgain() {
        var kubelet =
                all.remove(place(StepId.KUBELET_RUNS)).after(StepId.RESTORE_COMMITTED.id(), StepId.ETCD_HEALTHY.id());
        // A stacked etcd needs other kubelets for its quorum.
        var serving = stage(Where.kubeadm(Cluster::masters), Stage.SERVING).after(StepId.KUBELET_RUNS.id());
        before(StepId.KUBEADM_INIT, _ -> List.of(kubelet, serving));
        change(
                StepId.STACKED_DEAD_MEMBERS.id(),
                p -> restore.swaps() && restore.kind() == Restore.Kind.RESTORE
                        ? nowhere(p) // a newly restored etcd has only members that live
                        : with(p, new RestoredMembersRemoved(p.step())).after(StepId.RESTORE_SERVING.id()));
        var undoing = Where.when(_ -> restore.kind() == Restore.Kind.UNDO, Cluster::masters);
        before(
                StepId.KUBEADM_JOIN_STACKED,
                _ -> Order.inTurn(
                        List.of(StepId.KUBEADM_INIT.id(), StepId.BINARIES_NODE.id()),
                        List.of(stage(undoing, Stage.RESTARTED), onApi(new RestoredNodesDeleted(restore)))));
        all.replaceAll(p -> Trait.JOINS.isOf(p.step().id()) ? p.after(StepId.RESTORE_NODES.id()) : p);
    }

    /** After the checks and the snapshot, and before any step that treats nodes and bare hosts differently. */
    private void rebuildHosts(Recipe recipe) {
        int at = place(StepId.HOST_IDENTITY) + 1;
        all.subList(at, all.size()).replaceAll(p -> p.after(StepId.RESTORE_REBUILT.id()));
        var first = all.subList(0, at);
        first.add(afterAll(first, on(Where::withLeaving, new RebuildTried(restore, recipe))));
        first.add(afterAll(first, on(Cluster::etcdMembers, new RebuildBegun(restore))));
        first.add(afterAll(first, Order.oneAtATime(Where::withLeaving, new HostRebuilt(restore))));
    }

    private Placement stage(Function<Cluster, List<Host>> hosts, Stage stage) {
        return on(hosts, new RestoreStage(restore, stage));
    }

    private int place(StepId step) {
        return all.stream().map(p -> p.step().id()).toList().indexOf(step.id());
    }

    /** Adds steps before a standard one, if the recipe has it, and lets it wait for some of them. */
    private void before(StepId step, Function<Placement, List<Placement>> added, String... awaited) {
        int at = place(step);
        if (at >= 0) {
            all.addAll(at, added.apply(all.get(at)));
            change(step.id(), p -> p.after(awaited));
        }
    }

    private void change(String step, UnaryOperator<Placement> change) {
        all.replaceAll(p -> p.step().id().equals(step) ? change.apply(p) : p);
    }

    private static Placement nowhere(Placement placement) {
        return on(_ -> List.of(), placement.step());
    }

    private static Placement afterAll(List<Placement> earlier, Placement placement) {
        return placement.after(earlier.stream().map(p -> p.step().id()).toArray(String[]::new));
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
