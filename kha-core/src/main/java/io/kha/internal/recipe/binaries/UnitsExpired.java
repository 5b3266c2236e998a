package io.kha.internal.recipe.binaries;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.Expiry;
import io.kha.internal.recipe.pki.LeafFiles;
import io.kha.internal.recipe.pki.OutsideAuthority;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Stops the programs of a cluster from binaries whose certificates have expired. They serve nobody and need each other, so {@link
 * UnitsStarted} starts them on all hosts at once when they have new ones. A restart in turn would wait for the others in vain.
 */
public final class UnitsExpired extends NamedStep implements MaintenanceStep {
    public UnitsExpired() {
        super(StepId.BINARIES_EXPIRED, "no component runs with an expired certificate");
    }

    private static LeafFiles own(UnitProgram program, Host host, Cluster cluster) {
        return UnitCertificates.of(program, host, cluster).getFirst();
    }

    /** Without flanneld: pods keep their network while it waits for its turn. */
    private static Stream<UnitProgram> programs(Host host, Cluster cluster) {
        return HostUnit.programs(host, cluster).stream().filter(program -> program != UnitProgram.FLANNELD);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return programs(scope.host(), scope.cluster())
                .<Read<?>>flatMap(program -> Stream.of(
                        new Read.Unit(program.unit()),
                        Read.text(own(program, scope.host(), scope.cluster()).certificate())))
                .toList();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return Decision.of(
                "a certificate has expired",
                programs(seen.host(), fleet.cluster())
                        .filter(program -> !List.of("inactive", "failed")
                                .contains(seen.unit(program.unit()).active()))
                        .filter(program -> isReplaced(own(program, seen.host(), fleet.cluster()), seen, fleet))
                        .<Op>map(program -> new Op.Unit(program.unit(), Op.Unit.Action.STOP))
                        .toList());
    }

    /** Whether a certificate has expired and this apply brings a new one. A CA outside of kha may not have signed one yet. */
    private static boolean isReplaced(LeafFiles leaf, Seen seen, Fleet fleet) {
        return Expiry.of(seen.text(leaf.certificate()))
                        .filter(end -> !end.isAfter(fleet.now()))
                        .isPresent()
                && (!OutsideAuthority.outside(fleet.cluster())
                        || leaf.reason(seen, fleet, Duration.ZERO).isPresent());
    }
}
