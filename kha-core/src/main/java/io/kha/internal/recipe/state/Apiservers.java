package io.kha.internal.recipe.state;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.releases.Release;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;

/** Finds the masters' apiservers, and asks them. */
public final class Apiservers {

    public static final Read.File MANIFEST = Apiservers.manifest("kube-apiserver");

    private Apiservers() {}

    /** Whether an apiserver has said that it is ready, on its host or to kha. Its check reads from etcd, so that proves a quorum. */
    public static boolean anyIsReady(Fleet fleet) {
        var cluster = fleet.cluster();
        var path = Release.of(cluster).readiness();
        return cluster.masters().stream()
                .anyMatch(it -> Known.orElse(
                                () -> fleet.seen(it).get(readiness(it, cluster)).ok(), false)
                        || Known.orElse(
                                () -> fleet.seen(Fleet.API)
                                        .api(Names.apiserver(it, cluster) + path)
                                        .found(),
                                false));
    }

    public static Read.File manifest(String program) {
        return Read.text("/etc/kubernetes/manifests/" + program + ".yaml");
    }

    /** The masters that answer and have a control plane. */
    public static List<Host> existing(Fleet fleet) {
        return fleet.answering(fleet.cluster().masters()).stream()
                .filter(m -> Roles.isMaster(fleet.seen(m)))
                .toList();
    }

    /** The reads for {@link #runs}. */
    public static List<Read<?>> states(Host master, Cluster cluster) {
        return cluster.binaries().isPresent()
                ? UnitProgram.CONTROL_PLANE.stream()
                        .<Read<?>>map(program -> new Read.Unit(program.unit()))
                        .toList()
                : List.of(readiness(master, cluster));
    }

    /** Asks an apiserver on its own host. It may be ready although kha cannot reach it, for example where sshd forbids tunnels. */
    public static Read.Command readiness(Host master, Cluster cluster) {
        return Read.passing(askReady(master, cluster).toArray(String[]::new));
    }

    private static List<String> askReady(Host master, Cluster cluster) {
        var path = Release.of(cluster).previous().readiness();
        return get(Kubeconfig.ADMIN, Names.apiserver(master, cluster), path);
    }

    /** Whether a master's control plane runs before the plan. */
    public static boolean runs(Host master, Fleet fleet) {
        var now = fleet.advisory().seen(master);
        return fleet.cluster().binaries().isPresent()
                ? UnitProgram.CONTROL_PLANE.stream()
                        .allMatch(program -> now.unit(program.unit()).isActive())
                : now.get(readiness(master, fleet.cluster())).ok();
    }

    public static Op awaitReady(Host master, Cluster cluster) {
        return Awaiting.program("kube-apiserver")
                .until(
                        "the apiserver of " + master + " is ready",
                        askReady(master, cluster),
                        Duration.ofMinutes(6),
                        Duration.ofSeconds(1));
    }

    /** The command that asks one server for a path. */
    public static List<String> get(String kubeconfig, String server, String path) {
        return List.of(
                "kubectl",
                "--kubeconfig=" + kubeconfig,
                "--server=" + server,
                "--request-timeout=5s",
                "get",
                "--raw=" + path);
    }
}
