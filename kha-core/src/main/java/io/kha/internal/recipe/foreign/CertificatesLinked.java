package io.kha.internal.recipe.foreign;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.FileState;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Where kubeadm has another folder for certificates, makes the usual one a link to it. kha itself uses only the usual one. */
public final class CertificatesLinked extends FixedReadsStep implements MaintenanceStep {
    private static final Read.File USUAL = Read.file(PkiFiles.USUAL);

    public CertificatesLinked() {
        super(
                StepId.PKI_LINKED,
                "the default certificate directory links to certificatesDir",
                List.of(USUAL, Roles.KUBELET));
    }

    public static List<Host> nodes(Cluster cluster) {
        return cluster.kubeadm().certificatesDir().isPresent() ? Where.nodes(cluster) : List.of();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var folder = fleet.cluster().kubeadm().certificatesDir().orElseThrow();
        var usual = seen.get(USUAL);
        if (PkiFiles.leadsTo(usual, folder)) {
            return Decision.satisfied();
        }
        if (usual.exists()) {
            return Reported.refused(
                    fleet,
                    seen.host().name(),
                    USUAL.path() + " is not a link to the definition's certificatesDir " + folder,
                    seen.get(Roles.KUBELET).exists()
                            ? Remedies.remove("kubeadm.certificatesDir")
                                    .as(
                                            "remove certificatesDir from the definition, because it cannot be added or changed in a running cluster")
                            : Remedies.manual("remove " + USUAL.path() + " from the host, if nobody needs it"));
        }
        var link = new FileState(FileState.Kind.LINK, "0777", NeededOps.ROOT, 0, folder, null, null);
        return Decision.change(
                "the link is missing",
                new Op.MakeDirectory(folder, "0755", NeededOps.ROOT),
                NeededOps.command(
                        List.of("ln", "-sfn", folder, USUAL.path()), Duration.ofSeconds(30), Map.of(USUAL, link)));
    }
}
