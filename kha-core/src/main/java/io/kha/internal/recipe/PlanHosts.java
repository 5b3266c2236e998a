package io.kha.internal.recipe;

import io.kha.Host;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.drift.ConfigsRewritten;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.Fleet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The hosts that a plan's steps name: which of them are in the cluster already, and what the user calls them. */
final class PlanHosts {
    private final Map<String, Host> byName = new HashMap<>();
    private final Set<Host> running = new HashSet<>();

    /** A host of which it is unknown counts as running, so that no effect is left out. */
    PlanHosts(Fleet fleet) {
        var nodes = Set.copyOf(Where.nodes(fleet.cluster()));
        var members = Set.copyOf(fleet.cluster().etcdMembers());
        for (var host : Where.withLeaving(fleet.cluster())) {
            byName.putIfAbsent(host.name(), host);
            var mark = members.contains(host) && !nodes.contains(host) ? Notes.ETCD_FORMED : Roles.KUBELET.path();
            if (Known.orElse(() -> fleet.seen(host).file(mark).exists(), true)
                    || Known.orElse(() -> ConfigsRewritten.lacksKubeconfig(fleet.seen(host), fleet.cluster()), false)) {
                running.add(host);
            }
        }
    }

    Host named(String name) {
        return byName.getOrDefault(name, Fleet.API);
    }

    boolean runs(Host host) {
        return host.equals(Fleet.API) ? !running.isEmpty() : running.contains(host);
    }

    /** One host by its name, several by their number. */
    String counted(List<String> names, String noun) {
        if (names.size() > 1) {
            return names.size() + " " + noun + "s";
        }
        var host = named(names.getFirst());
        return host.equals(Fleet.API) ? "the API" : host.name();
    }

    /** A host as the definition has it, which is by its address unless it gives a name. */
    static String asDefined(Host host) {
        return Host.of(host.address()).name().equals(host.name()) ? host.address() : host.name();
    }
}
