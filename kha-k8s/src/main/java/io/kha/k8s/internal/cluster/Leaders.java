package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm.Component;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Finding.Kind;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.FlagValues;
import io.kha.k8s.internal.json.Pods;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * {@code control-plane/leaders}: controller-manager and scheduler each have a leader on a master, it has renewed its lease lately, and
 * on another master a second one is there that does not lead. A process names itself after its host's own name, which need not be the
 * node's. What time it is, is read from the cluster, see {@link Heartbeats}.
 */
final class Leaders extends ApiCheck {
    static final Read.Sysctl HOST_NAME = new Read.Sysctl("kernel.hostname");

    Leaders() {
        super("control-plane/leaders");
    }

    /** The components that must have a leader. On a single master, the definition may turn their election off. */
    static List<String> elected(Cluster cluster) {
        return Stream.of("kube-controller-manager", "kube-scheduler")
                .filter(component -> cluster.masters().size() > 1 || elects(component, cluster))
                .toList();
    }

    private static boolean elects(String component, Cluster cluster) {
        return !flags(component, cluster).getOrDefault("leader-elect", "").matches(FlagValues.FALSE);
    }

    static Map<String, String> flags(String component, Cluster cluster) {
        return cluster.kubeadm()
                .extraArgs(component.equals("kube-scheduler") ? Component.SCHEDULER : Component.CONTROLLER_MANAGER);
    }

    @Override
    List<String> paths(Cluster cluster) {
        var paths = new ArrayList<>(List.of(Heartbeats.path(cluster), Pods.PATH));
        elected(cluster).forEach(component -> paths.add(Leadership.path(component, cluster)));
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
        for (var component : elected(cluster)) {
            var units = cluster.binaries().isPresent(); // binaries/units tells of processes that are missing
            var remedy = elects(component, cluster)
                    ? Remedies.of("read the logs of its " + (units ? "units" : "pods") + " on the masters")
                    : KeyEdits.remove(
                            "its flag leader-elect from the definition, because several masters need an election",
                            "kubeadm.extraArgs."
                                    + (component.equals("kube-scheduler") ? "scheduler" : "controllerManager")
                                    + ".leader-elect");
            var leadership = Leadership.of(component, api, cluster);
            if (leadership.holder().isEmpty()) {
                findings.error("", component + " has no leader", remedy);
                continue;
            }
            var possible = hosts(leadership, fleet);
            var leader = possible.stream().findFirst().filter(_ -> possible.size() == 1);
            if (possible.isEmpty()
                    && among(cluster.leaving(), Host::name, leadership).isEmpty() // a leaving master may still lead
                    && fleet.answering(cluster.masters()).size()
                            == cluster.masters().size()) {
                findings.warning(
                        "",
                        component + " is led by " + leadership.holder() + ", which is not a master of this cluster",
                        "find out which other cluster uses this API or etcd");
            }
            var age = Duration.between(leadership.renewed(), now);
            if (leadership.lapsed(age) && !leadership.isBeingTaken(component, api, cluster, now)) {
                findings.error(
                        leader.map(Host::name).orElse(""),
                        component + "'s leader has not renewed its lease for " + age.toSeconds() + " s",
                        remedy);
            }
            var pods = Pods.of(api);
            var standby = cluster.masters().stream()
                    .filter(m -> !leader.equals(Optional.of(m)))
                    .filter(m -> pods.named(component + "-" + m.name())
                            .filter(Pods::ready)
                            .isPresent())
                    .count();
            // If the leader is not known, one of these may be the leader itself.
            if (standby < (possible.size() > 1 ? 2 : 1)
                    && !units
                    && cluster.masters().size() > 1) {
                var joined = cluster.masters().stream()
                        .filter(m -> pods.named("kube-apiserver-" + m.name()).isPresent())
                        .count();
                findings.error(
                        joined > 1 ? Kind.NONE : Kind.DIFFERS,
                        "",
                        component + " has no other process on standby that could take over as leader",
                        "start its pods on the other masters");
            }
        }
    }

    /** The masters on which the leading process may run: several if they have the same host name. */
    static List<Host> hosts(Leadership leadership, Fleet fleet) {
        return among(fleet.cluster().masters(), host -> ownName(host, fleet), leadership);
    }

    private static List<Host> among(List<Host> hosts, Function<Host, String> ownName, Leadership leadership) {
        var process = leadership.process().toLowerCase(Locale.ROOT);
        // Either name may be fully qualified, and masters in different domains may have the same first part.
        return Stream.<Predicate<Host>>of(
                        m -> ownName.apply(m).equals(process),
                        m -> m.name().equals(process),
                        m -> Stream.of(ownName.apply(m), m.name())
                                .anyMatch(n -> process.startsWith(n + ".") || n.startsWith(process + ".")))
                .map(named -> hosts.stream().filter(named).toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private static String ownName(Host host, Fleet fleet) {
        return fleet.answers(host) ? fleet.seen(host).get(HOST_NAME).toLowerCase(Locale.ROOT) : host.name();
    }
}
