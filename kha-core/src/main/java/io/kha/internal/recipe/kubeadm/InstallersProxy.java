package io.kha.internal.recipe.kubeadm;

import io.kha.Cluster;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.endpoint.EndpointReached;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The static pod by which kubespray's workers reach the API. Only a running kubelet starts it, so a new worker does as
 * with kubespray: it joins through a master, and turns to its copy of the pod afterwards.
 */
public record InstallersProxy(String manifestPath, String manifest, String configName, String config) {
    /** The copy's configuration is here, because a package of the new host may own the usual folder. */
    private static final String FOLDER = "/etc/kubernetes/kha-proxy";

    private record Kind(String pod, String folder, String file) {
        String manifest() {
            return "/etc/kubernetes/manifests/" + pod + ".yml";
        }

        Stream<String> paths() {
            return Stream.of(manifest(), folder + "/" + file, FOLDER + "/" + file);
        }

        Optional<InstallersProxy> on(Seen seen) {
            var text = seen.text(manifest());
            var copy = text.replaceFirst("(?m)(?<= path: )" + folder + "/?$", FOLDER);
            var config = seen.text((copy.equals(text) ? FOLDER : folder) + "/" + file);
            return Optional.of(new InstallersProxy(manifest(), copy, file, config))
                    .filter(_ -> copy.contains(FOLDER) && !config.isEmpty());
        }
    }

    private static final List<Kind> KINDS = List.of(
            new Kind("nginx-proxy", "/etc/nginx", "nginx.conf"), new Kind("haproxy", "/etc/haproxy", "haproxy.cfg"));

    /** The reads on each worker. */
    static List<Read<?>> reads(Cluster cluster) {
        return EndpointReached.isForeignProxy(cluster)
                ? KINDS.stream().flatMap(Kind::paths).<Read<?>>map(Read::text).toList()
                : List.of();
    }

    /** The proxy of the first worker that has one. */
    public static Optional<InstallersProxy> of(Fleet fleet) {
        return EndpointReached.isForeignProxy(fleet.cluster())
                ? fleet.answering(fleet.cluster().workers()).stream()
                        .map(fleet::seen)
                        .flatMap(seen -> KINDS.stream().flatMap(kind -> kind.on(seen).stream()))
                        .findFirst()
                : Optional.empty();
    }

    /** Starts the proxy on a worker that has just joined, and points its kubelet at it. */
    List<Op> ops(Seen seen, Cluster cluster) {
        var endpoint = cluster.endpoint().hostPort();
        return List.of(
                NeededOps.written(FOLDER + "/" + configName, "0644", Content.of(config)),
                NeededOps.written(manifestPath, "0640", Content.of(manifest)),
                new Op.Await(
                        "the proxy's pod listens at " + endpoint,
                        EndpointReached.connecting(cluster).argv(),
                        Duration.ofMinutes(5), // its image is pulled first
                        Duration.ofSeconds(2)),
                HostScript.of("set-endpoint", endpoint)
                        .restarting(seen.host(), cluster)
                        .detached(Duration.ofMinutes(20), Map.of()));
    }
}
