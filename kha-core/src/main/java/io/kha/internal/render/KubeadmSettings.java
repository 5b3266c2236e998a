package io.kha.internal.render;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm.Component;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares the documents with which kubeadm made a host with the documents that it would get now. Only lasting settings of the
 * definition count. Members, masters, versions, the runtime's cgroup driver and kha's own defaults (see {@link KubeadmDefaults}) do
 * not.
 */
public final class KubeadmSettings {
    private static final String ARGS = "/nodeRegistration/kubeletExtraArgs";
    private static final String SOCKET = "/nodeRegistration/criSocket";

    /** Settings that are shown with their values, because they cannot contain secrets. */
    private static final Map<String, String> PLAIN = Map.of(
            "/controlPlaneEndpoint", "endpoint",
            "/networking/podSubnet", "network",
            "/networking/serviceSubnet", "serviceSubnet",
            "/networking/dnsDomain", "dnsDomain",
            "/localAPIEndpoint/bindPort", "kubeadm.bindPort",
            "/controlPlane/localAPIEndpoint/bindPort", "kubeadm.bindPort");

    private final Map<String, JsonNode> was;
    private final Set<String> chosenThen;
    private final Map<String, JsonNode> now;
    private final Set<String> chosenNow;
    private final Cluster cluster;
    private final TreeSet<String> changed = new TreeSet<>();

    private KubeadmSettings(Map<String, JsonNode> was, String then, String now, Cluster cluster) {
        this.was = was;
        this.chosenThen = KubeadmDefaults.noted(then, cluster);
        this.now = byKind(now);
        this.chosenNow = KubeadmDefaults.noted(now, cluster);
        this.cluster = cluster;
    }

    /**
     * The names of changed settings, with values unless they could be secret.
     *
     * @param was the document on the host, of init or join; a text that is not YAML gives no changes
     */
    public static List<String> changed(String was, Cluster cluster, Host host) {
        Map<String, JsonNode> then;
        try {
            then = byKind(was);
        } catch (IllegalArgumentException e) {
            return List.of();
        }
        var init = then.containsKey("InitConfiguration");
        var now = init ? KubeadmDocuments.init(cluster, host, "") : KubeadmDocuments.join(cluster, host, "/discovery");
        var settings = new KubeadmSettings(then, was, now, cluster);
        settings.compare();
        return List.copyOf(settings.changed);
    }

    private static Map<String, JsonNode> byKind(String text) {
        var documents = new LinkedHashMap<String, JsonNode>();
        Yaml.nodes(text).forEach(d -> documents.put(d.path("kind").asText(), d));
        return documents;
    }

    private void compare() {
        was.forEach((kind, then) -> {
            var here = now.getOrDefault(kind, JsonNodeFactory.instance.objectNode());
            PLAIN.forEach((path, name) -> plain(name, then.at(path), here.at(path)));
            switch (kind) {
                case "ClusterConfiguration" -> {
                    flags(Component.APISERVER, then.at("/apiServer/extraArgs"), here.at("/apiServer/extraArgs"));
                    var managerThen = then.at("/controllerManager/extraArgs");
                    var managerHere = here.at("/controllerManager/extraArgs");
                    flags(Component.CONTROLLER_MANAGER, managerThen, managerHere);
                    shares(
                            NodeShares.of(arguments(managerThen), cluster),
                            NodeShares.of(arguments(managerHere), cluster));
                    flags(Component.SCHEDULER, then.at("/scheduler/extraArgs"), here.at("/scheduler/extraArgs"));
                    names(then.at("/apiServer/certSANs"));
                    ports(then.at("/etcd/external/endpoints"));
                    chosen("images.repository", then.path("imageRepository"), here.path("imageRepository"));
                }
                case "InitConfiguration", "JoinConfiguration" -> {
                    if (!then.at(SOCKET).asText().endsWith("/dockershim.sock")) { // nodes can leave Docker
                        plain("runtime", path(then.at(SOCKET)), path(here.at(SOCKET)));
                    }
                    flags(Component.KUBELET, then.at(ARGS), here.at(ARGS));
                }
                case "KubeletConfiguration" -> fields("kubeadm.kubelet", KubeadmDefaults.KUBELET, then, here);
                case "KubeProxyConfiguration" -> fields("kubeadm.kubeProxy", KubeadmDefaults.KUBE_PROXY, then, here);
                default -> {}
            }
        });
    }

