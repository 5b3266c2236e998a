package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.step.Fleet;
import io.kha.transport.Read;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** What is known of hosts that leave a cluster. */
public final class Leaving {
    /** The file with the name of the host's cluster. */
    public static final Read.File CLAIM = Ownership.CLAIM;

    private Leaving() {}

    /** The hosts of a cluster and those that leave it. */
    public static List<Host> withOthers(Cluster cluster) {
        return Stream.concat(cluster.hosts().stream(), cluster.leaving().stream())
                .toList();
    }

    /** Selects hosts only while some host leaves. */
    static Function<Cluster, List<Host>> meanwhile(Function<Cluster, List<Host>> hosts) {
        return cluster -> cluster.leaving().isEmpty() ? List.of() : hosts.apply(cluster);
    }

    /** Whether a host answers and still belongs to the cluster. A host that was reset may belong to another by now. */
    public static boolean isOurs(Host host, Fleet fleet) {
        return Ownership.isOurs(host, fleet);
    }

    static boolean runsPods(Host host, Fleet fleet) {
        return isOurs(host, fleet)
                && fleet.seen(host).get(KubeadmRun.KUBELET).exists()
                && fleet.seen(host).unit(KubeletRuns.UNIT).isActive();
    }

    static boolean isLiveMember(Host host, Fleet fleet) {
        return isOurs(host, fleet)
                && fleet.seen(host).file(EtcdFormed.MARK).exists()
                && new EtcdMember(fleet.cluster(), host, fleet.inventory()).mayServe(fleet.seen(host));
    }
}
