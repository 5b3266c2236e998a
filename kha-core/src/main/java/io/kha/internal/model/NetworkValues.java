package io.kha.internal.model;

import static io.kha.internal.util.JsonTrees.JSON;
import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Endpoint;
import io.kha.Kubeadm;
import io.kha.internal.util.Ip;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The values that follow from a definition for the charts of Cilium and Calico. */
public final class NetworkValues {
    public static final String CALICO_ENDPOINT = "kubernetesServiceEndpoint.host";
    public static final String CALICO_POOLS = "installation.calicoNetwork.ipPools";

    private static final String REPLACEMENT = "kubeProxyReplacement";
    private static final String DATAPLANE = "installation.calicoNetwork.linuxDataplane";
    private static final String POOL = "ipam.operator.clusterPool";

    /** What the charts take where they are given nothing. */
    private static final JsonNode CHARTS_OWN = JSON.valueToTree(Map.ofEntries(
            Map.entry("ipam.mode", "cluster-pool"),
            Map.entry("routingMode", "tunnel"),
            Map.entry("ipv4.enabled", true),
            Map.entry("ipv6.enabled", false),
            Map.entry(POOL + "IPv4PodCIDRList", List.of("10.0.0.0/8")),
            Map.entry(POOL + "IPv6PodCIDRList", List.of("fd00::/104")),
            Map.entry(POOL + "IPv4MaskSize", 24),
            Map.entry(POOL + "IPv6MaskSize", 120),
            Map.entry("hubble.peerService.clusterDomain", "cluster.local"),
            Map.entry("kubernetesServiceEndpoint.port", "6443")));

    /**
     * One value, by its keys with dots between them.
     *
     * @param setting the key of the definition that it follows from; empty if users may choose another value
     */
    public record Value(String path, JsonNode value, String setting) {}

    private final List<Value> values = new ArrayList<>();
    private final JsonNode given;
    private final Draft draft;
    private final List<IpFamily> families;

    private NetworkValues(JsonNode given, Draft draft) {
        this.given = given;
        this.draft = draft;
        this.families = IpFamily.of(draft);
    }

    /**
     * The values for a definition that has a network and an endpoint.
     *
     * @param given the user's values, on which some depend
     */
    public static List<Value> of(NetworkChart project, JsonNode given, Draft draft) {
        var table = new NetworkValues(given, draft);
        if (project == NetworkChart.CILIUM) {
            table.cilium();
        } else {
            table.calico();
        }
        return table.values;
    }

    /** Adds those that the user's values lack. */
    static void addTo(ObjectNode given, NetworkChart project, Cluster cluster) {
        for (var each : of(project, given, ClusterParts.draft(cluster))) {
            if (ChartValues.at(given, each.path()).isMissingNode()) {
                ChartValues.put(given, each.path(), each.value());
            }
        }
    }

    /** A value, or the chart's default for it. */
    public static JsonNode effective(JsonNode values, String path) {
        var value = ChartValues.at(values, path);
        return value.isMissingNode() ? CHARTS_OWN.path(path) : value;
    }

    /** The networks from which a chart with these values gives pods their addresses, by the value that has them. */
    public static Map<String, List<String>> pools(NetworkChart project, JsonNode values) {
        var pools = new TreeMap<String, List<String>>();
        if (project == NetworkChart.CALICO
                && ChartValues.at(values, CALICO_POOLS).isArray()) {
            pools.put(
                    CALICO_POOLS,
                    Lists.stream(ChartValues.at(values, CALICO_POOLS))
                            .filter(pool -> !pool.path("allowedUses").toString().contains("LoadBalancer"))
                            .map(pool -> asText(pool.path("cidr")))
                            .toList());
        }
        for (var family : List.of("4", "6")) {
            var path = POOL + "IPv" + family + "PodCIDRList";
            if (project == NetworkChart.CILIUM
                    && hasPool(values)
                    && effective(values, "ipv" + family + ".enabled").asBoolean(false)) {
                var list = effective(values, path); // the chart takes a text too
                pools.put(path, list.isArray() ? JsonTrees.texts(list) : List.of(asText(list)));
            }
        }
        return pools;
    }

    /** The values by which a network gives and routes the pods' addresses, besides its pools. Pods that run cannot follow a change. */
    public static Map<String, String> addressing(NetworkChart project, JsonNode values) {
        var all = new TreeMap<String, String>();
        if (project == NetworkChart.CALICO) {
            var pools = ChartValues.at(values, CALICO_POOLS);
            all.put(
                    "the pools' encapsulation",
                    pools.isEmpty()
                            ? "the operator's choice"
                            : asText(pools.path(0).path("encapsulation"), "IPIP"));
        } else {
            Stream.of("ipam.mode", "routingMode").forEach(path -> all.put(path, asText(effective(values, path))));
            pools(project, values).keySet().stream()
                    .map(path -> path.replace("PodCIDRList", "MaskSize"))
                    .forEach(path -> all.put(path, asText(effective(values, path))));
        }
        return all;
    }

