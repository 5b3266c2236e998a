package io.kha.internal.drill;

import io.kha.Cluster;
import io.kha.Drill;
import io.kha.Leader;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.render.Keepalived;
import io.kha.internal.render.NginxConfig;
import io.kha.internal.render.UnitProgram;

/**
 * How a part of a cluster is stopped.
 *
 * @param kind what it is on its host: a static pod, a unit or a Docker container
 * @param name the name of the pod, unit or container
 * @param component who holds what others must take over, as in {@link Leader#component()}
 */
record Stoppable(String kind, String name, String component) {

    static Stoppable of(String part, Cluster cluster) {
        return switch (part) {
            case Drill.CONTROLLER_MANAGER ->
                controlPlane(UnitProgram.CONTROLLER_MANAGER, cluster, Leader.CONTROLLER_MANAGER);
            case Drill.SCHEDULER -> controlPlane(UnitProgram.SCHEDULER, cluster, Leader.SCHEDULER);
            case Drill.APISERVER -> controlPlane(UnitProgram.APISERVER, cluster, Leader.VIP);
            case Drill.LOAD_BALANCER -> program(inContainer(cluster), "kha-nginx", NginxConfig.UNIT, Leader.VIP);
            case Drill.KEEPALIVED -> new Stoppable("unit", Keepalived.UNIT, Leader.VIP);
            case Drill.ETCD ->
                cluster.etcd().isStacked()
                        ? new Stoppable("pod", "etcd", Leader.ETCD)
                        : program(Runtimes.runsEtcd(cluster), "kha-etcd", EtcdUnit.NAME, Leader.ETCD);
            default -> new Stoppable("host", "", Leader.VIP);
        };
    }

    private static boolean inContainer(Cluster cluster) {
        return cluster.endpoint()
                .vip()
                .filter(vip -> Runtimes.runs(cluster.runtime(), vip.loadBalancer()))
                .isPresent();
    }

    private static Stoppable program(boolean containers, String container, String unit, String component) {
        return containers ? new Stoppable("container", container, component) : new Stoppable("unit", unit, component);
    }

    private static Stoppable controlPlane(UnitProgram program, Cluster cluster, String component) {
        return cluster.binaries().isPresent()
                ? new Stoppable("unit", program.unit(), component)
                : new Stoppable("pod", program.toString(), component);
    }
}
