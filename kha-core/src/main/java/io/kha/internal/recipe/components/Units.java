package io.kha.internal.recipe.components;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Rotation;
import io.kha.internal.recipe.binaries.HostUnit;
import io.kha.internal.recipe.binaries.KubeconfigsWritten;
import io.kha.internal.render.UnitProgram;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/** The programs of a cluster from binaries, which systemd runs. */
public record Units(Cluster cluster) implements Components {
    @Override
    public Op restartApiserver(Host master) {
        return restart(UnitProgram.APISERVER);
    }

    static Op restart(UnitProgram program) {
        return new Op.Unit(program.unit(), Op.Unit.Action.RESTART);
    }

    @Override
    public List<Op> rotate(List<UnitProgram> programs, NewKeys keys, Seen seen, Fleet fleet) {
        var ops = new ArrayList<>(
                keys.contains(Rotation.Key.CLUSTER_CA) ? KubeconfigsWritten.all(seen.host(), cluster) : List.<Op>of());
        for (var unit : HostUnit.of(programs, seen.host(), fleet)) {
            var restart = List.of(restart(unit.program()), unit.health().await());
            HostUnit.ops(List.of(unit), seen, true).stream()
                    .filter(op -> !restart.contains(op))
                    .forEach(ops::add);
            ops.addAll(restart);
        }
        return ops;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return HostUnit.reads(HostUnit.programs(scope.host(), cluster), scope);
    }

    /** Clients first. flanneld too, whose lease is in etcd. */
    @Override
    public List<String> units(Host host) {
        var units = new ArrayList<String>();
        HostUnit.programs(host, cluster).forEach(program -> units.add(0, program.unit()));
        return units;
    }

    @Override
    public List<Op> end() {
        return List.of();
    }
}
