package io.kha.internal.recipe.settings;

import io.kha.Diagnostic;
import io.kha.Rotation;
import io.kha.internal.model.SafeDefault;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.StepId;
import java.util.List;

/** Warns of plans that leave Secrets less protected than their reader may think. */
public final class EncryptionWarnings {
    private EncryptionWarnings() {}

    /** For a plan that turns encryption off, or builds a cluster without it. */
    public static List<Diagnostic> ofPlainText(Draft plan) {
        var fleet = plan.fleet();
        if (fleet.cluster().kubeadm().encryptSecrets().orElse(true)
                || SafeDefault.hasUsersEncryption(fleet.cluster())) {
            return List.of();
        }
        var decrypts =
                StepId.ENCRYPTION_FIRST.isAmong(plan.steps()) || StepId.ENCRYPTION_REWRITTEN.isAmong(plan.steps());
        var builds = StepId.CLUSTER_DEFAULTS.isAmong(plan.steps())
                && Known.orElse(() -> ControlPlane.existing(fleet).isEmpty(), false);
        return decrypts || builds
                ? List.of(Reported.warning(
                        fleet,
                        "kubeadm.encryptSecrets",
                        "all Secrets will be stored in plain text, in etcd and in its snapshots",
                        Remedies.of("to encrypt them, set ", SafeDefault.ENCRYPTION.edit(fleet.cluster()))))
                : List.of();
    }

    /** For the first and the last stage of a rotation, because whatever has leaked the CAs has kha's key for Secrets too. */
    public static List<Diagnostic> ofKeptKey(Draft plan) {
        var cluster = plan.fleet().cluster();
        if (StepId.stage(plan.steps()).filter(it -> it != Rotation.ISSUE_NEW).isEmpty()
                || EncryptionConfig.ownKey(cluster).isEmpty()
                || !EncryptionConfig.names(cluster).getFirst().equals(EncryptionConfig.OWN)) {
            return List.of();
        }
        return List.of(Reported.warning(
                plan.fleet(),
                "rotation",
                "a rotation does not replace the key that encrypts Secrets",
                Remedies.of(
                        "if that key may have leaked, make one with `head -c 32 /dev/urandom | base64` after the last stage, ",
                        Remedies.set("kubeadm.encryptionKeys"),
                        "list it in kubeadm.encryptionKeys, and ",
                        Remedy.APPLY.run())));
    }
}
