package io.kha.internal.render;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm.Component;
import io.kha.internal.util.Ip;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** What a definition said in kubeadm's documents, as lines {@code name=value}. The lines depend on no version of kubeadm, and leave kha's defaults out. */
public final class SettingLines {
    /** The line of documents that have no settings for kube-proxy. */
    public static final String NO_KUBE_PROXY = "serviceProxy=none";

    private static final String CLUSTER = "ClusterConfiguration";
    private static final String REPOSITORY = "imageRepository";
    private static final String CERTIFICATES = "certificatesDir";

    private final Map<String, JsonNode> documents;
    private final String text;
    private final Set<String> defaults;
    private final Cluster cluster;

    private SettingLines(Map<String, JsonNode> documents, String text, Cluster cluster) {
        this.documents = documents;
        this.text = text;
        this.defaults = KubeadmDefaults.noted(text, cluster);
        this.cluster = cluster;
    }

    /** Reads documents; empty if the text has none. */
    public static Optional<SettingLines> in(String text, Cluster cluster) {
        return Optional.of(KubeadmSettings.byKind(text))
                .filter(documents -> !documents.isEmpty())
                .map(documents -> new SettingLines(documents, text, cluster));
    }

    /** What a definition says now. */
    public static SettingLines of(Cluster cluster) {
        return in(KubeadmDocuments.init(cluster, cluster.masters().getFirst(), ""), cluster)
                .orElseThrow();
    }

    /** What a definition says now of {@link SettingGroup#KUBELET_FLAGS}, the only group that differs between nodes. */
    public static Set<String> kubeletFlags(Cluster cluster, Host node) {
        var defaults = KubeadmDefaults.flags(cluster, node, Component.KUBELET);
        return KubeadmDocuments.flags(cluster, node, Component.KUBELET).entrySet().stream()
                .filter(flag -> !defaults.containsKey(flag.getKey()))
                .map(flag -> "--" + flag)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public static String name(String line) {
        return line.split("=", 2)[0];
    }

    /** The names of the settings that differ, without the values, which could be secret. */
    public static List<String> changed(Set<String> was, Set<String> now) {
        return Stream.concat(was.stream(), now.stream())
                .filter(line -> was.contains(line) != now.contains(line))
                .map(SettingLines::name)
                .distinct()
                .sorted()
                .toList();
    }

    public Set<String> lines(SettingGroup group) {
        var lines = switch (group) {
            case APISERVER -> program(Component.APISERVER, "/apiServer");
            case CONTROLLER_MANAGER -> program(Component.CONTROLLER_MANAGER, "/controllerManager");
            case SCHEDULER -> program(Component.SCHEDULER, "/scheduler");
            case CERTIFICATE_NAMES -> Stream.concat(names(), value("controlPlaneEndpoint"));
            case KUBELET ->
                Stream.concat(fields(KubeadmDefaults.KUBELET, at("KubeletConfiguration", "")), value(CERTIFICATES));
            case KUBELET_FLAGS ->
                Stream.of("InitConfiguration", "JoinConfiguration")
                        .flatMap(kind -> flags(Component.KUBELET, at(kind, "/nodeRegistration/kubeletExtraArgs")));
            case ENDPOINT -> value("controlPlaneEndpoint");
            case KUBE_PROXY ->
                Stream.of(
                                fields(KubeadmDefaults.KUBE_PROXY, at("KubeProxyConfiguration", "")),
                                Stream.of(NO_KUBE_PROXY)
                                        .filter(_ -> documents.containsKey(CLUSTER)
                                                && !documents.containsKey("KubeProxyConfiguration")),
                                value(REPOSITORY),
                                value("controlPlaneEndpoint"))
                        .flatMap(each -> each);
            case DNS -> value(REPOSITORY);
        };
        return lines.collect(Collectors.toCollection(TreeSet::new));
    }

    private JsonNode at(String kind, String path) {
        return documents.getOrDefault(kind, MissingNode.getInstance()).at(path);
    }

    private Stream<String> value(String name) {
        return Stream.of(asText(at(CLUSTER, "/" + name)))
                .filter(value -> !value.isEmpty())
                .map((name + "=")::concat);
    }

    private Stream<String> program(Component component, String path) {
        var volumes = at(CLUSTER, path + "/extraVolumes").findParents("mountPath").stream()
                .filter(volume -> asText(volume.path("name"))
                        .matches("extra-\\d+|audit-log|kha-files|kha-encryption")) // others were added by hand
                .map(volume -> "volume " + asText(volume.path("mountPath")) + "="
                        + asText(volume.path("hostPath"))
                        + (volume.path("readOnly").asBoolean(false) ? " read-only" : ""));
        return Stream.of(
                        flags(component, at(CLUSTER, path + "/extraArgs")),
                        volumes,
                        value(REPOSITORY),
                        value(CERTIFICATES))
                .flatMap(each -> each);
    }

    private Stream<String> flags(Component component, JsonNode flags) {
        var given = KubeadmSettings.arguments(flags);
        given.putAll(RepeatedFlags.noted(text, component));
        if (defaults.contains(KubeadmDefaults.name(component, OwnUrls.ADDRESS))) {
            given.put(OwnUrls.BIND, OwnUrls.ADDRESS);
        }
        return given.entrySet().stream()
                .filter(flag -> !defaults.contains(KubeadmDefaults.name(component, flag.getKey()))
                        && !NodeShares.FLAGS.contains(flag.getKey()))
                .map(flag -> AdmissionPlugins.asDefined("--" + flag, cluster));
    }

    /** The list begins with the endpoint and with the address and name of each master of its time, see {@link ApiNames}. */
    private Stream<String> names() {
        var all = new ArrayList<String>();
        at(CLUSTER, "/apiServer/certSANs").forEach(name -> all.add(asText(name).toLowerCase(Locale.ROOT)));
        var addresses = all.stream().map(name -> Ip.address(name).isPresent()).toList();
        int own = all.size() > 1 && !addresses.get(1) ? 0 : 1; // the endpoint may be the first master
        while (own + 1 < all.size() && addresses.get(own) && !addresses.get(own + 1)) {
            own += 2;
        }
        var masters = cluster.masters().stream()
                .flatMap(master -> Stream.of(master.address(), master.name()))
                .toList();
        return Stream.concat(
                        all.stream().skip(own),
                        cluster.kubeadm().certSans().stream().filter(all::contains))
                .filter(name -> !masters.contains(name));
    }

    private Stream<String> fields(String path, JsonNode value) {
        var name = path.substring(path.indexOf('/') + 1);
        if (defaults.contains(path) || value.isMissingNode() || name.equals("apiVersion") || name.equals("kind")) {
            return Stream.empty();
        }
        if (value.isEmpty()) {
            return Stream.of(name + "=" + value);
        } // also each scalar
        return value.isArray()
                ? IntStream.range(0, value.size()).boxed().flatMap(i -> fields(path + "/" + i, value.get(i)))
                : value.properties().stream().flatMap(field -> fields(path + "/" + field.getKey(), field.getValue()));
    }
}
