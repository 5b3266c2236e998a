package io.kha.internal.recipe.restore;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.Loss;
import io.kha.internal.model.IpFamily;
import io.kha.internal.recipe.backup.BackupContents;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.certificates.KubectlUsers;
import io.kha.internal.recipe.etcdmember.EtcdData;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.node.KubernetesPresent;
import io.kha.internal.recipe.pki.OutsideAuthority;
import io.kha.internal.recipe.runtime.StoppedDocker;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Providers;
import io.kha.internal.recipe.state.RebuildFiles;
import io.kha.internal.recipe.state.ResetScope;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.KubeletState;
import io.kha.internal.render.PodRoutes;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Wipes a host that does not fit the backup, so that the later steps take it for a new one. Its etcd data and keys are put aside. A master
 * has keys at every moment, by which a restore that is run again knows its cluster.
 */
final class HostRebuilt extends NamedStep implements MaintenanceStep, Destructive, Reviewer {
    /** The next rotation would skip the stages that these name. */
    private static final List<String> ROTATION_MARKERS =
            EnumSet.range(StepId.STAGE_CLUSTER_CA, StepId.STAGE_TIMER).stream()
                    .map(step -> Notes.ROTATION + "-" + step.withoutGroup())
                    .toList();

    private final Restore restore;

