package io.kha.internal.checks;

import io.kha.Host;
import io.kha.NodeProxy;
import io.kha.Pool;
import io.kha.internal.model.Draft;
import io.kha.internal.nodes.ServedPorts;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Checks that no two programs of a host listen on the same port. */
final class PortCheck implements Check {
    /**
     * A program that listens on a port.
     *
     * @param setting the setting that changed the port; empty for the default port
     */
    private record Listener(String program, String setting) {}

    private record Clash(int port, String programs) {}

    @Override
    public void check(Draft draft, Findings findings) {
        Map<Clash, List<String>> clashes = new LinkedHashMap<>();
        Map<Clash, String> settings = new HashMap<>();
        var workers = Set.copyOf(draft.workers());
        var members = draft.etcdMembers();
        var pools = draft.poolsByHost();
        for (Host host : draft.hosts()) {
            int kubelet = ServedPorts.kubeletPort(draft.kubeadm(), pools.getOrDefault(host, Pool.named("")));
            listeners(host, kubelet, workers, members, draft).forEach((port, listeners) -> {
                if (listeners.size() > 1) {
                    var clash = new Clash(
                            port, listeners.stream().map(Listener::program).collect(Collectors.joining(" and ")));
                    clashes.computeIfAbsent(clash, _ -> new ArrayList<>()).add(Shown.plain(host.name()));
                    listeners.stream()
                            .map(Listener::setting)
                            .filter(s -> !s.isEmpty())
                            .findFirst()
                            .ifPresent(setting -> settings.putIfAbsent(clash, setting));
                }
            });
        }
        clashes.forEach((clash, hosts) -> findings.error(
                findings.document ? settings.getOrDefault(clash, "ports") : "ports",
                "port " + clash.port() + " is used by " + clash.programs() + " on " + String.join(", ", hosts),
                "give each component a different port"));
    }

    private static Map<Integer, List<Listener>> listeners(
            Host host, int kubeletPort, Set<Host> workers, List<Host> members, Draft draft) {
        var at = new TreeMap<Integer, List<Listener>>();
        boolean master = draft.masters().contains(host);
        listen(at, host.port(), "sshd", 22, master ? "masters" : "workers");
        if (master) {
            listen(at, draft.kubeadm().bindPort(), "kube-apiserver", 6443, "kubeadm.bindPort");
            listen(at, 10257, "kube-controller-manager");
            listen(at, 10259, "kube-scheduler");
            var endpoint = draft.endpoint();
            if (endpoint != null) {
                endpoint.vip().ifPresent(vip -> {
                    listen(at, vip.port(), "nginx", 8443, "endpoint.port");
                    listen(at, vip.healthPort(), "nginx's health check", 8442, "endpoint.healthPort");
                });
            }
        }
        if (master || workers.contains(host)) {
            if (draft.endpoint() instanceof NodeProxy proxy) {
                listen(at, proxy.port(), "nginx", 8443, "endpoint.nodeProxy");
            }
            listen(at, 10248, "kubelet's health");
            listen(at, 10249, "kube-proxy's metrics");
            listen(at, kubeletPort, "kubelet");
            listen(at, 10256, "kube-proxy's health");
        }
        if (members.contains(host)) {
            listen(at, draft.etcd().clientPort(), "etcd's clients", 2379, "etcd.clientPort");
            listen(at, draft.etcd().peerPort(), "etcd's peers", 2380, "etcd.peerPort");
        }
        return at;
    }

    private static void listen(Map<Integer, List<Listener>> at, int port, String program) {
        listen(at, port, program, port, "");
    }

    private static void listen(
            Map<Integer, List<Listener>> at, int port, String program, int standard, String setting) {
        at.computeIfAbsent(port, _ -> new ArrayList<>()).add(new Listener(program, port == standard ? "" : setting));
    }
}
