package io.kha.internal.recipe.restore;

import io.kha.Cluster;
import io.kha.Kubeadm;
import io.kha.Secret;
import io.kha.internal.recipe.backup.BackupContents;
import io.kha.internal.recipe.backup.SavedHostFiles;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.pki.EncryptionFile;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.DefinedFiles;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.BuiltInStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Refuses a backup that does not fit, and gives masters the backup's keys before another step would make new ones. */
record RestoredKeys(Restore restore) implements BuiltInStep, Reviewer {
    static final String FOLDER = "/etc/kubernetes/";

    @Override
    public String id() {
        return StepId.RESTORE_KEYS.id();
    }

    @Override
    public String title() {
        return restore.backup().isPresent()
                ? "the master has the backup's keys"
                : "the master has the encryption keys from before the restore";
    }

    @Override
    public Review review() {
        return new Review(Topic.ADDONS, plan -> RestoreWarnings.ofKubeProxy(restore, plan.fleet()));
    }

    /** Whether a backup's file may be written. A backup can come from anywhere, so it writes no static pod and nothing outside the cluster's folders. */
    static boolean isPlaced(String path, Cluster cluster) {
        if (BackupContents.paths(cluster).contains(path) || path.equals(EncryptionConfig.KEY_PATH)) {
            return true;
        }
        var volumes = cluster.kubeadm().extraVolumes(Kubeadm.Component.APISERVER).stream()
                .map(volume -> volume.hostPath().replaceFirst("/*$", "/"));
        return !BackupContents.PATHS.contains(path) // an outside authority's key stays outside
                && path.matches("(/(?!\\.\\.?(/|$))[^/\\p{Cntrl}]+)+")
                && !path.startsWith(FOLDER + "manifests/")
                && Stream.concat(Stream.of(FOLDER), volumes).anyMatch((path + "/")::startsWith);
    }

    /** The backup's files that masters get, each key before its certificate. */
    static Map<String, Secret> files(Restore restore, Cluster cluster) {
        var files = new LinkedHashMap<String, Secret>();
        var defined = ControlPlaneFiles.all(cluster); // a later step writes these, with their modes
        restore.backup()
                .ifPresent(backup -> backup.contents().keys().entrySet().stream()
                        .filter(file -> isPlaced(file.getKey(), cluster) && !defined.containsKey(file.getKey()))
                        .filter(file -> !SavedHostFiles.isDefined(file.getKey(), file.getValue(), cluster))
                        .sorted(Comparator.comparingInt(
                                        (Map.Entry<String, Secret> file) -> BackupContents.PATHS.indexOf(file.getKey()))
                                .thenComparing(Map.Entry::getKey))
                        .forEach(file -> files.put(file.getKey(), file.getValue())));
        return files;
    }

    /** The backup's files that a master has with other contents. */
    static List<String> differing(Restore restore, Seen master, Cluster cluster) {
        return files(restore, cluster).entrySet().stream()
                .filter(file -> master.file(file.getKey()).exists()
                        && !master.file(file.getKey())
                                .sha256()
                                .equals(Content.of(file.getValue()).sha256()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Writes some of the backup's files. */
    static List<Op> written(Restore restore, Predicate<String> due, Fleet fleet) {
        var ops = new ArrayList<Op>();
        files(restore, fleet.cluster()).forEach((path, key) -> {
            var secret = path.endsWith(PkiFiles.KEY) || !BackupContents.PATHS.contains(path);
            if (due.test(path)) {
                var content = secret ? Content.of(key) : Content.of(key.revealText());
                ops.add(NeededOps.written(
                        path,
                        secret ? "0600" : "0644",
                        path.startsWith(ControlPlaneFiles.FOLDER)
                                ? DefinedFiles.withoutDigest(content, fleet)
                                : content));
            }
        });
        return ops;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(Pending.versionReads());
        reads.addAll(List.of(Restore.NOTE, EncryptionFile.READ, Apiservers.MANIFEST));
        files(restore, scope.cluster()).keySet().forEach(path -> reads.add(Read.file(path)));
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var refusal = restore.backup().flatMap(_ -> new RestoreObstacles(restore, fleet).refusal());
        if (refusal.isPresent()) {
            return refusal.get();
        }
        var ops = new ArrayList<>(written(restore, path -> !seen.file(path).exists(), fleet));
        // An apiserver that cannot read the restored Secrets does not become ready.
        var encrypting = !EncryptionConfig.isUsed(cluster) || !restore.swaps()
                ? List.<String>of()
                : EncryptionFile.names(seen, fleet);
        encrypting.stream()
                .limit(1)
                .filter(EncryptionConfig.names(cluster)::contains)
                .forEach(first -> ops.addAll(EncryptionFile.write(first, seen, fleet)));
        return Decision.of("the keys are missing", ops);
    }
}