    private void plain(String name, JsonNode then, JsonNode here) {
        if (!then.isMissingNode() && !here.isMissingNode() && !then.asText().equals(here.asText())) {
            changed.add(name + " (" + then.asText() + " -> " + here.asText() + ")");
        }
    }

    /** Compares a setting for which kubeadm has its own default. */
    private void chosen(String name, JsonNode then, JsonNode here) {
        if (!then.asText().equals(here.asText())) {
            changed.add(
                    name + " (" + then.asText("kubeadm's default") + " -> " + here.asText("kubeadm's default") + ")");
        }
    }

    /** A socket's path without the prefix that some versions of kubeadm need. */
    private static JsonNode path(JsonNode socket) {
        return socket.isMissingNode() ? socket : new TextNode(socket.asText().replaceFirst("^unix://", ""));
    }

    /**
     * Compares the names in the apiservers' certificate. Names that are no longer in the definition do no harm. The first release kept
     * capital letters.
     */
    private void names(JsonNode then) {
        var have = new ArrayList<String>();
        then.forEach(n -> have.add(n.asText().toLowerCase(Locale.ROOT)));
        cluster.kubeadm().certSans().stream()
                .filter(n -> !have.contains(n))
                .forEach(n -> changed.add("kubeadm.certSans (" + n + " is new)"));
    }

    /** Compares etcd's client port in the URLs; the members may differ. */
    private void ports(JsonNode then) {
        var now = String.valueOf(cluster.etcd().clientPort());
        then.forEach(url -> {
            var port = url.asText().replaceFirst(".*:", "");
            if (!port.equals(now)) {
                changed.add("etcd.clientPort (" + port + " -> " + now + ")");
            }
        });
    }

    private void shares(NodeShares then, NodeShares here) {
        if (then.allocated() != here.allocated()) {
            changed.add("network (node subnets are assigned by " + allocator(then) + " -> by " + allocator(here) + ")");
        } else if (then.allocated() && !then.prefix().equals(here.prefix())) {
            changed.add("network.nodePrefix (" + then.prefix() + " -> " + here.prefix() + ")");
        }
    }

    private static String allocator(NodeShares shares) {
        return shares.allocated() ? "Kubernetes" : "kha";
    }

    /** Compares the fields of a document that come from the definition. */
    private void fields(String of, String document, JsonNode then, JsonNode here) {
        var was = said(then, document, chosenThen);
        var is = said(here, document, chosenNow);
        var all = new TreeSet<String>();
        was.fieldNames().forEachRemaining(all::add);
        is.fieldNames().forEachRemaining(all::add);
        all.stream()
                .filter(f -> !f.equals("apiVersion") && !was.path(f).equals(is.path(f)))
                .forEach(f -> changed.add(of + " (" + f + ")"));
    }

    /** The document without kha's defaults, and without maps that are empty after that. */
    private static JsonNode said(JsonNode document, String path, Set<String> chosen) {
        if (!document.isObject()) {
            return document;
        }
        var said = JsonNodeFactory.instance.objectNode();
        document.properties().forEach(field -> {
            var at = path + "/" + field.getKey();
            var value = said(field.getValue(), at, chosen);
            var emptied = value.isEmpty() && !field.getValue().isEmpty();
            if (!chosen.contains(at) && !emptied) {
                said.set(field.getKey(), value);
            }
        });
        return said;
    }

    private void flags(Component of, JsonNode then, JsonNode here) {
        var was = arguments(then);
        var is = arguments(here);
        was.keySet().removeIf(f -> chosenThen.contains(KubeadmDefaults.name(of, f)) || NodeShares.FLAGS.contains(f));
        is.keySet().removeIf(f -> chosenNow.contains(KubeadmDefaults.name(of, f)) || NodeShares.FLAGS.contains(f));
        var all = new TreeSet<>(was.keySet());
        all.addAll(is.keySet());
        all.stream()
                .filter(f -> !Objects.equals(was.get(f), is.get(f)))
                .forEach(f -> changed.add("kubeadm.extraArgs of " + of + " (" + f + ")"));
    }

    /** Extra flags by name, from the form of any kubeadm version. */
    private static Map<String, String> arguments(JsonNode flags) {
        var named = new TreeMap<String, String>();
        if (flags.isArray()) {
            flags.forEach(
                    f -> named.put(f.path("name").asText(), f.path("value").asText()));
        } else {
            flags.properties().forEach(f -> named.put(f.getKey(), f.getValue().asText()));
        }
        return named;
    }
}
