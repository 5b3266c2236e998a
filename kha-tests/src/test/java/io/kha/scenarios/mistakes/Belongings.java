package io.kha.scenarios.mistakes;

import io.kha.Loss;
import io.kha.internal.simulation.host.HostParts;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What the user has at one moment, and what of it is out of reach. It looks at the simulation, and asks no code of kha's. */
final class Belongings {
    /** The hosts had it before, and the definition has it too. */
    static final String TAKEN_OVER = "/etc/ssh/sshd_config";
    /** No definition has it at first. */
    static final String DATA = "/srv/data/orders";

    private static final String ENCRYPTION_KEY = "dGhlIGtleSBvZiBhbGwgU2VjcmV0cyBpbiB0ZXN0cy4=";
    private static final List<String> SECRET_FILES = List.of("/etc/shop/token", "/etc/pki/own/encryption.yaml");
    private static final List<String> KINDS = List.of(
            "Namespace",
            "ConfigMap",
            "Secret",
            "PersistentVolumeClaim",
            "Pod",
            "Deployment",
            "StatefulSet",
            "DaemonSet");
    private static final Pattern NAMED_FILE = Pattern.compile("(-config|-file|resolvConf)\"?[=:] *\"?(/[^\\s\",]+)");
    private static final Pattern SUBNET = Pattern.compile("\"subnet\" *: *\"([^\"]*)\"");
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Something that has to stay as it is, unless a confirmed plan has a loss that names it. */
    private record Thing(String content, Predicate<Loss> isNamedBy) {}

    private final SimulatedFleet fleet;
    private final Map<String, Thing> things = new TreeMap<>();
    private final Map<String, Predicate<Loss>> troubles = new TreeMap<>();
    private final Map<String, JsonNode> nodes = new TreeMap<>();
    /** All that an apply can change, but for the notes that every run leaves. */
    private final Map<String, String> state = new TreeMap<>();

    Belongings(SimulatedFleet fleet) throws IOException {
        this.fleet = fleet;
        list("Node").forEach(node -> nodes.put(node.at("/metadata/name").asString(), node));
        for (var kind : KINDS) {
            list(kind).forEach(object -> object(kind, object));
        }
        fleet.hosts().forEach(this::files);
        nodes.forEach((name, node) -> node(fleet.host(name), node));
    }

    static String path(String kind, String namespace) {
        return (kind.matches("Deployment|.*Set") ? "/apis/apps/v1/" : "/api/v1/")
                + (namespace.isEmpty() ? "" : "namespaces/" + namespace + "/")
                + kind.toLowerCase(Locale.ROOT) + "s";
    }

    private JsonNode list(String kind) throws IOException {
        return JSON.readTree(fleet.ask("GET", path(kind, ""), "", "").body()).path("items");
    }

    /** What has gone or is out of reach since an earlier moment, and is none of these losses. */
    List<String> lostSince(Belongings before, List<Loss> named) {
        var lost = new ArrayList<String>();
        before.things.forEach((name, thing) -> {
            var now = things.get(name);
            if ((now == null || !now.content.equals(thing.content))
                    && named.stream().noneMatch(thing.isNamedBy)) {
                lost.add(name + (now == null ? " is gone" : " is replaced"));
            }
        });
        troubles.forEach((trouble, isNamedBy) -> {
            if (!before.troubles.containsKey(trouble) && named.stream().noneMatch(isNamedBy)) {
                lost.add(trouble);
            }
        });
        return lost;
    }

    List<String> changedSince(Belongings before) {
        return Stream.concat(state.keySet().stream(), before.state.keySet().stream())
                .distinct()
                .filter(name -> !state.getOrDefault(name, "").equals(before.state.getOrDefault(name, "")))
                .toList();
    }

    private void object(String kind, JsonNode object) {
        var name = object.at("/metadata/name").asString();
        var namespace = object.at("/metadata/namespace").asString(name);
        var id = kind + " " + namespace + "/" + name;
        state.put(id, object.path("spec") + " " + object.path("data") + object.path("stringData"));
        boolean serves = kind.matches("Deployment|DaemonSet") || name.equals("coredns");
        if ((namespace.startsWith("kube-") && !serves) || name.startsWith("sh.helm.release.")) {
            return;
        }
        // Data does not go with its add-on, and what was there before kha goes only with its namespace.
        var release = kind.matches("Namespace|PersistentVolumeClaim")
                ? ""
                : object.at("/metadata/annotations/meta.helm.sh~1release-name").asString();
        boolean earlier = object.path("data").has("own") || id.equals("ConfigMap kube-system/coredns");
        Predicate<Loss> named = loss -> loss.name().equals("Namespace/" + namespace)
                || (!earlier && loss.name().equals(namespace + "/" + kind + "/" + name))
                || (loss.kind().equals(Loss.ADDON) && loss.name().equals(release));
        if (kind.equals("Pod")) {
            pod(id, object, named);
            return;
        }
        var content = object.at("/metadata/uid").asString() + object.at("/data/own");
        things.put(id, new Thing(content, named.and(loss -> !loss.kind().equals(Loss.OBJECT_DATA))));
        if (kind.equals("Secret")) {
            Stream.of("data", "stringData")
                    .forEach(field -> object.path(field).forEachEntry((key, value) -> {
                        if (!value.asString("").isEmpty()) {
                            things.put("the value " + key + " of " + id, new Thing("", named));
                        }
                    }));
        }
    }

