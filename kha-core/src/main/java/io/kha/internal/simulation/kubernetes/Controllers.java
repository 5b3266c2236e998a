package io.kha.internal.simulation.kubernetes;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.releases.Architecture;
import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.etcd.FlannelDaemon;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.KubernetesPrograms;
import io.kha.internal.simulation.host.StaticPods;
import io.kha.internal.simulation.objects.Admission;
import io.kha.internal.simulation.objects.ApiDefaults;
import io.kha.internal.simulation.objects.ApiKinds;
import io.kha.internal.simulation.objects.ApiObjects;
import io.kha.internal.simulation.objects.ApiPath;
import io.kha.internal.simulation.objects.GarbageCollector;
import io.kha.internal.util.TextDigest;
import io.kha.testing.Launch;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The work of kubelets and controllers, done at once whenever the API is asked: nodes are Ready or not, pods are there,
 * leaders hold their leases. Called with the fleet's lock held.
 */
public final class Controllers {
    /** The annotation of a static pod in the API. */
    static final String MIRROR = "kubernetes.io/config.mirror";

    private static final Pattern NETWORK = Pattern.compile("flannel|calico|cilium|canal|weave|kube-router");
    private static final String NETWORKS = "/etc/cni/net.d";
    private static final String CALICO = """
            {apiVersion: v1, kind: Namespace, metadata: {name: calico-system, labels: {pod-security.kubernetes.io/enforce: privileged}}}
            ---
            """ + agent("calico-system", "calico-node");

    private final SimulatedFleet fleet;
    private final ApiObjects objects;
    private final Leases leases;
    private final Map<String, Boolean> living = new HashMap<>(); // an instance serves one request

    public Controllers(SimulatedFleet fleet, ApiObjects objects) {
        this.fleet = fleet;
        this.objects = objects;
        this.leases = new Leases(fleet, objects);
    }

    public void run() {
        if (objects.isFull()) {
            return;
        }
        var managers = leases.lead("kube-controller-manager");
        leases.lead("kube-scheduler");
        var pods = new LinkedHashMap<String, ObjectNode>();
        var replicas = new Replicas(objects, this::alive, pods, new FailingPods(fleet));
        staticPods(pods);
        if (managers) {
            expire();
            new GarbageCollector(objects).run();
            new Admission(objects).publishEndpoints();
            if (hasCalicosOperator() && objects.get("daemonsets", "calico-system", "calico-node") == null) {
                Json.readAll(CALICO)
                        .forEach(object -> objects.put(
                                path(
                                        asText(object.path("apiVersion")),
                                        ApiKinds.plural(asText(object.path("kind"))),
                                        object),
                                object));
            }
            replicas.run();
            new PodlessWorkloads(objects, this::alive).run();
            CloudController.run(objects, pods.values());
            var gone = new TreeSet<String>();
            objects.list("pods", "").stream().filter(p -> !stays(p)).forEach(p -> gone.add(key(p)));
            gone.removeAll(pods.keySet());
            gone.forEach(k -> objects.remove(pod(k)));
        }
        pods.forEach((key, pod) -> objects.put(pod(key), pod));
        replicas.noteEnds();
        nodes();
        new ProbePods(fleet, objects).start();
        new Admission(objects).publishEndpoints();
        Evictions.countBudgets(objects);
        ApiDefaults.add(objects);
        new Credentials(fleet, objects).publish(managers);
    }

    /** The DaemonSet of a network's agent, in YAML. */
    public static String agent(String namespace, String name) {
        return """
                apiVersion: apps/v1
                kind: DaemonSet
                metadata: {name: %2$s, namespace: "%1$s"}
                spec:
                  selector: {matchLabels: {k8s-app: %2$s}}
                  template:
                    metadata: {labels: {k8s-app: %2$s}}
                    spec: {hostNetwork: true, tolerations: [{operator: Exists}], containers: [{name: agent, image: %2$s}],
                      volumes: [{name: cni, hostPath: {path: /etc/cni/net.d}}]}
                """.formatted(namespace, name);
    }

