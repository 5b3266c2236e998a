package io.kha.internal.recipe.pki;

import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.DefinedFiles;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Help;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/** Gives masters the files of the control plane and a first file of encryption keys, before a program is told to read them. */
public final class ApiserverFilesPlaced extends NamedStep {
    public ApiserverFilesPlaced() {
        super(StepId.SETTINGS_FILES, "the control plane has its files");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.with(DefinedFiles.reads(ControlPlaneFiles.all(scope.cluster())), EncryptionFile.READ);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var ops = new ArrayList<Op>(DefinedFiles.placed(seen, fleet, ControlPlaneFiles.on(seen.host(), cluster)));
        if (cluster.kubeadm().encryptionKeys().isEmpty()) {
            if (seen.get(EncryptionFile.READ).exists()) {
                return Reported.refused(
                        fleet,
                        "kubeadm.encryptionKeys",
                        "the masters have encryption keys for Secrets, but the definition has none",
                        Help.of(Remedy.GIVE_KEYS, ", which are in ", EncryptionConfig.PATH)
                                .line(". ", "kha does not turn encryption off"));
            }
        } else if (!seen.get(EncryptionFile.READ).exists()) {
            var foreign = EncryptionFile.inUse(seen, cluster).filter(path -> !path.equals(EncryptionConfig.PATH));
            if (foreign.isPresent()) {
                return EncryptionFile.foreign(seen, foreign.get());
            }
            if (!ControlPlane.allAnswer(fleet)
                    && Roles.isMaster(seen)) { // once the file is there, the edit cannot be taken back
                return Repairs.refusal("turning encryption on needs all masters", ControlPlane.away(fleet), fleet);
            }
            if (EncryptionFile.isRewriteNoted(fleet)) { // a new master may outlive those that know
                ops.add(EncryptionFile.REWRITE.begin());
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
                .orElse(defined.getFirst());
    }
}
