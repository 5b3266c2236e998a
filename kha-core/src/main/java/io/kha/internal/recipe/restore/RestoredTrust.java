package io.kha.internal.recipe.restore;

import io.kha.Cluster;
import io.kha.internal.pki.LeafCheck;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.certificates.CertificatesCheck;
import io.kha.internal.recipe.identity.ClusterIdentity;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.StepId;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Takes back the second CA that a rotation has given a host other than a master. */
record RestoredTrust(Restore restore, Seen seen, Cluster cluster) {
    /** While this marker of a rotation exists, the node's kubeconfigs may have both CAs. */
    private static final String MARKER = Notes.ROTATION + "-" + StepId.STAGE_NODES.withoutGroup();

    /** Whether the host trusts the backup's CAs too, and has no certificate from the others. */
    boolean suffices() {
        return withOtherCas().stream()
                .allMatch(path -> !saved(path).isEmpty()
                        && cas(seen.text(path)).containsAll(cas(saved(path)))
                        && CertificatesCheck.paths(seen.host(), cluster).stream()
                                .map(leaf -> seen.get(new Read.Certificates(leaf)))
                                .noneMatch(leaf -> LeafCheck.isLeafOf(leaf, seen.text(path))
                                        && !LeafCheck.isLeafOf(leaf, saved(path))));
    }

    /** Nothing restarts here: the restore stops all programs before it swaps the data. */
    List<Op> ops() {
        var ops = new ArrayList<Op>();
        withOtherCas()
                .forEach(path -> ops.add(NeededOps.written(path, seen.file(path).mode(), Content.of(saved(path)))));
        if ((!ops.isEmpty() || seen.file(MARKER).exists()) && Roles.isNode(seen)) {
            ops.addFirst(NeededOps.written(MARKER, "0644", Content.of("restore\n")));
            ops.add(HostScript.of("restore-trust")
                    .with(UnitProgram.NODE.stream().map(UnitProgram::kubeconfig).toList())
                    .restarting(seen.host(), cluster)
                    .attached(Duration.ofMinutes(2), Map.of()));
            ops.add(new Op.Remove(MARKER));
        }
        return ops;
    }

    private List<String> withOtherCas() {
        var own = restore.contents().identity().authorities();
        return ClusterIdentity.AUTHORITIES.stream()
                .map(Read.File::path)
                .filter(path -> !own.containsAll(cas(seen.text(path))))
                .toList();
    }

    private String saved(String path) {
        var file = restore.contents().keys().get(path);
        return file == null ? "" : file.revealText();
    }

    private static Set<String> cas(String bundle) {
        return ClusterIdentity.of("", Stream.of(bundle)).authorities();
    }
}
