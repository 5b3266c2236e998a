package io.kha.internal.recipe.settings;

import io.kha.Cluster;
import io.kha.Endpoint;
import io.kha.Host;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.render.Keepalived;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.stream.Stream;

/** The addresses of former endpoints that kha did not run. They may still answer, so the certificates keep them. */
public final class FormerAddresses {
    static final Read.File NOTE = Read.text(Notes.SETTINGS + "former-endpoints");

    private FormerAddresses() {}

    /** Those that the masters have noted, and those that the nodes are about to leave. */
    public static List<String> all(Seen master, Fleet fleet) {
        var cluster = fleet.cluster();
        var noted = Apiservers.existing(fleet).stream()
                .flatMap(each -> fleet.seen(each).text(NOTE.path()).lines());
        var left = EndpointMoved.addressesInUse(fleet)
                .filter(address -> !address.equals(cluster.endpoint().address())
                        && !address.equals(Endpoint.nodeProxy().address())
                        && cluster.masters().stream().map(Host::address).noneMatch(address::equals)
                        && !Keepalived.holds(master.text(Keepalived.CONFIG), address));
        return Stream.concat(noted, left).distinct().sorted().toList();
    }

    static List<Op> write(Seen master, List<String> addresses) {
        return addresses.isEmpty()
                ? List.of()
                : NeededOps.text(master, NOTE.path(), String.join("\n", addresses) + "\n");
    }

    /** The definition with more names for the apiservers' certificates. */
    static Cluster with(Cluster cluster, List<String> addresses) {
        var names = Stream.concat(cluster.kubeadm().certSans().stream(), addresses.stream())
                .distinct()
                .toArray(String[]::new);
        return cluster.with(c -> c.kubeadm(k -> k.certSans(names)));
    }
}
