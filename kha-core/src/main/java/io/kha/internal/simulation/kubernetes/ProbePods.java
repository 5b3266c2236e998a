package io.kha.internal.simulation.kubernetes;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Version;
import io.kha.internal.operations.ProbeObjects;
import io.kha.internal.recipe.runtime.ContainerdProfile;
import io.kha.internal.render.BridgeCni;
import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.objects.ApiObjects;
import io.kha.internal.simulation.objects.Selectors;
import io.kha.testing.Program;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The pods of a deep verification, and what {@code verify-pod.sh} finds in them. Called with the fleet's lock held. */
public record ProbePods(SimulatedFleet fleet, ApiObjects objects) {
    /** Gives the Service an address, and starts the new pods. Only these have addresses, which are not of the cluster's subnets. */
    void start() {
        for (var service : own("services")
                .filter(each -> !each.path("spec").has("clusterIP"))
                .toList()) {
            var next = service.deepCopy();
            next.withObject("/spec").put("clusterIP", "10.96.0.99");
            objects.put(Controllers.path("v1", "services", next), next);
        }
        for (var pod : own("pods").filter(each -> !each.has("status")).toList()) {
            var node = node(pod);
            var next = pod.deepCopy();
            if (HostParts.of(node).files.full()) {
                next.putObject("status")
                        .put("phase", "Failed")
                        .put("reason", "Evicted")
                        .put("message", "Pod was rejected: The node had condition: [DiskPressure]. ");
            } else {
                Controllers.running(next, node.name(), true)
                        .withObject("/status")
                        .put("podIP", node.address());
            }
            objects.put(Controllers.path("v1", "pods", next), next);
        }
    }

    private Stream<ObjectNode> own(String resource) {
        return objects.list(resource, "kube-system").stream()
                .filter(object -> object.at("/metadata/labels").has(ProbeObjects.LABEL));
    }

    private SimulatedHost node(ObjectNode pod) {
        return fleet.host(asText(pod.at("/spec/nodeName")));
    }

    /** The function {@code node}, on a host. */
    public static CommandAnswer describe(SimulatedHost host) {
        return Program.ok("folder /usr\nfolder /bin\nfolder /lib\nfolder /lib64\nmtu " + mtu(host) + "\n");
    }

    /** {@code kubectl logs POD ..} and {@code kubectl exec POD .. probe SECONDS PEERS SERVICES [NAME]}. */
    CommandAnswer kubectl(ApiServer server, List<String> words) {
        var pod = objects.get("pods", "kube-system", words.get(1));
        if (pod == null) {
            return Program.failed(1, "Error from server (NotFound): pods \"" + words.get(1) + "\" not found");
        }
        var node = node(pod);
        var kubelet = Kubelet.proxied(fleet, server, node.name(), "healthz");
        if (!kubelet.found()) {
            return Program.failed(
                    1, "Error from server: " + asText(Json.read(kubelet.body()).path("message")));
        }
        var signal = forbidsSignals(node) ? "signal Permission denied\n" : "signal ok\n";
        return Program.ok(
                words.get(0).equals("logs")
                        ? signal
                        : signal + probe(node, words.subList(words.lastIndexOf("probe") + 2, words.size())));
    }

    /** On a simulated kernel that lacks the setting, a test can write its file. */
    private static boolean forbidsSignals(SimulatedHost node) {
        var name = "apparmor_restrict_unprivileged_unconfined";
        var setting = node.sysctl("kernel." + name);
        return (setting.isEmpty() ? node.text("/proc/sys/kernel/" + name) : setting).startsWith("1")
                && !ContainerdProfile.allowsSignals(Version.parse(HostParts.of(node).containerd));
    }

    private String probe(SimulatedHost node, List<String> arguments) {
        var peer = own("pods")
                .filter(pod -> asText(pod.at("/status/podIP")).equals(arguments.get(0)))
                .map(this::node)
                .findFirst()
                .orElseThrow();
        var service = forwards(node) && hasProxy(node);
        var dns = service && runs("kube-dns").findAny().isPresent();
        return "mtu " + podMtu(node) + "\npeer " + arguments.get(0) + " " + way(node, peer) + "\n"
                + line("service " + arguments.get(1), service)
                + (arguments.size() > 2 ? line("name", dns) + line("upstream", dns) : "");
    }

    private static String line(String subject, boolean ok) {
        return subject + (ok ? " ok\n" : " silent\n");
    }

    /** Of a packet that is too large for the interface that it arrives at, the sender hears nothing. */
    private static String way(SimulatedHost from, SimulatedHost to) {
        if (!from.equals(to) && !(forwards(from) && forwards(to) && to.reachable())) {
            return "silent";
        }
        return mtu(from) != mtu(to) && Math.min(podMtu(from), podMtu(to)) > Math.min(mtu(from), mtu(to))
                ? "small"
                : "ok";
    }

    private static boolean forwards(SimulatedHost node) {
        return Stream.of("net.ipv4.ip_forward", "net.ipv6.conf.all.forwarding")
                .anyMatch(key -> node.sysctl(key).equals("1"));
    }

    /** Where no kube-proxy is meant to run, the network does its work. */
    private boolean hasProxy(SimulatedHost node) {
        if (HostParts.of(node).hasProgram("kube-proxy")
                && node.unit("kube-proxy.service").exists()) {
            return node.unit("kube-proxy.service").isActive();
        }
        return objects.get("daemonsets", "kube-system", "kube-proxy") == null
                || runs("kube-proxy").anyMatch(node::equals);
    }

    private Stream<SimulatedHost> runs(String application) {
        return objects.list("pods", "kube-system").stream()
                .filter(pod ->
                        asText(pod.at("/metadata/labels/k8s-app")).equals(application) && Selectors.has(pod, "Ready"))
                .map(this::node);
    }

    private static int mtu(SimulatedHost host) {
        var text = host.text("/sys/class/net/" + FleetParts.of(host).networkInterface + "/mtu");
        return text.isBlank() ? 1500 : Integer.parseInt(text.strip());
    }

    /** Other networks than the bridge leave room for a tunnel. */
    private static int podMtu(SimulatedHost node) {
        var bridge = node.text(BridgeCni.PATH);
        return bridge.isEmpty()
                ? mtu(node) - 50
                : Json.read(bridge).at("/plugins/0/mtu").asInt(1500);
    }
}
