package io.kha.internal.recipe.rotation;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.Rotation;
import io.kha.internal.model.ReadyWorkloads;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.certificates.KubeadmExpired;
import io.kha.internal.recipe.certificates.KubeadmRenewed;
import io.kha.internal.recipe.components.Components;
import io.kha.internal.recipe.drift.ConfigsRewritten;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.pki.CaExpiry;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.settings.ControlPlaneSet;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.DiskFault;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Refuses a stage out of turn, and a rotation that would cut a node or a program off. */
public record RotationAllowed(Rotation stage, Set<Rotation.Key> keys) implements MaintenanceStep {
    private static final String WHERE = "rotation";

    /** Flags that replace the files which a rotation changes. */
    private static final Pattern OWN_FILES = Pattern.compile(
            "(requestheader-)?client-ca-file|root-ca-file|cluster-signing-.*-file|etcd-(ca|cert)file|service-account-.*key-file");

    @Override
    public String id() {
        return StepId.STAGE_ALLOWED.in(stage);
    }

    @Override
    public String title() {
        return "the cluster is ready for this rotation stage";
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(Pending.versionReads());
        reads.add(Read.text(Notes.RESTORE_BEGUN));
        reads.add(Pending.UPGRADE.read());
        reads.addAll(CaExpiry.reads(scope.cluster()));
        reads.add(DiskFault.read(scope.host(), scope.cluster())); // for the review of damaged hosts
        reads.addAll(scope.cluster().masters().contains(scope.host()) ? StaleMasters.READS : Ownership.READS);
        reads.addAll(List.of(Read.text(Names.INIT_DOCUMENT), Read.text(Names.JOIN_DOCUMENT)));
        if (scope.cluster().etcdMembers().contains(scope.host())) {
            reads.add(EtcdMember.of(scope).membersRead());
        }
        if (Where.isNode(scope.cluster(), scope.host())) {
            reads.addAll(new ConfigsRewritten().reads(scope)); // for the review of lost files
        }
        earlierWork(scope.host(), scope.cluster()).forEach(step -> reads.addAll(step.reads(scope)));
        return scope.host().equals(Fleet.API) ? List.of(ApiLists.NODES) : reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var note = RotationNote.of(fleet);
        var foreign =
                seen.host().equals(Fleet.API) ? Optional.<Diagnostic>empty() : Ownership.refusal(seen.host(), fleet);
        if (foreign.isPresent()) {
            var why = foreign.get();
            return new Decision.Refused(why.withCode(ErrorCode.OTHER_CLUSTER));
        }
        var unfit = ControlPlane.notBuilt(fleet).or(() -> CaExpiry.refusal(fleet));
        if (unfit.isPresent()) {
            return unfit.get();
        }
        var stale = cluster.masters().contains(seen.host()) ? StaleMasters.refusal(fleet) : Optional.<Decision>empty();
        if (stale.isPresent()) {
            return stale.get();
        }
        if (note.isEmpty() && stage == Rotation.DISTRUST_OLD) {
            return Decision.satisfied(); // like any stage that is run again
        }
        if (!cluster.outForRepair().isEmpty()) {
            return Repairs.refusal("a rotation of CAs or keys needs all hosts", cluster.outForRepair(), fleet);
        }
        // A live host leaves only after its successor's join, which waits for this stage. etcd does not restart in it.
        var joinsWait = note.filter(RotationNote::hasTwoSigners).isPresent();
        if (seen.host().equals(Fleet.API)) {
            var leaving = cluster.leaving().stream()
                    .filter(host -> Known.asked(() -> Repairs.node(host, fleet))
                            .filter(node -> !node.isMissingNode() && !(joinsWait && ReadyWorkloads.isReady(node)))
                            .isPresent())
                    .toList();
            if (!leaving.isEmpty()) {
                // Nodes are deleted together, so dead ones would wait with these.
                var live = cluster.leaving().stream()
                        .filter(host -> joinsWait && ReadyWorkloads.isReady(Repairs.node(host, fleet)))
                        .toList();
                var keep =
                        live.isEmpty() ? "" : ", but define " + live + " as nodes again until this stage has finished";
                return Reported.refused(
                        fleet,
                        WHERE,
                        "these nodes have not left yet: " + leaving,
                        Remedies.of(applyFirst(fleet), keep));
            }
            // a stage that was cut off may have to bring the API back
            return note.map(RotationNote::done).orElse(true)
                    ? otherNodes(fleet, note.map(RotationNote::keys).orElse(keys))
                    : Decision.satisfied();
        }
        if (!Ownership.isOurs(seen.host(), fleet) || (Where.isNode(cluster, seen.host()) && mustJoin(seen, fleet))) {
            return Reported.refused(
                    fleet, seen.host().name(), "the host is not part of the cluster yet", applyFirst(fleet));
        }
        var other = note.stream()
                .flatMap(now -> now.keys().stream())
                .filter(key -> new RotatedKey(key).isOtherThanGiven(fleet))
                .toList();
        if (!other.isEmpty()) {
            return Decision.refused(
                    WHERE,
                    "the definition has a different CA than when the rotation began: "
                            + RotationNote.spelled(other, fleet),
                    "finish this rotation with the definition that its first stage used, then rotate again");
        }
        if (note.map(RotationNote::keys).orElse(keys).contains(Rotation.Key.ETCD_CA)
                && cluster.etcdMembers().contains(seen.host())) {
            var member = EtcdMember.of(seen.host(), fleet);
            var strangers = member.strangers(seen, fleet);
            if (strangers.isPresent() && !joinsWait) {
                return member.membership(seen).forgotten(cluster).isEmpty()
                        ? Reported.refused(fleet, WHERE, "etcd still has members of leaving hosts", applyFirst(fleet))
                        : strangers.get();
            }
        }
        if (note.isPresent() && !sameKeys(note.get())) {
            return Reported.refused(
                    fleet,
                    WHERE,
                    note.get().state(fleet) + ", but you named " + RotationNote.spelled(keys, fleet),
                    Remedies.of(
                            "finish the open rotation before you rotate other keys: ",
                            note.get().remedy(fleet.cluster())));
        }
        if (note.isPresent() && note.get().stage() == stage) {
            return Decision.satisfied();
        }
        if (note.isPresent() && note.get().next() != stage) {
            return Reported.refused(
                    fleet,
                    WHERE,
                    note.get().state(fleet) + ", so " + Remedy.spelled(stage, fleet) + " is not the next stage",
                    note.get().remedy(fleet.cluster()));
        }
        return note.map(last -> new RotationProven(last.stage()).decide(seen, fleet))
                .orElseGet(() -> beginning(seen, fleet));
    }