    HostRebuilt(Restore restore) {
        super(StepId.RESTORE_REBUILT, "the host matches the backup, or has been wiped");
        this.restore = restore;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                Ownership.READS,
                Providers.reads(scope.cluster()),
                List.of(
                        Misfits.WIPING,
                        Restore.NOTE,
                        RotationNote.READ,
                        Pending.UPGRADE.read(),
                        KubernetesPresent.KUBELET),
                Lists.concat(ROTATION_MARKERS, BackupContents.PATHS).stream()
                        .map(Read::file)
                        .toList());
    }

    /** Workers come first: one whose volumes stay mounted must not stop a restore that has wiped the masters. */
    @Override
    public List<Group> groups(List<Host> hosts, Cluster cluster) {
        var central = Lists.concat(Where.mastersAndEtcd(cluster), cluster.leaving());
        return Stream.of(false, true)
                .map(last -> hosts.stream()
                        .filter(host -> central.contains(host) == last)
                        .toList())
                .filter(group -> !group.isEmpty())
                .map(group -> new Group(group, group.size()))
                .toList();
    }

    @Override
    public Review review() {
        return new Review(Topic.RESET, plan -> Known.orElse(() -> warnings(plan), List.of()));
    }

    private List<Diagnostic> warnings(Reviewer.Draft plan) {
        var fleet = plan.fleet();
        var cluster = fleet.cluster();
        var wiped = fleet.answering(Where.withLeaving(cluster)).stream()
                .filter(host -> reason(fleet.seen(host), fleet).isPresent())
                .toList();
        var all = new ArrayList<Diagnostic>();
        var running = FormerCluster.versions(fleet);
        var misfits = new Misfits(restore, fleet);
        if (running.size() == 1
                && running.getFirst().startsWith("1." + cluster.kubernetes().minor() + ".")
                && wiped.stream()
                        .map(it -> misfits.reason(it, running.getFirst()))
                        .anyMatch(Optional::isEmpty)) {
            all.add(Reported.warning(
                            fleet,
                            "restore",
                            "masters are wiped only because their Kubernetes patch version differs from the backup's",
                            Remedies.of(
                                    "to keep them, restore with ",
                                    Remedy.SET_VERSION.of(running.getFirst()),
                                    Remedy.RETRY.as("")))
                    .withDetail(", ", "although their version could use the backup's data"));
        }
        KubeletState.otherRoot(cluster)
                .filter(_ -> wiped.stream().anyMatch(host -> Roles.isNode(fleet.seen(host))))
                .ifPresent(folder -> all.add(Diagnostic.warning(
                        "restore",
                        "pods' volumes and Secrets stay mounted in the kubelet's root-dir " + folder,
                        "reboot the wiped nodes after the restore, one at a time")));
        // A restore that has begun to wipe has kept its snapshot, or has given this warning.
        boolean begun = fleet.answering(cluster.etcdMembers()).stream()
                .anyMatch(host -> fleet.seen(host).get(RestoreProgress.BEGUN).exists());
        boolean keeps = plan.steps().stream().anyMatch(step -> step.id().equals(StepId.SNAPSHOT_RESTORE.id()));
        if (!begun
                && !keeps
                && misfits.includeControlPlane()
                && EtcdMember.healthyAmong(cluster.etcdMembers(), fleet).isEmpty()) {
            fleet.answering(Lists.concat(cluster.etcdMembers(), wiped)).stream()
                    .filter(host -> fleet.seen(host).file(Notes.ETCD_FORMED).exists())
                    .limit(1)
                    .forEach(host -> all.add(Reported.warning(
                                    fleet,
                                    "restore",
                                    "this plan keeps no snapshot of the present data",
                                    Remedies.of(
                                            "if you may need that data and have no copy, first save it by ",
                                            Remedy.BACKUP_FROM.of(host)))
                            .withDetail(", ", "because etcd has no quorum and no master can replay its newest WAL")
                            .withDetail(". ", "kha cannot restore from the files that it moves to " + Notes.REBUILT)));
        }
        var rejoined = FormerCluster.nodes(fleet).stream()
                .filter(host -> !wiped.contains(host)
                        && fleet.seen(host).file(Notes.REBUILT).exists())
                .map(Host::name)
                .toList();
        if (!rejoined.isEmpty() && cluster.network().kind() != Cni.Kind.BRIDGE) {
            all.add(Diagnostic.warning(
                    "restore",
                    "an earlier restore has rebuilt " + Lists.few(rejoined)
                            + ", which may have changed their pod subnets",
                    "if the backup is older than that restore, reboot these nodes afterwards"));
        }
        return all;
    }

    private Optional<String> reason(Seen seen, Fleet fleet) {
        var misfits = new Misfits(restore, fleet);
        return misfits.mayRebuild() ? misfits.reason(seen.host()) : Optional.empty();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var reason = reason(seen, fleet);
        if (reason.isEmpty()) {
            return cluster.leaving().contains(seen.host()) || !new Misfits(restore, fleet).mayRebuild()
                    ? Decision.satisfied()
                    : Decision.of(
                            "the restore cancels a key rotation that is in progress", rotationEnded(seen, cluster));
        }
        var files = RebuildFiles.of(cluster, OutsideAuthority.outside(cluster));
        var id = Restore.ids(seen.text(Misfits.WIPING.path())).findFirst().orElse(restore.id());
        var ops = new ArrayList<>(NeededOps.text(seen, Misfits.WIPING.path(), id + "\n"));
        ops.addAll(Providers.of(fleet).podStopped(seen.host()));
        ops.add(wipe(id, files, seen, fleet));
        if (cluster.masters().contains(seen.host())) {
            var other = RestoredKeys.differing(restore, seen, cluster);
            ops.addAll(RestoredKeys.written(
                    restore, path -> other.contains(path) && BackupContents.PATHS.contains(path), fleet));
        } else if (!OutsideAuthority.outside(cluster)) {
            ops.addAll(NeededOps.removed(seen, BackupContents.PATHS.toArray(String[]::new)));
        }
        // Until the keys are whole, this note leads a timer's snapshot to those from before the rotation.
        if (RotationNote.of(seen).isPresent()) {
            ops.add(new Op.Remove(Notes.ROTATION));
        }
        ops.add(new Op.Remove(Misfits.WIPING.path()));
        return ResetScope.of(seen, cluster, files.functions())
                .refusal()
                .or(() -> EtcdData.foreign(seen, cluster))
                .or(() -> StoppedDocker.refusal(seen, fleet))
                .orElseGet(() -> Decision.change(reason.get(), ops));
    }

    private List<Op> rotationEnded(Seen seen, Cluster cluster) {
        var trust = cluster.masters().contains(seen.host())
                ? List.<Op>of()
                : new RestoredTrust(restore, seen, cluster).ops();
        return Lists.concat(trust, NeededOps.removed(seen, ROTATION_MARKERS.toArray(String[]::new))).stream()
                .distinct()
                .toList();
    }

    private static Op wipe(String id, RebuildFiles files, Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var makes = new HashMap<Read<?>, Object>();
        makes.put(Read.file(Notes.REBUILT), RestoreSwap.FOLDER);
        if (cluster.masters().contains(seen.host())) {
            makes.putAll(ApiLists.EVERYTHING);
            makes.putAll(KubectlUsers.afterReset(seen, cluster));
        }
        if (cluster.etcdMembers().contains(seen.host())) {
            var member = EtcdMember.of(seen.host(), fleet);
            Stream.of(member.membersRead(), member.healthRead(), member.statusRead())
                    .forEach(read -> makes.put(read, new CommandAnswer(1, "", "")));
        }
        return files.on(HostScript.of(
                        "rebuild",
                        cluster.etcd().dataDir(),
                        Notes.REBUILT + "/" + id,
                        String.valueOf(PodRoutes.PROTOCOL),
                        IpFamily.podSubnets(cluster))
                .using(files.wipe())
                .attached(Duration.ofHours(1), makes));
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        var host = seen.host().name();
        return reason(seen, fleet).stream()
                .map(why -> Loss.of(
                        Loss.HOST,
                        host,
                        host,
                        id(),
                        "the host is wiped"
                                + (fleet.cluster().leaving().contains(seen.host()) ? "" : " and joins again")
                                + ", because " + why
                                + ". Its pods are stopped without a drain. Their emptyDir volumes are lost, as are node labels set by hand"
                                + (seen.file(Notes.ETCD_FORMED).exists()
                                        ? ". The host's snapshots stay, and its etcd data and keys move to "
                                                + Notes.REBUILT
                                        : "")))
                .toList();
    }
}