    /** Whether a pod is somebody's own, and its node has not been deleted. */
    private boolean stays(ObjectNode pod) {
        var node = asText(pod.at("/spec/nodeName"));
        return !pod.at("/metadata/annotations").has(MIRROR)
                && !asText(pod.at("/metadata/ownerReferences/0/kind")).matches("DaemonSet|ReplicaSet")
                && (node.isEmpty() || objects.get("nodes", "", node) != null);
    }

    private static ApiPath pod(String key) {
        int slash = key.indexOf('/');
        return new ApiPath("v1", key.substring(0, slash), "pods", key.substring(slash + 1));
    }

    static String key(ObjectNode pod) {
        return asText(pod.at("/metadata/namespace")) + "/" + asText(pod.at("/metadata/name"));
    }

    private boolean alive(String node) {
        return living.computeIfAbsent(
                node,
                name -> Stream.ofNullable(FleetParts.of(fleet).named.get(name))
                        .anyMatch(h -> h.reachable()
                                && !ApiServers.in(fleet).isElsewhere(h, objects)
                                && !NodeProxies.cutOff(h)
                                && h.unit("kubelet.service").isActive()
                                && h.file(Kubelet.KUBECONFIG)
                                        .isFile())); // with less it asks for a certificate, and posts nothing
    }

    /** Whether a host has a network for pods: its own configuration, or one that a DaemonSet puts there. */
    private boolean networked(SimulatedHost host) {
        var own = host.below(NETWORKS).stream().anyMatch(p -> p.endsWith(".conf") || p.endsWith(".conflist"));
        if (own || !host.text(FlannelDaemon.BRIDGE).isEmpty()) {
            return true;
        }
        var daemonSet = objects.list("daemonsets", "").stream()
                .filter(d -> !new FailingPods(fleet).crashes(d))
                .map(d -> asText(d.at("/metadata/name")))
                .flatMap(name -> NETWORK.matcher(name).results())
                .map(found -> found.group().replace("-", ""))
                .findFirst();
        daemonSet.ifPresent(name -> host.write(NETWORKS + "/10-" + name + ".conflist", "{}\n"));
        return daemonSet.isPresent();
    }

    /** The operator makes Calico's DaemonSet once it has an Installation. */
    private boolean hasCalicosOperator() {
        return names(objects.list("deployments", "")).contains("tigera-operator")
                && !objects.list("installations", "").isEmpty();
    }

    /** Kubelets register their nodes. Those that kubeadm joins are there already. */
    private void register() {
        for (var host : fleet.hosts()) {
            if (alive(host.name())
                    && (HostParts.of(host).registers
                            || KubernetesPrograms.minor(KubernetesPrograms.version(host, "kubelet")) < 12)) {
                Kubelet.register(host, objects);
                HostParts.of(host).registers = false;
            }
        }
    }

    private void nodes() {
        register();
        for (var node : objects.list("nodes", "")) {
            var name = asText(node.at("/metadata/name"));
            boolean alive = alive(name);
            boolean ready = alive && networked(fleet.host(name));
            var next = node.deepCopy();
            var condition = next.withArray("/status/conditions").removeAll().addObject();
            condition.put("type", "Ready").put("status", ready ? "True" : alive ? "False" : "Unknown");
            condition.put(
                    "message",
                    ready
                            ? "kubelet is posting ready status"
                            : alive
                                    ? "container runtime network not ready: cni plugin not initialized"
                                    : "Kubelet stopped posting node status.");
            if (alive && HostParts.of(fleet.host(name)).files.full()) {
                next.withArray("/status/conditions")
                        .addObject()
                        .put("type", "DiskPressure")
                        .put("status", "True");
            }
            if (alive) {
                if (KubernetesPrograms.minor(KubernetesPrograms.version(fleet.host(name), "kubelet")) < 14) {
                    condition.put("lastHeartbeatTime", fleet.clock().instant().toString()); // later ones have a lease
                }
                leases.beat(name);
                next.withObject("/status").set("nodeInfo", nodeInfo(fleet.host(name)));
                if (next.at("/status/addresses/0") instanceof ObjectNode address) {
                    address.put(
                            "address",
                            HostParts.of(fleet.host(name)).kubeletOptions.address(fleet.host(name)));
                    secondAddress(next.withArray("/status/addresses"), fleet.host(name));
                }
                Kubelet.rotate(fleet.host(name));
            }
            objects.put(new ApiPath("v1", "", "nodes", name), next);
        }
    }

