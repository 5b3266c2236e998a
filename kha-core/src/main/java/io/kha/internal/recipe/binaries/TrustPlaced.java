package io.kha.internal.recipe.binaries;

import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.pki.KeyFiles;
import io.kha.internal.recipe.pki.OutsideAuthority;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Gives hosts the certificates of the authorities that they trust, without keys. An authority is never overwritten by another. */
public final class TrustPlaced extends NamedStep {
    public TrustPlaced() {
        super(StepId.BINARIES_TRUST, "the host has the CA certificates");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return UnitCertificates.authorities(scope.host(), scope.cluster()).stream()
                .<Read<?>>flatMap(ca -> Stream.of(Read.file(ca.certificate()), Read.text(ca.certificate())))
                .toList();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var ops = new ArrayList<Op>();
        for (var ca : UnitCertificates.authorities(seen.host(), fleet.cluster())) {
            var outside = OutsideAuthority.authority(ca, fleet.cluster()).map(Content::of);
            var known = outside.map(content -> Set.of(content.sha256()))
                    .orElseGet(() -> ca.present(fleet).keySet());
            var here = KeyFiles.trusted(seen, ca.certificate(), fleet);
            var refusal = ca.silentOwner(fleet);
            if (refusal.isPresent()) {
                return refusal.get();
            }
            if (!here.exists()) {
                ops.add(NeededOps.written(ca.certificate(), "0644", outside.orElseGet(() -> ca.trusted(fleet))));
            } else if (!here.sha256().isEmpty()
                    && !known.contains(here.sha256())
                    && RotationNote.of(fleet).isEmpty()) { // a file that is only planned has no digest yet
                return Decision.refused(
                        seen.host().name(),
                        ca.certificate() + " is a different CA than "
                                + (outside.isPresent() ? "the one in the definition's directory" : "the masters have"),
                        outside.isPresent()
                                ? "define the CAs that the cluster was built with, because kha does not change them"
                                : "find out which CA the cluster uses, and remove the other file. kha never overwrites a CA");
            }
        }
        return Decision.of("certificates are missing", ops);
    }
}
