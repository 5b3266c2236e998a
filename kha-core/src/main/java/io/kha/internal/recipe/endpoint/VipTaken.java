package io.kha.internal.recipe.endpoint;

import io.kha.Cluster;
import io.kha.internal.recipe.base.HostAddresses;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.render.Keepalived;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Finds out whether somebody answers at the VIP. The first master asks, because only the masters' network is sure to reach it. */
public final class VipTaken {
    /** The name that follows the script, which prints it if somebody answers. */
    public static final String NAME = "vip-taken";

    static final String REMEDY =
            "if that host is a master of this cluster, add it to the definition, or switch it off if it is"
                    + " not needed any more. If it belongs to another cluster, choose an unused address for the VIP";

    /** A neighbour answers in milliseconds. Nobody answers for an unused address, and every new cluster would wait for that. */
    private static final String SCRIPT =
            "timeout 0.5 bash -c 'exec 3<>\"/dev/tcp/$0/$1\"' \"$1\" \"$2\" || exit 1; echo \"$0\"";

    private VipTaken() {}

    private static Read.Command read(Cluster cluster) {
        var endpoint = cluster.endpoint();
        return new Read.Command(
                List.of("bash", "-c", SCRIPT, NAME, endpoint.address(), String.valueOf(endpoint.port())),
                Duration.ofSeconds(10),
                true);
    }

    static List<Read<?>> reads(Scope scope) {
        return scope.host().equals(scope.cluster().masters().getFirst()) ? List.of(read(scope.cluster())) : List.of();
    }

    /** Whether no master has been given the VIP yet, and they would compete for it with another host. */
    static boolean keepsMastersOut(Fleet fleet) {
        var vip = fleet.cluster().endpoint().address();
        var masters = fleet.cluster().masters();
        return ControlPlane.allAnswer(fleet)
                && masters.stream()
                        .map(fleet::seen)
                        .flatMap(master ->
                                Stream.of(master.text(Keepalived.CONFIG), master.text(Keepalived.PACKAGES_CONFIG)))
                        .noneMatch(config -> Keepalived.has(config, vip))
                && isAnswered(fleet)
                && masters.stream()
                        .noneMatch(master -> VipCheck.has(
                                fleet.seen(master).get(HostAddresses.READ).out(), vip));
    }

    static boolean isAnswered(Fleet fleet) {
        return fleet.seen(fleet.cluster().masters().getFirst())
                .get(read(fleet.cluster()))
                .out()
                .startsWith(NAME);
    }

    static String byStranger(Cluster cluster) {
        return "a host that is not a master of this definition answers at the VIP "
                + cluster.endpoint().hostPort();
    }
}
