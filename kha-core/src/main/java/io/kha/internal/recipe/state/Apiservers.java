package io.kha.internal.recipe.state;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.model.Release;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.render.Kubeconfig;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The masters' apiservers, for steps that restart them one at a time. */
public final class Apiservers {

    public static final Read.File MANIFEST = Apiservers.manifest("kube-apiserver");

    private Apiservers() {}

    public static Read.File manifest(String program) {
        return Read.text("/etc/kubernetes/manifests/" + program + ".yaml");
    }

    /** The masters that answer and have a control plane. */
    public static List<Host> existing(Fleet fleet) {
        return fleet.answering(fleet.cluster().masters()).stream()
                .filter(m -> Roles.isMaster(fleet.seen(m)))
                .toList();
    }

    /** Waits until the apiservers of all other masters are ready. */
    public static List<Op> awaitOthers(Host master, Fleet fleet) {
        return existing(fleet).stream()
                .filter(m -> !m.equals(master))
                .map(m -> awaitReady(m, fleet.cluster()))
                .toList();
    }

    /**
     * A restart of a master's apiserver, with waits before and after it.
     *
     * @param before what has to hold first; left out after an interruption, when the apiserver may be down and its kubeconfig empty
     */
    public static List<Op> restart(Seen seen, Fleet fleet, Unfinished work, List<Op> before, Op... restart) {
        var ops = new ArrayList<>(seen.get(work.read()).exists() ? List.<Op>of() : before);
        ops.addAll(work.around(Stream.concat(Stream.of(restart), Stream.of(awaitReady(seen.host(), fleet.cluster())))
                .toList()));
        return ops;
    }

    public static Op awaitReady(Host master, Cluster cluster) {
        return new Op.Await(
                "the apiserver of " + master + " is ready",
                get(
                        Kubeconfig.ADMIN,
                        Names.apiserver(master, cluster),
                        Release.of(cluster).previous().readiness()),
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
