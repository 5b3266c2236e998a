package io.kha.internal.recipe.system;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.step.NamedStep;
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

/** Enables and starts the definition's units. None is ever stopped: iscsid, for one, may still serve volumes. */
public final class SystemServices extends NamedStep {
    public SystemServices() {
        super(StepId.SYSTEM_SERVICES, "the definition's services run");
    }

    public static List<Host> hosts(Cluster cluster) {
        return cluster.hosts().stream()
                .filter(host -> !units(host, cluster).isEmpty())
                .toList();
    }

    private static List<String> units(Host host, Cluster cluster) {
        return cluster.node(host).system().services().stream()
                .map(name -> name.matches(".*\\.(service|socket|timer|path|target|mount|automount)")
                        ? name
                        : name + ".service")
                .distinct()
                .toList();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                units(scope.host(), scope.cluster()).stream()
                        .map(Read.Unit::new)
                        .toList(),
                SystemPackages.bringing(scope.host(), scope.cluster()));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var ops = new ArrayList<Op>();
        var reasons = new ArrayList<String>();
        for (var name : units(seen.host(), fleet.cluster())) {
            var unit = seen.unit(name);
            var file = "/" + name.replaceFirst("@.*\\.", "@.");
            if (!unit.exists()
                    && !SystemPackages.arePending(seen, fleet)
                    && fleet.cluster().system().files().keySet().stream().noneMatch(path -> path.endsWith(file))) {
                return Decision.refused(
                        seen.host().name(),
                        "the host has no unit " + name,
                        "correct the name, or add the package that has the unit to the definition's packages");
            }
            if (unit.enabled().matches("static|indirect")) {
                return Decision.refused(
                        seen.host().name(),
                        name + " cannot be enabled, because only other units start it",
                        "name the socket, timer or target that starts it, or remove it from the services");
            }
            var enabling = unit.enabled().matches("generated|alias") ? List.<Op>of() : NeededOps.enabled(seen, name);
            ops.addAll(enabling);
            if (!unit.isActive()) {
                ops.add(new Op.Unit(name, Op.Unit.Action.START));
                reasons.add(name + " does not run");
            } else if (!enabling.isEmpty()) {
                reasons.add("a boot would not start " + name);
            }
        }
        return Decision.of(String.join("; ", reasons), ops);
    }
}
