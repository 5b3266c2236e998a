package io.kha.internal.recipe.drift;

import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.pki.KeyFiles;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Lists;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/** Checks that keys match their certificates, that these are the host's and signed by the CA, and that the masters have the same CAs and keys. */
public final class KeysCheck extends NamedCheck implements ClassifyingCheck {
    public KeysCheck() {
        super("pki/keys", DriftCheck::checked);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var cluster = scope.cluster();
        return Lists.with(
                Where.isNode(cluster, scope.host())
                        ? Lists.concat(NodeFile.READS, new LostFiles().reads(scope))
                        : List.of(),
                KeyFiles.READ,
                RotationNote.READ,
                Read.file(Notes.ETCD_FORMED),
                Read.text(UnitProgram.APISERVER.unitPath()),
                Read.file(UnitProgram.KUBELET.unitPath()));
    }

    @Override
    public List<Finding> classified(Fleet fleet) {
        var cluster = fleet.cluster();
        var found = new ArrayList<Finding>();
        for (var host : fleet.answering(hosts(cluster))) {
            var seen = fleet.seen(host);
            // node/drift tells of these.
            var told = Where.isNode(cluster, host)
                    ? new LostFiles()
                            .drift(seen, fleet).stream().map(Drift::path).toList()
                    : List.<String>of();
            for (var fault : KeyFaults.on(seen, fleet)) {
                if (!told.contains(fault.path())) {
                    var kind = fault.kind() == Drift.Kind.LOST ? Finding.Kind.LOST_FILE : Finding.Kind.NONE;
                    found.add(new Finding(error(fleet, host.name(), fault.sentence(), fault.remedy()), kind)
                            .root(Finding.Rank.SETTING));
                }
            }
        }
        return found;
    }
}
