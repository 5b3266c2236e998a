package io.kha.internal.recipe.restore;

import io.kha.internal.recipe.backup.BackupContents;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.etcdmember.EtcdData;
import io.kha.internal.recipe.etcdmember.EtcdMembership;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.util.Diagnostics;
import io.kha.step.Decision;
import io.kha.step.Seen;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Why the data from before a restore cannot be used again. */
final class UndoObstacles {

    private UndoObstacles() {}

    /** Whether a member has the data that undoing or giving up goes on with. */
    static boolean hasData(Restore restore, Seen seen, Fleet fleet) {
        return restore.kind() == Restore.Kind.GIVE_UP
                ? new RestoreProgress(fleet).has(seen, "member")
                : FormerCluster.of(fleet)
                        .filter(former -> former.isOn(seen, fleet))
                        .isPresent();
    }

    /** All reasons at once; empty if there is none. */
    static Optional<Decision> refusal(Restore restore, Fleet fleet) {
        var cluster = fleet.cluster();
        var progress = new RestoreProgress(fleet);
        var undoes = restore.kind() == Restore.Kind.UNDO;
        // A restore that has stopped nothing may not have come to its note.
        var former = FormerCluster.of(fleet).filter(_ -> undoes || progress.isStopped());
        if (undoes && former.isEmpty()) {
            return Optional.of(Reported.refused(
                    fleet,
                    "restore",
                    Diagnostics.of("no member has " + FormerCluster.READ.path()
                                    + ", which an earlier version of kha did not write")
                            .withDetail(
                                    ". ",
                                    "Without it, kha cannot tell whether the data in " + Names.BEFORE_RESTORE
                                            + " matches this cluster"),
                    otherWay()));
        }
        var defined = cluster.etcdMembers().stream()
                .map(host -> EtcdMembership.peer(host, cluster))
                .toList();
        var peers = former.map(noted -> noted.all("member")).orElse(List.of());
        var having = progress.members().stream()
                .filter(seen -> hasData(restore, seen, fleet))
                .map(Seen::host)
                .toList();
        var unnamed = new ArrayList<>(peers);
        unnamed.removeAll(defined);
        cluster.leaving().forEach(host -> unnamed.remove(EtcdMembership.peer(host, cluster)));
        var reasons = new RestoreReasons();
        if (!unnamed.isEmpty()) {
            reasons.add(
                    "before the restore, etcd had members that the definition lacks: " + String.join(", ", unnamed),
                    Remedies.of(
                            "add these hosts to the definition, or name dead ones in ",
                            Remedy.LEAVING.on(unnamed.stream()
                                    .map(url -> url.replaceAll("^\\w+://\\[?|]?:\\d+$", ""))
                                    .toList())));
        }
        if (having.size() <= peers.size() / 2) {
            reasons.add(
                    (having.isEmpty() ? "no member has" : "only " + having + " of " + peers.size() + " members have")
                            + " the data from before the restore, and etcd needs more than half of its members",
                    otherWay());
        }
        if (!undoes) {
            // Wiped masters would start with the backup's version and keys.
            former.filter(_ -> Apiservers.existing(fleet).isEmpty()).ifPresent(noted -> changes(noted, fleet, reasons));
            having.forEach(host -> EtcdData.trouble(fleet.seen(host), fleet)
                    .ifPresent(trouble ->
                            reasons.add("on " + host + " " + trouble.why().what(), Remedies.of(trouble.why()))));
        } else {
            changes(former.orElseThrow(), fleet, reasons);
            var later = FormerCluster.nodes(fleet).stream()
                    .filter(host -> !former.orElseThrow().all("node").contains(host.name())
                            || cluster.etcd().isStacked() && cluster.masters().contains(host) && !having.contains(host))
                    .toList();
            var masters = Apiservers.existing(fleet);
            if (!masters.isEmpty() && later.containsAll(masters)) { // without them, no host would have the keys
                reasons.add(
                        "all masters are new since the restore began, and the data from before the restore does not list them",
                        otherWay());
            } else if (!later.isEmpty()) {
                reasons.addWiping(
                        "these hosts have joined since the restore began, or are masters without the data from before the restore: "
                                + later,
                        later.stream().anyMatch(cluster.masters()::contains)
                                ? otherWay()
                                : Remedies.of("first reset these hosts with ", Remedy.RESET_HOSTS.on(later))
                                        .or(
                                                Remedies.manual("or switch them off, and "),
                                                Remedy.FORGET.on(later).as("take them out of the definition")));
            }
        }
        return reasons.refusal(
                fleet, "restore", undoes ? "the restore cannot be undone" : "the restore cannot be abandoned");
    }

    private static void changes(FormerCluster former, Fleet fleet, RestoreReasons reasons) {
        var cluster = fleet.cluster();
        var missing = former.all("encryption").stream()
                .filter(name -> !EncryptionConfig.names(cluster).contains(name))
                .toList();
        if (!missing.isEmpty()) {
            reasons.add(
                    "the Secrets from before the restore need encryption keys that the definition lacks: "
                            + String.join(", ", missing),
                    Remedies.of(
                            "add the keys that the cluster had before the restore to encryptionKeys",
                            Remedy.GIVE_KEYS.as("")));
        }
        var changed = new TreeSet<String>();
        var masters =
                Apiservers.existing(fleet).isEmpty() ? new Ownership(fleet).masters() : Apiservers.existing(fleet);
        for (var file : former.all("file")) {
            var path = file.substring(file.indexOf(' ') + 1);
            var digests = new TreeSet<String>();
            masters.forEach(it -> digests.add(fleet.seen(it).file(path).sha256()));
            if (digests.size() > 1 && BackupContents.PATHS.contains(path)) {
                digests.remove(""); // a master that has lost a CA gets it from another
            }
            if (digests.stream().anyMatch(digest -> !file.startsWith(digest + " "))) {
                changed.add(path);
            }
        }
        if (!changed.isEmpty()) {
            reasons.add("these keys have changed since the restore: " + String.join(", ", changed), otherWay());
        }
        var version = former.all("kubernetes");
        if (!version.containsAll(FormerCluster.versions(fleet))) {
            reasons.add(
                    "the data from before the restore is for Kubernetes " + String.join("", version)
                            + ", but the masters run " + String.join(" and ", FormerCluster.versions(fleet)),
                    otherWay());
        } else if (!version.contains(cluster.kubernetes().toString())) {
            reasons.add(
                    "the data from before the restore is for Kubernetes " + String.join("", version)
                            + ", but the definition has " + cluster.kubernetes(),
                    Remedies.of(
                            "define the former version, and upgrade afterwards",
                            Remedy.SET_VERSION.of(String.join("", version)).as("")));
        }
        if (!former.all("endpoint").contains(cluster.endpoint().hostPort())) {
            reasons.add(
                    "the data from before the restore has the endpoint "
                            + String.join("", former.all("endpoint")) + ", but the definition has "
                            + cluster.endpoint().hostPort(),
                    "define the former endpoint; if the cluster has moved since, apply that definition first");
        }
    }

    private static Remedies otherWay() {
        return Remedies.of(
                        "restore another backup or snapshot, or continue a restore that has not ended, with ",
                        Remedy.RESTORE)
                .line(". ", "If etcd had a quorum before the restore, a master kept a snapshot of that time")
                .and("; ", Remedy.SNAPSHOTS.mention(), " lists it");
    }
}
