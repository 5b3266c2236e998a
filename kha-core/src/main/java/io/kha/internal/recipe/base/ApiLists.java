package io.kha.internal.recipe.base;

import static io.kha.internal.util.JsonTrees.JSON;
import static io.kha.internal.util.JsonTrees.asText;
import static io.kha.internal.util.JsonTrees.findTexts;

import io.kha.Host;
import io.kha.internal.adoption.Documents;
import io.kha.internal.adoption.FoundCluster;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.nodes.RunningPods;
import io.kha.internal.objects.Doc;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Lists of the Kubernetes API, for steps that decide on them or change them from a host. */
public final class ApiLists {
    public static final Read.Api NODES = new Read.Api("/api/v1/nodes");
    public static final Read.Api PODS = new Read.Api("/api/v1/pods");
    public static final Read.Api KUBEADM_CONFIG = configMap("kubeadm-config");

    /** What a restart of nodes or pods changes. Steps on the API read these lists again afterwards. */
    public static final Map<Read<?>, Object> DISTURBED = Map.of(
            NODES,
            Op.Unsettled.UNSETTLED,
            new Read.Api("/api/v1/namespaces/kube-system/pods"),
            Op.Unsettled.UNSETTLED,
            new Read.Api("/api/v1/namespaces/kube-flannel/pods"),
            Op.Unsettled.UNSETTLED,
            RunningPods.READ,
            Op.Unsettled.UNSETTLED);

    private static final Read.Api LEADERS = new Read.Api("/apis/coordination.k8s.io/v1/namespaces/kube-system/leases");

    /** Makes the apply read the API again, while the plan needs no steps for nodes and add-ons. */
    public static final Map<Read<?>, Object> LEASES = Map.of(LEADERS, Op.Unsettled.UNSETTLED);

    /** What a restart of the control plane's static pods changes. Of the steps on the API, the plan needs only the wait for these pods. */
    public static final Map<Read<?>, Object> REPLACED =
            Map.of(LEADERS, Op.Unsettled.UNSETTLED, RunningPods.READ, Op.Unsettled.UNSETTLED);

    /** Makes the apply read every object of the API again. */
    public static final Map<Read<?>, Object> EVERYTHING = Map.of(new Read.Api("/"), Op.Unsettled.UNSETTLED);

    private ApiLists() {}

    /** A ConfigMap of kube-system. */
    public static Read.Api configMap(String name) {
        return new Read.Api("/api/v1/namespaces/kube-system/configmaps/" + name);
    }

    /** One value of a ConfigMap; empty if it does not exist. */
    public static String value(Fleet fleet, Read.Api configMap, String key) {
        return object(fleet, configMap)
                .map(map -> asText(map.path("data").path(key)))
                .orElse("");
    }

    /** kubeadm's stored ClusterConfiguration, as YAML. */
    public static String clusterConfiguration(Fleet fleet) {
        return value(fleet, KUBEADM_CONFIG, "ClusterConfiguration");
    }

    /** {@link #DISTURBED}, and further reads that only the apply will tell. */
    public static Map<Read<?>, Object> disturbedAnd(Collection<? extends Read<?>> reads) {
        var makes = new HashMap<>(DISTURBED);
        reads.forEach(read -> makes.put(read, Op.Unsettled.UNSETTLED));
        return makes;
    }

    /**
     * The objects of a list.
     *
     * @throws UnknownRead if the answer is no list
     */
    public static List<JsonNode> items(Fleet fleet, Read.Api list) {
        var found = object(fleet, list)
                .orElseThrow(() -> new UnknownRead(Fleet.API, list, UnknownRead.Why.UNANSWERED, "HTTP 404"));
        return Lists.stream(found.path("items")).toList();
    }

    /** The Nodes by their names. */
    public static Map<String, JsonNode> nodes(Fleet fleet) {
        return items(fleet, NODES).stream().collect(Collectors.toMap(ApiLists::name, node -> node, (a, _) -> a));
    }

    /** An object; empty if it does not exist. */
    public static Optional<JsonNode> object(Fleet fleet, Read.Api path) {
        return Optional.of(Documents.object(fleet.seen(Fleet.API), path)).filter(found -> !found.isMissingNode());
    }

    /** A merge patch, after which {@code changed} is read again. */
    public static Op merge(String what, String path, Content patch, Read.Api changed) {
        return new Op.Api(
                what, "PATCH", path, "application/merge-patch+json", patch, Map.of(changed, Op.Unsettled.UNSETTLED));
    }

    public static Content json(Map<String, ?> object) {
        return Content.of(JSON.valueToTree(object).toString());
    }

    public static String name(JsonNode object) {
        return asText(object.at("/metadata/name"));
    }

    public static List<String> addresses(JsonNode node) {
        return findTexts(node.at("/status/addresses"), "address");
    }

    /** The names of these nodes, to their internal addresses. An unknown address is empty. */
    public static Map<String, String> withAddresses(Fleet fleet, Collection<String> names) {
        var all = new LinkedHashMap<String, String>();
        names.forEach(name -> all.put(name, ""));
        nodes(fleet)
                .forEach((name, node) -> FoundCluster.addresses(node).stream()
                        .findFirst()
                        .ifPresent(address -> all.replace(name, address)));
        return all;
    }

    public static boolean isMaster(JsonNode node) {
        return NodeRoles.KEYS.stream().anyMatch(node.at("/metadata/labels")::has);
    }

    public static Read.Api node(Host host) {
        return new Read.Api(ApiLists.NODES.path() + "/" + host.name());
    }

    public static boolean isReady(JsonNode node) {
        return new Doc(node).is("Ready");
    }
}
