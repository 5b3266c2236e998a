package io.kha.internal.recipe.restore;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.Loss;
import io.kha.PlannedStep;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.AddonScripts;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.components.Components;
import io.kha.internal.recipe.etcdmember.EtcdContainer;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.pki.EncryptionFile;
import io.kha.internal.recipe.settings.EtcdServersListed;
import io.kha.internal.recipe.settings.SettingsStep;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.ErrorCodes;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.step.StepWithId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import io.kha.transport.RunState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One stage of a restore on a host. Each ends on all hosts before the next begins. */
record RestoreStage(Restore restore, Restore.Stage stage) implements StepWithId, Destructive, Disruptive {
    private static final Read.Run STOPPING = new Read.Run("end-control-plane");

    @Override
    public StepId stepId() {
        return switch (stage) {
            case BEGUN, PREPARED ->
                restore.kind() == Restore.Kind.RESTORE ? StepId.RESTORE_PREPARED : StepId.RESTORE_CHECKED;
            case STOPPED -> StepId.RESTORE_STOPPED;
            case SWAPPED -> restore.kind().swap;
            case COMMITTED -> StepId.RESTORE_COMMITTED;
            case SERVING -> StepId.RESTORE_SERVING;
            case RESTARTED -> StepId.RESTORE_RESTARTED;
            case DONE -> StepId.RESTORE_DONE;
        };
    }

    @Override
    public String title() {
        var restores = restore.kind() == Restore.Kind.RESTORE;
        return switch (stage) {
            case BEGUN, PREPARED ->
                restores
                        ? "the backup is unpacked next to etcd's current data"
                        : "the data from before the restore can be used";
            case STOPPED -> "the cluster's components are stopped for the restore";
            case SWAPPED ->
                restores
                        ? "the etcd member has the backup's data"
                        : "the etcd member has the data from before the restore";
            case COMMITTED -> "the data is in place on all etcd members";
            case SERVING ->
                restores ? "the apiserver serves the backup's objects" : "the apiserver serves the former objects";
            case RESTARTED -> "system pods are restarted to renew their API watches";
            case DONE -> "the restore has finished";
        };
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        return stage == Restore.Stage.SWAPPED ? RestoreLosses.of(id(), restore, seen, fleet) : List.of();
    }

    @Override
    public List<Loss> overwrittenBy(PlannedStep other, Fleet fleet) {
        return stage == Restore.Stage.SERVING ? new RestoredSettings(restore, fleet).losses(other) : List.of();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(Roles.reads());
        reads.addAll(List.of(Restore.NOTE, RestoreProgress.BEGUN));
        if (stage == Restore.Stage.STOPPED) {
            reads.addAll(PodAddresses.reads(scope.cluster()));
        }
        if (stage == Restore.Stage.SERVING) {
            reads.addAll(List.of(Apiservers.MANIFEST, STOPPING));
        }
        Components.of(scope.cluster()).units(scope.host()).forEach(unit -> reads.add(new Read.Unit(unit)));
        if (scope.cluster().etcdMembers().contains(scope.host())) {
            reads.addAll(EtcdMember.of(scope).reads());
            reads.addAll(List.of(
                    EtcdMember.of(scope).healthRead(),
                    Read.file(RestoreSwap.ETCDUTL),
                    Read.text(Notes.ETCD_FORMED),
                    Read.file(EtcdUnit.ENVIRONMENT)));
            reads.addAll(Restore.reads(scope.cluster()));
        }
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var progress = new RestoreProgress(fleet);
        if (stage == Restore.Stage.PREPARED) {
            var refusal = refusal(progress);
            if (refusal.isPresent()) {
                return refusal.get();
            }
        }
        // Any other host that has no note by now was reinstalled, and joins like a bare host.
        if (stage.compareTo(Restore.Stage.COMMITTED) < 0
                && (!restore.swaps() || progress.isCommitted(restore.id()))
                && !wasLeftOut(seen, progress)) {
            return Decision.satisfied();
        }
        if (stage == Restore.Stage.STOPPED && restore.reached(stage, seen)) {
            return Decision.of(
                    "the stopped components are running again, for example after a reboot", stop(seen, fleet, false));
        }
        var swap = new RestoreSwap(restore, seen, fleet);
        return restore.upTo(stage, seen, () -> switch (stage) {
            case BEGUN, PREPARED -> Restore.members(fleet).contains(seen.host()) ? swap.prepare() : List.of();
            case STOPPED -> stop(seen, fleet, true);
            case SWAPPED -> Restore.members(fleet).contains(seen.host()) ? swap.swap() : List.of();
            case COMMITTED -> commit(seen);
            case SERVING -> serve(seen, fleet);
            case RESTARTED ->
                ControlPlane.existing(fleet).equals(Optional.of(seen.host()))
                        ? List.of(HostScript.of("restore-watchers", restore.id())
                                .awaiting(Awaiting.API)
                                .restarting(seen.host(), fleet.cluster())
                                .attached(Duration.ofMinutes(20), ApiLists.DISTURBED))
                        : List.of();
            case DONE -> end(seen, fleet);
        });
    }

