package io.kha.internal.render;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm.Component;
import io.kha.internal.releases.Release;
import io.kha.internal.util.FlagValues;
import io.kha.internal.util.YamlTrees;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Compares the documents with which kubeadm made a host with the documents that it would get now. Only lasting settings of the
 * definition count. Members, masters, versions, the runtime's cgroup driver and kha's own defaults (see {@link KubeadmDefaults}) do
 * not.
 */
public final class KubeadmSettings {

    private static final String SOCKET = "/nodeRegistration/criSocket";

    /** Settings that are shown with their values, because they cannot contain secrets. */
    private static final Map<String, String> PLAIN = Map.of(
            "/networking/podSubnet", "network",
            "/networking/serviceSubnet", "serviceSubnet",
            "/networking/dnsDomain", "dnsDomain",
            "/localAPIEndpoint/bindPort", "kubeadm.bindPort",
            "/controlPlane/localAPIEndpoint/bindPort", "kubeadm.bindPort");

    private final Map<String, JsonNode> was;

    private final Map<String, JsonNode> now;

    private final Cluster cluster;
    private final TreeSet<String> changed = new TreeSet<>();

    private KubeadmSettings(Map<String, JsonNode> was, String now, Cluster cluster) {
        this.was = was;

        this.now = byKind(now);

        this.cluster = cluster;
    }

    /**
     * The names of changed settings, with values unless they could be secret.
     *
     * @param was the document on the host, of init or join; a text that is not YAML gives no changes
     */
    public static List<String> changed(String was, Cluster cluster, Host host) {
        var then = byKind(was);
        if (then.isEmpty()) {
            return List.of();
        }
        var init = then.containsKey("ClusterConfiguration");
        var now = init ? KubeadmDocuments.init(cluster, host, "") : KubeadmDocuments.join(cluster, host, "/discovery");
        var settings = new KubeadmSettings(then, now, cluster);
        settings.compare();
        if (cluster.cloudProvider().isPresent()
                || KubeadmDefaults.noted(was, cluster)
                        .contains(KubeadmDefaults.name(Component.KUBELET, CloudFlags.PROVIDER))) {
            settings.cloud(CloudFlags.of(cluster, host));
        }
        if (!Release.of(cluster).isMaintained()) {
            settings.groups(
                    SettingLines.in(was, cluster).orElseThrow(),
                    SettingLines.in(now, cluster).orElseThrow());
        }
        return List.copyOf(settings.changed);
    }

    /** The name under which the documents of init or join have made a host a node. */
    public static Optional<String> nodeName(String documents) {
        return byKind(documents).values().stream()
                .map(document -> asText(document.at("/nodeRegistration/name")))
                .filter(name -> !name.isEmpty())
                .findFirst();
    }

    /** The documents of a text; none if the text is not YAML. */
    static Map<String, JsonNode> byKind(String text) {
        var documents = new LinkedHashMap<String, JsonNode>();
        YamlTrees.ifReadable(text).stream()
                .filter(d -> d.has("kind"))
                .forEach(d -> documents.put(asText(d.path("kind")), d));
        return documents;
    }

    /** Old releases cannot change any group. A name that is no longer in the definition does no harm. */
    private void groups(SettingLines then, SettingLines here) {
        for (var group : SettingGroup.values()) {
            if (group != SettingGroup.CERTIFICATE_NAMES || !then.lines(group).containsAll(here.lines(group))) {
                changed.addAll(SettingLines.changed(then.lines(group), here.lines(group)));
            }
        }
    }

    private void compare() {
        was.forEach((kind, then) -> {
            var here = now.getOrDefault(kind, JsonNodeFactory.instance.objectNode());
            PLAIN.forEach((path, name) -> plain(name, then.at(path), here.at(path)));
            switch (kind) {
                case "ClusterConfiguration" -> {
                    var managerThen = then.at("/controllerManager/extraArgs");
                    var managerHere = here.at("/controllerManager/extraArgs");

                    shares(
                            NodeShares.of(arguments(managerThen), cluster),
                            NodeShares.of(arguments(managerHere), cluster));

                    if (cluster.etcd().existing().isEmpty()) {
                        ports(then.at("/etcd/external/endpoints"));
                    } else {
                        for (var file : List.of("caFile", "certFile", "keyFile")) {
                            plain(
                                    "etcd.existing." + file,
                                    then.at("/etcd/external/" + file),
                                    here.at("/etcd/external/" + file));
                        }
                    }
                }
                case "InitConfiguration", "JoinConfiguration" -> {
                    if (!asText(then.at(SOCKET)).endsWith("/dockershim.sock")) { // nodes can leave Docker
                        plain("runtime", path(then.at(SOCKET)), path(here.at(SOCKET)));
                    }
                }
                default -> {}
            }
        });
    }