    /** Warns that the last stage has found no rotation, so that nobody takes its success for a revocation. */
    public static Optional<Diagnostic> nothingToEnd(Fleet fleet) {
        return Known.orElse(() -> RotationNote.of(fleet).isEmpty(), false)
                ? Optional.of(
                        Reported.warning(fleet, WHERE, "no rotation is under way, so no old key is revoked", begin()))
                : Optional.empty();
    }

    private static Remedies begin() {
        return Remedies.of("to begin one, name at least one key in ", Remedy.ROTATE_KEYS.of(Rotation.TRUST_BOTH));
    }

    /** Whether a node has to join before the stage. A new master that has the keys waits until there is one signer again. */
    private static boolean mustJoin(Seen seen, Fleet fleet) {
        return Roles.isNode(seen)
                ? RotationJoined.trustsOneCa(seen, fleet)
                : RotationNote.of(fleet)
                        .filter(RotationNote::hasTwoSigners)
                        .filter(note -> note.keys().stream().allMatch(key -> new RotatedKey(key).isMade(seen)))
                        .isEmpty();
    }

    /** An apply refuses a new CA before its rotation. During one it postpones an upgrade, and the joins that need it. */
    private Remedies applyFirst(Fleet fleet) {
        var cluster = fleet.cluster();
        var apply = Remedies.of("apply ", Remedy.NEW_PLAN);
        if (RotationNote.of(fleet).isEmpty()) {
            var given = keys.stream()
                    .flatMap(key -> CaFiles.of(key).stream())
                    .anyMatch(ca -> ca.given(cluster).isPresent());
            return Remedies.of("first ", apply, given ? ", still without the new CA" : "");
        }
        return RotationNote.withRunningVersion(fleet).orElse(Remedies.of("first ", apply));
    }

    private static Stream<Step> earlierWork(Host host, Cluster cluster) {
        return KubeadmRenewed.masters(cluster).contains(host)
                ? Stream.of(new ControlPlaneSet(), new KubeadmExpired())
                : Stream.empty();
    }

    /** A plan that goes on with the first stage shows only the keys that are not made yet. */
    private boolean sameKeys(RotationNote note) {
        return keys.isEmpty()
                || (stage == Rotation.TRUST_BOTH
                        ? note.keys().containsAll(keys)
                        : note.keys().equals(keys));
    }

