package io.kha.internal.recipe.identity;

import io.kha.Host;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.state.NodeIdentity;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.Fleet;
import java.util.stream.Stream;

/** What is known of hosts that leave a cluster. */
public final class Leaving {

    private Leaving() {}

    /** Whether the host runs the pods of its own Node. A clone has none. */
    public static boolean runsPods(Host host, Fleet fleet) {
        return Ownership.isOurs(host, fleet)
                && fleet.seen(host).get(Roles.KUBELET).exists()
                && fleet.seen(host).unit(Names.KUBELET).isActive()
                && !NodeIdentity.isClone(host, fleet);
    }

    /** Leaving hosts that run no pods, and masters that were installed anew. */
    public static Stream<Host> deadNodes(Fleet fleet) {
        return Stream.concat(
                fleet.cluster().leaving().stream().filter(host -> !Leaving.runsPods(host, fleet)),
                fleet.answering(fleet.cluster().masters()).stream()
                        .filter(host -> !fleet.seen(host).get(Roles.KUBELET).exists()));
    }
}