    /** Whether the values of either chart make the network serve Services. */
    public static boolean replacesKubeProxy(JsonNode values) {
        return asText(values.path(REPLACEMENT)).matches("true|strict")
                || asText(ChartValues.at(values, DATAPLANE)).equals("BPF");
    }

    private static boolean hasPool(JsonNode values) {
        return asText(effective(values, "ipam.mode")).equals("cluster-pool")
                && Stream.of("eni", "azure", "gke", "alibabacloud")
                        .noneMatch(cloud -> values.at("/" + cloud + "/enabled").asBoolean(false))
                && !values.has("cilium") // a chart that wraps Cilium's
                && ChartValues.at(values, POOL + "IPv4PodCIDR").isMissingNode(); // as before 1.14
    }

    private void cilium() {
        for (var version : List.of("IPv4", "IPv6")) {
            var family = families.stream()
                    .filter(it -> it.toString().equals(version))
                    .findFirst();
            add("ipv" + version.charAt(3) + ".enabled", family.isPresent(), "podSubnet");
            family.filter(_ -> hasPool(given)).ifPresent(it -> {
                add(POOL + version + "PodCIDRList", List.of(it.podSubnet()), "");
                add(POOL + version + "MaskSize", it.nodePrefix(), "nodePrefix");
            });
            family.filter(_ -> asText(given.path("routingMode")).equals("native"))
                    .ifPresent(it -> add("ipv" + version.charAt(3) + "NativeRoutingCIDR", it.podSubnet(), ""));
        }
        if (families.getFirst().isV6()) {
            add("underlayProtocol", "ipv6", "");
        }
        add("hubble.peerService.clusterDomain", draft.dnsDomain(), "dnsDomain");
        if (draft.masters().size() + draft.workers().size() == 1) {
            add("operator.replicas", 1, ""); // no two of them share a node
        }
        if (addReplacement(REPLACEMENT, "true", "k8sServiceHost", "k8sServicePort")) {
            Optional.ofNullable(draft.kubeadm()
                            .extraArgs(Kubeadm.Component.APISERVER)
                            .get("service-node-port-range"))
                    .ifPresent(range -> add("nodePort.range", range.replace('-', ','), ""));
        }
    }

    /** The operator has written {@code firstFound} into an Installation that had no method, and refuses two of them. */
    private void calico() {
        var pools = JSON.createArrayNode();
        for (var family : families) {
            pools.addObject()
                    .put("cidr", family.podSubnet())
                    .put("encapsulation", "VXLANCrossSubnet")
                    .put("natOutgoing", "Enabled");
            add(
                    "installation.calicoNetwork.nodeAddressAutodetectionV" + (family.isV6() ? 6 : 4),
                    new TreeMap<>(Map.of("kubernetes", "NodeInternalIP", "firstFound", false)),
                    "");
        }
        if (families.stream().allMatch(IpFamily::isV6)) { // with BPF the operator would look for an IPv4 address
            add("installation.calicoNetwork.nodeAddressAutodetectionV4", Map.of("firstFound", false), "");
        }
        add(CALICO_POOLS, pools, "");
        if (addReplacement(DATAPLANE, "BPF", CALICO_ENDPOINT, "kubernetesServiceEndpoint.port") && isName(endpoint())) {
            add("dnsPolicy", "Default", ""); // the cluster's DNS needs the network first
            add(
                    "dnsConfig.searches",
                    List.of("svc." + draft.dnsDomain()),
                    ""); // where the operator looks for the domain
        }
    }

    /** Beside kube-proxy too, if the user asks for it: that is how a running cluster goes from one to the other. */
    private boolean addReplacement(String path, String on, String host, String port) {
        boolean alone = !draft.serviceProxy().isKubeProxy();
        if (!alone && !replacesKubeProxy(given)) {
            return false;
        }
        add(path, on, alone ? "serviceProxy" : "");
        add(host, endpoint().address(), alone ? "endpoint" : "");
        add(port, String.valueOf(endpoint().port()), alone ? "endpoint" : "");
        return true;
    }

    public static boolean isName(Endpoint endpoint) {
        return Ip.address(endpoint.address()).isEmpty();
    }

    private Endpoint endpoint() {
        return draft.effectiveEndpoint().orElseThrow();
    }

    private void add(String path, Object value, String setting) {
        values.add(new Value(path, JSON.valueToTree(value), setting));
    }
}
