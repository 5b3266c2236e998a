package io.kha.internal.recipe.components;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Rotation;
import io.kha.internal.recipe.binaries.HostUnit;
import io.kha.internal.recipe.binaries.KubeconfigsWritten;
import io.kha.internal.recipe.binaries.UnitCertificates;
import io.kha.internal.recipe.binaries.UnitHealth;
import io.kha.internal.recipe.pki.LeafFiles;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Lists;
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
        HostUnit.programs(host, cluster).forEach(program -> units.addFirst(program.unit()));
        return units;
    }

    @Override
    public List<Op> end() {
        return List.of();
    }

    @Override
    public List<LeafFiles> certificates(Host host) {
        return UnitCertificates.own(host, cluster);
    }

    @Override
    public List<Op> rotateNode(NewKeys keys, Seen seen, Fleet fleet) {
        return Lists.with(
                rotate(UnitProgram.NODE, keys, seen, fleet),
                new UnitHealth(UnitProgram.KUBELET, seen.host(), cluster).awaitNode());
    }

    @Override
    public boolean hasOtherKubelet(Seen seen, Fleet fleet) {
        return Pending.unitUpgrade(UnitProgram.KUBELET, seen, cluster);
    }

    @Override
    public List<Op> upgradeNode(Seen seen, Fleet fleet) {
        return HostUnit.ops(HostUnit.of(UnitProgram.NODE, seen.host(), fleet), seen, true);
    }
}
