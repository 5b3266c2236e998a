package io.kha.internal.recipe.pki;

import io.kha.Host;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.FileState;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Puts the CAs on every master before anything starts, so that each master can init, join or be replaced. The key is written first, so
 * a certificate never exists without its key. A CA is never overwritten by another.
 */
public final class AuthoritiesPlaced extends NamedStep {
    public AuthoritiesPlaced() {
        super(StepId.PKI_AUTHORITIES, "the CAs are installed");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(CaExpiry.reads(scope.cluster()));
        for (var ca : CaFiles.of(scope.cluster())) {
            reads.add(Read.file(ca.certificate()));
            reads.add(Read.file(ca.key()));
        }
        reads.add(RotationNote.READ);
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var expired = CaExpiry.refusal(fleet);
        if (expired.isPresent()) {
            return expired.get();
        }
        var ops = new ArrayList<Op>();
        for (var ca : CaFiles.of(fleet.cluster())) {
            var present = ca.present(fleet);
            var given = ca.given(fleet.cluster());
            given.ifPresent(g -> {
                var written = Content.of(CaFiles.read(g).certificate()).sha256();
                CaFiles.digests(g).stream()
                        .filter(copy -> !copy.equals(written))
                        .forEach(present::remove);
                present.putIfAbsent(written, seen.host());
            });
            if (present.size() > 1 && !differsByRotation(ca, fleet)) {
                if (given.isPresent() && ca.present(fleet).size() == 1) {
                    return Reported.refused(
                            fleet,
                            "pki",
                            "the definition's CA differs from the cluster's " + ca.certificate(),
                            Remedies.of(
                                            "if the definition is from before a rotation, set the cluster's current CA in it, or no CA",
                                            Remedies.set("pki"))
                                    .or("to switch to the definition's CA, use ", Remedy.ROTATE)
                                    .or("for a restore, set the backup's CA or no CA", Remedies.set("pki")));
                }
                return Reported.refused(
                        fleet,
                        seen.host().name(),
                        "different CAs exist as " + ca.certificate() + ", on " + present.values()
                                + (given.isPresent() ? ", including the given CA" : ""),
                        Remedies.of("if a master has missed a rotation, move it to ", Remedy.LEAVING)
                                .or(
                                        "otherwise find out which CA the cluster uses, and remove the other with its key. kha never overwrites a CA"));
            }
            if (given.isEmpty() && !present.isEmpty() && ca.masterWithKey(fleet).isEmpty()) {
                return Reported.refused(
                        fleet,
                        seen.host().name(),
                        "no master that answers has " + ca.key(),
                        Remedies.of("restore the key on one master")
                                .orAfter(", ", "or give the CA: ", Remedy.CLUSTER_CA)
                                .or(dropUnused(ca, fleet.advisory())));
            }
            var lost = lost(fleet, ca);
            if (lost.isPresent()) {
                return lost.get();
            }
            var outOfReach = ca.silentOwner(fleet);
            if (outOfReach.isPresent()) {
                return outOfReach.get();
            }
            ops.addAll(place(seen, fleet, ca));
        }
        return Decision.of("the CA files are missing or differ from the other masters", ops);
    }

    /** Early in a first build, only one master has the CA, and nothing trusts it yet. */
    private static Remedies dropUnused(CaFiles ca, Fleet fleet) {
        var cluster = fleet.cluster();
        Predicate<Seen> inUse = seen -> seen.get(Roles.KUBELET).exists();
        boolean unused = Known.orElse(
                () -> Where.nodes(cluster).stream().map(fleet::seen).noneMatch(inUse)
                        && ControlPlane.existingEtcd(fleet).isEmpty(),
                false);
        var remove = Remedies.command(cluster.masters(), "rm -f " + ca.certificate());
        return Remedies.of(
                        "if the first build never finished, kha makes a new CA after you run on each master ", remove)
                .when(unused);
    }

    /** Bundles differ in any stage, but keys only while the signer changes. A master that has missed that must not hand out its key. */
    private static boolean differsByRotation(CaFiles ca, Fleet fleet) {
        var note = RotationNote.underWay(fleet);
        if (note.isEmpty() || note.get().hasTwoSigners() || ca.present(fleet).size() < 2) {
            return note.isPresent();
        }
        var keys = Apiservers.existing(fleet).stream()
                .filter(master -> KeyFiles.hasPair(fleet.seen(master), ca.certificate(), ca.key(), fleet))
                .map(master -> fleet.seen(master).file(ca.key()).sha256())
                .filter(digest -> !digest.isEmpty());
        return keys.distinct().count() < 2;
    }

