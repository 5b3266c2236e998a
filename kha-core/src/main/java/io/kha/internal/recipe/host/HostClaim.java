package io.kha.internal.recipe.host;

import io.kha.Host;
import io.kha.internal.recipe.base.HostFiles;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.identity.OtherNetworks;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.state.NodeIdentity;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Marks the host as part of this cluster, and refuses hosts of other clusters. */
public final class HostClaim extends NamedStep {
    private final boolean restoring;

    /** @param restoring whether a backup tells which cluster is meant, where the masters do not */
    public HostClaim(boolean restoring) {
        super(StepId.HOST_CLAIM, "the host is marked as part of this cluster");
        this.restoring = restoring;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<Read<?>>(Lists.with(
                OtherNetworks.READS,
                Read.text(Notes.CLUSTER),
                HostFiles.READ,
                new Read.Unit(Names.KUBELET),
                Roles.KUBELET,
                Read.file(Roles.ADMIN.path())));
        reads.addAll(List.of(Read.file(Notes.RESET_BEGUN), Read.file(Notes.RESTORE_WIPING)));
        reads.addAll(Ownership.READS);
        reads.addAll(NodeIdentity.reads(scope.cluster()));
        if (scope.cluster().etcdMembers().contains(scope.host())) {
            reads.add(Read.file(Notes.ETCD_FORMED));
            reads.addAll(EtcdMember.of(scope).reads());
        }
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var ours = fleet.cluster().name() + "\n";
        var mark = seen.get(Read.text(Notes.CLUSTER));
        var member = fleet.cluster().etcdMembers().contains(seen.host());
        var data = fleet.cluster().etcd().dataDir();
        if (mark.isFile() && !ours.equals(mark.text())) {
            var name = seen.text(Notes.CLUSTER).strip();
            // Only mentioned: a program must not make these calls with this cluster's definition.
            var remedy = Remedies.of("if this is that cluster, write its name in the definition: " + name)
                    .or("otherwise use another host, or take this one out with that cluster's definition: by ")
                    .and(Remedy.LEAVING.mention(), ", ", Remedy.RESET_HOSTS.mention())
                    .and(" or ", Remedy.RESET_CLUSTER.mention());
            return Reported.refused(
                    fleet, seen.host().name(), "the host belongs to the cluster \"" + name + "\"", remedy);
        }
        var other = mark.isFile() ? otherOfTheName(seen.host(), fleet) : Optional.<Decision.Refused>empty();
        if (other.isPresent()) {
            return other.get();
        }
        if (mark.isFile() && !restoring && NodeIdentity.isClone(seen.host(), fleet)) {
            return NodeIdentity.refusal(seen.host(), fleet).orElseThrow();
        }
        if (Ownership.lacksState(seen)) {
            return Reported.refused(
                    fleet,
                    seen.host().name(),
                    "kha has set up this node, but " + Notes.CLUSTER + " is missing",
                    Remedies.manual("check whether a disk is not mounted, or another mount hides the directory: ")
                            .and(Remedies.command(seen.host(), "findmnt --target /var/lib"))
                            .or("if the disk is lost, reinstall the host"));
        }
        if (!mark.isFile()
                && (seen.file(Roles.KUBELET.path()).exists()
                        || seen.file(Roles.ADMIN.path()).exists())) {
            return Reported.refused(
                    fleet,
                    seen.host().name(),
                    "the host belongs to a Kubernetes cluster that kha did not build",
                    Remedies.of("use another host")
                            .or("or adopt that cluster, with the definition that ", Remedy.ADOPT, " generates")
                            .or(Remedies.of("or, to destroy everything on this host, including etcd's data, run ")
                                    .and(Remedies.command(
                                            seen.host(),
                                            Release.of(fleet.cluster()).fullReset()))
                                    .and(Remedies.manual(" and remove etcd's data in " + data)
                                            .when(member))
                                    .when(!seen.unit(Names.KUBELET).isActive())));
        }
        if (member && foreign(seen, fleet, mark.isFile())) {
            return Reported.refused(
                    fleet,
                    seen.host().name(),
                    "the host has etcd data in " + data + " that may belong to another cluster",
                    Remedies.of("give etcd another directory: ", Remedy.ETCD_DATA)
                            .or("or, if nobody needs the data, remove what is in " + data));
        }
        var leftovers = Leftovers.refusal(seen, fleet, mark.isFile());
        if (leftovers.isPresent()) {
            return leftovers.get();
        }
        var ops = new ArrayList<Op>(NeededOps.file(seen, Notes.CLUSTER, "0644", Content.of(ours)));
        ops.addAll(NeededOps.removed(seen, Notes.RESET_BEGUN));
        if (!restoring) { // or a later restore would wipe the host that this plan takes back
            ops.addAll(NeededOps.removed(seen, Notes.RESTORE_WIPING));
        }
        var reason = ops.isEmpty()
                ? "network links of an earlier cluster are still there"
                : "the host is not marked as part of this cluster yet";
        ops.addAll(Leftovers.ops(seen, fleet));
        return Decision.of(reason, ops);
    }

    private Optional<Decision.Refused> otherOfTheName(Host host, Fleet fleet) {
        var ownership = new Ownership(fleet);
        if (!ownership.isInUse(host)) {
            return Optional.empty();
        }
        return restoring
                        && (ownership.masters().isEmpty()
                                || ownership.reusedMasters(false).isPresent())
                ? ownership.mixedMasters()
                : ownership.foreign(host);
    }

    /**
     * Whether the host has etcd data that no member of this cluster made. A member that kha has only begun to start counts as this
     * cluster's.
     */
    private static boolean foreign(Seen seen, Fleet fleet, boolean claimed) {
        var member = EtcdMember.of(seen.host(), fleet);
        return seen.file(member.data()).exists()
                && !seen.file(Notes.ETCD_FORMED).exists()
                && !(fleet.cluster().etcd().isStacked()
                        ? claimed && (seen.get(StackedEtcd.MANIFEST).exists() || Roles.hasControlPlane(seen))
                        : member.belongsToCluster(seen, claimed));
    }
}
