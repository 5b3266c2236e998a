package io.kha.internal.simulation.host;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.render.EtcdUser;
import io.kha.internal.util.TextDigest;
import io.kha.internal.util.YamlTrees;
import io.kha.testing.Daemon;
import io.kha.testing.Launch;
import io.kha.testing.SimulatedHost;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The static pods of one host: manifests that its kubelet runs. Guarded by the fleet's lock. */
public final class StaticPods {
    public static final String FOLDER = "/etc/kubernetes/manifests";
    /** The static pods that kubeadm makes on masters. */
    public static final List<String> CONTROL_PLANE =
            List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler");

    private final Map<String, List<Launch>> read = new HashMap<>();

    /** The containers of all manifests; none unless the kubelet runs. */
    public List<Launch> launches(SimulatedHost host) {
        var all = defined(host);
        var units = HostParts.of(host).units;
        return all.isEmpty()
                        || (units.started().stream()
                                        .anyMatch(it -> it.name().equals("kubelet.service")
                                                && Processes.name(it).equals("kubelet"))
                                && units.active("kubelet.service", Daemon.State.ACTIVE))
                ? all
                : List.of();
    }

    /** The hash that names a pod. It stays when the manifest changes, because the API here never lags behind a kubelet. */
    public static String hash(String pod, String node) {
        return TextDigest.of(pod + node).substring(0, 32);
    }

    /** The programs of the control plane that run, each with its pod's folder. */
    public String running(SimulatedHost host) {
        return launches(host).stream()
                .filter(pod -> CONTROL_PLANE.contains(pod.name()))
                .map(pod -> pod.name() + " pods/" + hash(pod.name(), host.name()) + "/\n")
                .collect(Collectors.joining());
    }

    /** What kha's {@code pod-processes} prints. */
    public String commandLines(SimulatedHost host) {
        return launches(host).stream()
                .map(pod -> String.join("\t", pod.argv()) + "\n")
                .collect(Collectors.joining());
    }

    /** Of two files that define a pod, the later one counts, as a copy does on a real host. */
    List<Launch> defined(SimulatedHost host) {
        var pods = new LinkedHashMap<String, List<Launch>>();
        texts(host)
                .map(text -> read.computeIfAbsent(text, StaticPods::parse))
                .filter(containers -> !containers.isEmpty())
                .forEach(containers -> pods.put(containers.getFirst().name(), containers));
        return pods.values().stream().flatMap(List::stream).toList();
    }

    /** The manifest of the pod with this name. Do not change it. */
    public @Nullable JsonNode manifest(SimulatedHost host, String name) {
        return texts(host)
                .flatMap(text -> HostParts.of(host).documents(text).stream())
                .filter(pod -> asText(pod.path("metadata").path("name")).equals(name)
                        && pod.path("spec").isObject())
                .findFirst()
                .orElse(null);
    }

    private static Stream<String> texts(SimulatedHost host) {
        return host.below(FOLDER).stream()
                .filter(path -> path.lastIndexOf('/') == FOLDER.length() && !path.contains("/."))
                .map(host::text);
    }

    private static List<Launch> parse(String manifest) {
        var documents = YamlTrees.ifReadable(manifest);
        if (documents.isEmpty()) {
            return List.of(); // the kubelet leaves out what it cannot read
        }
        var pod = documents.getFirst();
        var folders = new HashMap<String, String>();
        pod.at("/spec/volumes").forEach(v -> folders.put(asText(v.path("name")), asText(v.at("/hostPath/path"))));
        var user = pod.at("/spec/securityContext").has("runAsUser")
                ? Map.of(Accounts.USER, EtcdUser.NAME)
                : Map.<String, String>of();
        var launches = new ArrayList<Launch>();
        for (var container : pod.at("/spec/containers")) {
            var argv = new ArrayList<String>();
            container.path("command").forEach(a -> argv.add(asText(a)));
            container.path("args").forEach(a -> argv.add(asText(a)));
            if (!argv.isEmpty()) {
                launches.add(
                        new Launch(asText(pod.at("/metadata/name")), argv, user, mounts(container, folders), true));
            }
        }
        return List.copyOf(launches);
    }

    private static Map<String, String> mounts(JsonNode container, Map<String, String> folders) {
        var mounts = new LinkedHashMap<String, String>();
        container
                .path("volumeMounts")
                .forEach(
                        m -> mounts.put(folders.getOrDefault(asText(m.path("name")), ""), asText(m.path("mountPath"))));
        return mounts;
    }
}