    /** Refuses when a running cluster's CA has lost its certificate, or certificate and key. kha puts no new CA in its place. */
    private static Optional<Decision> lost(Fleet fleet, CaFiles ca) {
        if (ca.masterWithKey(fleet).isPresent()) {
            return Optional.empty();
        }
        var given = ca.given(fleet.cluster()).map(g -> Content.of(g.key()).sha256());
        var holder = fleet.answering(fleet.cluster().masters()).stream()
                .filter(m -> fleet.seen(m).file(ca.key()).exists()
                        && !given.equals(
                                Optional.of(fleet.seen(m).file(ca.key()).sha256())))
                .findFirst();
        if (holder.isPresent()) {
            return ControlPlane.existingCluster(fleet)
                    .map(user -> Decision.refused(
                            holder.get().name(),
                            "the host has " + ca.key() + ", but no master that answers has " + ca.certificate()
                                    + " as a regular file, and the cluster uses this CA (" + user + ")",
                            "restore the certificate next to its key. kha never overwrites a CA"));
        }
        if (given.isPresent()) {
            return Optional.empty();
        }
        return ControlPlane.existing(fleet)
                .map(user -> lost(user, "the host has a control plane", ca))
                .or(() -> ca == CaFiles.ETCD
                        ? memberWithCa(fleet).map(user -> lost(user, "the host has " + ca.certificate(), ca))
                        : Optional.empty())
                .or(() -> ControlPlane.existingEtcd(fleet)
                        .map(user -> lost(user, "the host has data of an existing etcd", ca)));
    }

    private static Decision lost(Host user, String has, CaFiles ca) {
        return Decision.refused(
                user.name(),
                has + ", but no master that answers has " + ca.key() + " and " + ca.certificate(),
                "restore both files on one master. kha never replaces the CA of a cluster. To abandon the cluster instead, first stop etcd on every member, and remove etcd's data, "
                        + EtcdUnit.ENVIRONMENT + " and " + Notes.ETCD_FORMED + " there");
    }

    /** An etcd member outside of the masters that has the CA's certificate, which survives when the masters are reset. */
    private static Optional<Host> memberWithCa(Fleet fleet) {
        return fleet.answering(fleet.cluster().etcdMembers()).stream()
                .filter(m -> !fleet.cluster().masters().contains(m)
                        && fleet.seen(m)
                                .get(Read.text(CaFiles.ETCD.certificate()))
                                .exists())
                .findFirst();
    }

    /** Whether the file's mode is 0644 or stricter, as the CIS benchmark demands. */
    private static boolean readable(FileState certificate) {
        return certificate.isFile() && (Integer.parseInt(certificate.mode(), 8) & ~0644) == 0;
    }

    private static List<Op> place(Seen seen, Fleet fleet, CaFiles ca) {
        var certificate = KeyFiles.trusted(seen, ca.certificate(), fleet);
        var key = seen.file(ca.key());
        var keeper = ca.masterWithKey(fleet);
        var sameKey = (keeper.isEmpty() && !KeyFiles.isEmpty(key))
                || keeper.equals(Optional.of(seen.host()))
                || (RotationNote.of(fleet).filter(RotationNote::hasTwoSigners).isPresent()
                        && KeyFiles.hasPair(seen, ca.certificate(), ca.key(), fleet))
                || key.sha256().isEmpty() // a file that is only planned has no digest yet
                || keeper.filter(it -> fleet.seen(it).file(ca.key()).sha256().equals(key.sha256()))
                        .isPresent();
        var ops = new ArrayList<Op>();
        if (!key.isFile()
                || !certificate.isFile()
                || !sameKey
                || !key.mode().equals("0600")
                || !key.owner().equals(NeededOps.ROOT)) {
            ops.add(NeededOps.written(
                    ca.key(), "0600", fleet.cells().content(ca.cell(fleet), a -> Content.of(a.key()))));
        }
        if (!readable(certificate)) {
            ops.add(NeededOps.written(ca.certificate(), "0644", ca.trusted(fleet)));
        }
        return ops;
    }
}