    /** A worker that the interrupted restore did not name may have lost its Node, which a kubelet registers only when it starts. */
    private boolean wasLeftOut(Seen seen, RestoreProgress progress) {
        var cluster = progress.fleet().cluster();
        return stage == Restore.Stage.STOPPED
                && !restore.swaps()
                && !restore.reached(stage, seen)
                && Roles.isNode(seen)
                && !Roles.isMaster(seen)
                && !cluster.etcdMembers().contains(seen.host())
                && progress.committed().isPresent();
    }

    private Optional<Decision> refusal(RestoreProgress progress) {
        var fleet = progress.fleet();
        var committed = progress.isCommitted(restore.id());
        // Giving up stops nothing, so it would not join this script, which would end what it starts.
        if (restore.kind() == Restore.Kind.GIVE_UP && !committed) {
            var now = fleet.advisory();
            for (var master : now.answering(fleet.cluster().masters())) {
                if (now.seen(master).get(STOPPING).status() == RunState.Status.RUNNING) {
                    var what = "the restore is still stopping the control plane";
                    return Optional.of(ErrorCodes.refused(
                            fleet,
                            ErrorCode.HOST_BUSY,
                            master.name(),
                            what,
                            Remedy.RETRY.as("plan again in a minute")));
                }
            }
        }
        // After a restore has ended, an empty folder is the usual reason for the next one.
        var disks = !committed
                        && (restore.kind() != Restore.Kind.RESTORE
                                || progress.unfinished().isPresent())
                ? progress.diskRefusal()
                : Optional.<Decision>empty();
        if (disks.isEmpty() && restore.isVoid(fleet)) {
            return Optional.of(ErrorCodes.refused(
                    fleet,
                    ErrorCode.STALE_PLAN,
                    "restore",
                    "the plan is out of date: a later restore has begun, this one was undone or has progressed, or a member has lost its data",
                    Remedies.of("make a new plan. ", Remedy.PLAN, " shows the state of the restore")));
        }
        return disks.or(() -> committed
                        || restore.kind() == Restore.Kind.RESTORE
                        || progress.members().size()
                                < fleet.cluster().etcdMembers().size()
                ? Optional.empty()
                : UndoObstacles.refusal(restore, fleet));
    }

    /** Keeps what an ordinary plan needs of the backup. */
    private List<Op> commit(Seen seen) {
        var text = restore.backup()
                .map(backup -> RestoreProgress.committing(backup.snapshot().sha256(), restore.ownNodes()))
                .orElse(RestoreProgress.committing("", List.of()));
        return restore.swaps() || seen.text(RestoreProgress.BEGUN.path()).isEmpty()
                ? NeededOps.text(seen, RestoreProgress.BEGUN.path(), text)
                : List.of();
    }

    private List<Op> end(Seen seen, Fleet fleet) {
        var ops = new ArrayList<Op>();
        if (restore.kind() == Restore.Kind.RESTORE) {
            ops.add(HostScript.of("restore-write")
                    .defining("etcdctl", EtcdMember.of(seen.host(), fleet).local())
                    .attached(Duration.ofMinutes(3), Map.of()));
        }
        if (seen.get(RestoreProgress.BEGUN).exists()) {
            ops.add(new Op.Remove(RestoreProgress.BEGUN.path()));
        }
        return ops;
    }

