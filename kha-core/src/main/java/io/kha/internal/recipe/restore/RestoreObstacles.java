package io.kha.internal.recipe.restore;

import io.kha.Host;
import io.kha.internal.recipe.backup.BackupContents;
import io.kha.internal.recipe.backup.SavedEtcd;
import io.kha.internal.recipe.etcdmember.EtcdVersions;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.pki.OutsideAuthority;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RunningSettings;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.step.Fleet;
import io.kha.step.Decision;
import io.kha.transport.Content;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Why a backup cannot be restored: first what the definition or the file lacks, then what is in the way on the hosts. */
record RestoreObstacles(Restore restore, Fleet fleet) {

    /** All reasons at once; empty if there is none. */
    Optional<Decision> refusal() {
        var ownership = new Ownership(fleet);
        if (ownership.witnesses().stream()
                .limit(1)
                .anyMatch(
                        host -> ownership.of(host).isNotFrom(restore.contents().identity()))) {
            return Optional.of(RestoreAllowed.otherBackup(
                    ownership.witnesses().getFirst(),
                    ownership,
                    restore.contents().identity()));
        }
        var reasons = new RestoreReasons();
        missing(reasons);
        definition(reasons);
        keysOnMasters(reasons);
        var now = fleet.advisory();
        var only = fleet.cluster().leaving().stream()
                .filter(host -> Ownership.hasName(host, now) && Roles.isMaster(now.seen(host)))
                .toList();
        if (restore.swaps() && !only.isEmpty() && ownership.masters().isEmpty()) {
            reasons.add(
                    "all masters of the running cluster are leaving, so no master could keep a snapshot of its present data: "
                            + only,
                    "keep one of them among the masters, or switch them off");
        }
        return reasons.refusal(fleet, "backup", "the backup cannot be restored");
    }

    private void missing(RestoreReasons reasons) {
        var cluster = fleet.cluster();
        var contents = restore.contents();
        var keys = contents.missingKeys(cluster);
        if (!keys.isEmpty()) {
            reasons.add(
                    "the backup's Secrets need encryption keys that the definition lacks: " + String.join(", ", keys),
                    Remedies.of(
                            "add the keys that the cluster had on ",
                            contents.taken(),
                            " to encryptionKeys",
                            Remedy.GIVE_KEYS.as("")));
        }
        var lacking = BackupContents.paths(cluster).stream()
                .filter(path -> !contents.keys().containsKey(path))
                .toList();
        if (!lacking.isEmpty()) {
            reasons.add(
                    "the backup file lacks " + String.join(", ", lacking),
                    "use another backup file, or define the CAs and the encryption that the cluster had");
        }
        var elsewhere = contents.keys().keySet().stream()
                .filter(path -> !BackupContents.PATHS.contains(path) && !RestoredKeys.isPlaced(path, cluster))
                .sorted()
                .toList();
        if (!elsewhere.isEmpty()) {
            reasons.add(
                    "the backup has files that are neither in " + RestoredKeys.FOLDER + " nor named by the definition: "
                            + String.join(", ", elsewhere),
                    Remedies.of(
                            "define the apiserver's flags and extraVolumes that the cluster had",
                            Remedy.EXTRA_VOLUMES.as("")));
        }
    }

