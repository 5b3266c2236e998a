package io.kha.internal.recipe.pki;

import io.kha.Cluster;
import io.kha.internal.model.ClusterParts;
import io.kha.internal.model.SafeDefault;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Settled;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.CopiedFiles;
import io.kha.internal.recipe.state.DefinedFiles;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Gives masters the files of the control plane and a first file of encryption keys, before a program is told to read them. */
public final class ApiserverFilesPlaced extends NamedStep {
    public ApiserverFilesPlaced() {
        super(StepId.SETTINGS_FILES, "the control plane has its files");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.with(
                DefinedFiles.reads(ControlPlaneFiles.all(scope.cluster())),
                EncryptionFile.READ,
                Read.secret(EncryptionConfig.PATH),
                EncryptionFile.KEY,
                EncryptionFile.flags(scope.cluster()));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var ops = new ArrayList<Op>(DefinedFiles.placed(seen, fleet, ControlPlaneFiles.on(seen.host(), cluster)));
        var refusal = refusal(seen, fleet).or(() -> unreadableFile(seen, cluster));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (EncryptionConfig.usesOwnKey(cluster)) {
            ops.addAll(EncryptionFile.writeOwnKey(seen, fleet));
        }
        if (EncryptionConfig.isUsed(cluster) && !seen.get(EncryptionFile.READ).exists()) {
            if (EncryptionFile.isRewriteNoted(fleet)) { // a new master may outlive those that know
                ops.add(EncryptionFile.REWRITE.begin());
            }
            ops.addAll(EncryptionFile.write(first(fleet), seen, fleet));
        }
        return Decision.of("a file is missing", ops);
    }

    /** Only the definition may open a private copy to other users: it can hold a key. */
    private static Optional<Decision> unreadableFile(Seen seen, Cluster cluster) {
        return ControlPlaneFiles.all(cluster).entrySet().stream()
                .filter(file -> CopiedFiles.locksOutPatchedUser(seen, cluster, file.getKey(), file.getValue()))
                .findFirst()
                .map(file -> Decision.refused(
                        seen.host().name(),
                        "only root could read " + file.getKey() + ", but a patch runs its component as another user",
                        "set the file's mode in kubeadm.files: \"0644\" lets every user of the masters read it"));
    }

    /** Refuses whatever would leave an apiserver without a key that Secrets may need. */
    private static Optional<Decision> refusal(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (EncryptionFile.hasUndefinedKeys(seen, fleet)) {
            return Optional.of(Reported.refused(
                    fleet,
                    "kubeadm.encryptionKeys",
                    "the masters have encryption keys for Secrets, but the definition has none",
                    Remedies.of(Remedy.GIVE_KEYS, ", which are in ", EncryptionConfig.PATH)));
        }
        var inUse =
                Settled.unlessPending(() -> EncryptionFile.inUse(seen, cluster)).flatMap(path -> path);
        if (inUse.equals(Optional.of(EncryptionConfig.PATH))
                && cluster.kubeadm().encryptionKeys().isEmpty()
                && !SafeDefault.hasUsersEncryption(cluster)
                && EncryptionConfig.ownKey(cluster).isEmpty()) {
            return Optional.of(Reported.refused(
                    fleet,
                    seen.host().name(),
                    "the apiserver encrypts Secrets, but no master that answers has the key",
                    Remedies.manual("put " + EncryptionConfig.KEY_PATH + " back on one master, from a backup or from a"
                                    + " directory in " + Notes.SNAPSHOTS + ", and ")
                            .and(Remedy.RETRY)
                            .or(Remedy.RESTORE.run())));
        }
        if (!EncryptionConfig.isUsed(cluster)) {
            return Optional.empty();
        }
        if (ClusterParts.builtWith(cluster).keys().size() > 1) {
            return Optional.of(Reported.refused(
                    fleet,
                    "masters",
                    "the masters have different keys for Secrets",
                    "Compare " + EncryptionConfig.KEY_PATH + " and the key named kha in " + EncryptionConfig.PATH,
                    Remedies.manual("move aside each file whose key differs from the one in your backups, and ")
                            .and(Remedy.RETRY)));
        }
        var foreign = inUse.filter(path -> !path.equals(EncryptionConfig.PATH));
        if (foreign.isPresent()) {
            return Optional.of(EncryptionFile.foreign(seen, foreign.get()));
        }
        // Once the file is there, the edit cannot be taken back.
        return !seen.get(EncryptionFile.READ).exists()
                        && inUse.isEmpty()
                        && !ControlPlane.allAnswer(fleet)
                        && Roles.isMaster(seen)
                ? Optional.of(
                        Repairs.refusal("turning encryption on needs all masters", ControlPlane.away(fleet), fleet))
                : Optional.empty();
    }

    /** A key that all running apiservers can read. */
    private static String first(Fleet fleet) {
        var defined = EncryptionConfig.names(fleet.cluster());
        return ControlPlane.existing(fleet)
                .map(master -> EncryptionFile.names(fleet.seen(master), fleet).stream()
                        .limit(1)
                        .filter(defined::contains)
                        .findFirst()
                        .orElse(EncryptionConfig.PLAIN))
                .orElse(defined.getFirst());
    }
}