    private List<Op> stop(Seen seen, Fleet fleet, boolean first) {
        var cluster = fleet.cluster();
        var ops = new ArrayList<Op>();
        if (cluster.etcdMembers().contains(seen.host())) {
            ops.addAll(NeededOps.text(seen, RestoreProgress.BEGUN.path(), ""));
        }
        // The backup may have Secrets in the clear, or with an earlier key.
        if (first
                && EncryptionConfig.isUsed(cluster)
                && cluster.masters().contains(seen.host())
                && restore.backup()
                        .filter(it -> it.contents().isEncryptedAs(cluster))
                        .isEmpty()) {
            ops.add(EncryptionFile.REWRITE.begin());
        }
        var running = Components.of(cluster).units(seen.host()).stream()
                .filter(unit -> Roles.isNode(seen)
                        && !List.of("inactive", "failed")
                                .contains(seen.unit(unit).active()))
                .toList();
        if (Roles.isMaster(seen) && (first || !running.isEmpty())) {
            ops.addAll(Components.of(cluster).end());
        }
        running.forEach(unit -> ops.add(new Op.Unit(unit, Op.Unit.Action.STOP)));
        if (first || !running.isEmpty()) {
            ops.addAll(PodAddresses.release(restore, seen, fleet));
        }
        if (cluster.etcdMembers().contains(seen.host()) && !cluster.etcd().isStacked()) {
            if (Runtimes.runsEtcd(cluster) || EtcdContainer.isToBecomeUnit(seen, cluster, fleet.inventory())) {
                ops.addAll(
                        seen.get(EtcdContainer.READ).exists()
                                ? NeededOps.containerRemoved(EtcdContainer.NAME)
                                : List.of());
            } else if (new EtcdMember(cluster, seen.host(), fleet.inventory()).runs(seen)) {
                ops.add(new Op.Unit(EtcdUnit.NAME, Op.Unit.Action.STOP));
            }
        }
        return ops;
    }

    /** The restored kubeadm-config may name members that are gone, and the next upgrade would use them (kubernetes#93161). */
    private List<Op> serve(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var servers = cluster.kubeadm()
                .extraArgs(Kubeadm.Component.APISERVER)
                .getOrDefault("etcd-servers", String.join(",", KubeadmDocuments.etcdEndpoints(cluster)));
        if (!Roles.isMaster(seen)) {
            return List.of();
        }
        if (restore.kind() == Restore.Kind.GIVE_UP) {
            return List.of(Apiservers.awaitReady(seen.host(), cluster));
        }
        var ops = new ArrayList<>(SettingsStep.again(seen, fleet, new RestoredSettings(restore, fleet)::has));
        if (!cluster.etcd().isStacked()) {
            ops.addAll(EtcdServersListed.change(servers, seen, cluster));
        }
        ops.add(Apiservers.awaitReady(seen.host(), cluster));
        if (Release.of(cluster).stacksEtcd() && ControlPlane.existing(fleet).equals(Optional.of(seen.host()))) {
            ops.add(AddonScripts.of(
                            SettingsStep.script("restore-config", seen, cluster).awaiting(Awaiting.API))
                    .with(List.of(cluster.etcd().isStacked() ? "local" : "external", "v" + cluster.kubernetes()))
                    .attached(Duration.ofMinutes(6), Map.of()));
        }
        return List.copyOf(ops);
    }

    @Override
    public Set<Outage> outages(Host host, Cluster cluster, List<Op> ops) {
        if (PodAddresses.areReleasedBy(ops)) {
            return Set.of(Outage.PODS_READDRESSED);
        }
        return stage == Restore.Stage.SWAPPED && restore.kind() == Restore.Kind.RESTORE
                ? Set.of(Outage.RESTORE)
                : stage == Restore.Stage.SWAPPED && restore.kind() == Restore.Kind.UNDO
                        ? Set.of(Outage.UNDO)
                        : Set.of();
    }
}