    private void definition(RestoreReasons reasons) {
        var cluster = fleet.cluster();
        var contents = restore.contents();
        var now = fleet.advisory();
        // Patch releases share their data. But one that no master runs would be an upgrade.
        var running = FormerCluster.versions(now);
        boolean runs = running.isEmpty()
                || running.contains(cluster.kubernetes().toString())
                || new RestoreProgress(now).isStopped();
        var saved = contents.settings().getOrDefault("kubernetes", "");
        boolean fits = saved.equals(cluster.kubernetes().toString())
                || (runs && saved.startsWith("1." + cluster.kubernetes().minor() + "."));
        var differences = new TreeMap<>(contents.differences(cluster));
        if (fits) {
            differences.remove("kubernetes");
        }
        var endpoint = cluster.endpoint().hostPort();
        if (!contents.endpoint().equals(endpoint)
                && Apiservers.existing(now).stream()
                        .anyMatch(master -> !new RunningSettings(now.seen(master), cluster)
                                .endpoint()
                                .equals(endpoint))) {
            differences.put("endpoint", "endpoint (" + contents.endpoint() + " -> " + endpoint + ")");
        }
        // The masters' own patch release needs no rebuild.
        var advised = running.stream()
                .filter(version -> version.startsWith(saved.replaceFirst("\\d+$", "")))
                .findFirst()
                .orElse(saved);
        if (!differences.isEmpty()) {
            reasons.add(
                    "the definition differs from the backup's cluster: " + String.join(", ", differences.values()),
                    Remedies.of(
                            Remedy.AS_IN_BACKUP,
                            Remedies.of(", with ", Remedy.SET_VERSION.of(advised))
                                    .when(!fits)));
        }
        fleet.answering(cluster.etcdMembers()).stream()
                .flatMap(member -> EtcdVersions.wanted(fleet.seen(member), fleet).stream())
                .sorted()
                .limit(1)
                .forEach(etcd -> new SavedEtcd(restore.contents())
                        .needs(etcd)
                        .ifPresent(needed -> reasons.add(
                                "the backup has data of etcd " + needed + ", which etcd 3." + etcd.getMinor()
                                        + " cannot use",
                                Remedies.of(
                                        "define an external etcd ",
                                        needed,
                                        " or later",
                                        Remedy.DEFINE_EXTERNAL.as("")))));
        for (var ca : CaFiles.values()) {
            var own = restore.contents().keys().get(ca.certificate());
            if (own != null
                    && ca.given(cluster)
                            .filter(given -> !CaFiles.digests(given)
                                    .contains(Content.of(own).sha256()))
                            .isPresent()) {
                reasons.add(
                        "the definition's CA differs from the backup's " + ca.certificate(),
                        Remedies.of("set the backup's CAs in the definition, or set none", Remedy.CLUSTER_CA.as("")));
            }
        }
    }

    private boolean isDefinedAsSaved(String path) {
        var defined = fleet.cluster().system().files().get(path);
        var saved = RestoredKeys.files(restore, fleet.cluster()).get(path);
        return defined != null
                && saved != null
                && Arrays.equals(defined.content().inline(), saved.reveal());
    }

    private void keysOnMasters(RestoreReasons reasons) {
        var now = fleet.advisory();
        var ownership = new Ownership(fleet);
        var differing = new TreeMap<String, List<Host>>();
        for (var master : fleet.answering(fleet.cluster().masters())) {
            // A master that is known to be of the backup's cluster has got its keys with its rebuild.
            boolean rebuilds =
                    !ownership.of(master).mayBeUnrelatedTo(restore.contents().identity())
                            && !OutsideAuthority.outside(fleet.cluster());
            RestoredKeys.differing(restore, (rebuilds ? fleet : now).seen(master), fleet.cluster()).stream()
                    // The plan withholds the digests of these files, so those that it writes seem to differ.
                    .filter(path -> !(path.startsWith(ControlPlaneFiles.FOLDER) || isDefinedAsSaved(path))
                            || now.seen(master).file(path).exists())
                    .forEach(path -> differing
                            .computeIfAbsent(path, _ -> new ArrayList<>())
                            .add(master));
        }
        var keys = BackupContents.PATHS.stream().filter(differing::containsKey).toList();
        keys.forEach(differing::remove);
        differing.forEach(
                (path, masters) -> reasons.add(
                        path + " on " + masters + " differs from the backup's, so Secrets may be unreadable",
                        "move that file aside and keep it, since the present data needs it. The restore installs the file from the backup"));
        if (!keys.isEmpty()) {
            reasons.add(
                    "the masters' keys differ from the backup's (" + String.join(", ", keys)
                            + "), so the backup may be from another cluster",
                    "use a later backup of this cluster, or restore onto other hosts");
        }
    }
}
