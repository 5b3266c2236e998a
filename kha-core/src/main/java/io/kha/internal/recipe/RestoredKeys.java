package io.kha.internal.recipe;

import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.PkiFiles;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Refuses a backup that does not fit, and gives masters the backup's keys before another step would make new ones. */
record RestoredKeys(Restore restore) implements Step {
    @Override
    public String id() {
        return "restore/keys";
    }

    @Override
    public String title() {
        return "the master has the backup's keys";
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Stream.<Read<?>>concat(
                        BackupContents.paths(scope.cluster()).stream().map(Read::file), Stream.of(Restore.NOTE))
                .toList();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var differences = new ArrayList<>(restore.contents().differences(cluster));
        // Only a new control plane writes its endpoint into the restored objects.
        if (ControlPlane.INIT.marked(seen)
                && !restore.reached(Restore.Stage.STOPPED, seen)
                && !restore.contents().endpoint().equals(cluster.endpoint().hostPort())) {
            differences.add("endpoint (" + restore.contents().endpoint() + " -> "
                    + cluster.endpoint().hostPort() + ")");
        }
        if (!differences.isEmpty()) {
            return Decision.refused(
                    "backup",
                    "the definition differs from the backup's cluster: " + String.join(", ", differences),
                    "define what the backup has; hosts with another version or endpoint need resetCluster first");
        }
        var missing = restore.contents().missingKeys(cluster);
        if (!missing.isEmpty()) {
            return Decision.refused(
                    "backup",
                    "the backup's Secrets need encryption keys that the definition lacks: "
                            + String.join(", ", missing),
                    "add the keys that the cluster had on " + restore.contents().taken() + " to encryptionKeys");
        }
        var later = fleet.answering(StandardRecipe.nodes(cluster)).stream()
                .filter(host -> !restore.contents().nodes().contains(host.name())
                        && KubeadmRun.node(fleet.seen(host))
                        && !restore.reached(Restore.Stage.STOPPED, fleet.seen(host)))
                .toList();
        if (!later.isEmpty()) {
            return Decision.refused(
                    "backup",
                    "these nodes have joined after the backup, and would come back without their roles and subnets: "
                            + later,
                    "make these hosts bare first: a worker by resetHosts, a master by installing it anew, or all by resetCluster; or switch them off, and define bare hosts in their place");
        }
        if (!cluster.leaving().isEmpty()) {
            return Decision.refused(
                    "leaving",
                    "a restore does not take hosts out",
                    "leave these hosts out of the definition, and keep them switched off");
        }
        var ops = new ArrayList<Op>();
        for (var path : BackupContents.paths(cluster)) {
            var key = restore.contents().keys().get(path);
            if (key == null) {
                return Decision.refused(
                        "backup",
                        "the file lacks " + path,
                        "take another backup's file; or define the authorities and the encryption that the cluster had");
            }
            if (!seen.file(path).exists()) {
                var secret = path.endsWith(PkiFiles.KEY) || !BackupContents.PATHS.contains(path);
                ops.add(new Op.WriteFile(
                        path,
                        secret ? "0600" : "0644",
                        NeededOps.ROOT,
                        secret ? Content.of(key) : Content.of(key.revealText())));
            } else if (!seen.file(path).sha256().equals(Content.of(key).sha256())) {
                return Decision.refused(
                        seen.host().name(),
                        path + " differs from the backup's, so "
                                + (BackupContents.PATHS.contains(path)
                                        ? "the backup is of another cluster, or a rotation has changed the file"
                                        : "Secrets may be unreadable"),
                        BackupContents.PATHS.contains(path)
                                ? "take this cluster's backup; or destroy this cluster by resetCluster, and restore onto the bare hosts"
                                : "move the file aside and keep it; the restore brings the backup's");
            }
        }
        // An apiserver that cannot read the restored Secrets does not become ready.
        var encrypting =
                cluster.kubeadm().encryptionKeys().isEmpty() ? List.<String>of() : EncryptionFile.names(seen, cluster);
        encrypting.stream()
                .limit(1)
                .filter(EncryptionConfig.names(cluster)::contains)
                .forEach(first -> ops.addAll(EncryptionFile.write(first, seen, cluster)));
        return Decision.of("the keys are missing", ops);
    }
}
