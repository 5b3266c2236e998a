package io.kha.internal.recipe.binaries;

import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Finding.Kind;
import io.kha.internal.step.Finding.Rank;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NeedsControlPlane;
import io.kha.internal.step.Scope;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Checks that every program of a cluster from binaries runs, says that it is well, and starts at boot. */
public final class UnitsCheck extends NamedCheck implements ClassifyingCheck, NeedsControlPlane {
    public UnitsCheck() {
        super("binaries/units", UnitProgram.KUBELET::hosts);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return HostUnit.programs(scope.host(), scope.cluster()).stream()
                .<Read<?>>flatMap(program -> Stream.of(
                        new Read.Unit(program.unit()), new UnitHealth(program, scope.host(), scope.cluster()).read()))
                .toList();
    }

    @Override
    public List<Finding> classified(Fleet fleet) {
        var findings = new ArrayList<Finding>();
        for (var host : fleet.answering(hosts(fleet.cluster()))) {
            for (var program : HostUnit.programs(host, fleet.cluster())) {
                var unit = fleet.seen(host).unit(program.unit());
                var health = fleet.seen(host).get(new UnitHealth(program, host, fleet.cluster()).read());
                if (!unit.isActive() || !health.ok()) {
                    var state = unit.isActive() ? "not healthy: " + health.err().strip() : unit.active();
                    // A unit that keeps failing is activating; one that is inactive was stopped.
                    var follows = (UnitProgram.CONTROL_PLANE.contains(program) || program == UnitProgram.FLANNELD)
                            && (unit.isActive() || unit.active().equals("activating"));
                    findings.add(new Finding(
                                    error(
                                            fleet,
                                            host.name(),
                                            program + " is " + state,
                                            Remedies.of(
                                                            "read ",
                                                            Remedies.inspect(host, "journalctl -u " + program),
                                                            " on the host")
                                                    .or(
                                                            "or ",
                                                            Remedy.APPLY.as("apply a plan"),
                                                            ", which starts a stopped unit")),
                                    follows ? Kind.NEEDS_QUORUM : Kind.NONE)
                            .root(program == UnitProgram.KUBELET ? Rank.KUBELET : Rank.COMPONENT));
                } else if (!unit.enabled().equals("enabled")) {
                    findings.add(new Finding(
                            warning(
                                    fleet,
                                    host.name(),
                                    program + " would not start at boot",
                                    Remedy.APPLY.as("apply a plan")),
                            Kind.NONE));
                }
            }
        }
        return findings;
    }
}