    private Decision beginning(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var release = Release.of(cluster);
        if (stage != Rotation.TRUST_BOTH || keys.isEmpty()) {
            return Reported.refused(fleet, WHERE, "no rotation is under way", begin());
        }
        if (!release.isMaintained() || (keys.contains(Rotation.Key.SERVICE_ACCOUNTS) && !release.bindsTokens())) {
            return Decision.refused(
                    WHERE,
                    "kha rotates CAs from Kubernetes 1.15 on, and service-account keys from 1.21 on",
                    "upgrade first, or name other keys");
        }
        if (keys.contains(Rotation.Key.CLUSTER_CA)
                && cluster.kubeadm().certificatesDir().isPresent()) {
            return Reported.refused(
                    fleet,
                    WHERE,
                    "with kubeadm.certificatesDir the controller-manager would not see the files of the rotation",
                    Remedies.of(
                            Remedies.remove("kubeadm.certificatesDir"),
                            "first ",
                            Remedy.APPLY.as("apply the definition"),
                            " without certificatesDir"));
        }
        if (keys.contains(Rotation.Key.ETCD_CA) && cluster.etcd().existing().isPresent()) {
            return Reported.refused(
                    fleet,
                    WHERE,
                    "kha does not rotate the CA of an existing etcd",
                    Remedies.of("leave ", Remedy.spelled(Rotation.Key.ETCD_CA, fleet), " out")
                            .or(
                                    "to change the apiservers' credentials, give new ones to ",
                                    Remedy.EXISTING_ETCD,
                                    " and ",
                                    Remedy.APPLY.as("apply a plan")));
        }
        if (seen.get(Read.text(Notes.RESTORE_BEGUN)).exists()) {
            return Reported.refused(
                    fleet, WHERE, "a restore has not finished", Remedies.of("first ", Remedy.RESTORE.run()));
        }
        if (Pending.upgrade(fleet)
                || seen.get(Pending.UPGRADE.read()).exists()
                || (Where.isNode(cluster, seen.host()) && Components.of(cluster).hasOtherKubelet(seen, fleet))
                || earlierWork(seen.host(), cluster)
                        .anyMatch(step -> !(step.decide(seen, fleet) instanceof Decision.Satisfied))) {
            return Reported.refused(
                    fleet,
                    WHERE,
                    "an upgrade, a change of settings or the renewal of expired certificates has to finish before a rotation",
                    applyFirst(fleet));
        }
        var flags = Stream.of(Kubeadm.Component.values())
                .flatMap(component -> cluster.kubeadm().extraArgs(component).keySet().stream())
                .filter(OWN_FILES.asMatchPredicate())
                .toList();
        if (!flags.isEmpty()) {
            return Reported.refused(
                    fleet,
                    WHERE,
                    "these flags of the definition name files that kha does not rotate: " + String.join(", ", flags),
                    Remedies.of(
                            Remedies.set("kubeadm.extraArgs"),
                            Remedy.APPLY.as("apply the definition"),
                            " without these flags first"));
        }
        return keys.stream()
                .sorted()
                .flatMap(key -> new RotatedKey(key).authority().stream())
                .flatMap(ca -> authority(ca, fleet).stream())
                .findFirst()
                .orElse(Decision.satisfied());
    }

    private static Optional<Decision> authority(CaFiles ca, Fleet fleet) {
        if (ca.masterWithKey(fleet).isEmpty()) {
            return Optional.of(Decision.refused(
                    WHERE,
                    "no master has " + ca.key(),
                    "leave this CA out. kha rotates only CAs whose keys the masters have"));
        }
        if (ca.present(fleet).size() > 1) {
            return Optional.of(Decision.refused(
                    WHERE,
                    "the masters have different files " + ca.certificate(),
                    "plan the definition, and fix its errors first"));
        }
        return ca.given(fleet.cluster())
                .filter(given -> CaFiles.digests(given).stream().anyMatch(ca.present(fleet)::containsKey))
                .map(_ -> Decision.refused(
                        WHERE,
                        "the definition's CA is the one already in use (" + ca.certificate() + ")",
                        "set the new CA in the definition; or set no CA, and kha generates one"));
    }

    private static Decision otherNodes(Fleet fleet, Set<Rotation.Key> rotated) {
        var known = Where.nodes(fleet.cluster()).stream().map(Host::name).collect(Collectors.toSet());
        var others = ApiLists.items(fleet, ApiLists.NODES).stream()
                .filter(node -> rotated.contains(Rotation.Key.CLUSTER_CA) || ApiLists.isMaster(node))
                .map(ApiLists::name)
                .filter(name -> !known.contains(name))
                .toList();
        return others.isEmpty()
                ? Decision.satisfied()
                : Reported.refused(
                        fleet,
                        WHERE,
                        "these nodes are not in the definition, and would lose the API: " + String.join(", ", others),
                        Remedies.of("add them to the definition")
                                .or(
                                        "or name ",
                                        String.join(", ", others),
                                        " in ",
                                        Remedy.LEAVING.on(ApiLists.withAddresses(fleet, others)),
                                        ", and apply ",
                                        Remedy.NEW_PLAN)
                                .or("or drain and delete these nodes"));
    }
}