    /** A node that has registered keeps both. An id may come later, from the controller, and may be left to it. */
    private void cloud(Map<String, String> here) {
        was.values().stream()
                .filter(document -> document.has("nodeRegistration"))
                .forEach(document -> {
                    var then = arguments(document.at("/nodeRegistration/kubeletExtraArgs"));
                    plain(
                            "cloudProvider",
                            new StringNode(then.getOrDefault(CloudFlags.PROVIDER, "none")),
                            new StringNode(here.getOrDefault(CloudFlags.PROVIDER, "none")));
                    if (then.containsKey(CloudFlags.ID) && here.containsKey(CloudFlags.ID)) {
                        plain(
                                "cloudProvider.providerId",
                                new StringNode(then.get(CloudFlags.ID)),
                                new StringNode(here.get(CloudFlags.ID)));
                    }
                });
    }

    private void plain(String name, JsonNode then, JsonNode here) {
        if (!then.isMissingNode() && !here.isMissingNode() && !asText(then).equals(asText(here))) {
            changed.add(name + " (" + asText(then) + " -> " + asText(here) + ")");
        }
    }

    /** A socket's path without the prefix that some versions of kubeadm need. */
    private static JsonNode path(JsonNode socket) {
        return socket.isMissingNode() ? socket : new StringNode(asText(socket).replaceFirst("^unix://", ""));
    }

    /** Compares etcd's client port in the URLs; the members may differ. */
    private void ports(JsonNode then) {
        var now = String.valueOf(cluster.etcd().clientPort());
        then.forEach(url -> {
            var port = asText(url).replaceFirst(".*:", "");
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

    /** A ClusterConfiguration in which kubeadm's etcd has some flags and lacks others; empty if that is so already, or it has no such etcd. */
    public static Optional<String> withEtcdFlags(String text, Map<String, String> wanted, Set<String> dropped) {
        var document = byKind(text).get("ClusterConfiguration");
        if (document == null || !(document.at("/etcd/local") instanceof ObjectNode local)) {
            return Optional.empty();
        }
        var flags = lastArguments(local.path("extraArgs"));
        flags.keySet().removeAll(dropped);
        flags.putAll(wanted);
        if (flags.equals(lastArguments(local.path("extraArgs")))) {
            return Optional.empty();
        }
        if (asText(document.path("apiVersion")).matches(".*/v1beta[123]")) {
            flags.forEach(local.putObject("extraArgs")::put);
        } else {
            var list = local.putArray("extraArgs");
            flags.forEach((flag, its) -> list.addObject().put("name", flag).put("value", its));
        }
        return Optional.of(Yaml.write(Yaml.tree(document)));
    }

    /** A stored configuration with these members of an external etcd; empty if it has them, or has no list of members. */
    public static Optional<String> withEtcdEndpoints(String text, List<String> wanted) {
        for (var document : byKind(text).values()) {
            // Before 1.11 the list is directly under etcd.
            if (document.path("etcd").findPath("endpoints") instanceof ArrayNode list) {
                var before = document.deepCopy();
                if (document.at("/etcd/external/httpEndpoints") instanceof ArrayNode http && !http.isEmpty()) {
                    var urls = http.equals(list) ? wanted : withSchemeAndPort(wanted, asText(http.path(0)));
                    http.removeAll();
                    urls.forEach(http::add);
                }
                list.removeAll();
                wanted.forEach(list::add);
                return document.equals(before) ? Optional.empty() : Optional.of(Yaml.write(Yaml.tree(document)));
            }
        }
        return Optional.empty();
    }

    /** From 1.35 on, httpEndpoints is a copy of endpoints, unless the user has given etcd's HTTP traffic a listener of its own. */
    private static List<String> withSchemeAndPort(List<String> urls, String model) {
        var scheme = model.startsWith("http:") ? "http:" : "https:";
        var port = model.replaceFirst("(?s)^.*?(:\\d+)?/?\\z", "$1");
        return urls.stream()
                .map(url -> scheme + url.replaceAll("^https?:|(:\\d+)?/?$", "") + port)
                .toList();
    }

    /** Extra flags by name, from a definition or from the form of any version of kubeadm. See {@link FlagValues} for repeated ones. */
    public static Map<String, String> arguments(JsonNode flags) {
        var named = new TreeMap<String, String>();
        values(flags).forEach((name, values) -> named.put(name, FlagValues.inEffect(name, values)));
        return named;
    }

    /** The same for etcd, for which only the last value of a flag is kept. */
    public static Map<String, String> lastArguments(JsonNode flags) {
        var named = new TreeMap<String, String>();
        values(flags).forEach((name, values) -> named.put(name, values.getLast()));
        return named;
    }

    private static Map<String, List<String>> values(JsonNode flags) {
        var named = new TreeMap<String, List<String>>();
        BiConsumer<String, JsonNode> add = (name, value) ->
                named.computeIfAbsent(name, _ -> new ArrayList<>()).add(asText(value));
        if (flags.isArray()) {
            flags.forEach(flag -> add.accept(asText(flag.path("name")), flag.path("value")));
        }
        for (var flag : flags.properties()) {
            (flag.getValue().isArray() ? flag.getValue() : List.of(flag.getValue()))
                    .forEach(value -> add.accept(flag.getKey(), value));
        }
        return named;
    }

    /** A document as YAML. */
    public static String text(JsonNode document) {
        return Yaml.write(Yaml.tree(document));
    }
}
