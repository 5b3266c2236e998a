package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.render.UnitProgram;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Restarts the programs whose version, settings or certificates have changed, host by host. The step is done on a host only when the
 * programs are well, so a bad setting stays on one host, also after an interruption.
 */
record UnitsRestarted(String id, String title, List<UnitProgram> programs) implements MaintenanceStep {
    @Override
    public int alone(Cluster cluster) {
        return DrainingStep.singly(cluster);
    }

    @Override
    public int atOnce(Cluster cluster) {
        return DrainingStep.batch(cluster);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return HostUnit.reads(programs, scope);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return decide(seen, fleet, true);
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return decide(seen, fleet, false);
    }

    private Decision decide(Seen seen, Fleet fleet, boolean known) {
        var units = HostUnit.of(programs, seen.host(), fleet);
        var changes = HostUnit.ops(units, seen, known);
        if (changes.isEmpty() && units.stream().allMatch(unit -> unit.health().isWell(seen))) {
            return Decision.satisfied();
        }
        var controlPlane = programs.equals(UnitProgram.CONTROL_PLANE);
        if (controlPlane && !ControlPlane.allAnswer(fleet) && ControlPlaneUpgraded.isDue(fleet)) {
            return ControlPlaneUpgraded.NEEDS_ALL;
        }
        var ops = new LinkedHashSet<Op>();
        if (controlPlane && !changes.isEmpty() && units.get(0).health().isWell(seen)) {
            ops.addAll(awaitOthers(seen.host(), fleet));
        }
        ops.addAll(changes);
        units.forEach(unit -> ops.add(unit.health().await()));
        if (controlPlane) {
            units.stream().skip(1).forEach(unit -> ops.add(unit.health().awaitLeader()));
        }
        var restarted = programs.stream()
                .filter(program -> changes.contains(new Op.Unit(program.unit(), Op.Unit.Action.RESTART)))
                .map(UnitProgram::toString)
                .collect(Collectors.joining(", "));
        return Decision.change(
                changes.isEmpty()
                        ? "a program is not healthy"
                        : restarted.isEmpty() ? "files differ" : "a restart is due: " + restarted,
                List.copyOf(ops));
    }

    /** Waits for the other apiservers that were well. Broken ones may need their own turn, so they count only if there is no other. */
    private static List<Op> awaitOthers(Host master, Fleet fleet) {
        var others = fleet.answering(fleet.cluster().masters()).stream()
                .filter(other -> !other.equals(master))
                .map(other -> new UnitHealth(UnitProgram.APISERVER, other, fleet.cluster()))
                .toList();
        var well = others.stream()
                .filter(other -> other.isWell(fleet.seen(other.host())))
                .toList();
        return (well.isEmpty() ? others : well).stream().map(UnitHealth::await).toList();
    }
}