    private void pod(String id, JsonNode pod, Predicate<Loss> withObject) {
        var name = pod.at("/metadata/name").asString();
        var on = pod.at("/spec/nodeName").asString();
        var node = nodes.get(on);
        if (node == null) {
            return;
        }
        var named = withObject.or(loss -> loss.kind().matches(Loss.POD + "|" + Loss.EMPTY_DIR)
                && (loss.name() + " " + loss.what()).contains(name));
        // No simulated controller ends a bare pod for a taint.
        boolean tolerates = node.at("/spec/taints")
                .valueStream()
                .filter(taint -> taint.path("effect").asString().equals("NoExecute"))
                .allMatch(taint -> pod.at("/spec/tolerations").findValues("key").contains(taint.path("key")));
        if (tolerates && (!pod.path("metadata").has("ownerReferences") || pod.findValue("emptyDir") != null)) {
            things.put(id, new Thing(pod.at("/metadata/uid").asString() + on, named));
        }
        pod.at("/spec/nodeSelector").forEachEntry((label, value) -> {
            if (!value.equals(node.at("/metadata/labels").path(label))) {
                troubles.put(on + " no longer fits " + id, named);
            }
        });
    }

    private void files(SimulatedHost host) {
        var of = " of " + host.name();
        var files = host.snapshot();
        files.forEach((path, file) -> state.put(path + of, path.matches("/(run|var/lib/kha)(/.*)?") ? "" : file));
        things.put(DATA + of, new Thing(host.text(DATA), _ -> false));
        if (!host.text(TAKEN_OVER).isEmpty()) { // a definition may edit it
            things.put(TAKEN_OVER + of, new Thing("", _ -> false));
        }
        for (var path : SECRET_FILES) {
            if (!host.text(path).isEmpty()) {
                things.put(
                        path + of,
                        new Thing("", wipes(host).or(loss -> loss.name().equals(path))));
            }
        }
        // A timer replaces its oldest snapshot by a new one, so their number counts.
        long snapshots =
                files.keySet().stream().filter(path -> path.endsWith("-timer")).count();
        for (int i = 1; i <= snapshots; i++) {
            things.put(
                    "snapshot " + i + of,
                    new Thing(
                            "",
                            wipes(host)
                                    .or(loss -> loss.kind().equals(Loss.SNAPSHOTS)
                                            && loss.host().equals(host.name()))));
        }
    }

    private void node(SimulatedHost host, JsonNode node) {
        state.put("Node " + host.name(), node.path("spec") + " " + node.at("/metadata/labels"));
        if (node.at("/status/conditions/0/status").asString().equals("True")) {
            things.put("the ready node " + host.name(), new Thing("", wipes(host)));
        }
        var flags = Stream.concat(
                        HostParts.of(host).units.launches().values().stream()
                                .map(launch -> String.join(" ", launch.argv())),
                        Stream.concat(
                                        host.below("/etc/kubernetes/manifests").stream(),
                                        Stream.of("/var/lib/kubelet/config.yaml"))
                                .map(host::text))
                .collect(Collectors.joining("\n"));
        for (var found : NAMED_FILE.matcher(flags).results().toList()) {
            var path = found.group(2);
            boolean mounted = path.startsWith("/etc/kubernetes/files/"); // from a folder of another name
            if (!mounted && host.text(path).isEmpty()) {
                troubles.put(
                        "a flag or field of " + host.name() + " names " + path + ", which is no file or empty",
                        _ -> false);
            }
            if (flags.contains("--encryption-provider" + found.group())
                    && host.text(path).contains(ENCRYPTION_KEY)) {
                things.put(
                        "the key of the Secrets in the apiserver of " + host.name(),
                        new Thing("", wipes(host).or(loss -> loss.kind().equals(Loss.ENCRYPTION_KEY))));
            }
        }
        var routes = String.join("", HostParts.of(host).routes.values());
        for (var name : nodes.keySet()) {
            var other = fleet.host(name);
            var subnet = SUBNET.matcher(other.text("/etc/cni/net.d/10-kha.conflist"));
            if (!other.equals(host)
                    && subnet.find()
                    && !routes.contains(subnet.group(1) + " via " + other.address() + " ")) {
                troubles.put(host.name() + " has no route to the pods of " + name, _ -> false);
            }
        }
    }

    private static Predicate<Loss> wipes(SimulatedHost host) {
        return loss -> loss.kind().equals(Loss.HOST) && loss.host().equals(host.name());
    }
}