    private static void secondAddress(ArrayNode addresses, SimulatedHost host) {
        if (asText(addresses.path(1).path("type")).equals("InternalIP")) {
            addresses.remove(1);
        }
        HostParts.of(host)
                .kubeletOptions
                .secondAddress(host)
                .ifPresent(second ->
                        addresses.insertObject(1).put("type", "InternalIP").put("address", second));
    }

    /** All fields that the official client requires. */
    private static ObjectNode nodeInfo(SimulatedHost host) {
        var version = "v" + KubernetesPrograms.version(host, "kubelet");
        return Json.object()
                .put(
                        "architecture",
                        Stream.of(Architecture.values())
                                .filter(each -> each.machine().equals(HostParts.of(host).machine))
                                .map(Architecture::toString)
                                .findFirst()
                                .orElse(HostParts.of(host).machine))
                .put("bootID", host.name())
                .put("containerRuntimeVersion", Kubelet.runtimeVersion(host))
                .put("kernelVersion", "6.1.0-28-amd64")
                .put(
                        "kubeProxyVersion",
                        KubernetesPrograms.minor(version) < 33 ? version : "") // no longer told since 1.33
                .put("kubeletVersion", version)
                .put("machineID", host.name())
                .put("operatingSystem", "linux")
                .put("osImage", "Debian GNU/Linux forky/sid")
                .put("systemUUID", host.name());
    }

    /** The static pods as kubelets report them; for a silent node, as last reported. */
    private void staticPods(Map<String, ObjectNode> pods) {
        for (var node : names(objects.list("nodes", ""))) {
            var names = alive(node)
                    ? HostParts.of(fleet.host(node)).pods.launches(fleet.host(node)).stream()
                            .map(Launch::name)
                            .toList()
                    : objects.list("pods", "kube-system").stream()
                            .filter(p -> asText(p.at("/spec/nodeName")).equals(node))
                            .map(p -> asText(p.at("/metadata/labels/component")))
                            .filter(component -> !component.isEmpty())
                            .toList();
            for (var name : names) {
                boolean up = !name.equals("kube-apiserver")
                        || ApiServers.in(fleet).all().stream()
                                .anyMatch(s -> s.host().name().equals(node));
                var pod = Json.object().put("apiVersion", "v1").put("kind", "Pod");
                pod.withObject("/metadata").put("name", name + "-" + node).put("namespace", "kube-system");
                pod.withObject("/metadata/labels").put("component", name).put("tier", "control-plane");
                pod.withObject("/metadata/annotations").put(MIRROR, StaticPods.hash(name, node));
                var reported = alive(node)
                        ? HostParts.of(fleet.host(node)).pods.manifest(fleet.host(node), name)
                        : objects.get("pods", "kube-system", name + "-" + node);
                if (reported != null) {
                    pod.set("spec", reported.path("spec").deepCopy());
                }
                pods.put(key(pod), running(pod, node, up && alive(node)));
            }
        }
    }

    public static ApiPath path(String apiVersion, String resource, ObjectNode object) {
        return new ApiPath(
                apiVersion, asText(object.at("/metadata/namespace")), resource, asText(object.at("/metadata/name")));
    }

    private static List<String> names(List<ObjectNode> list) {
        return list.stream().map(o -> asText(o.at("/metadata/name"))).toList();
    }

    static String digest(String text, int length) {
        return TextDigest.of(text).substring(0, length);
    }

    /** Puts a pod on a node. */
    static ObjectNode running(ObjectNode pod, String node, boolean ready) {
        pod.withObject("/spec").put("nodeName", node);
        var status = pod.putObject("status").put("phase", "Running");
        status.putArray("conditions").addObject().put("type", "Ready").put("status", ready ? "True" : "False");
        return pod;
    }

    /** Tokens whose time is over go. */
    private void expire() {
        for (var secret : objects.list("secrets", "kube-system")) {
            var until = asText(secret.at("/stringData/expiration"));
            if (!until.isEmpty() && !Instant.parse(until).isAfter(fleet.clock().instant())) {
                objects.remove(path("v1", "secrets", secret));
            }
        }
    }
}
