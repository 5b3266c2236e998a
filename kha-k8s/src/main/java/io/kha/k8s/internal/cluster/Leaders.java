package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.k8s.internal.json.Pods;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * {@code control-plane/leaders}: controller-manager and scheduler each have a leader on a master, it has renewed its lease lately, and
 * on another master a second one is there that does not lead. A process names itself after its host's own name, which need not be the
 * node's. What time it is, is read from the cluster, see {@link Heartbeats}.
 */
final class Leaders extends ApiCheck {
    static final List<String> ELECTED = List.of("kube-controller-manager", "kube-scheduler");
    static final Read.Sysctl HOST_NAME = new Read.Sysctl("kernel.hostname");

    @Override
    public String id() {
        return "control-plane/leaders";
    }

    @Override
    List<String> paths(Cluster cluster) {
        var paths = new ArrayList<>(List.of(Heartbeats.path(cluster), Pods.PATH));
        ELECTED.forEach(component -> paths.add(Leadership.path(component, cluster)));
        return paths;
    }

    @Override
    List<Read<?>> ofMasters() {
        return List.of(HOST_NAME);
    }

    @Override
    void find(Seen api, Fleet fleet, Findings findings) {
        var cluster = fleet.cluster();
        var now = Heartbeats.newest(api, cluster);
        for (var component : ELECTED) {
            var units = cluster.binaries().isPresent(); // binaries/units tells of processes that are missing
            var logs = "read the logs of its " + (units ? "units" : "pods") + " on the masters";
            var leadership = Leadership.of(component, api, cluster);
            if (leadership.holder().isEmpty()) {
                findings.error("", component + " has no leader", logs);
                continue;
            }
            var leader = host(leadership, fleet);
            if (leader.isEmpty()
                    && fleet.answering(cluster.masters()).size()
                            == cluster.masters().size()) {
                findings.warning(
                        "",
                        component + " is led by " + leadership.holder() + ", which is not a master of this cluster",
                        "find out which other cluster uses this API or etcd");
            }
            var age = Duration.between(leadership.renewed(), now);
            if (leadership.lapsed(age)) {
                findings.error(
                        leader.map(Host::name).orElse(""),
                        component + "'s leader has not renewed its lease for " + age.toSeconds() + " s",
                        logs);
            }
            var pods = Pods.of(api);
            var standby = cluster.masters().stream()
                    .filter(m -> !host(leadership, fleet).equals(Optional.of(m)))
                    .anyMatch(m -> pods.named(component + "-" + m.name())
                            .filter(Pods::ready)
                            .isPresent());
            if (!standby && !units && cluster.masters().size() > 1) {
                findings.error(
                        "",
                        component + " has no other process that could take over",
                        "start its pods on the other masters");
            }
        }
    }

    /** The master on which the leading process runs. */
    static Optional<Host> host(Leadership leadership, Fleet fleet) {
        var process = leadership.process().toLowerCase(Locale.ROOT);
        var masters = fleet.cluster().masters();
        // Either name may be fully qualified, and masters in different domains may have the same first part.
        return masters.stream()
                .filter(m -> names(m, fleet).anyMatch(process::equals))
                .findFirst()
                .or(() -> masters.stream()
                        .filter(m -> names(m, fleet)
                                .anyMatch(n -> process.startsWith(n + ".") || n.startsWith(process + ".")))
                        .findFirst());
    }

    /** The names of a host and of its node. */
    private static Stream<String> names(Host host, Fleet fleet) {
        var own = fleet.answers(host) ? fleet.seen(host).get(HOST_NAME).toLowerCase(Locale.ROOT) : host.name();
        return Stream.of(own, host.name());
    }
}
