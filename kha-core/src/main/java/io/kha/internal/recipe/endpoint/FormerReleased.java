package io.kha.internal.recipe.endpoint;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.model.Balancer;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Providers;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.render.DigestDropIn;
import io.kha.internal.render.Keepalived;
import io.kha.internal.render.NginxConfig;
import io.kha.internal.render.ReadyApiservers;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Takes down what served a former endpoint, after all nodes, kube-proxy and the add-ons have moved to the new one. */
public final class FormerReleased extends NamedStep implements MaintenanceStep {
    public FormerReleased() {
        super(StepId.SETTINGS_FORMER_VIP, "the former VIP or node proxy is released");
    }

    /** The rest is read only where these files show a former endpoint. */
    @Override
    public List<Read<?>> reads(Scope scope) {
        var master = scope.cluster().masters().contains(scope.host());
        return master
                ? Lists.with(KeepalivedRuns.keepingPeers().reads(scope), MasterOrder.READ, Read.text(Keepalived.CONFIG))
                : List.of(MasterOrder.READ);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var ops = Lists.concat(unused(seen, fleet), formerVips(seen, fleet), formerListeners(seen, fleet));
        if (ops.isEmpty()) {
            return Decision.satisfied();
        }
        // While any host is absent, no step restarts or awaits the pods of a network that may use the endpoint.
        var away =
                Repairs.away(cluster.network().kind() == Cni.Kind.NONE ? cluster.hosts() : Where.nodes(cluster), fleet);
        return away.isEmpty()
                ? Decision.change("the host still serves the former endpoint", ops)
                : Repairs.postponement("the release of the former endpoint needs all hosts", away, fleet);
    }

    private static List<Op> ops(Decision decision) {
        return decision instanceof Decision.Change change ? change.ops() : List.of();
    }

    private static List<Op> formerVips(Seen seen, Fleet fleet) {
        return fleet.cluster().masters().contains(seen.host())
                        && !KeepalivedRuns.former(seen, fleet).isEmpty()
                ? ops(KeepalivedRuns.keepingPeers().decide(seen, fleet, Map.of()))
                : List.of();
    }

    private static List<Op> formerListeners(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        return Balancer.on(seen.host(), cluster)
                .filter(_ -> !NginxConfig.former(cluster, seen.text(NginxConfig.PATH))
                        .isEmpty())
                .map(balancer -> Lists.<Op>concat(
                        Balancer.onEveryNode(cluster)
                                ? List.of()
                                : NeededOps.removed(seen, NginxConfig.ALL, AbsentProxiesNoted.NOTE),
                        ops(NginxRuns.decide(seen, fleet, balancer, ""))))
                .orElse(List.of());
    }

    /** Stops and removes the services that the definition's endpoint does not have on this host. */
    private static List<Op> unused(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var vips = cluster.masters().contains(seen.host()) ? seen.text(Keepalived.CONFIG) : "";
        var nginx = Balancer.on(seen.host(), cluster).isEmpty() ? seen.text(NginxConfig.PATH) : "";
        var keepalived = cluster.endpoint().vip().isEmpty() && !vips.isEmpty();
        if ((!keepalived && nginx.isEmpty())
                || isNamed(fleet.advisory().seen(seen.host()), cluster, keepalived ? vips : "", nginx)
                || NginxRuns.PACKAGES.usedByKha(seen)) {
            return List.of();
        }
        var units = new ArrayList<String>();
        var files = new ArrayList<String>();
        var configs = new ArrayList<String>();
        if (keepalived) {
            units.add(Keepalived.UNIT);
            files.addAll(List.of(Keepalived.UNIT_PATH, Keepalived.CHECK));
            configs.add(Keepalived.CONFIG);
        }
        if (!nginx.isEmpty()) {
            units.addAll(List.of(ReadyApiservers.UNIT, NginxConfig.UNIT));
            files.addAll(List.of(ReadyApiservers.UNIT_PATH, NginxConfig.UNIT_PATH, ReadyApiservers.PROGRAM));
            files.addAll(List.of(ReadyApiservers.LIST, NginxConfig.ALL, AbsentProxiesNoted.NOTE));
            files.add(NginxRuns.RELOAD.read().path());
            configs.add(NginxConfig.PATH);
        }
        units.forEach(unit -> files.add(DigestDropIn.path(unit)));
        var container = !nginx.isEmpty()
                && cluster.runtime().engine() == Engine.DOCKER
                && seen.get(new Read.Container(NginxRuns.NAME)).exists();
        var ops = new ArrayList<>(stopped(seen, cluster, units, container));
        files.forEach(path -> ops.add(new Op.Remove(path)));
        ops.add(new Op.Unit(units.getFirst(), Op.Unit.Action.RELOAD));
        configs.forEach(path -> ops.add(new Op.Remove(path))); // last, because they show that this work is due
        return List.copyOf(ops);
    }

    /** Whether an existing endpoint is kha's VIP, a DNS name for it, or kha's proxy. */
    private static boolean isNamed(Seen seen, Cluster cluster, String keepalived, String nginx) {
        var endpoint = cluster.endpoint();
        return endpoint.isLocal()
                ? NginxConfig.proxyPort(nginx).equals(Optional.of(endpoint.port()))
                : !keepalived.isEmpty()
                        && Providers.addresses(seen, cluster, cluster.endpoint()).stream()
                                .anyMatch(address -> Keepalived.holds(keepalived, address));
    }

    private static List<Op> stopped(Seen seen, Cluster cluster, List<String> units, boolean container) {
        var present = units.stream().filter(unit -> seen.unit(unit).exists()).toList();
        var names = container ? Lists.with(present, NginxRuns.NAME) : present;
        var ops = new ArrayList<Op>();
        if (!names.isEmpty()) {
            ops.add(HostScript.of("release-endpoint")
                    .with(names)
                    .awaiting(Awaiting.API)
                    .restarting(seen.host(), cluster)
                    .detached(Duration.ofMinutes(10), Map.of()));
        }
        present.forEach(unit -> ops.addAll(NeededOps.off(seen, unit)));
        return container ? Lists.concat(ops, NeededOps.containerRemoved(NginxRuns.NAME)) : ops;
    }
}
