package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.Loss;
import io.kha.internal.model.Release;
import io.kha.internal.render.EtcdArguments;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.FileState;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** One stage of a restore on a host. Each ends on all hosts before the next begins. */
record RestoreStage(Restore restore, Restore.Stage stage) implements Destructive {
    private static final String SENT = "/var/lib/kha/restore.db.gz";
    private static final String ETCDUTL = EtcdProgram.path("etcdutl", true);

    @Override
    public String id() {
        return "restore/" + stage.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String title() {
        return switch (stage) {
            case PREPARED -> "the backup's data lies beside the member's";
            case STOPPED -> "etcd, the control plane and the kubelet are stopped";
            case SWAPPED -> "the member has the backup's data";
            case SERVING -> "the apiserver serves the backup's objects";
            case DONE -> "the restore has ended";
        };
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet, Workloads workloads) {
        return stage == Restore.Stage.SWAPPED ? HostLosses.restored(id(), restore, seen, fleet) : List.of();
    }

    /** Clients first. flanneld too, whose lease is in etcd. */
    private static List<String> units(Host host, Cluster cluster) {
        var units = new ArrayList<String>();
        HostUnit.programs(host, cluster).forEach(program -> units.add(0, program.unit()));
        return cluster.binaries().isEmpty() && StandardRecipe.nodes(cluster).contains(host)
                ? List.of(KubeletRuns.UNIT)
                : units;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(KubeadmRun.nodeReads());
        reads.addAll(List.of(Restore.NOTE, RestoreFinished.BEGUN));
        units(scope.host(), scope.cluster()).forEach(unit -> reads.add(new Read.Unit(unit)));
        if (scope.cluster().etcdMembers().contains(scope.host())) {
            reads.addAll(EtcdMember.of(scope).reads());
            reads.addAll(List.of(EtcdMember.of(scope).healthRead(), Read.file(ETCDUTL), Read.text(EtcdFormed.MARK)));
            reads.addAll(StackedRestore.reads());
        }
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (stage == Restore.Stage.PREPARED && restore.isVoid(fleet)) {
            return Decision.refused(
                    "restore",
                    "the plan is out of date: a later restore has begun, or a member has lost its data",
                    "make a new plan by kha.restore(cluster, backup)");
        }
        if (stage == Restore.Stage.PREPARED && fleet.cluster().etcd().isStacked() && !restore.reached(stage, seen)) {
            var refusal = StackedRestore.refusal(seen);
            if (refusal.isPresent()) {
                return refusal.get();
            }
        }
        if (stage == Restore.Stage.STOPPED
                && restore.reached(stage, seen)
                && !fleet.cluster().etcdMembers().stream()
                        .allMatch(member -> restore.reached(Restore.Stage.SWAPPED, fleet.seen(member)))) {
            return Decision.of("the programs run again, as after a reboot", stop(seen, fleet, false));
        }
        return restore.upTo(stage, seen, () -> switch (stage) {
            case PREPARED -> Restore.members(fleet).contains(seen.host()) ? prepare(seen, fleet) : List.of();
            case STOPPED -> stop(seen, fleet, true);
            case SWAPPED -> Restore.members(fleet).contains(seen.host()) ? swap(seen, fleet.cluster()) : List.of();
            case SERVING -> serve(seen, fleet);
            case DONE ->
                seen.get(RestoreFinished.BEGUN).exists()
                        ? List.of(new Op.Remove(RestoreFinished.BEGUN.path()))
                        : List.of();
        });
    }

    private List<Op> prepare(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var ops = new ArrayList<Op>();
        if (seen.get(Restore.NOTE).exists()) {
            ops.add(new Op.Remove(Restore.NOTE.path())); // the data that another restore has prepared is about to go
        }
        var etcdutl = fleet.inventory().programs().get("etcdutl");
        if (etcdutl != null && !cluster.etcd().containers(cluster.runtime())) {
            ops.addAll(NeededOps.file(seen, ETCDUTL, "0755", etcdutl));
        }
        ops.add(new Op.MakeDirectory(cluster.etcd().dataDir(), "0700", NeededOps.ROOT));
        ops.add(new Op.WriteFile(SENT, "0600", NeededOps.ROOT, restore.snapshot()));
        // A token of its own makes another etcd, with which no old member can talk.
        ops.add(HostScript.of(
                        "restore-prepare",
                        cluster.etcd().dataDir(),
                        SENT,
                        String.valueOf(restore.bytes()),
                        "--name=" + seen.host().name(),
                        "--initial-advertise-peer-urls=" + EtcdMembership.peer(seen.host(), cluster),
                        "--initial-cluster="
                                + EtcdArguments.of(cluster, seen.host(), Restore.members(fleet), false)
                                        .members(),
                        "--initial-cluster-token=kha-" + restore.id(),
                        "--bump-revision=" + restore.bump(),
                        "--mark-compacted")
                .defining(
                        "tool", cluster.etcd().isStacked() ? StackedRestore.tools(cluster) : Etcdctl.tools(seen, fleet))
                .attached(Duration.ofHours(1), Map.of()));
        return ops;
    }

    private static List<Op> stop(Seen seen, Fleet fleet, boolean first) {
        var cluster = fleet.cluster();
        var ops = new ArrayList<Op>();
        if (cluster.etcdMembers().contains(seen.host())) {
            ops.addAll(NeededOps.text(seen, RestoreFinished.BEGUN.path(), ""));
        }
        // The backup may have Secrets in the clear, or with an earlier key.
        if (first
                && !EncryptionStage.masters(cluster).isEmpty()
                && ControlPlane.existing(fleet)
                        .or(() -> ControlPlane.firstMaster(fleet))
                        .equals(Optional.of(seen.host()))) {
            ops.add(EncryptionStage.REWRITE.begin());
        }
        var running = units(seen.host(), cluster).stream()
                .filter(unit -> KubeadmRun.node(seen)
                        && !List.of("inactive", "failed")
                                .contains(seen.unit(unit).active()))
                .toList();
        if (ControlPlane.INIT.marked(seen) && cluster.binaries().isEmpty() && (first || !running.isEmpty())) {
            ops.add(HostScript.of("end-control-plane", "kube-scheduler", "kube-controller-manager", "kube-apiserver")
                    .with(cluster.etcd().isStacked() ? List.of("etcd") : List.of())
                    .detached(Duration.ofMinutes(5), ApiLists.DISTURBED));
        }
        running.forEach(unit -> ops.add(new Op.Unit(unit, Op.Unit.Action.STOP)));
        if (cluster.etcdMembers().contains(seen.host()) && !cluster.etcd().isStacked()) {
            if (cluster.etcd().containers(cluster.runtime())) {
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

    private static List<Op> swap(Seen seen, Cluster cluster) {
        var data = cluster.etcd().dataDir();
        var there = new FileState(FileState.Kind.DIRECTORY, "0700", NeededOps.ROOT, 0, "", null, null);
        var makes = new HashMap<>(ApiLists.DISTURBED);
        makes.put(Read.file(data + "/member"), there);
        var ops = new ArrayList<>(NeededOps.text(seen, EtcdFormed.MARK, ""));
        ops.add(HostScript.of("restore-swap", data).attached(Duration.ofMinutes(10), makes));
        return ops;
    }

    /** The restored kubeadm-config may name members that are gone, and the next upgrade would use them (kubernetes#93161). */
    private static List<Op> serve(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var servers = cluster.kubeadm()
                .extraArgs(Kubeadm.Component.APISERVER)
                .getOrDefault("etcd-servers", String.join(",", KubeadmDocuments.etcdEndpoints(cluster)));
        if (!ControlPlane.INIT.marked(seen)) {
            return List.of();
        }
        var ops = new ArrayList<>(SettingsStep.again(seen));
        if (!cluster.etcd().isStacked()) {
            ops.add(HostScript.of("etcd-servers", servers, "down")
                    .detached(Duration.ofMinutes(10), ApiLists.DISTURBED));
        }
        ops.add(Apiservers.awaitReady(seen.host(), cluster));
        if (Release.of(cluster).stacksEtcd() && ControlPlane.existing(fleet).equals(Optional.of(seen.host()))) {
            ops.add(SettingsStep.script("restore-config", seen, cluster)
                    .with(List.of(cluster.etcd().isStacked() ? "local" : "external"))
                    .attached(Duration.ofMinutes(6), Map.of()));
        }
        return ops;
    }
}
