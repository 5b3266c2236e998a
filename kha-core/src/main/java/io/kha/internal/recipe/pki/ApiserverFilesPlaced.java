package io.kha.internal.recipe.pki;

import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.render.AuditLog;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.step.NamedStep;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Gives masters the audit policy and a first file of encryption keys, before an apiserver is told to read them. */
public final class ApiserverFilesPlaced extends NamedStep {
    public ApiserverFilesPlaced() {
        super("settings/files", "the apiserver has its audit policy and encryption keys");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Stream.<Read<?>>concat(
                        Stream.of(EncryptionFile.READ), AuditLog.policyPath(scope.cluster()).map(Read::text).stream())
                .toList();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var ops = new ArrayList<Op>();
        AuditLog.policyPath(cluster)
                .ifPresent(path ->
                        ops.addAll(NeededOps.text(seen, path, cluster.kubeadm().auditPolicy())));
        if (cluster.kubeadm().encryptionKeys().isEmpty()) {
            if (seen.get(EncryptionFile.READ).exists()) {
                return Decision.refused(
                        "kubeadm.encryptionKeys",
                        "the masters have keys for Secrets, but the definition has none",
                        "give the keys again, which are in " + EncryptionConfig.PATH
                                + "; kha does not turn encryption off");
            }
        } else if (!seen.get(EncryptionFile.READ).exists()) {
            var foreign = EncryptionFile.inUse(seen, cluster).filter(path -> !path.equals(EncryptionConfig.PATH));
            if (foreign.isPresent()) {
                return EncryptionFile.foreign(seen, foreign.get());
            }
            ops.addAll(EncryptionFile.write(first(fleet), seen, cluster));
        }
        return Decision.of("a file is missing", ops);
    }

    /** A key that all running apiservers can read. */
    private static String first(Fleet fleet) {
        var defined = EncryptionConfig.names(fleet.cluster());
        return ControlPlane.existing(fleet)
                .map(master -> EncryptionFile.names(fleet.seen(master), fleet.cluster()).stream()
                        .limit(1)
                        .filter(defined::contains)
                        .findFirst()
                        .orElse(EncryptionConfig.PLAIN))
                .orElse(defined.get(0));
    }
}
