package io.kha.internal.recipe.endpoint;

import io.kha.Host;
import io.kha.internal.model.Balancer;
import io.kha.internal.render.NginxConfig;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The order of the masters in the endpoint's files. It must not change with the definition's alone, because other files mean restarts. */
final class MasterOrder {
    static final Read.File READ = Read.text(NginxConfig.PATH);

    private MasterOrder() {}

    /** A VIP keeps the order that this master or another one has, so that no two masters get the same priority. */
    static List<Host> of(Seen seen, Fleet fleet) {
        var masters = fleet.cluster().masters();
        if (Balancer.onEveryNode(fleet.cluster())) {
            return masters.stream().sorted(Comparator.comparing(Host::address)).toList();
        }
        var addresses = masters.stream().map(Host::address).collect(Collectors.toSet());
        return Stream.concat(
                        Stream.of(seen), masters.stream().filter(fleet::answers).map(fleet::seen))
                .map(master -> NginxConfig.masters(master.text(READ.path())))
                .filter(order -> Set.copyOf(order).equals(addresses))
                .findFirst()
                .map(order -> masters.stream()
                        .sorted(Comparator.comparingInt(master -> order.indexOf(master.address())))
                        .toList())
                .orElse(masters);
    }
}
