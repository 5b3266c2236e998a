package io.kha.internal.simulation.kubeadm;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.host.KubernetesPrograms;
import io.kha.internal.simulation.kubernetes.ApiServers;
import io.kha.internal.simulation.objects.ApiKinds;
import io.kha.internal.simulation.objects.ApiObjects;
import io.kha.internal.simulation.objects.ApiPath;
import io.kha.testing.SimulatedHost;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** kube-proxy and CoreDNS, as kubeadm writes them and as kha's scripts change them. Called with the fleet's lock held. */
public record KubeadmAddons(SimulatedHost host, ApiObjects objects) {
    private static final String CONFIG_MAPS = "/api/v1/namespaces/kube-system/configmaps/";
    private static final ApiPath CONFIG = ApiPath.of(CONFIG_MAPS + "kubeadm-config");
    private static final Map<String, String> PARTS = Map.of("kube-proxy", "proxy", "coredns", "dns");

    public KubeadmAddons(SimulatedHost host) {
        this(host, ApiServers.objects(host));
    }

    public ObjectNode stored() {
        var map = objects.get(CONFIG);
        return map == null ? Json.object() : Json.read(asText(map.at("/data/ClusterConfiguration")));
    }

    private boolean disabled(String addon) {
        return stored().path(PARTS.get(addon)).path("disabled").asBoolean(false);
    }

    /** kubeadm's DaemonSet and Deployment for the stored configuration, except those that it disables. */
    private List<ObjectNode> workloads() {
        return !stored().has("kubernetesVersion")
                ? List.of()
                : KubeadmInit.objects(host, stored(), "").stream()
                        .filter(object -> asText(object.path("path")).startsWith("/apis/apps/"))
                        .filter(object -> !disabled(path(object).name()))
                        .toList();
    }

    private static ApiPath path(ObjectNode object) {
        return ApiPath.of(asText(object.path("path")));
    }

    /** An upgrade writes both anew, and keeps only the number of pods. From 1.19 to 1.31 it leaves out one without a ConfigMap. */
    void rewrite(int minor) {
        for (var workload : workloads()) {
            var path = path(workload);
            var old = objects.get(path);
            if (old != null && minor >= 18 && old.path("spec").has("replicas")) {
                workload.withObject("/spec").set("replicas", old.at("/spec/replicas"));
            }
            if (minor < 19 || minor > 31 || objects.get(ApiPath.of(CONFIG_MAPS + path.name())) != null) {
                objects.put(path, workload.without("path"));
            }
        }
    }

    /** Before 1.25 kubeadm writes the DaemonSet with the ConfigMap. */
    public void rewriteKubeProxyBefore125() {
        workloads().stream()
                .filter(workload -> path(workload).name().equals("kube-proxy") && KubernetesPrograms.kubeadm(host) < 25)
                .forEach(workload ->
                        objects.put(path(workload), workload.deepCopy().without("path")));
    }

    /** Gives an add-on kubeadm's image. Returns whether the cluster has that add-on. */
    public boolean setImage(String addon) {
        for (var workload : workloads()) {
            var old = objects.get(path(workload));
            if (old != null && path(workload).name().equals(addon)) {
                var container = "/spec/template/spec/containers/0";
                var next = old.deepCopy();
                next.withObject(container).set("image", workload.at(container + "/image"));
                objects.put(path(workload), next);
                return true;
            }
        }
        return false;
    }

    /** kha's script {@code put-back-addon ADDON KIND..}, with the definition's ClusterConfiguration. */
    public void putBack(ObjectNode cluster, List<String> arguments) {
        var names = arguments.getFirst().equals("coredns") ? ".*(coredns|kube-dns)" : ".*(kube-proxy|node-proxier)";
        for (var object : KubeadmInit.objects(host, cluster, new KubeadmNode(host, "init", cluster).endpoint())) {
            var path = path(object);
            if (path.name().matches(names)
                    && arguments.stream().skip(1).map(ApiKinds::plural).anyMatch(path.resource()::equals)) {
                objects.put(path, object.without("path"));
            }
        }
    }

    public void forgetSpread() {
        var path = ApiPath.of("/apis/apps/v1/namespaces/kube-system/deployments/coredns");
        var next = Objects.requireNonNull(objects.get(path)).deepCopy();
        next.withObject("/spec/template/metadata/labels").remove("io.kha/spread-over");
        objects.put(path, next);
    }

    /** Writes kubeadm-config. An add-on that is disabled there stays so. */
    public void upload(ObjectNode cluster) {
        PARTS.forEach((addon, part) -> {
            if (disabled(addon)) {
                cluster.withObject("/" + part).put("disabled", true);
            }
        });
        var map = Optional.ofNullable(objects.get(CONFIG))
                .map(ObjectNode::deepCopy)
                .orElseGet(Json::object);
        map.withObject("/data").put("ClusterConfiguration", Json.yaml(cluster));
        objects.put(CONFIG, map);
    }
}
