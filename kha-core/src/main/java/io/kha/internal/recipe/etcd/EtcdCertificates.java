package io.kha.internal.recipe.etcd;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.pki.LeafRequest;
import io.kha.internal.pki.Profile;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.pki.KeyFiles;
import io.kha.internal.recipe.pki.LeafFiles;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Gives every etcd member its server and peer certificates. Renews them when they expire soon or lack a name, except on a healthy
 * member, where {@link EtcdRenewed} does so.
 */
public final class EtcdCertificates extends NamedStep {
    public EtcdCertificates() {
        super(StepId.PKI_ETCD_MEMBERS, "etcd's members have their certificates");
    }

    public static List<LeafFiles> leaves(Host host) {
        var names = List.of(host.address(), EtcdMember.loopback(host), host.name(), "localhost");
        return List.of(
                new LeafFiles(PkiFiles.ETCD_SERVER, CaFiles.ETCD, LeafRequest.host(Profile.PEER, host.name(), names)),
                new LeafFiles(PkiFiles.ETCD_PEER, CaFiles.ETCD, LeafRequest.host(Profile.PEER, host.name(), names)));
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                reads(scope.host()),
                List.of(EtcdMember.of(scope).healthRead()),
                EtcdMember.of(scope).reads());
    }

    /** The reads for the renewal of a member's certificates. */
    static List<Read<?>> reads(Host host) {
        var reads = new ArrayList<Read<?>>();
        reads.add(Read.text(CaFiles.ETCD.certificate()));
        reads.add(Read.file(CaFiles.ETCD.certificate()));
        leaves(host).forEach(leaf -> reads.addAll(leaf.reads()));
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var others = others(seen, fleet);
        if (!others.isEmpty() && RotationNote.of(fleet).isEmpty()) {
            return Decision.refused(
                    seen.host().name(),
                    CaFiles.ETCD.certificate() + " differs from the file on the masters " + others,
                    "find out which CA etcd uses, and remove the other file. kha never overwrites a CA");
        }
        var ops = new ArrayList<Op>(authority(seen, fleet));
        var reasons = new ArrayList<String>();
        if (!ops.isEmpty()) {
            reasons.add("the CA's certificate is missing");
        }
        var renewal = new ArrayList<Op>();
        var reason = LeafFiles.renewal(leaves(seen.host()), seen, fleet, LeafFiles.renewBefore(seen, fleet), renewal);
        if (!renewal.isEmpty() && !EtcdMember.of(seen.host(), fleet).serves(seen)) {
            reasons.add(reason);
            ops.addAll(renewal);
        }
        var outOfReach = ops.isEmpty() ? Optional.<Decision>empty() : CaFiles.ETCD.silentOwner(fleet);
        return outOfReach.orElseGet(() -> Decision.of(String.join(", ", reasons), ops));
    }

    /** If the CA's certificate is restored first, the most that can follow is a renewal; none on a healthy member. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var leaves = leaves(seen.host());
        if (leaves.stream().noneMatch(leaf -> leaf.unsettled(unknown))) {
            return super.bound(seen, fleet, unknown);
        }
        return EtcdMember.of(seen.host(), fleet).serves(seen)
                ? Decision.satisfied()
                : LeafFiles.mayRenew(leaves, seen, fleet);
    }

    /** The masters whose etcd CA differs from the one on a member outside of the masters; empty if there is no difference. */
    private static List<Host> others(Seen seen, Fleet fleet) {
        if (fleet.cluster().masters().contains(seen.host())) {
            return List.of();
        }
        var here = KeyFiles.trusted(seen, CaFiles.ETCD.certificate(), fleet).sha256();
        var masters = CaFiles.ETCD.present(fleet);
        return here.isEmpty() || masters.containsKey(here) ? List.of() : List.copyOf(masters.values());
    }

    /** Adds the CA's certificate on members outside of the masters, which do not get the key. */
    private static List<Op> authority(Seen seen, Fleet fleet) {
        Cluster cluster = fleet.cluster();
        if (cluster.masters().contains(seen.host())
                || KeyFiles.trusted(seen, CaFiles.ETCD.certificate(), fleet).isFile()) {
            return List.of();
        }
        var content = CaFiles.ETCD.trusted(fleet);
        return List.of(NeededOps.written(CaFiles.ETCD.certificate(), "0644", content));
    }
}
